# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The expressions that verify installations, through the real template engine."""

from __future__ import annotations

from pathlib import Path

import pytest
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar

ROLES = Path(__file__).resolve().parents[3] / "roles"


def load(path):
    return DataLoader().load_from_file(str(ROLES / path), trusted_as_template=True)


def test_a_missing_containerd_is_no_template_error():
    condition = load("container_runtime/tasks/install.yml")[-1]["ansible.builtin.assert"]["that"][0]
    variables = {"container_runtime_state": {"binaries": {"containerd": ""}}}

    assert not Templar(loader=DataLoader(), variables=variables).evaluate_conditional(condition)


@pytest.mark.parametrize("role", ["haproxy", "keepalived"])
def test_the_bundle_has_the_default_package_of_a_role(role):
    default = load(f"{role}/defaults/main.yml")[f"{role}_package"]

    assert f"{role}_package | default('{default}')" in (ROLES.parent / "playbooks/vars/offline_bundle.yml").read_text()
