# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The check `workload` needs a node for a plain pod, but only if the cluster has one to give."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.host.timeouts import IF_SLOW
from ansible_collections.quorum.kube.plugins.module_utils._verification.host.workload import Workload
from ansible_collections.quorum.kube.tests.unit.plugins.module_utils._verification.host.test_effects_on_pods import (
    start_pod,
)
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_node import items, kube_object

NOT_STARTED = f"the pod has not started yet; see journalctl --unit=kubelet; {IF_SLOW}"
SPREAD = "0/2 nodes are available: 1 node(s) didn't match pod topology spread constraints"
ROOM = {"allocatable": {"pods": "110"}}


def worker(**spec):
    return kube_object("Node", "n1", ready=True, spec=spec, status=ROOM)


def check(node, workers, message="", tenants=0):
    """Return the error, and the pods of the Deployments. Without a `message`, the plain pod has a node."""
    refusal = {"conditions": [{"type": "PodScheduled", "message": message}]}
    coredns = {"nodeName": "m1", "containers": [{"name": "coredns", "image": "coredns"}]}
    node.on("create --raw", {"metadata": {"name": "job", "uid": "1"}})
    node.on("delete deployments", "")
    node.on("/nodes/m1", kube_object("Node", "m1", status=ROOM))
    node.on(r"/nodes\?", *workers)
    node.on("nodeName=n1", items(*[{}] * tenants))
    node.on("k8s-app=kube-dns|check=check", items(kube_object("Pod", "pod", ready=True, spec=coredns)))
    node.on("check=check-plain", items(kube_object("Pod", "plain", spec={} if message else coredns, status=refusal)))
    error = Workload(node, "m1", "check", 90).error()
    return error, [json.loads(call.stdin)["spec"]["template"]["spec"] for call in node.asked("create .*/deployments")]


def test_a_plain_pod_needs_only_a_node(node):
    error, (_pinned, plain) = check(node, [items(worker())])

    assert ("", set(), []) == (error, plain.keys() & {"affinity", "tolerations"}, node.warnings)


def test_a_plain_pod_that_the_scheduler_refuses_fails_the_check(node):
    assert check(node, [items(worker())], SPREAD)[0].endswith(f"gets no node within 90 s: {SPREAD}")


@pytest.mark.parametrize(
    ("spec", "tenants"), [({"taints": [{"effect": "NoSchedule"}]}, 0), ({"unschedulable": True}, 0), ({}, 110)]
)
def test_there_is_no_plain_pod_without_a_node_that_has_room(node, spec, tenants):
    error, pods = check(node, [items(worker(**spec))], SPREAD, tenants)

    assert ("", 1, []) == (error, len(pods), node.warnings)


@pytest.mark.parametrize(
    ("later", "message"),
    [(worker(), f"{SPREAD}, 1 Too many pods"), (worker(taints=[{"effect": "NoSchedule"}]), "untolerated taint")],
)
def test_a_node_that_tenants_close_meanwhile_is_only_a_warning(node, later, message):
    assert ("", 1) == (check(node, [items(worker()), items(later)], message)[0], len(node.warnings))


def test_a_node_that_is_not_ready_has_no_room(node):
    assert 1 == len(check(node, [items(kube_object("Node", "n1", ready=False, status=ROOM))], SPREAD)[1])


@pytest.fixture
def workload(node):
    """A check on a working cluster, whose earlier calls are forgotten."""
    check(node, [items(worker())])
    node.history.clear()
    return Workload(node, "m1", "check", 90)


def set_pod(node, spec=(("nodeName", "m1"),), **status):
    node.on("check=check( |$)", items(kube_object("Pod", "pod", spec=spec, status=status)))


def test_each_deployment_is_created_once_and_the_plain_one_after_the_first_has_its_node(node, workload):
    counts = []
    for spec in ({}, {"nodeName": "m1"}, {"nodeName": "m1"}):
        set_pod(node, spec)
        workload.error()
        counts.append(len(node.asked("create .*/deployments")))

    assert [1, 2, 2] == counts
    assert node.asked("kubectl (create|delete)")[0].line.startswith("kubectl delete deployments")


@pytest.mark.parametrize(
    ("status", "expected"),
    [
        ({"containerStatuses": [{"restartCount": 1, "state": {"running": {}}}]}, "its CoreDNS has exited"),
        ({"containerStatuses": [{"restartCount": 0, "state": {}}]}, NOT_STARTED),
        ({"conditions": [{"type": "Initialized", "status": "True"}]}, NOT_STARTED),
        ({"phase": "Failed", "message": "SysctlForbidden"}, "SysctlForbidden"),
    ],
)
def test_a_pod_that_is_not_ready_fails_with_its_cause(node, workload, status, expected):
    set_pod(node, **status)

    assert f"a new Deployment gets no ready pod within 90 s: {expected}" == workload.error()


def test_the_anti_affinity_of_a_tenant_is_only_a_warning(node, workload):
    message = "0/2 nodes are available: 1 node(s) didn't satisfy existing pods anti-affinity rules"
    set_pod(node, {}, conditions=[{"type": "PodScheduled", "message": message}])

    assert ("", 1) == (workload.error(), len(node.warnings))


def test_a_plain_pod_that_admission_refuses_fails_with_that_cause(node, workload):
    node.on("check=check-plain", items())
    node.on("replicasets.label", items({"status": {"conditions": [{"type": "ReplicaFailure", "message": "denied"}]}}))

    assert workload.error().endswith("gets no node within 90 s: denied")


@pytest.mark.parametrize(("phase", "is_skipped"), [("Failed", True), ("Pending", False)])
def test_only_a_pod_that_a_full_node_has_rejected_ends_the_wait(node, workload, phase, is_skipped):
    workload.error()
    node.on("/nodes/m1", kube_object("Node", "m1", status={"allocatable": {"pods": "0"}}))
    set_pod(node, phase=phase)

    assert is_skipped == (workload.error() == "")


@pytest.mark.parametrize(("pod", "is_full"), [("shop/db-0", True), ("kube-system/check-1", False)])
def test_a_node_that_others_have_filled_gets_no_deployment(node, workload, pod, is_full):
    node.on("/nodes/m1", kube_object("Node", "m1", status={"allocatable": {"pods": "1"}}))
    start_pod(node, pod)

    assert ("", is_full) == (workload.error(), not node.asked("create"))


@pytest.mark.parametrize("phase", ["Pending", "Running"])
def test_a_network_policy_excuses_only_a_pod_that_has_started(node, workload, phase):
    node.on("networkpolicies", items({}))
    set_pod(node, phase=phase)
    workload.error()

    assert (phase == "Running") == workload.is_excused()


def test_the_copy_has_the_probe_of_a_coredns_in_the_pod_network(node, workload):
    container = {"name": "coredns", "readinessProbe": {"httpGet": {"port": 8181}}}
    node.on("k8s-app=kube-dns", items({"spec": {"hostNetwork": True}}, {"spec": {"containers": [container]}}))
    workload.error()

    pod = json.loads(node.asked("create .*/deployments")[0].stdin)["spec"]["template"]["spec"]
    assert {"port": 8181} == pod["containers"][0]["readinessProbe"]["httpGet"]
