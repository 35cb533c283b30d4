# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which of the things that a cluster has recorded is the cause, and what is no problem."""

from __future__ import annotations

import copy

import pytest
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.why.test_audit import (
    UNREADY,
    cordoned,
    deleted,
    problems,
)
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.why.test_why import (
    LONG_AGO,
    NOW,
    READY,
    A,
    B,
    budget,
    entries,
    event,
    killed,
    node,
    node_usage,
    plans,
    workload,
)

CLOCK = node_usage("a", "1Gi")
DEAD, NOT_READY = node("a", taint="node.kubernetes.io/unreachable"), node("a", taint="node.kubernetes.io/not-ready")
CRASHING = {**UNREADY, "containerStatuses": [{"name": "app", "state": {"terminated": {"exitCode": 1}}}]}
VOLUMES = [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]
ZONE = "topology.kubernetes.io/zone"


def first(why, objects, target):
    return entries(why, objects, target)[0]


def created(objects, time):
    return [{**document, "metadata": {**document["metadata"], "creationTimestamp": time}} for document in objects]


def restarted(count, time=NOW, reason="Error"):
    ended = {"terminated": {"reason": reason, "exitCode": 137, "finishedAt": time}}
    return {**READY, "containerStatuses": [{"name": "app", "restartCount": count, "lastState": ended}]}


def new_revision(pod, on, status):
    """Return the pod `new` that a rollout has created to replace this one."""
    pod = copy.deepcopy(pod)
    pod["metadata"].update(name="new", labels={**pod["metadata"]["labels"], "pod-template-hash": "n"})
    pod["metadata"]["ownerReferences"][0]["name"] = "web-n"
    return {**pod, "spec": {**pod["spec"], "nodeName": on}, "status": status}


def claim(**spec):
    metadata = {"name": "data", "annotations": {"pv.kubernetes.io/bind-completed": "yes"}}
    return {"kind": "PersistentVolumeClaim", "metadata": metadata, "spec": {"accessModes": ["ReadWriteOnce"], **spec}}


def volume(**spec):
    spec = {"accessModes": ["ReadWriteOnce"], "csi": {"driver": "disk.example.com"}, **spec}
    return {"kind": "PersistentVolume", "metadata": {"name": "disk"}, "spec": spec, "status": {"phase": "Available"}}


DISK = [claim(volumeName="disk"), volume()]


@pytest.mark.parametrize(
    ("status", "topics"),
    [
        (restarted(6), ["restarted"]),
        (restarted(2), []),
        (restarted(6, LONG_AGO), []),
        (restarted(6, NOW, "Unknown"), []),
    ],
    ids=["often and recently", "twice", "long ago", "after a reboot"],
)
def test_restarts_of_a_container_that_runs_now(why, status, topics):
    assert topics == problems(why, [A, CLOCK, *workload("web", "a", status=status)])


@pytest.mark.parametrize(("time", "topics"), [(NOW, ["restarted"]), (LONG_AGO, [])])
def test_one_restart_counts_if_a_probe_has_caused_it(why, time, topics):
    kill = event("Pod/web-0", "Killing", "Container app failed liveness probe", type="Normal", lastTimestamp=time)

    assert topics == problems(why, [A, CLOCK, *workload("web", "a", status=restarted(1)), kill])


@pytest.mark.parametrize(
    ("code", "reason", "message", "is_blamed"),
    [
        (0, "Unhealthy", "Liveness probe failed: connection refused", True),
        (143, "Killing", "Container app failed startup probe", True),
        (1, "Unhealthy", "Liveness probe failed: connection refused", False),
        (0, "Unhealthy", "Readiness probe failed: connection refused", False),
    ],
    ids=["graceful shutdown", "earlier kill", "crash", "readiness kills nothing"],
)
def test_a_probe_explains_a_crash_loop_whose_latest_events_were_dropped(why, code, reason, message, is_blamed):
    ended = {"terminated": {"exitCode": code, "finishedAt": NOW}}
    status = {**UNREADY, "containerStatuses": [{"name": "app", "restartCount": 9, "state": ended}]}
    earlier = event("Pod/web-0", reason, message, lastTimestamp="2027-01-09T11:30:00Z")

    entry = first(why, [A, CLOCK, *workload("web", "a", status=status), earlier], "web-0")

    assert is_blamed == ("after a failed probe" in entry["summary"])


def test_a_pull_that_hangs_is_the_answer(why):
    pull = event("Pod/web-0", "Pulling", 'Pulling image "web:1"', type="Normal")

    entry = first(why, [A, *workload("web", "a", status={"phase": "Pending"}), pull], "web-0")

    assert entry["summary"] == 'it still waits for an image on a: Pulling image "web:1"'


@pytest.mark.parametrize(
    "objects",
    [workload("web", "a", status=UNREADY), workload("web", [""]), workload("web", "a")[:1]],
    ids=["not ready", "not scheduled", "not created"],
)
def test_a_pod_gets_time_to_start(why, objects):
    assert [] == problems(why, [A, CLOCK, *created(objects, NOW)])
    assert [] != problems(why, [A, CLOCK, *created(objects, LONG_AGO)])


def test_a_new_pod_whose_setup_fails_is_a_problem_at_once(why):
    objects = [A, CLOCK, *created(workload("web", "a", status={"phase": "Pending"}), NOW)]

    assert ["not-ready"] == problems(why, [*objects, event("Pod/web-0", "FailedMount")])


def test_a_failed_mount_is_over_once_the_image_is_pulled(why):
    events = [event("Pod/web-0", "FailedMount", lastTimestamp=LONG_AGO)]
    events.append(event("Pod/web-0", "Pulling", type="Normal", lastTimestamp=NOW))

    entry = first(why, [A, *workload("web", "a", status={"phase": "Pending"}), *events], "web-0")

    assert "FailedMount" not in entry["summary"]


def test_a_rejected_workload_is_not_also_irreplaceable(why):
    objects = [A, B, *workload("web", "ab", priorityClassName="gone"), event("Deployment/web", "FailedCreate")]

    assert ["irreplaceable"] == problems(why, objects)
    assert ["missing-pods"] == problems(why, [each for each in objects if each is not objects[3]])


def test_the_events_of_an_earlier_pod_with_the_same_name_do_not_count(why):
    stored, pod = workload("db", "a", kind="StatefulSet", status={"phase": "Pending"})
    pod["metadata"]["uid"] = "second"
    earlier = event("Pod/db-0", "FailedMount")
    earlier["involvedObject"]["uid"] = "first"

    assert "FailedMount" not in why([A, stored, pod, earlier], "db-0")[1]


def test_a_healthy_pod_shows_its_warnings(why):
    warning = event("Pod/web-0", "Unhealthy", "Readiness probe failed", count=4, lastTimestamp="2027-01-09T11:50:00Z")

    entry = first(why, [A, CLOCK, *workload("web", "a"), warning], "web-0")

    assert ["Event Unhealthy (4 times, last 10 minutes ago): Readiness probe failed"] == entry["details"]


def test_a_hostile_message_reaches_no_terminal(why):
    warning = event("Pod/web-0", "\x1b[2J", "\x1b[2J\n::error::\x9b" + "x" * 9999)

    output = why([A, *workload("web", "a", status={"phase": "Pending"}), warning], "web-0")[1]

    assert output.replace("\n", "").isprintable()
    assert len(output) < 2000


def test_a_pod_with_a_problem_shows_its_ranks_only_on_request(why):
    objects = [A, *workload("web", "a", status=killed())]

    assert "oom_score_adj" not in why(objects, "web-0")[1]
    assert "oom_score_adj" in why(objects, "web-0", "-v")[1]


def test_ready_containers_are_not_said_to_fail_a_probe(why):
    status = {**UNREADY, "containerStatuses": [{"name": "app", "ready": True}]}

    assert "its containers are ready" in first(why, [A, *workload("web", "a", status=status)], "web-0")["summary"]


def test_a_dead_node_is_one_problem_with_its_pods(why):
    stored, pod = workload("db", "a", kind="StatefulSet")
    pinned = workload("cache", [""], nodeSelector={"kubernetes.io/hostname": "a"})
    objects = [DEAD, B, node("c"), *workload("web", "ab", "0"), budget("web", minAvailable=2), stored, deleted(pod)]

    (entry,) = entries(why, [*objects, *pinned])

    expected = ["default/cache-0 (pending)", "default/db-0 (terminating)", "default/web-0 (not-ready)"]
    assert expected == entry["affected"]


def test_a_failing_pod_may_be_why_its_node_is_not_ready(why):
    assert ["node", "failing"] == problems(why, [NOT_READY, *workload("cni", "a", status=CRASHING)])


def test_not_even_a_critical_pod_should_tolerate_a_broken_node(why):
    assert ["repair"] == list(plans(why, [NOT_READY, *workload("new", [""], priority=2_000_000_000, hostNetwork=True)]))


def test_a_bystander_of_a_full_disk_learns_who_has_filled_it(why):
    def evicted(name, usage):
        message = f"The node was low on resource: ephemeral-storage. Container app was using {usage}, request is 0, has"
        return workload(name, "a", status={"phase": "Failed", "reason": "Evicted", "message": message})

    entry = first(why, [A, *evicted("cart", "68Ki"), *evicted("orders", "20Gi")], "cart-0")

    assert "Of the pods evicted there, default/orders-0 used the most: 20.0Gi." == entry["details"][0]


@pytest.mark.parametrize(
    ("cause", "objects", "fields"),
    [
        ("no node has the label disk=ssd", [node("gpu", taint="gpu"), A], {"nodeSelector": {"disk": "ssd"}}),
        (
            "; z: 1 cpu short",
            [node("a", taint="gpu"), node("z", disk="ssd"), *workload("db", "z", "2")],
            {"nodeSelector": {"disk": "ssd"}},
        ),
        (
            "; z: taint db",
            [node("a", taint="gpu"), node("z", taint="db", disk="ssd")],
            {"nodeSelector": {"disk": "ssd"}},
        ),
        ("no node offers x.io/gpu", [A], {"containers": [{"name": "app", "resources": {"limits": {"x.io/gpu": 1}}}]}),
        ("its claim data has no volume, and no storage class", [A, claim()], {"volumes": VOLUMES}),
        (
            "requires a node that does not exist",
            [A, DISK[0], volume(nodeAffinity={"required": {"nodeSelectorTerms": [{}]}})],
            {"volumes": VOLUMES},
        ),
    ],
    ids=["a label", "a full node", "a taint", "a device", "an unbound claim", "a removed node"],
)
def test_the_first_line_of_a_pending_pod_has_the_cause(why, cause, objects, fields):
    assert cause in first(why, [*objects, *workload("new", [""], **fields)], "new-0")["summary"]


def test_a_claim_learns_why_a_free_volume_does_not_match(why):
    storage = [claim(resources={"requests": {"storage": "2Gi"}}), volume(capacity={"storage": "1Gi"})]

    entry = first(why, [A, *storage, *workload("new", [""], volumes=VOLUMES)], "new-0")

    assert entry["details"][0].startswith("The volume disk does not match: requested PV is too small.")


def test_a_typing_error_is_corrected_and_no_node_is_made_to_match(why):
    objects = [node("a", disk="ssd"), B, *workload("new", [""], nodeSelector={"disk": "sdd"})]

    assert ["correction"] == list(plans(why, objects))


def test_a_rollout_that_would_not_fit_anyway_is_not_said_to_block_itself(why):
    stored, old = workload("web", "a")
    new = new_revision(old, "", {"phase": "Pending"})
    new["spec"]["containers"] = [{"name": "app", "resources": {"requests": {"cpu": "3"}}}]

    assert "blocks itself" not in first(why, [A, stored, old, new], "new")["summary"]


def test_a_new_pod_that_fails_beside_an_old_one_on_the_same_volume(why):
    stored, old = workload("web", "a", volumes=VOLUMES)

    entry = first(why, [A, *DISK, stored, old, new_revision(old, "a", CRASHING)], "new")

    assert entry["details"][-1].endswith("If it locks its data, set spec.strategy.type to Recreate.")


def test_a_volume_that_an_old_pod_is_releasing_is_no_problem(why):
    stored, old = workload("web", "a", volumes=VOLUMES)
    new = created([new_revision(old, "b", {"phase": "Pending"})], NOW)

    assert [] == problems(why, [A, B, CLOCK, *DISK, stored, deleted(old, NOW), *new])


def test_a_volume_on_a_dead_node_is_a_problem_of_that_node(why):
    stored, old = workload("web", "a", volumes=VOLUMES)

    assert ["node"] == problems(
        why, [DEAD, B, *DISK, stored, deleted(old), new_revision(old, "b", {"phase": "Pending"})]
    )


@pytest.mark.parametrize(("revision", "topics"), [("old", ["failing", "rollout"]), ("new", ["failing"])])
def test_a_stateful_set_keeps_a_broken_pod_after_its_template_is_corrected(why, revision, topics):
    stored, pod = workload("db", "a", kind="StatefulSet", status=CRASHING)
    pod["metadata"]["labels"]["controller-revision-hash"] = revision

    assert topics == problems(why, [A, {**stored, "status": {"updateRevision": "new"}}, pod])


def test_a_daemon_set_names_the_nodes_that_it_skips(why):
    entry = first(why, [A, node("b", taint="db"), *workload("agent", "a", kind="DaemonSet")], "ds/agent")

    assert ["It does not tolerate the taint db:NoSchedule of b."] == entry["details"]


@pytest.mark.parametrize(("nodes", "topics"), [("abc", ["skewed"]), ("abcd", [])])
def test_a_violated_spread_constraint(why, nodes, topics):
    zones = [node(name, **{ZONE: zone}) for name, zone in zip("abcd", "xxyz", strict=True)]
    selector = {"matchLabels": {"app": "web"}}
    rule = {"maxSkew": 1, "topologyKey": ZONE, "whenUnsatisfiable": "DoNotSchedule", "labelSelector": selector}

    assert topics == problems(why, [*zones, *workload("web", nodes, topologySpreadConstraints=[rule])])


def test_a_cordoned_node_names_the_budget_at_which_its_drain_hangs(why):
    objects = [cordoned(A), B, *workload("web", "a"), budget("web", minAvailable=1)]

    assert "hangs at web-0: the PodDisruptionBudget web" in first(why, objects, "node/a")["summary"]


@pytest.mark.parametrize("owned", ["Pod", "PodDisruptionBudget"])
def test_a_budget_that_an_operator_may_lift_is_no_problem(why, owned):
    objects = [A, B, *workload("db", "a", kind="StatefulSet")[1:], budget("db", minAvailable=1)]
    for document in objects:
        if document["kind"] == owned:
            owner = {"apiVersion": "example.com/v1", "kind": "Database", "name": "db", "controller": True}
            document["metadata"]["ownerReferences"] = [owner]

    assert [] == problems(why, objects)


def test_two_budgets_block_a_drain_even_if_an_operator_owns_one(why):
    owner = {"apiVersion": "example.com/v1", "kind": "Database", "name": "db", "controller": True}
    owned = {**budget("db", minAvailable=1), "metadata": {"name": "owned", "ownerReferences": [owner]}}

    assert ["drain-hangs"] == problems(why, [A, B, *workload("db", "a"), owned, budget("db", minAvailable=1)])
