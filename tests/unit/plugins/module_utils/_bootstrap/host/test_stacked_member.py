# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A stacked etcd gets its lost manifest back, but only with the data of its member."""

from __future__ import annotations

import base64
import json
import struct

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.host.node_files import PHASES, lost_files
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import (
    KUBELET_CONFIG,
    KUBELET_FLAGS,
    PKI,
    STACKED_ETCD_MANIFEST,
)
from ansible_collections.quorum.kube.plugins.modules.internal import kubeadm
from ansible_collections.quorum.kube.tests.unit.plugins.module_utils._etcd.test_wal import field
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_host import USUAL, Fail, error
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_node import FILES, SERVERS, SimulatedEtcd, manifest

CLUSTER = {"kind": "ClusterConfiguration", "kubernetesVersion": "v1.34.3", "etcd": {"local": {}}}
INIT = {
    "kind": "InitConfiguration",
    "localAPIEndpoint": {"advertiseAddress": "10.0.0.1"},
    "nodeRegistration": {"name": "m1"},
}
WAL, DATABASE = "/var/lib/etcd/member/wal/0.wal", "/var/lib/etcd/member/snap/db"


def put_wal(node, member=1, cluster=99):
    record = field(1, 1) + field(3, field(1, member) + field(2, cluster))
    node.put(WAL)
    node.file(WAL).write_bytes(struct.pack("<Q", len(record)) + record)


def store(node, **local):
    text = json.dumps({**CLUSTER, "etcd": {"local": local}})
    node.config_maps["kubeadm-config"]["ClusterConfiguration"] = text
    return text


@pytest.fixture
def node(node):
    def generate(_call):
        local = json.loads(node.read("/tmp/kubeadm.yaml").split("---")[1])["etcd"]["local"]
        flags = [f"--{flag['name']}={flag['value']}" for flag in local["extraArgs"]]
        text = manifest("etcd", "--data-dir=/var/lib/etcd", *flags, tag=local.get("imageTag", "3.6.5-0"))
        node.put("/tmp/etcd.yaml", text)

    for path in (*PHASES, *FILES, KUBELET_CONFIG, KUBELET_FLAGS):
        node.put(path, node.read(path) or "kind: Any", 0o600)
    for name in ("ca.key", "etcd/ca.key", "etcd/peer.crt"):
        node.put(f"{PKI}/{name}", "pem", 0o600)
    put_wal(node)
    node.put(DATABASE, "clusterVersion3.5.0 clusterVersion3.6.0")
    store(node)
    node.etcd = SimulatedEtcd(node)
    node.etcd._is_up = lambda number: number != 1 or "etcd" in node.pods
    node.on("phase etcd local --dry-run", generate)
    return node


def repair(node, **options):
    return node.run_module(kubeadm, command="repair", config=[INIT, CLUSTER], control_plane=SERVERS, **options)


def test_the_member_returns_and_can_never_start_a_cluster(node):
    store(node, extraArgs=[{"name": "force-new-cluster", "value": "true"}, {"name": "log-level", "value": "warn"}])

    assert ("", []) == (error(repair(node)), lost_files(node))
    flags = [word for word in node.pods["etcd"][1].split() if word.startswith("--")]
    assert ["--data-dir=/var/lib/etcd", "--log-level=warn", "--initial-cluster-state=existing"] == flags


def test_a_node_of_an_external_etcd_has_lost_nothing(node):
    node.remove(f"{PKI}/etcd/peer.crt")

    assert [] == lost_files(node)


@pytest.mark.parametrize("check_mode", [False, True])
@pytest.mark.parametrize(
    ("damage", "expected"),
    [
        (lambda node: node.remove(WAL), "lacks the WAL or the database"),
        (lambda node: node.put(DATABASE, ""), "lacks the WAL or the database"),
        (lambda node: put_wal(node, cluster=7), "the foreign member 1 of cluster 7"),
        (lambda node: put_wal(node, member=9), "the removed member 9"),
        (lambda node: store(node, imageTag="3.7.0-0"), "would run etcd 3.7.0-0 on data of 3.6"),
        (lambda node: node.put(f"{STACKED_ETCD_MANIFEST}.bak", "name: etcd", 0o600), "a second manifest of etcd"),
    ],
)
def test_an_unsafe_repair_is_refused(node, damage, expected, check_mode):
    damage(node)

    assert expected in error(repair(node, check_mode=check_mode))
    assert not node.exists(STACKED_ETCD_MANIFEST)


def test_the_member_must_get_a_leader(node):
    node.etcd.leader = 0

    assert error(repair(node)).startswith("etcd: no leader")


def test_the_last_member_starts_from_the_inventory_and_then_gets_the_stored_settings(node):
    text = store(node, imageTag="3.6.9-0").encode()
    value = base64.b64encode(b"\x0a\x14ClusterConfiguration\x12" + bytes([len(text)]) + text).decode()
    node.on("kubectl .*get configmap", Fail())
    node.on("/v3/kv/range", lambda _call: {"kvs": [{"value": value}]} if "etcd" in node.pods else Fail())

    assert "" == error(repair(node))
    assert "etcd:3.6.9-0" in node.pods["etcd"][1]


def test_a_cluster_with_an_external_etcd_gets_no_stacked_member(node):
    node.config_maps["kubeadm-config"]["ClusterConfiguration"] = json.dumps({**CLUSTER, "etcd": {"external": {}}})

    assert "the cluster has an external etcd" in error(repair(node))
    assert not node.exists(STACKED_ETCD_MANIFEST)


def test_a_host_without_the_key_of_the_etcd_ca_has_no_stacked_member(node):
    node.remove(f"{PKI}/etcd/ca.key")

    assert [] == lost_files(node)


def test_a_damaged_manifest_is_kept(node):
    node.put(STACKED_ETCD_MANIFEST, "typo: [", 0o600)
    node.on("patch --local", lambda call: Fail() if "typo" in call.stdin else USUAL)

    assert "" == error(repair(node))
    assert ("typo: [", 1) == (node.read("/etc/kubernetes/manifests/.etcd.yaml.damaged"), len(node.warnings))


def test_the_components_must_return_with_their_member(node):
    node.crashing.add("kube-apiserver")
    node.kill("kube-apiserver")

    assert error(repair(node)).startswith("kube-apiserver: ")


def test_the_member_of_a_stopped_kubelet_is_not_waited_for(node):
    del node.units["kubelet"]

    assert ("", True) == (error(repair(node)), node.exists(STACKED_ETCD_MANIFEST))


def test_the_last_member_starts_only_once_if_the_inventory_has_the_stored_settings(node):
    node.on("kubectl .*get configmap", lambda _call: USUAL if "etcd" in node.pods else Fail())
    node.on("/v3/kv/range", Fail())

    assert "" == error(repair(node))
    assert (1, 1) == (node.changes.count(f"write {STACKED_ETCD_MANIFEST} 600"), len(node.warnings))
