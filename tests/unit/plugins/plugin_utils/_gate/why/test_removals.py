# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Evictions and preemptions, also of pods that are gone. The recordings are those of `test_recorded.py`."""

from __future__ import annotations

import json

import pytest
import yaml
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.snapshot_messages import explains, prune_event
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.why.test_causes import CRASHING, created
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.why.test_recorded import RECORDED
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.why.test_why import (
    LONG_AGO,
    A,
    B,
    entries,
    event,
    node,
    workload,
)

LOW_DISK = "The node was low on resource: ephemeral-storage. Container app was using {}, request is 0, has larger use. "
REFUSAL = "Pod was rejected: The node had condition: [DiskPressure]. "


def recording(name):
    return yaml.safe_load((RECORDED / f"{name}.yml").read_bytes())


def about(why, recorded, *arguments, **options):
    """Return the exit code and the entries of an answer about a recording."""
    arguments = (*arguments, "-n", "staged", "-o", "json")
    code, output = why(recorded["objects"], *arguments, time=recorded["time"], **options)
    return code, json.loads(output)["entries"]


def without(recorded, *kinds):
    return {**recorded, "objects": [document for document in recorded["objects"] if document["kind"] not in kinds]}


def topics(found):
    return [entry["topic"] for entry in found]


def preempted(pod):
    return event(f"Pod/{pod}", "Preempted", "Preempted by pod 1 on node a", type="Normal")


def controller(kind, name, owner="", **spec):
    owners = {"ownerReferences": [{"kind": "Deployment", "name": owner, "controller": True}]} if owner else {}
    return {"kind": kind, "metadata": {"name": name, **owners}, "spec": {"replicas": 0, **spec}}


def evicted(name, message, time=LONG_AGO, **fields):
    """Return a failed pod of the Deployment web."""
    status = {"phase": "Failed", "reason": "Evicted", "message": message}
    (pod,) = created(workload("web", "a", status=status, **fields)[1:], time)
    pod["metadata"]["name"] = name
    return pod


def test_a_preemption_names_the_pod_that_has_taken_the_room(why):
    _code, (_count, hint) = about(why, recording("preemption"), "deploy/api")

    assert hint["summary"] == (
        "hint: it lost the pod api-565c4f548b-8sld2: the scheduler preempted it for staged/import,"
        " which has the priority class staged-urgent"
    )


@pytest.mark.parametrize("target", ["deploy/api", "api-565c4f548b-8sld2"])
def test_a_preemption_changes_no_exit_code_once_all_pods_are_ready(why, target):
    code, found = about(why, recording("preemption"), target)

    assert (0, "hint") == (code, found[-1]["topic"])


def test_a_pod_that_is_gone_names_its_workload(why):
    _code, (entry,) = about(why, recording("preemption"), "api-565c4f548b-8sld2")

    assert "this pod of Deployment staged/api is gone: the scheduler preempted it" in entry["summary"]


def test_a_pod_without_a_workload_is_lost_for_good(why):
    assert ["evicted"] == topics(entries(why, [A, preempted("report")], "report"))


def test_the_audit_of_a_cluster_that_has_recovered_is_empty(why):
    assert (0, []) == about(why, recording("taint-removed"))


@pytest.mark.parametrize(
    ("owner", "pod", "is_own"),
    [
        (controller("DaemonSet", "vpn"), "vpn-x2x4q", True),
        (controller("DaemonSet", "vpn"), "vpn-debug", False),
        (controller("DaemonSet", "vpn"), "vpn-exporter-x2x4q", False),
        (controller("DaemonSet", "v" * 60), "v" * 58 + "x2x4q", True),
        (controller("StatefulSet", "db"), "db-12", True),
        (controller("StatefulSet", "db"), "db-x2x4q", False),
        (controller("StatefulSet", "db"), "db-1-0", False),
        (controller("Job", "import", completionMode="Indexed"), "import-3-x2x4q", True),
        (controller("Job", "import"), "import-3-x2x4q", False),
        (controller("ReplicaSet", "web"), "web-debug", False),
        (controller("ReplicaSet", "web-7c9d", owner="web"), "web-7c9d-x2x4q", True),
        (controller("ReplicaSet", "web-7c9d", owner="web"), "web-7c9d-5d8f-x2x4q", False),
    ],
)
def test_a_workload_gets_only_the_events_of_pods_that_it_has_named(why, owner, pod, is_own):
    output = why([A, owner, preempted(pod)], f"{owner['kind']}/{owner['metadata']['name']}")[1]

    assert is_own == ("Preempted" in output)


def test_a_workload_with_a_longer_name_does_not_get_the_preemption(why):
    assert ["pods"] == topics(about(why, recording("preemption"), "deploy/api-gateway")[1])


def test_a_name_that_two_workloads_could_have_generated_counts_for_neither(why):
    objects = [A, controller("DaemonSet", "x"), controller("Job", "x"), preempted("x-x2x4q")]

    assert "Preempted" not in why(objects, "ds/x")[1]


def test_a_taint_is_the_cause_as_long_as_a_pod_is_missing(why):
    assert ["evicted", "pending", "pods"] == topics(about(why, recording("taint"), "sts/db")[1])


def test_the_audit_names_the_eviction_with_the_pending_replacement(why):
    _code, (entry,) = about(why, recording("taint"))

    assert entry["summary"].endswith("Before that, it lost the pod db-0: a NoExecute taint of its node evicted it")


def test_a_pod_that_fails_now_comes_before_an_earlier_preemption(why):
    objects = [A, *workload("db", "a", kind="StatefulSet", status=CRASHING), preempted("db-0")]

    assert ["failing", "evicted", "pods"] == topics(entries(why, objects, "sts/db"))


@pytest.mark.parametrize(
    ("name", "detail"),
    [
        ("taint", "The event names neither the node nor the taint. Now master-3 has maintenance=disks:NoExecute."),
        ("taint-removed", "No node has such a taint now. Kubernetes sets one itself"),
    ],
)
def test_the_taint_comes_from_the_nodes(why, name, detail):
    assert about(why, recording(name), "db-0")[1][-1]["details"][-1].startswith(detail)


@pytest.mark.parametrize(("seconds", "is_named"), [(None, False), (60, True)])
def test_a_taint_that_the_pod_tolerates_forever_is_no_suspect(why, seconds, is_named):
    gpu = {**node("g"), "spec": {"taints": [{"key": "gpu", "effect": "NoExecute"}]}}
    tolerations = [{"key": "gpu", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": seconds}]
    objects = [A, gpu, *workload("db", "a", kind="StatefulSet", tolerations=tolerations)]

    output = why([*objects, event("Pod/db-0", "TaintManagerEviction", type="Normal")], "sts/db")[1]

    assert is_named == ("g has gpu:NoExecute" in output)


def test_a_cancelled_deletion_is_no_eviction(why):
    assert ["pods"] == topics(about(why, recording("taint-removed"), "deploy/patient")[1])


@pytest.mark.parametrize(
    ("name", "kept"), [("preemption", ["api"]), ("taint-removed", ["db"]), ("evicted-daemon", ["shipper"] * 2)]
)
def test_a_snapshot_keeps_the_events_of_removals(name, kept):
    events = [document for document in recording(name)["objects"] if document["kind"] == "Event"]

    assert kept == [event["involvedObject"]["name"].partition("-")[0] for event in filter(explains, events)]


def test_a_snapshot_without_messages_still_shows_the_preemption(why):
    _code, (_count, hint) = about(why, recording("preemption"), "deploy/api", with_messages=False)

    assert hint["summary"].endswith("the scheduler preempted it for a pod of a higher priority")


@pytest.mark.parametrize(("type_", "reason"), [("Normal", "Descheduled"), ("Warning", "LowNodeUtilization")])
def test_the_descheduler_is_known_by_its_action(type_, reason):
    assert reason == prune_event(event("Pod/x", "LowNodeUtilization", type=type_, action="Descheduled"))["reason"]


def test_an_eviction_through_the_api_is_not_blamed_on_the_kubelet(why):
    (entry,) = entries(why, [A, event("Pod/x", "Evicted", "Evicted pod: Underutilized", type="Normal")], "x")

    assert "it is gone: a controller evicted it" == entry["summary"]


@pytest.mark.parametrize("arguments", [["ds/shipper"], []])
def test_a_daemon_set_that_is_just_starting_again_names_its_eviction(why, arguments):
    code, found = about(why, recording("evicted-daemon"), *arguments)

    assert (1, "raise that limit, or write less to the node's disk") == (code, found[0]["fix"])


@pytest.mark.parametrize("reason", ["Evicted", "FailedDaemonPod"])
def test_a_controller_is_not_blamed_for_an_evicted_pod(why, reason):
    recorded = without(recording("evicted-daemon"), "Pod")
    recorded["objects"] = [document for document in recorded["objects"] if document.get("reason") != reason]

    assert "kube-controller-manager" not in str(about(why, recorded, "ds/shipper"))


def test_a_controller_that_has_recorded_nothing_is_suspected(why):
    assert "kube-controller-manager" in str(about(why, without(recording("evicted-daemon"), "Pod", "Event")))


def test_the_audit_counts_a_daemon_set_that_waits_after_an_eviction_once(why):
    status = {"phase": "Failed", "reason": "Evicted", "message": "The node was low on resource: memory. "}

    assert ["evicted"] == topics(entries(why, [A, *workload("vpn", "a", kind="DaemonSet", status=status)]))


def test_an_eviction_that_the_status_records_is_not_repeated(why):
    message = LOW_DISK.format("30Gi")
    objects = [A, evicted("web-h-z", message), event("Pod/web-h-z", "Evicted", message)]

    assert 1 == len(entries(why, objects, "web-h-z"))


def test_the_first_pod_that_had_run_explains_a_full_disk(why):
    pods = [
        evicted("web-a", REFUSAL),
        evicted("web-b", LOW_DISK.format("1Gi"), "2027-01-03T00:00:00Z"),
        evicted("web-z", LOW_DISK.format("30Gi"), "2027-01-02T00:00:00Z"),
    ]

    assert "web-z" == entries(why, [A, B, *workload("web", "b"), *pods], "deploy/web")[-1]["name"]


def test_of_the_events_a_real_eviction_comes_before_a_later_refusal(why):
    events = [event("Pod/vpn-bbbbb", "Evicted", REFUSAL), event("Pod/vpn-ccccc", "Evicted", LOW_DISK.format("1Gi"))]

    assert "it lost the pod vpn-ccccc" in why([A, controller("DaemonSet", "vpn"), *events], "ds/vpn")[1]


@pytest.mark.parametrize("arguments", [["deploy/web"], ["web-z"], []])
def test_an_evicted_pod_that_was_replaced_is_a_hint(why, arguments):
    found = entries(why, [A, B, *workload("web", "b"), evicted("web-z", LOW_DISK.format("30Gi"))], *arguments)

    assert ("hint", False) == (found[-1]["topic"], any(entry["problem"] for entry in found))


def test_a_preemption_by_the_kubelet_is_a_hint_too(why):
    pod = evicted("web-z", "Preempted in order to admit critical pod")
    pod["status"]["reason"] = "Preempting"

    assert ["pods", "hint"] == topics(entries(why, [A, B, *workload("web", "b"), pod], "deploy/web"))


@pytest.mark.parametrize(
    ("empty_dir", "line"),
    [
        ({}, "Of the pods evicted there, default/web-z had an emptyDir, whose size the kubelet does not report."),
        ({"medium": "Memory"}, "Of the pods evicted there, default/web-b used the most: 2Mi."),
    ],
)
def test_figures_that_omit_an_empty_dir_give_no_ranking(why, empty_dir, line):
    writer = evicted("web-z", LOW_DISK.format("1Mi"), volumes=[{"name": "cache", "emptyDir": empty_dir}])

    assert line == entries(why, [A, evicted("web-b", LOW_DISK.format("2Mi")), writer], "web-b")[0]["details"][0]
