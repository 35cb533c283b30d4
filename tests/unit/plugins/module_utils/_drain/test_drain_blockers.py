# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which pods block a drain, and when their workloads have recovered."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._drain.admission import admission_failure
from ansible_collections.quorum.kube.plugins.module_utils._drain.availability import (
    EVICTED_ANNOTATION,
    ready_pods,
    recorded_pods,
    shortfalls,
)
from ansible_collections.quorum.kube.plugins.module_utils._drain.blockers import blockers
from ansible_collections.quorum.kube.plugins.module_utils._drain.drain import CORDON_ANNOTATION, is_ready
from ansible_collections.quorum.kube.plugins.module_utils._drain.snapshot import drain_snapshot
from ansible_collections.quorum.kube.plugins.module_utils._nodes.membership import control_plane_node
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_node import kube_object

GONE = {"deletionTimestamp": "2027-01-01T00:00:00Z"}


def pod(kind="ReplicaSet", owner="web", phase="Running", ready=True, controller=True, **metadata):
    owners = [{"kind": kind, "uid": owner, "controller": controller}]
    metadata = {"labels": {"app": "web"}, "ownerReferences": owners, **metadata}
    return kube_object("Pod", "web-1", ready=ready, status={"phase": phase}, **metadata)


def budget(healthy=2, required=2, total=3, app="web", policy=None, **metadata):
    status = {
        "currentHealthy": healthy,
        "desiredHealthy": required,
        "expectedPods": total,
        "disruptionsAllowed": max(healthy - required, 0),
    }
    spec = {"selector": {"matchLabels": {"app": app}}, "unhealthyPodEvictionPolicy": policy}
    return kube_object("PodDisruptionBudget", "budget", spec=spec, status=status, **metadata)


OPERATED = {"ownerReferences": [{"apiVersion": "postgresql.cnpg.io/v1", "kind": "Cluster", "controller": True}]}
FREE, WAITS, PERMANENT = [], [False], [True]


@pytest.mark.parametrize(
    ("evicted", "budgets", "expected"),
    [
        pytest.param(pod(), [], FREE, id="no budget"),
        pytest.param(pod(controller=False), [], PERMANENT, id="no controller"),
        pytest.param(pod(controller=False, phase="Pending"), [], PERMANENT, id="pending without a controller"),
        pytest.param(pod(controller=False, phase="Succeeded"), [budget()], FREE, id="succeeded"),
        pytest.param(pod(controller=False, phase="Failed"), [budget()], FREE, id="failed"),
        pytest.param(pod(controller=False, **GONE), [], WAITS, id="terminating"),
        pytest.param(pod("DaemonSet"), [budget()], FREE, id="of a DaemonSet"),
        pytest.param(pod("Node"), [budget()], FREE, id="a static pod"),
        pytest.param(pod(phase="Pending"), [budget()], FREE, id="pending"),
        pytest.param(pod(), [budget(healthy=3)], FREE, id="an allowed disruption"),
        pytest.param(pod(), [budget()], WAITS, id="another pod is unhealthy"),
        pytest.param(pod(), [budget(total=2)], PERMANENT, id="the budget needs all pods"),
        pytest.param(pod(**OPERATED), [budget(total=2)], WAITS, id="an operator owns the pod"),
        pytest.param(pod(), [budget(total=2, **OPERATED)], WAITS, id="an operator owns the budget"),
        pytest.param(pod(**OPERATED), [budget(**OPERATED)] * 2, PERMANENT, id="an operator with two budgets"),
        pytest.param(pod(), [budget(total=0)], WAITS, id="the budget has no status yet"),
        pytest.param(pod(), [budget(app="db")], FREE, id="the budget of other pods"),
        pytest.param(pod(), [budget(namespace="other")], FREE, id="the budget of another namespace"),
        pytest.param(pod(), [budget(healthy=3)] * 2, PERMANENT, id="two budgets"),
        pytest.param(pod(ready=False), [budget()], FREE, id="unhealthy while the budget is met"),
        pytest.param(pod(ready=False), [budget(healthy=1)], WAITS, id="unhealthy while the budget is not met"),
        pytest.param(
            pod(ready=False), [budget(healthy=0, required=0)], WAITS, id="unhealthy while the budget needs none"
        ),
        pytest.param(
            pod(ready=False), [budget(healthy=1, policy="AlwaysAllow")], FREE, id="unhealthy with AlwaysAllow"
        ),
        pytest.param(pod(), [budget(policy="AlwaysAllow")], WAITS, id="healthy with AlwaysAllow"),
    ],
)
def test_a_pod_leaves_or_waits_or_stays(evicted, budgets, expected):
    assert expected == [blocker.permanent for blocker in blockers([evicted], budgets)]


def test_a_budget_whose_controller_has_failed_names_that_cause():
    failed = budget(healthy=0, required=0, total=0)
    failed["status"]["conditions"] = [{"type": "DisruptionAllowed", "status": "False", "reason": "SyncFailed"}]

    (blocker,) = blockers([pod()], [failed])

    assert blocker.found.endswith("budget allows no eviction, because it cannot determine the number of replicas")
    assert blocker.permanent


def test_only_the_ready_pods_of_evicted_workloads_are_counted():
    evicted = [pod(), pod("Job", "job"), pod(owner="down"), pod(owner="adopted", controller=False)]
    others = [pod(), pod(ready=False), pod(**GONE), pod(owner="other"), pod(namespace="other")]

    assert {"shop/web": 2} == ready_pods(evicted, [*evicted[:2], evicted[3], *others])


def workload(replicas=3, kind="ReplicaSet", name="web", **metadata):
    return kube_object(kind, name, spec={"replicas": replicas}, **metadata)


@pytest.mark.parametrize(
    ("objects", "is_short"),
    [
        pytest.param([workload(), pod(), pod()], False, id="as many as before"),
        pytest.param([workload(), pod(), pod(ready=False)], True, id="one is not ready"),
        pytest.param([workload(), pod(), pod(**GONE)], True, id="one terminates"),
        pytest.param([workload(), pod(), pod(owner="other")], True, id="one is of another workload"),
        pytest.param([workload(1), pod()], False, id="scaled down"),
        pytest.param([workload(**GONE)], False, id="deleted"),
        pytest.param([workload(name="other")], False, id="never evicted"),
        pytest.param([workload(kind="Job")], False, id="a Job"),
    ],
)
def test_a_workload_needs_as_many_ready_pods_as_before(objects, is_short):
    assert is_short == bool(list(shortfalls({"shop/web": 2}, objects)))


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (json.dumps({"shop/web": 2, "--all/x": 1, "shop/db": "2"}), {"shop/web": 2}),
        ("{", {}),
        ("1", {}),
    ],
)
def test_a_kubelet_cannot_put_other_values_into_the_record(text, expected):
    assert expected == recorded_pods(kube_object("Node", "n1", annotations={EVICTED_ANNOTATION: text}))


@pytest.mark.parametrize(("reason", "expected"), [("InternalError", "text"), ("Timeout", "text"), ("Forbidden", "")])
def test_a_rejection_by_policy_is_no_failure_of_admission(reason, expected):
    assert expected == admission_failure(f"Error from server ({reason}): text")


def test_only_the_condition_ready_counts_among_several():
    conditions = [{"type": "DiskPressure", "status": "True"}, {"type": "Ready", "status": "True"}]

    assert [False, True] == [is_ready({"status": {"conditions": conditions[:count]}}) for count in (1, 2)]


@pytest.mark.parametrize(("annotations", "stays_cordoned"), [({}, True), ({CORDON_ANNOTATION: "true"}, False)])
def test_a_rehearsal_lifts_only_a_managed_cordon(annotations, stays_cordoned):
    node = kube_object("Node", "n1", spec={"unschedulable": True}, annotations=annotations)

    assert stays_cordoned == drain_snapshot([node])[1]["spec"]["unschedulable"]


@pytest.mark.parametrize(
    ("owner", "phase", "expected"),
    [("web", "Pending", "Running"), ("web", "Failed", "Failed"), ("other", "Pending", "Pending")],
)
def test_a_rehearsal_expects_only_the_evicted_workloads_to_recover(owner, phase, expected):
    node = kube_object("Node", "n1", annotations={EVICTED_ANNOTATION: '{"shop/web": 1}'})

    assert expected == drain_snapshot([node, pod(owner=owner, phase=phase)])[2]["status"]["phase"]


def test_a_control_plane_node_registers_with_its_taint_unless_it_is_schedulable():
    assert [1, 0] == [len(control_plane_node("m1", {}, schedulable=flag)["spec"]["taints"]) for flag in (False, True)]


def waiting(reason, **options):
    containers = [{"state": {"running": {}}}, {"state": {"waiting": {"reason": reason}}}]
    return {**pod(ready=False, **options), "status": {"containerStatuses": containers}}


def with_condition(item, kind, status):
    return {**item, "status": {"conditions": [{"type": kind, "status": status, "message": "why"}]}}


@pytest.mark.parametrize(
    ("objects", "cause"),
    [
        ([with_condition(workload(), "ReplicaFailure", "True")], "why"),
        ([workload(), with_condition(pod(), "PodScheduled", "False")], "why"),
        ([workload(), waiting("CrashLoopBackOff")], "pod web-1 is in CrashLoopBackOff"),
        ([workload(), waiting("Other", owner="other"), waiting("Old", **GONE)], "see its events"),
    ],
)
def test_the_cause_of_a_shortfall_comes_from_the_workload_or_its_present_pods(objects, cause):
    assert [f"0 ready: {cause}"] == [problem.found for problem in shortfalls({"shop/web": 2}, objects)]


def test_the_annotations_of_a_drain_mean_nothing_on_a_pod():
    forged = pod(phase="Pending", annotations={EVICTED_ANNOTATION: '{"shop/web": 1}', CORDON_ANNOTATION: "true"})
    forged["spec"]["unschedulable"] = True

    _header, kept = drain_snapshot([forged, kube_object("Secret", "a")])

    assert ("Pending", False) == (kept["status"]["phase"], "taints" in kept["spec"])


def test_an_unready_pod_needs_the_policy_for_unhealthy_pods():
    (blocker,) = blockers([pod(ready=False)], [budget(healthy=0)])

    assert "a ready pod, or unhealthyPodEvictionPolicy: AlwaysAllow in the budget" == blocker.expected
