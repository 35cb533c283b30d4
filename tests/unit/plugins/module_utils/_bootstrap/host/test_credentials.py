# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a control plane node prepares for a join, and what a host learns before it."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._bootstrap.host.etcd_urls import ANNOTATION
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.host.cluster_state import RECORD
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import (
    PKI,
    STACKED_ETCD_MANIFEST,
    manifest_path,
)
from ansible_collections.quorum.kube.plugins.module_utils._linux.binaries import record_binary
from ansible_collections.quorum.kube.plugins.module_utils._security.security import ENCRYPTION, FILES
from ansible_collections.quorum.kube.plugins.module_utils._settings.files import SCHEDULER
from ansible_collections.quorum.kube.plugins.modules.internal import kubeadm_info, kubeadm_join_credentials
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_host import Fail, error, ignored_failures
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_node import SERVERS, SimulatedEtcd, items, kube_object


def prepare(node, urls="https://10.0.0.1:2379", down=(3,), api_servers=SERVERS):
    etcd = SimulatedEtcd(node)
    for number in down:
        etcd.members[number].is_up = False
    node.put(STACKED_ETCD_MANIFEST)
    pods = (kube_object("Pod", "other"), kube_object("Pod", "etcd", annotations={ANNOTATION: urls}))
    node.on("component%3Detcd", items(*pods))
    node.on("token create", "abcdef.0123456789abcdef")
    options = {"name": "m3", "address": "10.0.0.3", "api_servers": api_servers, "cert_sans": ["m3"]}
    return node.run_module(kubeadm_join_credentials, control_plane=True, delete_node=True, **options)


def test_a_control_plane_node_replaces_its_node_and_its_dead_member(node):
    assert "abcdef.0123456789abcdef" == prepare(node)["token"]
    assert [
        "kubectl delete node m3 --ignore-not-found --wait=false",
        (
            'kubectl patch configmap kubeadm-config --namespace=kube-system --type=merge --patch={"data": '
            '{"ClusterConfiguration": "apiServer:\\n  certSANs:\\n  - m3\\nkind: ClusterConfiguration\\n"}}'
        ),
        (
            "kubectl apply --server-side --force-conflicts --validate=false --dry-run=none --filename=- "
            "--output=jsonpath={.items[*].spec} < ..."
        ),
        "sleep 5 s",
        '10.0.0.1:2379/v3/cluster/member/remove < {"ID": "3"}',
        (
            "/usr/local/bin/kubeadm token create --ttl=30m --description quorum.kube: m3 --kubeconfig "
            "/etc/kubernetes/admin.conf"
        ),
    ] == node.events
    assert {("/pki/etcd-ca.crt", "/pki/etcd.crt", "/pki/etcd.key")} == {
        tuple(call.tls) for call in node.asked(":2379/")
    }
    assert '"validationActions": ["Deny"]' in node.asked("kubectl apply")[0].stdin


def test_no_token_is_issued_after_a_failed_step(new_node):
    assert [
        "10.0.0.1:2379/v3/maintenance/status",
        "10.0.0.2:2379/v3/cluster/member/list",
        "10.0.0.2:2379/v3/maintenance/status",
        "10.0.0.3:2379/v3/maintenance/status",
    ] == ignored_failures(new_node, prepare)


@pytest.mark.parametrize("down", [(), (2,)], ids=["all members respond", "another member of the inventory is down"])
def test_no_other_member_is_removed(node, down):
    assert ("", []) == (error(prepare(node, down=down)), node.asked("member/remove"))


@pytest.mark.parametrize(
    ("options", "expected"),
    [
        pytest.param(
            {"urls": "http://10.0.0.9:2379"},
            "pod kube-system/etcd on None: the etcd URL 'http://10.0.0.9:2379'",
            id="a URL without TLS",
        ),
        pytest.param(
            {"urls": "https://10.0.0.1:2379,http://evil"},
            "pod kube-system/etcd on None: the etcd URL 'https://10.0.0.1:2379,http://evil'",
            id="a second URL without TLS",
        ),
        pytest.param({"urls": ""}, "pod kube-system/etcd on None: the etcd URL ''", id="an empty URL"),
        pytest.param(
            {"down": (2, 3), "api_servers": SERVERS[::2]},
            "etcd member m2: it is down and not in the inventory",
            id="an unknown dead member",
        ),
        pytest.param(
            {"down": (1, 2, 3)},
            (
                "etcd: cannot list the etcd members: https://10.0.0.1:2379: refused; https://10.0.0.2:2379: "
                "refused; https://10.0.0.3:2379: refused"
            ),
            id="no member responds",
        ),
    ],
)
def test_no_member_is_removed_and_no_token_issued(node, options, expected):
    assert expected == error(prepare(node, **options))
    assert [] == node.asked("member/remove|token create")


def test_a_node_whose_taints_are_unknown_is_not_deleted(node):
    node.on("get node n1", Fail())

    result = node.run_module(kubeadm_join_credentials, name="n1", address="10.0.0.4", delete_node=True)

    assert ("kubectl: refused", []) == (error(result), node.changes)
    assert "--ignore-not-found" in node.asked("get node n1")[0].argv


def test_a_control_plane_node_gets_all_keys_and_files_with_private_modes(node):
    for path in (f"{PKI}/ca.key", f"{PKI}/sa.pub", FILES[ENCRYPTION], SCHEDULER.path):
        node.put(path, "content")

    assert {
        "/etc/kubernetes/pki/ca.crt": "0644",
        "/etc/kubernetes/pki/ca.key": "0600",
        "/etc/kubernetes/pki/sa.pub": "0644",
        "/etc/kubernetes/pki/quorum-kube/encryption.yaml": "0600",
        "/etc/kubernetes/pki/quorum-kube/scheduler.yaml": "0600",
    } == {file["path"]: file["mode"] for file in prepare(node)["shared_certs"]}


def inspect(host, name="m1", **options):
    return host.run_module(kubeadm_info, hostname=name, control_plane=SERVERS, endpoint="api", **options)


def test_a_host_starts_no_cluster_while_only_the_endpoint_responds(server):
    server.on(r"^10\.", Fail())

    assert "wait" == inspect(server)["next_step"]


@pytest.mark.parametrize(("record", "step"), [(None, "join"), ({"done": True}, "none")])
def test_a_host_waits_for_an_api_server(server, record, step):
    if record:
        server.put(RECORD, record)
    server.on("/readyz", 503)
    server.later(lambda: server.on("10.0.0.2:6443/readyz", 200))

    result = inspect(server, "n1", wait=60)

    assert (step, ["m2"]) == (result["next_step"], [found["name"] for found in result["api_servers"]])
    assert 10 == server.clock.elapsed


def test_missing_flags_are_reported(node):
    result = inspect(node)

    assert [(manifest_path("kube-controller-manager"), "0600")] == [
        (file["path"], file["mode"]) for file in result["manifests"]
    ]
    node.put(result["manifests"][0]["path"], result["manifests"][0]["content"])
    assert [] == inspect(node)["manifests"]


def test_a_node_with_a_new_address_replaces_the_dead_member_of_its_name(node):
    assert ("", 1) == (error(prepare(node, api_servers=SERVERS[:2])), len(node.asked("member/remove")))


def test_a_binary_with_other_bytes_is_installed_again_but_its_version_still_counts(node):
    node.put("/usr/local/bin/kubelet", "release")
    record_binary(node, "/usr/local/bin/kubelet")
    node.write("/usr/local/bin/kubelet", "other")
    node.on("kubelet --version", "Kubernetes v1.33.4")

    result = inspect(node, version="1.34.3")

    assert ("", True) == (result["binaries"]["kubelet"], "1.33.4" in result["problems"][0])
