# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The advice for a Pending pod counts its whole workload, and names the object that a user can change."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.training import gpu_nodes, running
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.updates import HOSTNAME
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.why.test_causes import first
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.why.test_why import (
    READY,
    A,
    container,
    entries,
    node,
    plans,
    usage,
    workload,
)

TERM = {"labelSelector": {"matchLabels": {"app": "new"}}, "topologyKey": HOSTNAME}
APART = {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [TERM]}}


def newly_apart(replicas, unavailable):
    """Return a Deployment whose new pods avoid each other. Two old pods without that rule share the only node."""
    stored, *pods = workload("new", ["", "", "a", "a"], "100m", affinity=APART)
    stored["spec"].update(replicas=replicas, strategy={"rollingUpdate": {"maxUnavailable": unavailable}})
    for pod in pods[2:]:
        del pod["spec"]["affinity"]
        owner = {"kind": "ReplicaSet", "name": "new-old", "controller": True}
        pod["metadata"].update(labels={"app": "new", "pod-template-hash": "old"}, ownerReferences=[owner])
    return [A, stored, *pods]


@pytest.mark.parametrize("arguments", [["deploy/new"], []])
def test_a_higher_max_unavailable_is_no_fix_if_the_rollout_still_hangs(why, arguments):
    entry = entries(why, newly_apart(3, 1), *arguments)[0]

    assert "maxUnavailable" not in entry["fix"]
    assert "its anti-affinity (app=new) avoids default/new-2 and default/new-3" in entry["summary"]


@pytest.mark.parametrize(
    ("unavailable", "fix"),
    [(1, "run 1 replica"), (0, "run 1 replica, and set spec.strategy.rollingUpdate.maxUnavailable to 1")],
)
def test_the_number_of_replicas_is_that_for_which_the_rollout_finishes(why, unavailable, fix):
    assert fix == first(why, newly_apart(3, unavailable), "deploy/new")["fix"].partition(";")[0]


@pytest.mark.parametrize(("cpu", "placed", "count"), [("2", "a", 3), ("1", "aa", 2), ("500m", "aaaa", 1)])
def test_new_nodes_are_counted_for_all_pending_pods(why, cpu, placed, count):
    plan = plans(why, [A, *workload("new", ["", "", "", *placed], cpu)])["new-node"]

    assert plan["text"].startswith(f"Add {count} node")
    assert ["That is enough for its 3 Pending pods."] == plan["notes"]


def test_new_nodes_that_serve_only_some_pods_say_so(why):
    affinity = {"podAntiAffinity": {key: [{**TERM, "topologyKey": "zone"}] for key in APART["podAntiAffinity"]}}
    objects = [node("a", zone="x"), *workload("web", "aa"), *workload("new", ["", ""], "2", affinity=affinity)]

    plan = plans(why, objects)["new-node"]

    assert plan["text"].startswith("Add 1 node")
    assert ["That is enough for 1 of its 2 Pending pods."] == plan["notes"]


@pytest.mark.parametrize(
    ("used", "wanted", "is_shown"),
    [("700Mi", "2Gi", True), ("1500Mi", "1500Mi", False), ("700Mi", "3Gi", False), ("700Mi", "1Gi", False)],
)
def test_a_neighbor_is_shown_if_what_it_does_not_use_would_be_enough(why, used, wanted, is_shown):
    neighbor = workload("music", "a", containers=[container("2" if wanted == "1Gi" else "1", "2Gi")])
    objects = [A, *neighbor, usage("music-0", used), *workload("new", [""], containers=[container("1", wanted)])]
    detail = (
        f"default/music-0 requests 2Gi memory, but uses only {used} now. "
        "If its peak is low, too, lower the request in Deployment default/music."
    )

    assert is_shown == (detail in first(why, objects, "new-0")["details"])


def owned(document, version, kind, name):
    owner = {"apiVersion": version, "kind": kind, "name": name, "controller": True}
    return {**document, "metadata": {**document["metadata"], "ownerReferences": [owner]}}


@pytest.mark.parametrize(
    ("kind", "owner", "note"),
    [
        ("ReplicaSet", ("argoproj.io/v1alpha1", "Rollout"), "Rollout default/site, and apply it."),
        ("Job", ("batch/v1", "CronJob"), "CronJob default/site, and apply it; only its next Job has the change."),
    ],
)
def test_a_change_belongs_in_the_topmost_owner(why, kind, owner, note):
    stored, pod = workload("new", [""], kind=kind)

    plan = plans(why, [node("a", taint="gpu"), owned(stored, *owner, "site"), pod])["toleration"]

    assert [f"Change the manifest of {note}"] == plan["notes"]


def test_the_last_resort_names_no_pod_of_a_daemon_set(why):
    ports = [container("100m", ports=[{"containerPort": 80, "hostPort": 80}])]
    objects = [A, *workload("meter", "a", kind="DaemonSet", containers=ports)]
    pinned = {"matchFields": [{"key": "metadata.name", "operator": "In", "values": ["a"]}]}
    affinity = {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [pinned]}}}
    objects += workload("new", [""], kind="DaemonSet", containers=ports, affinity=affinity)

    assert first(why, objects, "new-0")["fix"].endswith("remove DaemonSet default/meter from a")


def job(name, *nodes, kind="TFJob", policy="Never"):
    pods = [running(f"{name}-{index}", on, f"{kind}/{name}", restartPolicy=policy) for index, on in enumerate(nodes)]
    return [{**pod, "status": READY if pod["spec"]["nodeName"] else {"phase": "Pending"}} for pod in pods]


@pytest.mark.parametrize(("kind", "policy", "topics"), [("PyTorchJob", "Never", []), ("Cache", "Always", ["together"])])
def test_only_a_service_needs_a_spread(why, kind, policy, topics):
    objects = [*gpu_nodes(2), *job("tune", "g1", "g1", kind=kind, policy=policy)]

    assert topics == [entry["topic"] for entry in entries(why, objects)]


def test_jobs_that_block_each_other_need_no_new_node(why):
    entry = first(why, [*gpu_nodes(2), *job("left", "g1", "g1", ""), *job("right", "g2", "g2", "")], "tfjob/left")

    assert entry["summary"] == (
        "Pending, because TFJob default/right holds the room, and waits for pods, too; "
        "jobs that need all their pods at once block each other"
    )
    assert ("to run this job first, suspend or delete TFJob default/right", []) == (entry["fix"], entry["plans"])


def test_no_job_is_stopped_if_its_room_is_not_enough(why):
    objects = [*gpu_nodes(2), *job("left", "g1", "g1", "", "", ""), *job("right", "g2", "g2", "")]

    entry = first(why, objects, "tfjob/left")

    assert "" == entry["fix"]
    assert entry["plans"][-1]["text"].startswith("Add 2 nodes")


@pytest.mark.parametrize(("kind", "nodes"), [("TFJob", ["g2", "g2"]), ("Job", ["g2", "g2", ""])])
def test_a_job_that_makes_progress_blocks_no_other(why, kind, nodes):
    objects = [*gpu_nodes(2), *job("left", "g1", "g1", ""), *job("right", *nodes, kind=kind)]

    assert first(why, objects, "tfjob/left")["summary"].startswith("Pending; g1: ")
