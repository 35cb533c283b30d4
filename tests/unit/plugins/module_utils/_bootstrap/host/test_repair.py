# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""kubeadm writes lost files again from the cluster's own configuration, and keys get their modes back."""

from __future__ import annotations

import base64
import os

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._bootstrap.host import info
from ansible_collections.quorum.kube.plugins.module_utils._bootstrap.host import repair as repairs
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.config import ETCD_FILES
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.host.node_files import (
    PHASES,
    exposed_files,
    lost_files,
    wrong_permissions,
)
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.next_step import NextStep
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import (
    KUBELET_CONFIG,
    KUBELET_FLAGS,
    MANIFESTS,
    PKI,
    manifest_path,
)
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.stopped import STOPPED_MANIFESTS
from ansible_collections.quorum.kube.plugins.modules.internal import kubeadm, kubeadm_info
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_host import USUAL, Fail, error
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_node import FILES, manifest

ETCD = {"external": {"endpoints": ["https://10.0.0.2:2379"], **ETCD_FILES}}
CONFIG = [{"kind": "InitConfiguration"}, {"kind": "ClusterConfiguration", "kubernetesVersion": "v1.33.4", "etcd": ETCD}]
API_SERVER = "kube-apiserver"


@pytest.fixture
def node(node):
    for path in (*PHASES, *FILES, f"{PKI}/ca.key", KUBELET_CONFIG, KUBELET_FLAGS):
        node.put(path, node.read(path) or "kind: Any", 0o600)
    node.on("control-plane apiserver", lambda _call: node.put(manifest_path(API_SERVER), manifest(API_SERVER), 0o600))
    return node


def repair(node, **options):
    return node.run_module(kubeadm, command="repair", config=CONFIG, **options)


def lose_the_api_server(node):
    node.remove(manifest_path(API_SERVER))
    node.tick()
    node.on("kubectl .*get configmap", Fail())


def test_the_last_api_server_returns_with_the_configuration_in_etcd(node):
    lose_the_api_server(node)
    text = b"kind: ClusterConfiguration\nclusterName: " + b"x" * 200
    value = b"k8s\0\x0a\x14ClusterConfiguration\x12" + bytes([len(text) & 127 | 128, len(text) >> 7]) + text + b"\x1a\0"
    node.on("10.0.0.2:2379/v3/kv/range", {"kvs": [{"value": base64.b64encode(value).decode()}]})

    assert "" == error(repair(node))
    assert ("x" * 200 + '"' in node.read("/tmp/kubeadm.yaml"), API_SERVER in node.pods) == (True, True)


def test_no_manifest_is_guessed_without_the_stored_configuration(node):
    lose_the_api_server(node)
    node.on("/v3/kv/range", Fail())

    assert "ConfigMap kubeadm-config: neither an API server nor etcd returns it" == error(repair(node))
    assert [] == node.changes


def test_a_restored_component_must_start(node):
    node.remove(manifest_path(API_SERVER))
    node.tick()
    node.crashing.add(API_SERVER)

    assert error(repair(node)).startswith("kube-apiserver: ")


def test_a_directory_in_the_place_of_a_kubeconfig_goes(node):
    node.remove("/etc/kubernetes/scheduler.conf")
    node.file("/etc/kubernetes/scheduler.conf").mkdir(0o700)

    assert ("", 1) == (error(repair(node)), len(node.asked("kubeadm init phase kubeconfig scheduler")))


def test_the_manifests_that_a_playbook_has_moved_aside_are_not_lost(node):
    node.remove(manifest_path(API_SERVER))
    assert [manifest_path(API_SERVER)] == lost_files(node)

    node.put(f"{STOPPED_MANIFESTS}/{API_SERVER}.yaml")
    assert [] == lost_files(node)


def test_modes_return_and_only_exposures_are_problems(node):
    modes = {f"{PKI}/ca.key": 0o640, f"{PKI}/ca.crt": 0o666, MANIFESTS: 0o777, KUBELET_CONFIG: 0o644}
    for path, mode in modes.items():
        os.chmod(node.path(path), mode)
    assert {f"{PKI}/ca.key": 0o600, f"{PKI}/ca.crt": 0o644, MANIFESTS: 0o755} == exposed_files(node)

    assert (True, 4) == (repair(node, check_mode=True)["changed"], len(wrong_permissions(node)))
    assert (True, {}, False) == (repair(node)["changed"], wrong_permissions(node), repair(node)["changed"])


@pytest.mark.parametrize("path", [KUBELET_CONFIG, manifest_path(API_SERVER), f"{PKI}/apiserver.key"])
def test_check_mode_reports_a_lost_file_and_writes_nothing(node, path):
    node.remove(path)

    assert (True, []) == (repair(node, check_mode=True)["changed"], node.changes)


@pytest.mark.parametrize(("code", "lost"), [(1, [KUBELET_CONFIG]), (124, [])], ids=["not YAML", "kubectl times out"])
def test_a_file_is_damaged_only_if_kubectl_says_so(node, code, lost):
    for path in (KUBELET_CONFIG, KUBELET_FLAGS):
        node.put(path, "typo: [", 0o600)
    node.on("patch --local", lambda call: Fail(rc=code) if "typo" in call.stdin else USUAL)

    assert lost == lost_files(node)


def test_a_worker_gets_no_files_of_the_control_plane(node):
    for path in (f"{PKI}/ca.key", *PHASES):
        node.remove(path)

    assert [] == lost_files(node)


def test_the_files_of_the_kubelet_need_no_api_and_a_damaged_one_is_kept(node):
    lose_the_api_server(node)
    node.remove(f"{PKI}/ca.key")
    node.remove(KUBELET_FLAGS)
    node.put(KUBELET_CONFIG, "typo: [", 0o600)
    node.on("patch --local", Fail())
    node.on("kubelet-start --dry-run", lambda _call: node.put("/tmp/config.yaml", "new"))

    assert "" == error(repair(node))
    assert ("new", "typo: [") == (node.read(KUBELET_CONFIG), node.read("/var/lib/kubelet/.config.yaml.damaged"))
    assert (1, 1) == (len(node.glob("/var/lib/kubelet/.*.damaged")), len(node.warnings))


def test_both_halves_of_a_key_pair_go_before_kubeadm_writes_them(node):
    node.remove(f"{PKI}/apiserver.key")

    assert "" == error(repair(node))
    assert (False, FILES[f"{PKI}/apiserver.crt"]) == (
        node.exists(f"{PKI}/apiserver.crt"),
        node.read(f"{PKI}/.apiserver.crt.damaged"),
    )
    assert ["certs"] == [call.line.split()[3] for call in node.asked("kubeadm init phase")]


def test_a_stopped_kubelet_is_not_waited_for(node):
    node.remove(manifest_path(API_SERVER))
    node.tick()
    del node.units["kubelet"]

    assert "" == error(repair(node))


def test_a_repaired_component_does_not_sit_out_its_back_off(node, monkeypatch):
    ended = []
    monkeypatch.setattr(repairs.control_plane, "end_back_off", lambda _host, name, _old: ended.append(name))
    node.remove(manifest_path(API_SERVER))
    repair(node)

    assert [API_SERVER, "kube-controller-manager", "kube-scheduler"] == ended


def test_a_key_of_another_user_is_exposed_and_a_link_is_not(node, monkeypatch):
    node.file(f"{PKI}/link.key").symlink_to("ca.key")
    assert {} == exposed_files(node)

    monkeypatch.setattr(os, "geteuid", lambda: os.getuid() + 1)
    assert 0o600 == exposed_files(node)[f"{PKI}/ca.key"]


@pytest.mark.parametrize(("state", "expected"), [("joined", [f"{PKI}/ca.key", KUBELET_FLAGS]), ("absent", [])])
def test_only_a_node_that_has_joined_has_damaged_files(node, monkeypatch, state, expected):
    step = NextStep(**{**dict.fromkeys(NextStep._fields, ""), "state": state})
    monkeypatch.setattr(info, "next_step", lambda *_args: step)
    monkeypatch.setattr(info, "read_host_state", lambda _host: None)
    monkeypatch.setattr(info, "ready_api_servers", lambda _targets: [])
    node.remove(KUBELET_FLAGS)
    os.chmod(node.path(f"{PKI}/ca.key"), 0o644)

    result = node.run_module(
        kubeadm_info, hostname="m1", control_plane=[{"name": "m1", "address": "::1"}], endpoint="a"
    )

    assert expected == result["damaged_files"]
