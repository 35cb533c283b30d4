# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a control plane node provides for a backup: all shared keys or none."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._etcd.paths import BACKUP_FILES
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import API_MANIFEST, PKI
from ansible_collections.quorum.kube.plugins.modules.internal import cluster_backup_info
from ansible_collections.quorum.kube.tests.unit.plugins.certificates import shared_keys
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_host import Fail
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_node import items, kube_object, manifest
from ansible_collections.quorum.kube.tests.unit.plugins.volumes import DB, hand_made, persistent_volume

KEYS = ["ca.crt", "ca.key", "front-proxy-ca.crt", "front-proxy-ca.key", "sa.key", "sa.pub"]
ETCD_KEYS = ["etcd/ca.crt", "etcd/ca.key"]


def set_up(node, etcd, *flags):
    """The flags are in the manifest, but not in kubeadm-config."""
    for name, text in shared_keys().items():
        node.put(f"{PKI}/{name}", text)
    node.put(API_MANIFEST, manifest("kube-apiserver", *flags))
    node.config_maps["kubeadm-config"]["ClusterConfiguration"] = json.dumps({"etcd": {etcd: {}}})
    addresses = [{"type": "Hostname", "address": "m1"}, {"type": "InternalIP", "address": "10.0.0.1"}]
    addresses.append({"type": "InternalIP", "address": "fd00::1"})
    node.on("get nodes --selector", items(kube_object("Node", "m1", status={"addresses": addresses})))
    node.on("persistentvolumes", items(persistent_volume(DB), hand_made()))
    node.on("configmap/kubelet-config", "kind: KubeletConfiguration")
    node.on("init phase control-plane", lambda _call: node.put("/tmp/kube-apiserver.yaml", manifest("kube-apiserver")))
    return node


@pytest.mark.parametrize(
    ("etcd", "flags", "others"),
    [
        ("external", [], []),
        ("local", [], ETCD_KEYS),
        (
            "external",
            [f"--encryption-provider-config={PKI}/encryption.yaml", f"--cert-dir={PKI}/etcd"],
            ["encryption.yaml"],
        ),
    ],
    ids=["external etcd", "stacked etcd", "flags that were added by hand"],
)
def test_a_backup_has_the_shared_keys_and_the_files_behind_the_flags(node, etcd, flags, others):
    result = set_up(node, etcd, *flags).run_module(cluster_backup_info)

    assert sorted(KEYS + others) == [path.removeprefix(f"{PKI}/") for path, _mode, _content in result["files"]]
    assert ({"m1": "10.0.0.1"}, []) == (result["cluster"]["api_servers"], node.changes)
    assert ["fd00::1"] == result["cluster"]["second_addresses"]
    assert [DB] == [volume["path"] for volume in result["cluster"]["volumes"]]
    assert ["shop/uploads"] == result["cluster"]["other_claims"]


@pytest.mark.parametrize(
    ("damage", "expected"),
    [
        pytest.param(lambda node: node.remove(f"{PKI}/sa.key"), "sa.key: No such file", id="a shared key is gone"),
        pytest.param(lambda node: node.remove(f"{PKI}/encryption.yaml"), "missing or empty", id="a named file is gone"),
        pytest.param(lambda node: node.remove(API_MANIFEST), f"{API_MANIFEST} is missing", id="no API server"),
        pytest.param(lambda node: node.on("init phase", Fail()), "kubeadm: refused", id="kubeadm fails"),
    ],
)
def test_a_node_that_lacks_something_provides_nothing(node, damage, expected):
    damage(set_up(node, "external", f"--encryption-provider-config={PKI}/encryption.yaml"))

    result = node.run_module(cluster_backup_info)

    assert (["changed", "msg"], True) == (sorted(result), expected in result["msg"])


@pytest.mark.parametrize(
    ("has_script", "port", "expected"),
    [
        (True, 2379, ["snapshot_command"]),
        (True, 22, []),
        (False, 2379, ["snapshot_command", "missing_snapshot_files"]),
    ],
)
def test_a_running_member_offers_a_snapshot_and_names_the_files_that_it_lacks(server, has_script, port, expected):
    for path in BACKUP_FILES if has_script else ():
        server.put(path)
    server.put("/proc/net/tcp", f"header\n0: 00000000:{port:04X} 0 0A 0 0 0 0 0 7\n1: 00000000:0050 0 0A 0 0 0 0 0 8\n")

    assert expected == [name for name in server.run_module(cluster_backup_info) if "snapshot" in name]


@pytest.mark.parametrize("name", ["ca.key", "front-proxy-ca.key", "etcd/ca.key", "sa.key", "encryption.yaml"])
def test_a_node_with_an_unusable_key_provides_nothing(node, name):
    set_up(node, "local", f"--encryption-provider-config={PKI}/encryption.yaml")
    node.put(f"{PKI}/{name}", shared_keys()[name].replace("secret: AAAA", "secret: "))

    result = node.run_module(cluster_backup_info)

    assert (["changed", "msg"], f"{PKI}/{name}") == (sorted(result), result["msg"].partition(": not ")[0])
