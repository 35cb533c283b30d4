# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the plan says about the pods of vm-1 before the join of vm-2 taints it."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.data import as_data
from ansible_collections.quorum.kube.plugins.module_utils._drain.snapshot import drain_snapshot
from ansible_collections.quorum.kube.plugins.module_utils._nodes.membership import Membership
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.inventory.hostvars import read_inventory
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.inventory.topology import parse_topology
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.nodes.first_taint import TaintPlan, plan_taint
from ansible_collections.quorum.kube.tests.unit.plugins.module_utils._kube.scheduling import clusters

GROUPS = {"kube_control_plane": ["vm-1"], "kube_node": ["vm-2"]}
ROLE = "node-role.kubernetes.io/control-plane"
LABELS = {"kubernetes.io/hostname": "vm-1", "kubernetes.io/arch": "arm64", "disk": "ssd", ROLE: ""}
TAINT = (
    "vm-1: has the control plane taint after the join of vm-2, and takes no new pods without a toleration; "
    "to avoid that, add it to kube_node"
)
STUCK_DATABASE = (
    "warning: StatefulSet default/db: db-0 could not start again on any node: only vm-1 reaches the volume pv-1"
)
UNSELECTED = "could not start again on any node: node(s) didn't match Pod's node affinity/selector"
WEB_SERVER = [{"name": "c", "image": "i", "ports": [{"containerPort": 8443, "hostPort": 443}]}]


def pod(name="web-a", kind="ReplicaSet", **spec):
    value = clusters.pod(name, on="vm-1", **spec)
    owner = name.partition("-")[0]
    if kind:
        value["metadata"]["ownerReferences"] = [{"kind": kind, "name": owner, "uid": owner, "controller": True}]
    return {**value, "status": {"phase": "Running"}}


def database(mode="ReadWriteOnce", **volume):
    claim = {"name": "data", "namespace": "default", "annotations": {"pv.kubernetes.io/bind-completed": "yes"}}
    return [
        pod("db-0", "StatefulSet", volumes=[{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]),
        {
            "kind": "PersistentVolumeClaim",
            "metadata": claim,
            "spec": {"volumeName": "pv-1", "accessModes": [mode]},
            "status": {"phase": "Bound"},
        },
        {"kind": "PersistentVolume", "metadata": {"name": "pv-1"}, "spec": volume},
    ]


ON_VM = {"matchExpressions": [{"key": "kubernetes.io/hostname", "operator": "In", "values": ["vm-1"]}]}
DATABASE = database(hostPath={"path": "/data"}, nodeAffinity={"required": {"nodeSelectorTerms": [ON_VM]}})


def probes(objects, taints=()):
    node = clusters.node("vm-1", labels=LABELS, taints=taints, cpu="4")
    snapshot = json.dumps(drain_snapshot([node, *objects]))
    return [{"item": "vm-1", "cluster": as_data(Membership((), (), {})), "snapshot": snapshot}]


def plan(results, **worker):
    hostvars = {"vm-1": {"ansible_host": "10.0.0.1"}, "vm-2": {"ansible_host": "10.0.0.2", **worker}}
    topology = parse_topology(read_inventory(hostvars, GROUPS))[0]
    return plan_taint(topology, results, "vm-1", {"hostvars": hostvars, "groups": GROUPS})


HARMED = {
    "a local volume": (DATABASE, STUCK_DATABASE),
    "a label that only the VM has": (
        [pod(nodeSelector={"disk": "ssd"})],
        f"warning: ReplicaSet default/web: web-a {UNSELECTED}",
    ),
    "a host port": (
        [pod(containers=WEB_SERVER)],
        "warning: ReplicaSet default/web: web-a would not return to vm-1, where it serves on 443/TCP",
    ),
    "a DaemonSet with a host port": (
        [pod(kind="DaemonSet", containers=WEB_SERVER, nodeSelector={"disk": "ssd"})],
        "warning: DaemonSet default/web: web-a would not return to vm-1, where it serves on 443/TCP",
    ),
    "a DaemonSet": ([pod(kind="DaemonSet")], "warning: DaemonSet default/web: web-a would not return to vm-1"),
}
UNHARMED = {
    "a pod that can move": [pod(requests={"cpu": "3"})],
    "the architecture of the VM": [pod(nodeSelector={"kubernetes.io/arch": "arm64"})],
    "a network volume that only one pod may use": database("ReadWriteOncePod", nfs={"server": "a", "path": "/"}),
    "a toleration": [pod(containers=WEB_SERVER, tolerations=[{"key": ROLE, "operator": "Exists"}])],
    "a pod that nothing would replace": [pod(kind="", containers=WEB_SERVER)],
    "a static pod": [pod(kind="Node", containers=WEB_SERVER)],
    "a template that bypasses the scheduler": [
        pod(containers=WEB_SERVER),
        {
            "apiVersion": "apps/v1",
            "kind": "ReplicaSet",
            "metadata": {"name": "web", "namespace": "default"},
            "spec": {"template": {"spec": {"nodeName": "vm-1", "containers": WEB_SERVER}}},
        },
    ],
}


@pytest.mark.parametrize(("objects", "expected"), HARMED.values(), ids=list(HARMED))
def test_the_plan_names_each_workload_that_needs_the_only_node(objects, expected):
    assert [TAINT, expected] == plan(probes(objects)).lines


@pytest.mark.parametrize("objects", UNHARMED.values(), ids=list(UNHARMED))
def test_a_pod_that_the_taint_does_not_harm_is_no_warning(objects):
    assert TaintPlan([TAINT]) == plan(probes(objects))


@pytest.mark.parametrize(
    ("objects", "stuck"),
    [
        pytest.param(DATABASE, "db-0", id="a local volume"),
        pytest.param([pod(kind="", nodeSelector={"disk": "ssd"})], "web-a", id="a pod without a controller"),
    ],
)
def test_the_plan_refuses_what_node_labels_would_refuse_after_the_join(objects, stuck):
    assert plan(probes(objects)).refusal.startswith(
        f"vm-1: with the control plane taint, default/{stuck} could not start again"
        " (expected vm-1 also in the group kube_node"
    )


@pytest.mark.parametrize("kind", ["DaemonSet", "ReplicaSet"])
def test_a_pod_that_can_run_on_the_worker_is_no_reason_to_refuse(kind):
    assert "" == plan(probes([pod(kind=kind, containers=WEB_SERVER)])).refusal


def test_the_worker_has_the_labels_of_the_inventory():
    results = probes([pod(nodeSelector={"disk": "ssd"})])

    assert TaintPlan([TAINT]) == plan(results, kube_node_labels={"disk": "ssd"})


def test_the_worker_has_the_taints_of_the_inventory():
    lines = plan(probes([pod()]), kube_node_taints=[{"key": "gpu", "effect": "NoSchedule"}]).lines

    assert "web-a could not start again on any node: node(s) had untolerated taint" in lines[1]


def test_a_repeated_run_names_no_taint_that_the_node_already_has():
    assert TaintPlan() == plan(probes(DATABASE, [f"{ROLE}:NoSchedule"]))


def test_without_an_api_server_the_run_goes_on_and_names_the_taint():
    results = [{"item": "vm-1", "msg": "refused"}]

    assert [TAINT, "warning: the pods are not checked: vm-1: refused"] == plan(results).lines
