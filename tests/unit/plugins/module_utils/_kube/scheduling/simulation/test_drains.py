# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Drains on small clusters. tests/kubernetes/test_drains.py compares random ones with the real programs."""

from __future__ import annotations

import random

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.cluster import cache
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.simulation import drains
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.simulation.drains import (
    in_batches,
    largest_safe_batch,
    rehearse_drains,
)
from ansible_collections.quorum.kube.tests.unit.plugins.module_utils._kube.odd import (
    ODD,
    count_rejected,
    paths,
    replaced,
)
from ansible_collections.quorum.kube.tests.unit.plugins.module_utils._kube.scheduling import clusters
from ansible_collections.quorum.kube.tests.unit.plugins.module_utils._kube.scheduling.clusters import (
    HOSTNAME,
    new_scheduler,
)

UNREADY = {"phase": "Running", "conditions": [{"type": "Ready", "status": "False"}]}
TOLERATES_ALL = [{"operator": "Exists"}]
TERMINATING = {"deletionTimestamp": "2027-01-01T00:00:00Z"}


def node(name, cpu="2", **more):
    return clusters.node(name, labels={HOSTNAME: name}, cpu=cpu, **more)


def pod(name, on, kind="ReplicaSet", cpu="1", status=None, metadata=None, **spec):
    """A pod of the workload that its name starts with."""
    app = name.partition("-")[0]
    value = clusters.pod(name, on=on, labels={"app": app}, requests={"cpu": cpu}, **spec)
    value["metadata"].update(metadata or {}, ownerReferences=[{"kind": kind, "name": app, "controller": bool(kind)}])
    return {**value, "status": status or {}}


def budget(name="web", status=None, **spec):
    spec = {"selector": {"matchLabels": {"app": "web"}}, **spec}
    return {"kind": "PodDisruptionBudget", "metadata": {"name": name}, "spec": spec, "status": status or {}}


def workload(kind, name, **spec):
    return {"kind": kind, "metadata": {"name": name}, "spec": spec}


def spread(policy):
    selector = {"matchLabels": {"app": "web"}}
    constraint = {
        "topologyKey": HOSTNAME,
        "maxSkew": 1,
        "whenUnsatisfiable": "DoNotSchedule",
        "labelSelector": selector,
    }
    return {"topologySpreadConstraints": [{**constraint, "nodeTaintsPolicy": policy}]}


def outcomes(objects, batches=("a",), **options):
    drains = rehearse_drains(new_scheduler(objects), batches, **options)
    return [f"{each.outcome.value} {each.name}" for drain in drains for each in drain.affected]


A, B, SMALL = node("a"), node("b", "4"), node("b", "1")
WEB = [pod("web-1", "a"), pod("web-2", "a")]
SICK = [pod("web-1", "a", status=UNREADY), pod("web-2", "b", status=UNREADY)]
DB = [pod("db-0", "b", "StatefulSet", status=UNREADY), pod("db-1", "a", "StatefulSet")]
CASES = {
    "pods move within their budget": ([A, B, *WEB, budget(maxUnavailable=1)], []),
    "a pod without room waits": ([A, SMALL, *WEB], ["waits web-2"]),
    "a Pending replacement uses up the budget": (
        [A, node("b", "0"), *WEB, budget(minAvailable="50%")],
        ["blocked web-2", "waits web-1"],
    ),
    "a budget without slack": ([A, B, *WEB, budget(minAvailable=2)], ["blocked web-1", "blocked web-2"]),
    "an empty selector selects all": ([A, B, WEB[0], budget(minAvailable=1, selector={})], ["blocked web-1"]),
    "a null selector selects none": ([A, B, WEB[0], budget(minAvailable=1, selector=None)], []),
    "two budgets": ([A, B, WEB[0], budget(minAvailable=0), budget("all", minAvailable=0)], ["blocked web-1"]),
    "the status has the scale": (
        [
            A,
            B,
            WEB[0],
            budget(maxUnavailable=1, status={"observedGeneration": 1, "expectedPods": 3, "desiredHealthy": 2}),
        ],
        ["blocked web-1"],
    ),
    "a Job has no scale": ([A, B, pod("web-1", "a", "Job"), budget(maxUnavailable=1)], ["blocked web-1"]),
    "a budget that the controller cannot compute": (
        [A, B, WEB[0], budget(maxUnavailable=1, status={"conditions": [{"reason": "SyncFailed"}]})],
        ["blocked web-1"],
    ),
    "an unready pod of an unhealthy workload": ([A, B, *SICK, budget(minAvailable=1)], ["blocked web-1"]),
    "an unready pod of a healthy workload": ([A, B, SICK[0], pod("web-2", "b"), budget(minAvailable=1)], []),
    "AlwaysAllow": ([A, B, *SICK, budget(minAvailable=1, unhealthyPodEvictionPolicy="AlwaysAllow")], []),
    "no budget protects a starting pod": (
        [A, B, pod("web-1", "a", status={"phase": "Pending"}), budget(minAvailable=1)],
        [],
    ),
    "a bare pod": ([A, B, pod("web-1", "a", ""), budget(minAvailable=1)], ["lost web-1"]),
    "DaemonSet, static, finished and terminating pods": (
        [
            A,
            pod("agent-1", "a", "DaemonSet"),
            pod("etcd", "a", "Node"),
            pod("old", "a", "", metadata={"annotations": {"kubernetes.io/config.mirror": "1"}}),
            pod("done", "a", "", status={"phase": "Succeeded"}),
            pod("web-1", "a", metadata=TERMINATING),
            budget(minAvailable=1),
        ],
        [],
    ),
    "a StatefulSet recreates a terminating pod": (
        [A, pod("db-0", "a", "StatefulSet", metadata=TERMINATING)],
        ["waits db-0"],
    ),
    "emptyDir does not block": ([A, B, pod("web-1", "a", volumes=[{"name": "v", "emptyDir": {}}])], []),
    "an earlier cordon stays": ([node("a", cordoned=True), WEB[0]], ["stuck web-1"]),
    "a new taint keeps the pod from returning": ([node("a", taints=["new:NoSchedule"]), WEB[0]], ["stuck web-1"]),
    "a Pending pod takes the room": ([A, WEB[0], pod("big-1", "", cpu="2")], ["stuck web-1"]),
    "an unreachable node": (
        [node("a", taints=["node.kubernetes.io/unreachable:NoSchedule"]), B, WEB[0]],
        ["unreachable web-1"],
    ),
    "a cordoned node is still a domain": (
        [A, B, pod("web-1", "a", **spread("Ignore")), pod("web-2", "b", **spread("Ignore"))],
        ["waits web-1"],
    ),
    "unless its taint counts": ([A, B, pod("web-1", "a", **spread("Honor")), pod("web-2", "b", **spread("Honor"))], []),
    "OrderedReady waits for an unready pod": ([A, B, *DB, workload("StatefulSet", "db", replicas=2)], ["stuck db-1"]),
    "a Pending pod does not wait for its predecessor": (
        [
            A,
            pod("db-0", "a", "StatefulSet", "2"),
            pod("db-1", "", "StatefulSet"),
            workload("StatefulSet", "db", replicas=2),
        ],
        ["swapped db-0"],
    ),
    "Parallel does not": ([A, B, *DB, workload("StatefulSet", "db", podManagementPolicy="Parallel")], []),
    "preemption": ([A, SMALL, pod("web-1", "a", priority=1), pod("low-1", "b")], ["preempted low-1", "waits low-1"]),
    "preemption of a bare pod": ([A, SMALL, pod("web-1", "a", priority=1), pod("low", "b", "")], ["lost low"]),
    "a toleration of the cordon": ([A, pod("web-1", "a", tolerations=TOLERATES_ALL)], ["returns web-1"]),
    "nodeName in the template": (
        [A, B, WEB[0], workload("ReplicaSet", "web", template={"spec": {"nodeName": "a"}})],
        ["returns web-1"],
    ),
    "another scheduler": ([A, B, pod("web-1", "a", schedulerName="other")], ["unknown web-1"]),
}


@pytest.mark.parametrize(("objects", "expected"), CASES.values(), ids=CASES)
def test_the_drain_of_one_node(objects, expected):
    assert expected == outcomes(objects)


def test_a_replacement_is_evicted_again_with_its_new_node():
    drains = rehearse_drains(new_scheduler([A, B, *WEB]), ["a", "b"])

    assert [("a", 2, []), ("b", 2, [])] == drains


def test_removed_nodes_do_not_return():
    assert ["stuck web-1", "stuck web-2"] == outcomes([A, B, *WEB], ["a", "b"], returns=False)


def test_a_blocked_replacement_stays_on_a_removed_node():
    objects = [A, B, *WEB, budget(minAvailable=1)]

    assert ["blocked web-2", "stuck web-1"] == outcomes(objects, ["a", "b"], returns=False)


def test_a_pod_that_returns_to_a_removed_node_has_to_move_in_the_end():
    tolerant = pod("web-1", "a", tolerations=TOLERATES_ALL)

    assert ["returns web-1"] == outcomes([A, SMALL, tolerant], returns=False)
    assert ["returns web-1", "stuck web-1"] == outcomes([A, tolerant], returns=False)


@pytest.mark.parametrize("returns", [True, False])
def test_the_cluster_is_unchanged_afterward(returns):
    scheduler = new_scheduler([A, SMALL, pod("web-1", "a", priority=1), pod("low-1", "b"), budget(maxUnavailable=1)])
    cluster = scheduler.cluster

    def state():
        return dict(cluster.pods), cluster.cordoned, dict(cluster.tainted), list(scheduler.budgets)

    before = state()
    rehearse_drains(scheduler, ["a"], returns=returns)

    assert before == state()


def test_the_indexes_are_right_after_a_long_rehearsal(monkeypatch):
    monkeypatch.setattr(cache, "MAX_INCREMENTAL_UNDOS", 0)
    scheduler = new_scheduler([A, B, pod("web-1", "a", **spread("Ignore")), pod("web-2", "b", **spread("Ignore"))])

    first, second = (rehearse_drains(scheduler, ["a", "b"]) for _attempt in range(2))

    assert (first, [1, 1]) == (second, [len(drain.affected) for drain in second])


def rolling(count, pods):
    """Return nodes with room for two pods and one pod on each, and what `pods` yields."""
    names = [f"n{number}" for number in range(count)]
    return names, [*map(node, names), *(pod(f"web-{name}", name) for name in names), *pods]


@pytest.mark.parametrize(
    ("count", "others", "expected"),
    [
        (1, [], 1),
        (6, [], 3),
        (7, [], 3),
        (40, [], 20),
        (6, [budget(maxUnavailable=1)], 3),
        (6, [budget(maxUnavailable=0)], 0),
    ],
)
def test_the_largest_safe_batch_leaves_room_for_all_pods(count, others, expected):
    names, objects = rolling(count, others)
    scheduler = new_scheduler(objects)

    assert (expected, True) == largest_safe_batch(scheduler, rehearse_drains(scheduler, in_batches(names, 1)))


@pytest.mark.parametrize(("evictions", "expected"), [(1, "at least 4"), (100, "at least 16"), (1000, "20")])
def test_a_search_that_reaches_its_limit_says_at_least(monkeypatch, evictions, expected):
    monkeypatch.setattr(drains, "MAX_SEARCH_EVICTIONS", evictions)
    names, objects = rolling(40, [])
    scheduler = new_scheduler(objects)

    assert expected == str(largest_safe_batch(scheduler, rehearse_drains(scheduler, in_batches(names, 1))))


def operated_budget():
    value = budget(minAvailable=1)
    value["metadata"]["ownerReferences"] = [{"apiVersion": "postgresql.cnpg.io/v1", "kind": "Cluster"}]
    return value


@pytest.mark.parametrize(
    ("reached_by", "returns", "expected"),
    [(["a"], True, "held web-1"), (["a", "b"], False, "held web-1"), (["a"], False, "stuck web-1")],
)
def test_the_budget_of_an_operator_hides_no_loss_of_a_local_volume(reached_by, returns, expected):
    terms = [{"matchExpressions": [{"key": HOSTNAME, "operator": "In", "values": reached_by}]}]
    volume = workload("PersistentVolume", "disk", nodeAffinity={"required": {"nodeSelectorTerms": terms}})
    claim = workload("PersistentVolumeClaim", "data", volumeName="disk")
    claim["metadata"]["annotations"] = {"pv.kubernetes.io/bind-completed": "yes"}
    primary = pod("web-1", "a", volumes=[{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}])

    assert [expected] == outcomes([A, B, volume, claim, primary, operated_budget()], returns=returns)


def test_no_batch_is_called_safe_if_an_operator_decides():
    scheduler = new_scheduler([A, B, node("c"), WEB[0], operated_budget()])

    assert (1, True) == largest_safe_batch(scheduler, rehearse_drains(scheduler, ["a", "b", "c"]))


def test_a_safe_batch_stops_no_more_replicas_than_a_single_drain():
    pinned = [pod(name, on, "StatefulSet", nodeSelector={HOSTNAME: on}) for name, on in (("db-0", "a"), ("db-1", "c"))]
    scheduler = new_scheduler([A, B, node("c"), *pinned])

    assert (2, True) == largest_safe_batch(scheduler, rehearse_drains(scheduler, ["a", "b", "c"]))


@pytest.mark.parametrize(
    ("objects", "batches", "message"),
    [
        ([A, B], ["xa", "y"], "drain: no node is named 'x', 'y' (expected one of a, b)"),
        ([A, B], ["ab", "a"], "drain: repeats a (expected each node once)"),
        ([A, *WEB, WEB[0]], ["a"], "snapshot: Pod default/web-1: appears twice (expected a unique metadata.name)"),
    ],
)
def test_invalid_input(objects, batches, message):
    with pytest.raises(InputError) as error:
        outcomes(objects, batches)

    assert message == str(error.value)


def test_a_resource_name_that_is_no_text():
    odd = replaced(WEB[0], ("spec", "containers", 0, "resources", "requests"), {None: 1})

    with pytest.raises(InputError, match=r"^snapshot: Pod default/web-1: "):
        outcomes([A, B, odd])


def drain_odd_cluster(seed):
    """Return whether a case with one odd value was rejected."""
    rng = random.Random(seed)
    objects = rng.choice(list(CASES.values()))[0]
    path = rng.choice([each for each in paths(objects) if len(each) > 1])
    try:
        outcomes(replaced(objects, path, rng.choice(ODD)), returns=rng.random() < 0.5)
    except InputError:
        return True
    return False


def test_odd_snapshots_cause_no_traceback():
    assert 0 < count_rejected(drain_odd_cluster, range(1500)) < 750


@pytest.mark.parametrize(
    ("other", "expected"),
    [
        (pod("db-0", "x"), ["stuck web-1"]),
        (pod("db-0", "x", metadata=TERMINATING), []),
        (pod("db-0", "x", "StatefulSet", metadata=TERMINATING), ["stuck web-1"]),
        (pod("db-0", "x", "DaemonSet"), []),
    ],
)
def test_the_pods_of_a_released_node_compete_for_room_unless_they_are_replaced(other, expected):
    assert expected == outcomes([A, SMALL, node("x"), WEB[0], other], returns=False, released=["x"])


@pytest.mark.parametrize(("spares_jobs", "outcome", "batch"), [(False, "lost train-1", 0), (True, "spared train-1", 2)])
def test_only_the_playbooks_wait_for_a_job_that_an_eviction_would_end(spares_jobs, outcome, batch):
    objects = [A, B, pod("train-1", "a", "Job"), workload("Job", "train", backoffLimit=0)]
    scheduler = new_scheduler(objects)
    single = rehearse_drains(scheduler, ["a", "b"], spares_jobs=spares_jobs)

    assert [outcome] == outcomes(objects, spares_jobs=spares_jobs)
    assert batch == largest_safe_batch(scheduler, single, spares_jobs=spares_jobs).size
