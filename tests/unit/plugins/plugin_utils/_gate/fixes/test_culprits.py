# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A Pending pod's finding names the pods in its way, and offers what is cheaper than a new node."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.fixes.culprits import MAX_WORKLOADS
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.gated import run_default
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.training import GPU, gpu_node, template
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.updates import (
    PORT,
    app,
    node,
    pod_of,
    resource,
)

SMALL = app(4, name="small", kind="ReplicaSet")


def spread_out(count):
    """Return nodes with 4 CPUs that each run one pod of 1 CPU."""
    names = [f"n{number}" for number in range(count)]
    return [*map(node, names), SMALL, *(pod_of(SMALL, number, name) for number, name in enumerate(names))]


def only_finding(release, cluster, **options):
    (finding,) = run_default(definition=release, cluster_objects=cluster, **options).findings
    return finding


def test_one_move_comes_before_a_new_node():
    finding = only_finding([app(cpu="4")], spread_out(2))

    assert finding.message.startswith("no node fits. On n0: 1 cpu short, held by default/small-0 (1)")
    assert finding.fix.startswith("move default/small-0 from n0 to n1; or ")


def test_what_no_node_has_is_the_whole_cause():
    finding = only_finding([app(pod={"nodeSelector": {"disk": "ssd"}})], spread_out(2))

    assert "no node fits, because no node has the label disk=ssd" == finding.message


def test_each_workload_gets_its_cause_even_without_a_search_for_plans():
    release = [app(name=f"a{number}", cpu="5") for number in range(MAX_WORKLOADS + 1)]

    found = run_default(definition=release, cluster_objects=spread_out(1)).findings

    assert {"no node fits"} == {finding.message.partition(",")[0] for finding in found}


def test_each_pending_replica_gets_its_move():
    finding = only_finding([app(2, cpu="4")], spread_out(4))

    assert 2 == finding.fix.partition("; or ")[0].count("default/small-")


def test_no_pod_moves_against_its_budget():
    spec = {"maxUnavailable": 0, "selector": {"matchLabels": {"app": "small"}}}
    budget = resource("policy/v1", "PodDisruptionBudget", "small", spec=spec)

    assert "move" not in only_finding([app(cpu="4")], [*spread_out(2), budget]).fix


def test_without_any_fix_the_pods_that_have_to_go_are_named():
    container = {"ports": [{"containerPort": 80}]}
    holder, agent = (app(name=name, kind="DaemonSet", container=container, pod={"hostNetwork": True}) for name in "ab")

    finding = only_finding([agent], [node("n1"), pod_of(holder, 0)])

    assert "use a free host port, or remove DaemonSet default/a from n1" == finding.fix


def test_a_removal_for_one_of_several_pending_pods_says_so():
    holder, agent = (app(name=name, kind="DaemonSet", container=PORT) for name in "ab")

    finding = only_finding([agent], [node("n1"), node("n2"), pod_of(holder, 0), pod_of(holder, 1, "n2")])

    assert (
        finding.fix
        == "for the first of its 2 Pending pods, use a free host port, or remove DaemonSet default/a from n1"
    )


@pytest.mark.parametrize("is_released", [False, True])
def test_a_removal_names_the_owner_of_a_pod_that_would_come_back(is_released):
    holder = app(name="holder", kind="StatefulSet", container=PORT)
    release = [holder] if is_released else []
    cluster = [] if is_released else [holder, pod_of(holder, 0)]
    agent = app(name="agent", kind="DaemonSet", container=PORT)

    found = run_default(definition=[*release, agent], cluster_objects=[node("n1"), *cluster]).findings

    assert (
        "use a free host port, or remove default/holder-0 from n1 "
        "(change StatefulSet default/holder, because a deleted pod comes back)"
    ) == next(each.fix for each in found if each.rule == "unschedulable")


def test_the_nodes_that_are_too_small_even_if_empty_come_last():
    cluster = [gpu_node("app", 0), gpu_node("gpu", taint=GPU)]

    finding = only_finding([app(pod=template()["spec"])], cluster)

    assert finding.message.startswith("no node fits. On gpu: taint nvidia.com/gpu:NoSchedule. On app: ")


def test_a_baseline_still_knows_the_finding_when_other_pods_are_in_the_way(tmp_path):
    report = run_default(definition=[app(cpu="4")], cluster_objects=spread_out(2)).as_dict()
    baseline = tmp_path / "baseline.json"
    baseline.write_text(json.dumps({"report": {"name": "quorum.kube", "version": 1}, "findings": report["findings"]}))
    other = app(name="other", kind="ReplicaSet")
    cluster = [node("n0"), node("n1"), pod_of(other, 0, "n0"), pod_of(other, 1, "n1")]

    assert [] == run_default(definition=[app(cpu="4")], cluster_objects=cluster, baseline=str(baseline)).findings


def test_an_exported_pending_pod_does_not_compete_with_itself():
    pod = {**pod_of(app(cpu="4"), 0, on=""), "status": {"phase": "Pending"}}
    pod["metadata"]["ownerReferences"] = []

    finding = only_finding([pod], [*spread_out(2), pod])

    assert finding.fix.startswith("move default/small-0")


def test_an_exported_pod_that_has_finished_needs_no_room():
    pod = {**pod_of(app(cpu="8"), 0, on="n0"), "status": {"phase": "Failed", "reason": "OutOfcpu"}}
    pod["metadata"]["ownerReferences"] = []

    assert "pod-status" == only_finding([pod], spread_out(1)).rule


def test_an_exported_workload_and_its_pods_count_once():
    workload = {**app(cpu="3", kind="ReplicaSet"), "status": {"replicas": 1}}
    workload["metadata"].update(uid="1", resourceVersion="1")
    pod = pod_of(workload, "x7k2p")
    pod["metadata"]["ownerReferences"][0].update(apiVersion="apps/v1", uid="1")

    assert [] == run_default(definition=[workload, pod], cluster_objects=[node("n1")]).findings


@pytest.mark.parametrize("is_released", [False, True])
def test_a_loss_has_the_plain_cause_without_the_lost_node(is_released):
    web = app(2, "3", kind="ReplicaSet")
    running = [] if is_released else [web, pod_of(web, 0, "n1"), pod_of(web, 1, "n2")]
    release = [web] if is_released else [resource("v1", "ConfigMap", "settings")]

    finding = run_default(definition=release, cluster_objects=[node("n1"), node("n2"), *running], survive=1).findings[0]

    assert finding.message.endswith(": no node fits. On n2: 2 cpu short, held by default/web-1 (3)")
    assert finding.scheduler_message.startswith("0/2 nodes are available: 1 Insufficient cpu")


def test_the_cause_of_a_loss_counts_the_nodes_that_it_has_not_examined():
    cluster = [node(f"n{number}") for number in range(30)]

    finding = only_finding([app(30, "3", kind="ReplicaSet")], cluster, survive=1)

    assert finding.message.endswith("Other causes rule out 27 more nodes")
