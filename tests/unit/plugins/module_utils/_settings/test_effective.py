# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A setting counts as applied only when the new process has it, and still does its job."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError, Problem
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.host import control_plane
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import manifest_path
from ansible_collections.quorum.kube.plugins.module_utils._settings.host.restart import restart_static_pod

NAME = "kube-scheduler"
OLD = f"metadata:\n  name: {NAME}\n"
SPEC = {"containers": [{"command": [NAME, "--v=2", "--address=$(IP)"]}]}


@pytest.fixture(autouse=True)
def healthy_process(host, monkeypatch):
    monkeypatch.setattr(control_plane, "component_processes", lambda _host, _name: {7})
    monkeypatch.setattr(control_plane, "component_error", lambda _host, _name, _old: "")
    host.add_script("kubectl", f"echo '{json.dumps({'spec': SPEC})}'")
    host.write(manifest_path(NAME), OLD)
    host.write("/proc/uptime", "9 9")
    host.write("/proc/7/stat", "7 (a) " + "0 " * 30)
    host.write("/proc/7/cmdline", f"{NAME}\0--v=2\0--address=::1\0")


def failure(host, verify=lambda: None):
    with pytest.raises(InputError) as raised:
        restart_static_pod(host, NAME, SPEC, {}, verify)
    assert OLD == host.read(manifest_path(NAME))
    return [problem.found for problem in raised.value.problems]


def test_a_process_with_the_new_flags_passes_beside_other_and_hidden_manifests(host):
    host.write("/etc/kubernetes/manifests/.kube-scheduler.yaml.swp", OLD)
    host.write("/etc/kubernetes/manifests/etcd.yaml.bak", "metadata:\n  name: etcd\n")

    restart_static_pod(host, NAME, SPEC, {})

    assert {"spec": SPEC} == json.loads(host.read(manifest_path(NAME)))


def test_a_copy_of_the_manifest_stops_the_change(host):
    host.write(f"{manifest_path(NAME)}.bak", OLD)

    assert [f"a second manifest of {NAME}"] == failure(host)


def test_a_healthy_process_without_the_new_flag_is_rolled_back(host):
    host.write("/proc/7/cmdline", f"{NAME}\0--v=1\0")

    assert ["its new process lacks --v", "rolled back on this node"] == failure(host)


def test_a_healthy_process_that_breaks_its_clients_is_rolled_back(host):
    def verify():
        raise InputError([Problem(NAME, "broken", "working")])

    assert ["broken", "rolled back on this node"] == failure(host, verify)
