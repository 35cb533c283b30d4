# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the role host_metrics sends to a host."""

from __future__ import annotations

from pathlib import Path

import pytest
import yaml
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar, trust_as_template
from ansible_collections.quorum.kube.plugins.module_utils._metrics.metrics import token_checksum

ROLE = Path(__file__).resolve().parents[3] / "roles/host_metrics"
TOKEN = "the-token-of-all-hosts"


@pytest.mark.parametrize(("token", "expected"), [(TOKEN, token_checksum(TOKEN)), ("", "")])
def test_a_host_gets_only_the_checksum_of_the_token(token, expected):
    variables = {**yaml.safe_load((ROLE / "defaults/main.yml").read_bytes()), "host_metrics_token": token}
    task = yaml.safe_load((ROLE / "tasks/main.yml").read_bytes())[0]["quorum.kube.internal.host_metrics"]
    templar = Templar(loader=DataLoader(), variables=variables)

    options = {name: templar.template(trust_as_template(value)) for name, value in task.items()}

    assert (expected, False) == (options["token_checksum"], TOKEN in str(options))
