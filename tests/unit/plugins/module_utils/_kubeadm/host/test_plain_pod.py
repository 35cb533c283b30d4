# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The check `workload` needs a node for a plain pod, but only if the cluster has one to give."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.host.workload import Workload
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_node import items, kube_object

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
    error = Workload(node, "m1", "check").error()
    return error, [json.loads(call.stdin)["spec"]["template"]["spec"] for call in node.asked("create .*/deployments")]


def test_a_plain_pod_needs_only_a_node(node):
    error, (_pinned, plain) = check(node, [items(worker())])

    assert ("", set(), []) == (error, plain.keys() & {"affinity", "tolerations"}, node.warnings)


def test_a_plain_pod_that_the_scheduler_refuses_fails_the_check(node):
    assert check(node, [items(worker())], SPREAD)[0].endswith(f"gets no node: {SPREAD}")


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
