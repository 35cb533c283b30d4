# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The expressions that verify downloads and installations, through the real template engine."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar

ROLES = Path(__file__).resolve().parents[3] / "roles"


def load(path):
    return DataLoader().load_from_file(str(ROLES / path), trusted_as_template=True)


def checksum(role, **values):
    step = load(f"{role}/tasks/fetch.yml")[1]
    task = next(each for each in step.get("block", [step]) if "ansible.builtin.get_url" in each)
    variables = {**load(f"{role}/defaults/main.yml"), **load(f"{role}/vars/main.yml"), **step["vars"], **values}
    return Templar(loader=DataLoader(), variables=variables).template(task["ansible.builtin.get_url"]["checksum"])


@pytest.mark.parametrize(("machine", "goarch"), [("x86_64", "amd64"), ("aarch64", "arm64")])
@pytest.mark.parametrize(
    ("role", "item"),
    [("container_runtime", "containerd"), ("container_runtime", "cni-plugins"), ("kubeadm", None)],
)
def test_l4_only_the_default_versions_have_pinned_checksums(role, item, machine, goarch):
    host = {"kubeadm_state": {"architecture": machine}, "__container_runtime_host": {"architecture": goarch}}
    other = {f"{role}_version": "9.0.0", f"{role}_cni_version": "9.0.0"}

    assert re.fullmatch("sha256:[0-9a-f]{64}|sha512:[0-9a-f]{128}", checksum(role, item=item, **host))
    assert re.match("sha(256|512):https://", checksum(role, item=item, **host, **other))


@pytest.mark.parametrize("check_mode", [True, False])
@pytest.mark.parametrize("role", ["container_runtime", "etcd", "kubeadm"])
def test_check_mode_downloads_nothing_because_it_creates_no_staging_directory(role, check_mode):
    task = load("etcd/tasks/install.yml")[0]["block"][1] if role == "etcd" else load(f"{role}/tasks/fetch.yml")[1]
    variables = {f"{role}_source": "urls", "__kubeadm_missing_binaries": ["kubelet"], "ansible_check_mode": check_mode}

    assert check_mode != Templar(loader=DataLoader(), variables=variables).evaluate_conditional(task["when"])


def test_a_missing_containerd_is_no_template_error():
    condition = load("container_runtime/tasks/install.yml")[-1]["ansible.builtin.assert"]["that"][0]
    variables = {"__container_runtime_host": {"binaries": {"containerd": ""}}}

    assert not Templar(loader=DataLoader(), variables=variables).evaluate_conditional(condition)


@pytest.mark.parametrize("role", ["haproxy", "keepalived"])
def test_the_bundle_has_the_default_package_of_a_role(role):
    default = load(f"{role}/defaults/main.yml")[f"{role}_package"]

    assert f"{role}_package | default('{default}')" in (ROLES.parent / "playbooks/bundle.yml").read_text()
