# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A drain, a loss and a change of the labels or taints take the same pods from the node a, and agree on their fates."""

from __future__ import annotations

import random

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.snapshot_fields import prune_object
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.versions import FeatureGates
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.cluster.snapshot import Snapshot
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.results.scheduler import Scheduler
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.simulation.drains import rehearse_drains
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.simulation.node_changes import (
    rehearse_node_changes,
)
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.simulation.successors import Owners, Reason
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.simulation.survival import simulate_losses
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.updates import (
    HOSTNAME,
    app,
    node,
    pod_of,
    quota,
)

SSD = {"disk": "ssd"}
A, B = node("a", **SSD), node("b", **SSD)
SEEDS = range(150)
# Only a lost node cannot confirm that a pod has stopped, and a changed label evicts no pod.
ONLY_OF_LOSSES = {Reason.NODE_DELETION}
ONLY_OF_EVICTIONS = {Reason.NO_CONTROLLER, Reason.JOB_FAILS}


def workload(name, kind, cpu="1", replicas=1, path="", is_read_only=False):
    pod, container = {"nodeSelector": SSD}, {}
    if path:
        pod["volumes"] = [{"name": "data", "hostPath": {"path": path}}]
        container["volumeMounts"] = [{"name": "data", "mountPath": "/data", "readOnly": is_read_only}]
    return app(replicas, cpu, name, kind, pod=pod, container=container)


def random_cluster(seed):
    """Pods are of one size, so only their number decides whether all get a node. A quota limits one workload."""
    rng, objects = random.Random(seed), [A, B]
    for number in range(rng.randint(1, 4)):
        kind = rng.choice(("ReplicaSet", "ReplicaSet", "StatefulSet", "Job", "Pod"))
        stored = workload(f"w{number}", kind, path=rng.choice(("", "", "/srv/data", "/etc/app", "/var/log")))
        pods = [pod_of(stored, 0, "a")]
        if kind == "Job":
            stored["spec"]["backoffLimit"] = rng.choice((0, 6))
        elif kind == "Pod":
            del pods[0]["metadata"]["ownerReferences"]
        elif kind == "StatefulSet" and rng.random() < 0.5:
            stored["spec"]["replicas"] = 2
            pods = [pod_of(stored, 0, "c", rng.choice(("", "CrashLoopBackOff"))), pod_of(stored, 1, "a")]
        own = pods if kind == "Pod" else [stored, *pods]
        if kind == "ReplicaSet" and rng.random() < 0.4:
            own.append(quota(pods=rng.choice(("0", "1"))))
        objects += ({**each, "metadata": {**each["metadata"], "namespace": f"n{number}"}} for each in own)
    if rng.random() < 0.3:
        filler = pod_of(workload("filler", "ReplicaSet", "4"), 0, "b")
        if rng.random() < 0.5:
            filler["metadata"] = {**filler["metadata"], "deletionTimestamp": "2027-01-01T00:00:00Z"}
        objects.append(filler)
    return Snapshot([*objects, node("c")], complete=True)


def of_drain(snapshot):
    (drain,) = rehearse_drains(Scheduler(snapshot, (), FeatureGates()), [["a"]], returns=False)
    return {(pod.name, pod.reason) for pod in drain.affected}


def of_loss(snapshot):
    scheduler = Scheduler(snapshot, (), FeatureGates())
    first, *_others = simulate_losses(scheduler, Owners(scheduler.cluster), 1, HOSTNAME)
    return {(pod.pod, pod.reason) for pod in first.fates}


def of_change(snapshot, changed):
    found = rehearse_node_changes(snapshot, [changed], FeatureGates())
    return {
        (pod.partition("/")[2], each.reason)
        for each in found
        for pod in each.pods
        if each.reason is not Reason.SUCCESSOR
    }


def without(fates, reasons):
    return {(pod, reason) for pod, reason in fates if reason not in reasons}


@pytest.mark.parametrize("seed", SEEDS)
def test_the_reasons_agree(seed):
    snapshot = random_cluster(seed)
    drained = of_drain(snapshot)
    ended = {pod for pod, reason in drained if reason in ONLY_OF_EVICTIONS}

    relabeled = {(pod, reason) for pod, reason in of_change(snapshot, node("a")) if pod not in ended}

    assert drained == without(of_loss(snapshot), ONLY_OF_LOSSES)
    assert drained == of_change(snapshot, {**A, "spec": {"taints": [{"key": "x", "effect": "NoExecute"}]}})
    assert {pod for pod, _reason in drained} - ended == {pod for pod, _reason in relabeled}
    # A lack of nodes is what the label has caused, so it comes before what holds a successor back anyway.
    assert without(relabeled, {Reason.UNSCHEDULABLE}) <= drained
    assert {
        fate for fate in drained if fate[1] in (Reason.UNSCHEDULABLE, Reason.DATA_STAYS) and fate[0] not in ended
    } <= relabeled


def test_the_clusters_have_each_reason_that_needs_no_other_object():
    found = {reason for seed in SEEDS for _pod, reason in of_drain(random_cluster(seed))}

    assert {*ONLY_OF_EVICTIONS, Reason.DATA_STAYS, Reason.PREDECESSOR, Reason.REJECTED, Reason.UNSCHEDULABLE} == found


def test_a_label_change_warns_of_a_database_that_would_leave_its_data():
    database = workload("db", "StatefulSet", path="/srv/db")

    (found,) = rehearse_node_changes(Snapshot([A, B, database, pod_of(database, 0, "a")]), [node("a")], FeatureGates())

    assert ("would start again on another node, without the data in the hostPath /srv/db", False) == found[2:4]


def test_an_unready_predecessor_does_not_hide_that_a_label_change_leaves_no_node():
    database = workload("db", "StatefulSet", replicas=2)
    pods = [pod_of(database, 0, "c", "CrashLoopBackOff"), pod_of(database, 1, "a")]

    (found,) = rehearse_node_changes(Snapshot([A, node("c"), database, *pods]), [node("a")], FeatureGates())

    assert (True, Reason.UNSCHEDULABLE) == (found.blocks, found.reason)


@pytest.mark.parametrize("save", [dict, prune_object])
@pytest.mark.parametrize(
    ("path", "is_read_only", "reasons"),
    [("/etc/pihole", False, {Reason.DATA_STAYS}), ("/etc/pihole", True, set()), ("/etc/localtime", False, set())],
)
def test_a_directory_below_etc_can_hold_data(path, is_read_only, reasons, save):
    pod = pod_of(workload("dns", "ReplicaSet", path=path, is_read_only=is_read_only), 0, "a")

    assert reasons == {reason for _pod, reason in of_drain(Snapshot([A, B, save(pod)]))}


def test_an_older_snapshot_does_not_show_whether_a_pod_writes_below_etc():
    pod = prune_object(pod_of(workload("dns", "ReplicaSet", path="/etc/pihole"), 0, "a"))
    pod["metadata"]["annotations"] = {"snapshot.quorum.kube/unwritten-volumes": "data"}

    assert {("dns-0", Reason.DATA_MAY_STAY)} == of_drain(Snapshot([A, B, pod]))
