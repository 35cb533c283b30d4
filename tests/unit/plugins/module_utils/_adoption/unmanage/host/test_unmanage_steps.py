# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the steps of unmanage do, in which order, and what they leave after a failure."""

from __future__ import annotations

import pytest
import yaml
from ansible_collections.quorum.kube.plugins.module_utils._adoption.unmanage.traces import KUBELET_DIRECTORY, kept
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import (
    KUBELET_CONFIG,
    KUBELET_DROP_IN,
    KUBELET_FLAGS,
    KUBELET_UNIT_DROP_IN,
)
from ansible_collections.quorum.kube.plugins.modules.internal import unmanage, unmanage_info
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_host import Fail, error
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_node import items, kube_object

KIND = {"kind": "KubeletConfiguration"}
UNIT = f'Environment="KUBELET_CONFIG_ARGS=--config={KUBELET_CONFIG} --config-dir={KUBELET_DIRECTORY} --v=2"\n'
OWN = {"app.kubernetes.io/managed-by": "quorum.kube"}
DAEMON_SET = kube_object(
    "DaemonSet", "coredns", spec={"selector": {"matchLabels": {"k8s-app": "kube-dns", **OWN}}}, labels=OWN
)


def with_drop_ins(node):
    node.put(KUBELET_CONFIG, {**KIND, "maxPods": 50, "evictionHard": {"memory.available": "1Gi", "pid.available": "1"}})
    node.put(
        KUBELET_DROP_IN, {**KIND, "maxPods": 60, "evictionHard": {"pid.available": None, "nodefs.available": "5%"}}
    )
    node.put(f"{KUBELET_DIRECTORY}/20-mine.conf", {**KIND, "maxPods": 70})
    node.put(KUBELET_FLAGS, 'KUBELET_KUBEADM_ARGS="--node-ip=10.0.0.1"\n')
    node.put(KUBELET_UNIT_DROP_IN, UNIT)
    return node


def release_kubelet(node):
    return node.run_module(unmanage, step="kubelet", node_name="m1")


@pytest.mark.parametrize("is_resumed", [False, True])
def test_the_kubelet_restarts_with_the_same_settings_in_the_files_of_kubeadm(node, is_resumed):
    with_drop_ins(node)
    if is_resumed:
        node.put(KUBELET_FLAGS, 'KUBELET_KUBEADM_ARGS="--node-ip=10.0.0.1 --v=2"\n')
        node.remove(KUBELET_UNIT_DROP_IN)

    assert {"changed": True} == release_kubelet(node)

    thresholds = {"memory.available": "1Gi", "nodefs.available": "5%"}
    assert {**KIND, "maxPods": 70, "evictionHard": thresholds} == yaml.safe_load(node.read(KUBELET_CONFIG))
    assert 'KUBELET_KUBEADM_ARGS="--node-ip=10.0.0.1 --v=2"\n' == node.read(KUBELET_FLAGS)
    assert "systemctl restart kubelet" in node.events
    assert [] == node.run_module(unmanage_info)["paths"][1:]  # after /etc/quorum.kube, which the last step removes
    assert ({"changed": False}, []) == (release_kubelet(node), node.events)


def test_the_kubelet_keeps_the_name_of_its_node(node):
    with_drop_ins(node).put(KUBELET_UNIT_DROP_IN, UNIT.replace("--v=2", "--hostname-override=m1"))

    release_kubelet(node)

    assert "--hostname-override=m1" in node.read(KUBELET_FLAGS)


def test_a_kubelet_that_does_not_start_gets_its_files_again(node):
    before = with_drop_ins(node).files("/etc"), node.files("/var/lib/kubelet")
    node.crashing.add("kubelet")

    assert "kubelet on m1: it has exited" in error(release_kubelet(node))
    assert before == (node.files("/etc"), node.files("/var/lib/kubelet"))


@pytest.mark.parametrize(
    ("path", "text", "expected"),
    [
        (KUBELET_CONFIG, None, "a fault"),
        (KUBELET_FLAGS, "", "no line KUBELET_KUBEADM_ARGS"),
        (
            "/etc/systemd/system/kubelet.service.d/30-mine.conf",
            f"Environment=KUBELET_EXTRA_ARGS=--config-dir={KUBELET_DIRECTORY}",
            f"it names {KUBELET_DIRECTORY}",
        ),
    ],
)
def test_the_kubelet_stays_if_its_files_would_not_work(node, path, text, expected):
    with_drop_ins(node)
    if text is None:
        node.on("patch --local", Fail("a fault"))
    else:
        node.put(path, text)

    assert f"{path}: {expected}" == error(release_kubelet(node))
    assert [] == node.changes


def with_objects(node, *objects):
    resources = (
        "validatingadmissionpolicies",
        "validatingadmissionpolicies/status",
        "validatingadmissionpolicybindings",
    )
    node.on("get --raw=/apis/admissionregistration", {"resources": [{"name": name} for name in resources]})
    node.on("get .* validatingadmissionpolicybindings,validatingadmissionpolicies,apiservices", items(*objects))
    node.on("get .* deployment/coredns", kube_object("Deployment", "coredns", spec={"replicas": 0}))
    return node


def test_only_the_objects_and_keys_of_the_collection_go(node):
    with_objects(
        node,
        kube_object("ValidatingAdmissionPolicy", "quorum-kube-node-records", labels=OWN),
        kube_object("ValidatingAdmissionPolicy", "mine"),
        kube_object("Secret", "quorum-kube-addon-ingress"),
        kube_object("Namespace", "quorum-kube-shop", labels={"admission.quorum.kube/external-ips": "allow", "a": "b"}),
        kube_object("Node", "n1", labels={"quorum.kube/a": ""}, annotations={"node-labels.quorum.kube/default": ""}),
        kube_object("Deployment", "metrics-server", labels=OWN, annotations={"quorum.kube/waive": ""}),
        kube_object("Service", "mine", labels={"app.kubernetes.io/managed-by": "Helm", "notquorum.kube/a": ""}),
        kube_object("DaemonSet", "coredns", spec={"selector": {"matchLabels": {"k8s-app": "kube-dns"}}}),
    )

    assert [
        "delete ValidatingAdmissionPolicy quorum-kube-node-records",
        "delete Secret quorum-kube-addon-ingress",
        "remove admission.quorum.kube/external-ips from Namespace quorum-kube-shop",
        "remove node-labels.quorum.kube/default from Node n1",
        "remove app.kubernetes.io/managed-by from Deployment metrics-server",
    ] == node.run_module(unmanage_info, cluster=True)["objects"]
    assert ({"changed": True}, 5) == (node.run_module(unmanage, step="cluster"), len(node.changes))


def test_a_node_that_a_playbook_has_cordoned_is_unfinished(node):
    with_objects(node, kube_object("Node", "n1", annotations={"quorum.kube/cordoned": ""}), kube_object("Node", "n2"))

    assert ["n1"] == node.run_module(unmanage_info, cluster=True)["unfinished_nodes"]


@pytest.mark.parametrize(("rollout", "verbs"), [("", ["scale", "patch", "delete"]), (Fail("timed out"), ["scale"])])
def test_the_daemon_set_of_coredns_goes_only_after_the_deployment_is_ready(node, rollout, verbs):
    with_objects(node, DAEMON_SET).on("rollout status .* deployment/coredns", rollout)

    result = node.run_module(unmanage, step="cluster")

    assert (verbs, bool(rollout)) == ([change.split()[1] for change in node.changes], bool(error(result)))


def test_the_last_step_leaves_the_files_of_the_endpoint_and_of_the_user(node):
    staying = [
        "/etc/quorum.kube/lb-forward.nft",
        "/etc/systemd/system/etcd-backup.service",
        "/run/quorum-kube-lb-address",
    ]
    for path in (
        *staying,
        "/etc/systemd/system/quorum-kube-network-watch.service",
        "/var/lib/quorum.kube/kubeadm.json",
    ):
        node.put(path)

    assert node.run_module(unmanage, step="files")["changed"]

    assert "systemctl disable --now quorum-kube-network-watch.service" == node.events[0]
    assert all(map(node.exists, staying))
    assert ["/etc/quorum.kube", staying[0]] == node.run_module(unmanage_info)["paths"]


def test_the_configuration_of_crictl_is_named_among_the_files_that_stay(node):
    node.put("/etc/crictl.yaml", "# Managed by quorum.kube.\n")

    reasons = kept(node.run_module(unmanage_info)["paths"])

    assert ["/etc/crictl.yaml"] == reasons["crictl finds containerd with this file"]
