# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A release and a loss start from the pods that run. tests/kubernetes/test_pasts.py compares with the controllers."""

from __future__ import annotations

import copy
import json

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.snapshot_fields import prune_object
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.template_checksums import (
    FIELD_CHECKSUMS,
    VALUE_CHECKSUMS,
)
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.gated import run_default
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.updates import (
    HOSTNAME,
    app,
    node,
    old,
    pod_of,
    resource,
)

REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"
TAINT = {"key": "dedicated", "effect": "NoSchedule"}
N1, N2, N3 = map(node, ("n1", "n2", "n3"))
CORDONED = {**N1, "spec": {"unschedulable": True}}
RESERVED = {**node("n2", dedicated="git"), "spec": {"taints": [TAINT]}}
HIGH = resource("scheduling.k8s.io/v1", "PriorityClass", "high", value=1000)
DEFAULT = resource("v1", "Namespace", "default")


def rule(kind, name):
    return {
        "affinity": {kind: {REQUIRED: [{"topologyKey": HOSTNAME, "labelSelector": {"matchLabels": {"app": name}}}]}}
    }


def running(workload, *nodes, revision="h", **status):
    """Return a workload as the cluster has it, with a pod on each of the nodes."""
    name, kind = workload["metadata"]["name"], workload["kind"]
    pods = [copy.deepcopy(pod_of(workload, number, on)) for number, on in enumerate(nodes)]
    stored = [{**workload, "status": status}]
    if kind == "Deployment":
        owners = pods[0]["metadata"]["ownerReferences"]
        metadata = {"name": f"{name}-{revision}", "ownerReferences": owners}
        stored.append(resource("apps/v1", "ReplicaSet", name, metadata=metadata, spec={"replicas": len(pods)}))
        for pod in pods:
            pod["metadata"]["name"] += revision
            pod["metadata"]["labels"]["pod-template-hash"] = revision
            pod["metadata"]["ownerReferences"] = [{**owners[0], "kind": "ReplicaSet", "name": metadata["name"]}]
    return [*stored, *pods]


def check(release, *cluster, **options):
    objects = [DEFAULT, HIGH, *cluster]
    return run_default(definition=release or None, cluster_objects=objects, snapshot_complete=True, **options)


def errors(result):
    return [f"{each.object.name} {each.rule}" for each in result.findings if each.is_blocking]


def nodes(result):
    return {each.subject.name: sorted(each.forecast.nodes) for each in result.workloads}


def losses(result):
    return [(each.severity, each.object.name) for each in result.findings if each.rule == "loss-not-survived"]


@pytest.mark.parametrize("mode", ["each", "sequence"])
@pytest.mark.parametrize("kind", ["Deployment", "StatefulSet", "DaemonSet"])
def test_an_unchanged_pod_stays_on_a_node_that_it_would_not_get_again(kind, mode):
    web = app(kind=kind)

    result = check([web], RESERVED, *running(web, "n2"), mode=mode)

    assert ([], {"web": ["n2"]}) == (errors(result), nodes(result))


def test_an_unchanged_pod_takes_no_room_from_a_rollout_on_another_node():
    cluster = [CORDONED, N2, *running(app(1, "3", "a"), "n1"), *running(old(1, "1", "b"), "n2")]

    result = check([app(1, "3", "a"), app(1, "1", "b")], *cluster)

    assert ([], {"a": ["n1"], "b": ["n2"]}) == (errors(result), nodes(result))


def test_only_an_added_replica_is_scheduled():
    assert {"web": ["n1", "n2"]} == nodes(check([app(2)], CORDONED, N2, *running(app(1), "n1")))


GITLAB = app(
    name="gitlab", pod={"nodeSelector": {"dedicated": "git"}, "tolerations": [TAINT], **rule("podAntiAffinity", "shop")}
)
SHOP = app(name="shop")


@pytest.mark.parametrize("release", [[SHOP, GITLAB], [GITLAB]], ids=["in the release", "outside"])
def test_a_pod_from_before_the_taint_is_in_the_way_until_a_restart(release):
    (error,) = (each for each in check(release, N1, RESERVED, *running(SHOP, "n2")).findings if each.is_blocking)

    assert ("gitlab", "unschedulable") == (error.object.name, error.rule)
    assert error.fix.startswith("move default/shop-0h off n2 with `kubectl rollout restart deployment/shop -n default`")
    assert "or move" not in error.fix
    assert [] == errors(check(release, N1, RESERVED, *running(SHOP, "n1")))


@pytest.mark.parametrize("release", [[SHOP, GITLAB], [GITLAB]], ids=["in the release", "outside"])
@pytest.mark.parametrize("cluster", [[CORDONED, RESERVED], [N1, node("n2", dedicated="git")]], ids=["hangs", "returns"])
def test_a_restart_that_may_not_help_is_no_fix(release, cluster):
    (error,) = (each for each in check(release, *cluster, *running(SHOP, "n2")).findings if each.is_blocking)

    assert "restart" not in error.fix


@pytest.mark.parametrize("is_in_release", [True, False])
def test_the_restart_says_that_it_empties_an_empty_dir(is_in_release):
    shop = app(name="shop", pod={"volumes": [{"name": "cache", "emptyDir": {}}]})

    result = check([shop, GITLAB] if is_in_release else [GITLAB], N1, RESERVED, *running(shop, "n2"))

    (error,) = (each for each in result.findings if each.is_blocking)
    assert error.fix.split("; or ")[0].endswith("restart deployment/shop -n default`, which empties the emptyDir cache")


def test_one_restart_moves_many_pods_that_a_budget_protects():
    shop, selector = app(5, "100m", "shop"), {"matchLabels": {"app": "shop"}}
    budget = resource("policy/v1", "PodDisruptionBudget", "shop", spec={"maxUnavailable": 0, "selector": selector})

    result = check([GITLAB], N1, RESERVED, budget, *running(shop, *["n2"] * 5))

    (error,) = (each for each in result.findings if each.is_blocking)
    assert error.fix.split("; or ")[0].endswith(
        "2 more off n2 with `kubectl rollout restart deployment/shop -n default`"
    )


@pytest.mark.parametrize("is_in_release", [True, False])
@pytest.mark.parametrize(
    "shop",
    [
        {**SHOP, "spec": {**SHOP["spec"], "paused": True}},
        app(name="shop", pod={"volumes": [{"name": "a", "hostPath": {"path": "/a"}}]}),
    ],
    ids=["paused", "local data"],
)
def test_some_workloads_get_no_restart(shop, is_in_release):
    result = check([shop, GITLAB] if is_in_release else [GITLAB], N1, RESERVED, *running(shop, "n2"))

    assert [False] == ["restart" in each.fix for each in result.findings if each.is_blocking]


def test_a_pod_of_the_release_that_is_preempted_for_good_is_an_error():
    urgent = app(1, "3", "urgent", pod={"priorityClassName": "high"})

    result = check([app(1, "3"), urgent], N1, *running(app(1, "3"), "n1"))

    assert (["web unschedulable"], {"urgent": ["n1"], "web": []}) == (errors(result), nodes(result))


def test_a_preempted_pod_keeps_its_room_from_the_other_new_pods():
    """So `web` starts on n2, and the successor of `db` fits on n1 once the old `batch` has stopped."""
    db, batch = app(1, "3", "db", kind="StatefulSet"), app(1, "1", "batch")
    batch["spec"]["strategy"] = {"type": "Recreate"}
    selector, status = batch["spec"]["selector"], {"disruptionsAllowed": 0}
    budget = resource("policy/v1", "PodDisruptionBudget", "batch", spec={"selector": selector}, status=status)
    urgent = app(1, "1", "urgent", pod={"priorityClassName": "high", "nodeSelector": {HOSTNAME: "n1"}})
    pods = [*running(db, "n1"), *running(old(1, "1", "batch"), "n1"), *running(app(1, "2500m", "other"), "n2")]

    result = check([db, batch, urgent, app(1, "500m")], N1, N2, budget, *pods)

    assert ["urgent"] == [each.object.name for each in result.findings if each.rule == "preempts"]
    assert ([], {"db": ["n1"], "batch": ["n2"], "urgent": ["n1"], "web": ["n2"]}) == (errors(result), nodes(result))


@pytest.mark.parametrize("taints", [[], [{"key": "node.kubernetes.io/unreachable", "effect": "NoSchedule"}]])
def test_a_terminating_victim_is_not_preempted_again(taints):
    urgent = app(2, "2", "urgent", pod={"priorityClassName": "high", "tolerations": [{"operator": "Exists"}]})

    result = check([urgent], {**N1, "spec": {"taints": taints}}, *running(app(1, "4", "batch"), "n1"))

    (finding,) = (each for each in result.findings if each.rule == "preempts")
    assert ({"urgent": ["n1", "n1"]}, 1) == (nodes(result), finding.message.count("batch-0h"))


@pytest.mark.parametrize("order", [("n1", "n2", "n2"), ("n2", "n2", "n1")])
def test_the_first_old_pod_to_go_is_one_of_the_most_crowded_node(order):
    one_down = {"maxSurge": 0, "maxUnavailable": 1}
    cluster = [CORDONED, N2, *running(old(3, "1500m", rolling=one_down), *order)]

    assert [] == errors(check([app(3, "1100m", rolling=one_down)], *cluster))


def test_the_mode_each_sees_the_running_pods_of_the_other_workloads():
    cache = app(name="cache", pod=rule("podAffinity", "web"))

    assert [] == errors(check([app(), cache], N1, N2, *running(app(), "n2"), mode="each"))


def test_the_way_back_from_a_hanging_rollout_is_no_error():
    hanging = running(app(1, "3"), "", revision="i", observedGeneration=2, updatedReplicas=1)
    hanging[-1]["status"] = {"phase": "Pending"}

    assert [] == errors(check([old(1, "3")], N1, *hanging, *running(old(1, "3"), "n1")[1:]))


def test_the_controller_first_scales_the_old_template_up():
    result = check([app(5, "1", rolling={"maxUnavailable": 0})], N1, N2, N3, *running(old(2, "3500m"), "n1", "n2"))

    assert ["web rollout-stuck"] == errors(result)


PROBE = {"readinessProbe": {"httpGet": {"path": "/ready", "port": 80}}}
VARIABLES = {"env": [{"name": "A", "value": "1"}, {"name": "B", "value": "2"}]}
APART = rule("podAntiAffinity", "web")
EDITS = {
    "a new probe": ({}, PROBE, True),
    "a changed probe": (PROBE, {"readinessProbe": {"httpGet": {"path": "/live", "port": 80}}}, True),
    "a removed probe": (PROBE, {}, True),
    "a removed variable": (VARIABLES, {"env": VARIABLES["env"][:1]}, True),
    "a new command": ({}, {"command": ["serve"]}, True),
    "nothing": ({**PROBE, **VARIABLES}, {**PROBE, **VARIABLES}, False),
    "a default that is spelled out": (
        PROBE,
        {"readinessProbe": {**PROBE["readinessProbe"], "periodSeconds": 10}},
        False,
    ),
}


def in_a_snapshot(workload):
    stored, *others = running(workload, "n1", "n2")
    annotations = {"kubectl.kubernetes.io/last-applied-configuration": json.dumps(workload)}
    return list(map(prune_object, [{**stored, "metadata": {"name": "web", "annotations": annotations}}, *others]))


@pytest.mark.parametrize(("before", "after", "rolls_out"), EDITS.values(), ids=EDITS)
def test_the_checksums_of_a_snapshot_show_whether_a_rollout_starts(before, after, rolls_out):
    result = check([app(2, pod=APART, container=after)], N1, N2, *in_a_snapshot(app(2, pod=APART, container=before)))

    assert (rolls_out, rolls_out) == (result.workloads[0].forecast.rolls_out, result.has_errors)


def test_an_older_snapshot_keeps_the_warning():
    stored, *others = in_a_snapshot(app(2, pod=APART))
    annotations = stored["metadata"]["annotations"]
    annotations[VALUE_CHECKSUMS] = annotations.pop(FIELD_CHECKSUMS)

    result = check([app(2, pod=APART, container=PROBE)], N1, N2, stored, *others)

    assert ["warning"] == [each.severity for each in result.findings if each.rule.startswith("rollout-")]


def test_a_loss_starts_from_the_pods_that_run():
    cluster = [CORDONED, N2, N3, *running(app(1, "3", "a"), "n1"), *running(app(1, "3", "b"), "n2")]

    result = check([app(1, "3", "a"), app(1, "3", "b")], *cluster, survive=1)

    assert [(1, True), (1, True), (0, True)] == [(each.displaced, each.survives) for each in result.survival]


def test_a_displaced_pod_preempts_and_its_victim_is_stranded():
    db = app(1, "3", "db", pod={"priorityClassName": "high"})

    result = check([db], N1, N2, *running(db, "n1"), *running(app(1, "3", "batch"), "n2"), survive=1)

    assert [["batch"], ["batch"]] == [[pod.name for pod in each.unplaced] for each in result.survival]


def test_displaced_pods_go_by_priority():
    db = pod_of(app(1, "2", "db", pod={"priority": 1000, "preemptionPolicy": "Never"}), 0)
    cluster = [*running(app(1, "2", "batch"), "n1"), db, *running(app(1, "2"), "n2")]

    assert ["batch"] == [pod.name for pod in check([], N1, N2, *cluster, survive=1).survival[0].unplaced]


@pytest.mark.parametrize("name", ["app", "web"])
def test_a_displaced_pod_waits_for_its_partner_whatever_its_name(name):
    cluster = [*running(app(name=name, pod=rule("podAffinity", "db")), "n1"), *running(app(name="db"), "n1")]

    assert [] == losses(check([], N1, N2, *cluster, survive=1))


@pytest.mark.parametrize(("release", "severity"), [([], "warning"), ([resource("v1", "ConfigMap", "a")], "note")])
def test_a_loss_that_strands_other_workloads_is_reported(release, severity):
    assert [(severity, "n2")] == losses(check(release, N1, RESERVED, *running(GITLAB, "n2"), survive=1))


@pytest.mark.parametrize(("removes", "expected"), [(False, []), (True, [("warning", "web")])])
def test_a_removed_node_is_no_spare(removes, expected):
    cluster = [N1, N2, N3, *running(app(2, "3"), "n1", "n2")]

    assert expected == losses(check([app(2, "3")], *cluster, survive=1, drain=["n3"], drain_remove=removes))


def test_a_dead_node_takes_no_pod_after_the_simulation_of_its_own_loss():
    dead = {**N1, "spec": {"taints": [{"key": "node.kubernetes.io/unreachable", "effect": "NoSchedule"}]}}
    web = app(2, "3", pod={"tolerations": [{"operator": "Exists"}]})

    result = check([web], dead, N2, N3, *running(web, "n2", "n3"), survive=1)

    assert [True, False, False] == [loss.survives for loss in result.survival]


def test_a_waiting_pod_gets_the_room_of_its_predecessor_before_a_later_pod_of_a_higher_priority():
    one_down = {"maxSurge": 0, "maxUnavailable": 1}
    web, previous = (make(1, "4", rolling=one_down, pod={"nodeSelector": {HOSTNAME: "n1"}}) for make in (app, old))
    db = app(2, "1", "db", "StatefulSet", pod={"priorityClassName": "high"})

    result = check([web, db], N1, N2, *running(previous, "n1"))

    assert ([], {"web": ["n1"], "db": ["n2", "n2"]}) == (errors(result), nodes(result))
