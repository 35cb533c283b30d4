# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Schedulers, resizes, and what `why` takes from the check of a manifest."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.cli import command
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.why.test_advice import logged
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.why.test_causes import (
    DEAD,
    VOLUMES,
    claim,
    first,
    volume,
)
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.why.test_removals import (
    about,
    recording,
    topics,
)
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.why.test_why import (
    READY,
    A,
    B,
    container,
    entries,
    event,
    node,
    workload,
)

HOSTNAME = "kubernetes.io/hostname"
NO_MATCH = "0/1 nodes are available: 1 node(s) didn't match Pod's node affinity/selector."
UNSCHEDULABLE = {"type": "PodScheduled", "status": "False", "reason": "Unschedulable", "message": NO_MATCH}
REJECTED = {"phase": "Pending", "conditions": [UNSCHEDULABLE]}
TERM = {"labelSelector": {"matchLabels": {"app": "redis"}}, "topologyKey": HOSTNAME}
BESIDE_REDIS = {"podAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [TERM]}}
SPREAD = {"maxSkew": 1, "topologyKey": HOSTNAME, "whenUnsatisfiable": "DoNotSchedule"}
SPREAD_SHOP = [{**SPREAD, "labelSelector": {"matchLabels": {"app": "shop"}}}]
HONOR = f"nodeTaintsPolicy: Honor in the spread over {HOSTNAME}"
LIMIT_RANGE = {
    "kind": "LimitRange",
    "metadata": {"name": "team"},
    "spec": {"limits": [{"type": "Container", "default": {"memory": "128Mi"}}]},
}


def in_namespace(objects, namespace):
    return [{**document, "metadata": {**document["metadata"], "namespace": namespace}} for document in objects]


def hints(why, objects, target):
    return [entry for entry in entries(why, objects, target) if entry["topic"] == "hint"]


def test_a_claim_is_never_told_to_free_the_volume_of_another(why):
    released = volume(storageClassName="archive", claimRef={"namespace": "payroll", "name": "db", "uid": "old"})

    entry = first(why, [A, claim(), released, *workload("new", [""], volumes=VOLUMES)], "new-0")

    assert ["The volume disk is reserved by its claimRef for another claim, payroll/db."] == entry["details"]


@pytest.mark.parametrize("arguments", [["deploy/hello"], []])
def test_a_new_pod_is_a_problem_if_no_scheduler_is_ready(why, arguments):
    code, found = about(why, recording("unready-schedulers"), *arguments)

    assert 1 == code
    assert found[0]["summary"].endswith(
        "no kube-scheduler is ready, such as the pod kube-system/kube-scheduler-master-1"
    )


def test_the_log_of_an_unready_scheduler_is_the_next_step(why):
    entry = about(why, recording("unready-schedulers"), "deploy/hello")[1][0]

    assert entry["commands"] == [
        "kubectl --namespace=kube-system logs pod/kube-scheduler-master-1 --container=kube-scheduler"
    ]


def test_one_ready_scheduler_is_enough(why):
    recorded = recording("unready-schedulers")
    pods = [document for document in recorded["objects"] if document["kind"] == "Pod"]
    next(pod for pod in pods if pod["metadata"]["name"] == "kube-scheduler-master-3")["status"] = READY

    assert "no scheduler has tried it yet" in about(why, recorded, "deploy/hello")[1][0]["summary"]


def test_a_pod_that_was_rejected_before_the_schedulers_failed_shows_both(why):
    recorded = recording("unready-schedulers")
    recorded["objects"] += in_namespace(workload("new", [""], status=REJECTED, nodeSelector={"a": "b"}), "staged")

    entry = about(why, recorded, "deploy/new")[1][0]

    assert "Pending, because no node has the label a=b" == entry["summary"]
    assert "no kube-scheduler is ready" in entry["details"][-1]


def test_the_log_of_a_container_that_runs_and_is_not_ready_is_quoted():
    conditions = [{"type": "Ready", "status": "False"}]
    status = {"phase": "Running", "conditions": conditions, "containerStatuses": [{"name": "app", "ready": False}]}

    assert [("app", "false")] == logged(workload("web", "a", status=status), "web-0")[1]


@pytest.mark.parametrize(
    ("status", "events"), [(REJECTED, []), (None, [event("Pod/new-0", "FailedScheduling", NO_MATCH)])]
)
def test_a_scheduler_that_has_answered_is_running(why, status, events):
    pods = workload("new", [""], status=status, schedulerName="packing", nodeSelector={"pool": "rendr"})

    assert why([node("a", pool="render"), *pods, *events], "new-0")[1].splitlines() == [
        f"Pod default/new-0: Pending, because the scheduler packing has rejected it: {NO_MATCH}",
        "  By the rules of kube-scheduler, it fits nowhere either: no node has the label pool=rendr.",
        "  fix: select pool=render instead of pool=rendr, which no node has",
    ]


def test_a_misspelled_scheduler_gets_the_right_name(why):
    (hint,) = hints(why, [A, *workload("new", [""], schedulerName="default-schedular")], "deploy/new")

    assert hint["fix"].startswith("set it to default-scheduler")


def test_a_scheduler_that_has_rejected_another_pod_exists(why):
    others = workload("other", [""], status=REJECTED, schedulerName="packing")

    assert [] == hints(why, [A, *others, *workload("new", [""], schedulerName="packing")], "deploy/new")


@pytest.mark.parametrize(
    ("name", "message"),
    [
        ("solver", "Infeasible: Node didn't have enough capacity: cpu, requested: 16000, capacity: 2000"),
        ("render", "Deferred: Node didn't have enough resource: cpu, requested: 1900, used: 650, capacity: 2000"),
    ],
)
def test_a_resize_that_waits_is_quoted(why, name, message):
    found = about(why, recording("resize"), f"deploy/{name}", with_messages=False)[1]

    assert f"it keeps its old resources: its resize is {message}" == found[0]["summary"]


def test_the_audit_has_the_resizes_that_wait(why):
    assert ["resize", "resize"] == topics(about(why, recording("resize"))[1])


def test_the_limit_range_that_refuses_the_pods_is_named(why):
    (hint,) = hints(why, [A, LIMIT_RANGE, workload("web", "a")[0]], "deploy/web")

    assert hint["summary"].startswith("hint: LimitRange team rejects the pods")


def test_a_limit_range_that_refuses_only_the_next_pod_appears_once(why):
    assert 1 == why([A, LIMIT_RANGE, *workload("web", "a")], "deploy/web")[1].count("LimitRange team")


@pytest.mark.parametrize(
    ("fields", "words"),
    [
        ({"resources": {}}, "spec.template.spec.resources: empty-pod-resources: empty pod-level resources override"),
        ({"nodeSelector": {"node-role.kubernetes.io/master": ""}}, 'master]: use "node-role.kubernetes.io/control'),
        ({"containers": [container(memory="512m")]}, "requests[memory]: fraction-of-a-byte"),
    ],
)
def test_a_hint_on_a_trap_or_a_retired_label_names_its_field(why, fields, words):
    assert words in hints(why, [A, *workload("web", "a", **fields)], "deploy/web")[0]["summary"]


EXPORTER = [A, B, *in_namespace(workload("redis", "b"), "storage"), *workload("new", [""], affinity=BESIDE_REDIS)]


def test_an_affinity_names_its_partner_in_another_namespace(why):
    assert first(why, EXPORTER, "deploy/new")["summary"] == (
        "Pending, because its pod affinity finds no pod in the namespace default,"
        " and does not search that of storage/redis-0"
    )


def test_the_plan_for_a_partner_in_another_namespace_keeps_the_affinity(why):
    (plan,) = first(why, EXPORTER, "deploy/new")["plans"]

    assert plan["commands"][0].endswith("""/0/namespaces","value":["storage"]}]'""")


def test_a_partner_that_is_only_pending_is_not_replaced_by_one_of_another_namespace(why):
    assert "storage" not in why([*EXPORTER, *workload("redis", [""], cpu="9")], "deploy/new")[1]


@pytest.mark.parametrize("other", [DEAD, node("a", taint="gpu")], ids=["dead", "tainted"])
def test_a_spread_can_ignore_a_domain_that_takes_no_pod(why, other):
    objects = [other, node("b", cpu="4"), *workload("shop", ["", "b"], topologySpreadConstraints=SPREAD_SHOP)]

    assert any(HONOR in plan["text"] for plan in first(why, objects, "deploy/shop")["plans"])


@pytest.fixture
def gate(tmp_path, capsys):
    """Return a function that checks a workload against a cluster, and returns the findings by their rule."""

    def run(manifest, cluster, *arguments):
        (tmp_path / "new.json").write_text(json.dumps(manifest))
        (tmp_path / "cluster.json").write_text("\n".join(map(json.dumps, cluster)))
        command.run(["-f", f"{tmp_path}/new.json", f"--snapshot={tmp_path}/cluster.json", "-o", "json", *arguments])
        return {finding["rule"]: finding for finding in json.loads(capsys.readouterr()[0])["findings"]}

    return run


@pytest.mark.parametrize(
    ("kind", "rule"),
    [("podAffinity", "affinity-selects-nothing"), ("podAntiAffinity", "anti-affinity-selects-nothing")],
)
def test_the_check_of_a_manifest_names_both_namespaces(gate, kind, rule):
    manifest = workload("new", [""], affinity={kind: BESIDE_REDIS["podAffinity"]})[0]

    message = gate(manifest, EXPORTER[:4])[rule]["message"]

    assert message.startswith("no pod in namespace default matches app=redis")
    assert message.endswith("Pod storage/redis-0 matches, but is in namespace storage")


@pytest.mark.parametrize(("cpu", "helps"), [("4", True), ("1", False)])
def test_a_loss_is_survived_with_the_taints_policy_only_if_there_is_room(gate, cpu, helps):
    manifest = workload("shop", "abc", topologySpreadConstraints=SPREAD_SHOP)[0]

    found = gate(manifest, [node(name, cpu) for name in "abc"], "--survive=1")

    assert helps == found["loss-not-survived"]["fix"].startswith(f"set {HONOR}")
