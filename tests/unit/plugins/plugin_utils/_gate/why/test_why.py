# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`kubectl gate why` on snapshots. tests/kubernetes/test_plans.py runs its commands on a real control plane."""

from __future__ import annotations

import json
import re
import shlex

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.snapshot_fields import (
    MOVE_ANNOTATION,
)
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.why.answers import SCREEN_LINES

NOW, LONG_AGO = "2027-01-09T12:00:00Z", "2027-01-01T12:00:00Z"
READY = {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}


def node(name, cpu="2", taint="", **labels):
    metadata = {"name": name, "labels": {"kubernetes.io/hostname": name, **labels}}
    spec = {"taints": [{"key": taint, "effect": "NoSchedule"}]} if taint else {}
    status = {"allocatable": {"cpu": cpu, "memory": "3Gi", "pods": "110"}, "capacity": {"memory": "4Gi"}}
    return {"kind": "Node", "metadata": metadata, "spec": spec, "status": status}


def container(cpu="1", memory="256Mi", **fields):
    return {"name": "app", "image": "i", "resources": {"requests": {"cpu": cpu, "memory": memory}}, **fields}


def workload(name, nodes, cpu="1", kind="Deployment", status=None, **fields):
    """Return a workload and its pods. A pod on the node "" is Pending."""
    labels, spec = {"app": name}, {"containers": [container(cpu)], **fields}
    template = {"metadata": {"labels": labels}, "spec": spec}
    own = {"replicas": len(nodes), "selector": {"matchLabels": labels}, "template": template}
    owner = {"kind": "ReplicaSet", "name": f"{name}-h"} if kind == "Deployment" else {"kind": kind, "name": name}
    metadata = {"labels": {**labels, "pod-template-hash": "h"}, "ownerReferences": [{**owner, "controller": True}]}
    pods = [
        {
            "kind": "Pod",
            "metadata": {"name": f"{name}-{number}", **metadata},
            "spec": {**spec, "nodeName": on},
            "status": status or (READY if on else {"phase": "Pending"}),
        }
        for number, on in enumerate(nodes)
    ]
    return [{"apiVersion": "apps/v1", "kind": kind, "metadata": {"name": name}, "spec": own}, *pods]


def usage(pod, memory):
    return {"kind": "PodMetrics", "metadata": {"name": pod}, "containers": [{"usage": {"memory": memory}}]}


def node_usage(name, memory):
    return {"kind": "NodeMetrics", "metadata": {"name": name}, "timestamp": NOW, "usage": {"memory": memory}}


def budget(app, **spec):
    spec["selector"] = {"matchLabels": {"app": app}}
    return {"kind": "PodDisruptionBudget", "metadata": {"name": app}, "spec": spec}


def killed(time=NOW):
    ended = {"terminated": {"reason": "OOMKilled", "exitCode": 137, "finishedAt": time}}
    return {**READY, "containerStatuses": [{"name": "app", "restartCount": 3, "lastState": ended}]}


def event(subject, reason, message="", **fields):
    """Return a warning about `KIND/NAME`."""
    involved = dict(zip(("kind", "name"), subject.split("/"), strict=True))
    return {
        "kind": "Event",
        "involvedObject": involved,
        "type": "Warning",
        "reason": reason,
        "message": message,
        **fields,
    }


A, B = node("a"), node("b")
WEB = workload("web", "ab")


def entries(why, objects, *arguments):
    code, output = why(objects, *arguments, "-o", "json")
    answer = json.loads(output)

    assert code == (not answer["ok"])

    return answer["entries"]


def test_a_pending_pod_gets_its_obstacles_and_commands(why):
    expected = """\
Pod default/new-0: Pending; a: 1 cpu short, held by default/web-0 (1)
  b: 1 cpu short, held by default/web-1 (1)

Confirmed by simulation to give the pod a node, the best first:
  1. Move default/web-0 from a to b. The Pending pod then gets a.
     Warning: all 2 replicas of Deployment default/web then run on b.
       kubectl cordon node/a &&
       kubectl --namespace=default label --overwrite pod/web-0 quorum.kube/move=LABEL &&
       kubectl drain node/a --pod-selector=quorum.kube/move=LABEL --timeout=10m &&
       kubectl --namespace=default wait deployment/web '--for=jsonpath={.status.readyReplicas}=2' --timeout=10m &&
       kubectl uncordon node/a ||
       { kubectl uncordon node/a; false; }
"""
    code, output = why([A, B, *WEB, *workload("new", [""], "2")], "new-0")

    assert (1, expected) == (code, re.sub(r"move=\w+", "move=LABEL", output.partition("  2. ")[0]))


def plans(why, objects):
    (entry,) = entries(why, objects, "new-0")
    return {plan["kind"]: plan for plan in reversed(entry["plans"])}


@pytest.mark.parametrize(
    ("notes", "spread"), [(["Warning: all 2 replicas of Deployment default/web then may run on b."], "ab"), ([], "abc")]
)
def test_a_move_warns_if_all_replicas_may_share_a_node(why, notes, spread):
    others = [node("b", "3"), node("c", "3"), *workload("db", "c")]
    pending = workload("new", [""], "2", nodeSelector={"kubernetes.io/hostname": "a"})

    assert notes == plans(why, [A, *others, *workload("web", spread), *pending])["moves"]["notes"]


def test_a_patch_changes_the_template_and_not_what_admission_has_added(why):
    template, pod = workload("new", [""])
    pod["spec"]["tolerations"] = [{"key": "node.kubernetes.io/not-ready", "operator": "Exists"}]

    (line,) = plans(why, [node("a", taint="gpu"), template, pod])["toleration"]["commands"]

    toleration = {"key": "gpu", "operator": "Exists", "effect": "NoSchedule"}
    assert [{"op": "add", "path": "/spec/template/spec/tolerations", "value": [toleration]}] == json.loads(
        shlex.split(line)[-1]
    )


def test_no_patch_starts_a_rollout_that_gets_stuck(why):
    assert "toleration" not in plans(why, [node("a", "2"), node("b", "1", "gpu"), *workload("new", ["", "a", "a"])])
    assert "toleration" in plans(why, [node("a", "2"), node("b", "2", "gpu"), *workload("new", ["", "a", "a"])])


def test_a_pod_that_could_not_be_created_again_does_not_move(why):
    objects = [A, B, *workload("web", "ab", priorityClassName="gone"), *workload("new", [""], "2")]

    (entry,) = entries(why, objects, "new-0")

    assert ["weakening", "new-node"] == [plan["kind"] for plan in entry["plans"]]
    assert "default/web-0 could not be created again" in entry["details"][-1]


@pytest.mark.parametrize(
    ("text", "fields"),
    [
        ("although it fits on a: no scheduler has tried it yet", {}),
        ("because it has the scheduling gate quota", {"schedulingGates": [{"name": "quota"}]}),
        ("because it waits for the scheduler volcano", {"schedulerName": "volcano"}),
        ("until it has preempted default/web-0 on a", {"cpu": "2", "priority": 5}),
        ("unknown without", {"volumes": [{"name": "v", "persistentVolumeClaim": {"claimName": "data"}}]}),
    ],
)
def test_a_pod_that_needs_no_plan(why, text, fields):
    found = entries(why, [A, *workload("web", "a"), *workload("new", [""], **fields)], "new-0")

    (entry,) = (entry for entry in found if entry["topic"] != "hint")

    assert (True, []) == (text in entry["summary"], entry["plans"])


def test_an_oom_kill_names_the_heap_but_no_other_variable(why, tmp_path):
    env = [{"name": "JAVA_OPTS", "value": "-Dpassword=hunter2 -Xmx1g"}, {"name": "TOKEN", "value": "hunter2"}]
    java = {"name": "app", "env": env, "resources": {"limits": {"memory": "768Mi"}}}

    entry = entries(why, [A, *workload("web", "a", status=killed(), containers=[java])], "web-0")[0]

    assert (
        f"OOMKilled at {NOW}: the kernel killed container app at its memory limit of 768Mi (3 restarts), because"
        " -Xmx1g in JAVA_OPTS lets the Java heap outgrow that limit"
    ) == entry["summary"]
    assert "hunter2" not in (tmp_path / "cluster.json").read_text()


def test_an_event_shows_that_the_whole_node_was_full(why):
    objects = [
        A,
        *workload(
            "web", "a", status=killed(), containers=[{"name": "app", "resources": {"limits": {"memory": "1Gi"}}}]
        ),
    ]

    def summary(time):
        return entries(why, [*objects, event("Node/a", "SystemOOM", lastTimestamp=time)], "web-0")[0]["summary"]

    assert "because a ran out of memory" in summary(NOW)
    assert "at its memory limit" in summary(LONG_AGO)


@pytest.mark.parametrize(
    ("summary", "taint"),
    [
        ("it runs, but its readiness probe or gate fails", ""),
        ("its node a does not respond", "node.kubernetes.io/unreachable"),
    ],
)
def test_a_pod_that_is_not_ready(why, summary, taint):
    status = {"phase": "Running", "conditions": [{"type": "Ready", "status": "False"}]}

    entry = entries(why, [node("a", taint=taint), *workload("web", "a", status=status)], "web-0")[0]

    assert summary == entry["summary"]


def test_a_pod_that_has_not_started_is_not_said_to_run(why):
    output = why([A, *workload("web", "a", status={"phase": "Pending"})], "web-0", "-v")[1]

    assert "it is assigned to a, the only node" in output


def test_a_running_pod(why):
    tolerations = [{"operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 300}]
    objects = [A, B, node("c", taint="gpu"), *workload("web", "ab", tolerations=tolerations), *workload("db", "a", "0")]
    objects += [usage("web-0", "300Mi"), usage("db-0", "1Gi"), node_usage("a", "2Gi")]

    code, output = why(objects, "web-0", "-v")

    assert (
        0,
        """\
Pod default/web-0: it runs on a, one of 2 nodes that can take it
  Today a scores highest (SCORES), mainly because it scores higher by its requested resources (NodeResourcesFit).
  c: taint gpu:NoSchedule

If a fails, Deployment default/web keeps 1 ready pod on b.
  The replacement starts 300 seconds after the node counts as unreachable. It fits on b.

If a runs out of memory, the kubelet evicts it as number 2 of 2: it uses 300Mi, requests 256Mi, 44Mi over, \
priority 0, Burstable.
  Evictions start after 1748Mi more: its pods use 1324Mi of 3072Mi allocatable.
  If the kernel is faster, oom_score_adj counts, from -997 (last) to 1000: app 938.
""",
    ) == (code, re.sub(r"\d+, b has \d+", "SCORES", output))


def test_a_node_has_its_distance_from_an_eviction_and_the_order(why):
    objects = [A, *workload("web", "a"), *workload("db", "a"), usage("web-0", "100Mi"), usage("db-0", "300Mi")]

    assert (
        0,
        """\
Node a: its kubelet evicts a pod after 924Mi more memory is used
  3072Mi of 4096Mi used, assuming the default threshold of 100Mi

Under memory pressure, its pods go in this order:
  1. default/db-0: uses 300Mi, requests 256Mi, 44Mi over, priority 0, Burstable
  2. default/web-0: uses 100Mi, requests 256Mi, priority 0, Burstable
""",
    ) == why([*objects, node_usage("a", "3Gi")], "node/a", "-v")


def test_replicas_that_share_a_node_get_a_move(why):
    entry = entries(why, [A, B, *workload("web", "aa")], "deploy", "web")[0]

    assert ("together", "Move default/web-0 from a to b.") == (entry["topic"], entry["plans"][0]["text"])


def test_a_healthy_cluster_gets_one_line(why):
    old_kill = workload("db", "a", "0", status=killed(LONG_AGO))
    objects = [A, B, *WEB, *old_kill, budget("web", maxUnavailable=1), node_usage("a", "1Gi")]

    assert (0, "Nothing is wrong in 2 nodes and 3 pods.\n") == why(objects)


def test_the_audit_has_the_worst_first(why):
    evicted = {"phase": "Failed", "reason": "Evicted", "message": "The node was low on resource: memory. "}
    marked = node("d")
    marked["metadata"]["annotations"] = {MOVE_ANNOTATION: "true"}
    marked["spec"]["unschedulable"] = True
    objects = [A, B, node("c", taint="node.kubernetes.io/unreachable"), marked, node_usage("b", "3990Mi")]
    objects += [*workload("locked", "ab", "0"), budget("locked", minAvailable=2), *workload("close", "aa", "0")]
    objects += [*workload("old", "a", "0", priorityClassName="gone"), *workload("oom", "a", "0", status=killed())]
    objects += [*workload("gone", "ab", status=evicted), *workload("new", [""], "9")]

    assert [
        ("node", "c"),
        ("pending", "new"),
        ("missing-pods", "gone"),
        ("evicted", "gone"),
        ("oom-killed", "oom"),
        ("near-eviction", "b"),
        ("together", "close"),
        ("irreplaceable", "old"),
        ("drain-hangs", "locked"),
        ("cordon", "d"),
    ] == [(entry["topic"], entry["name"]) for entry in entries(why, objects)]


def test_one_zone_takes_a_workload_down(why):
    nodes = [node(name, **{"topology.kubernetes.io/zone": zone}) for name, zone in zip("abc", "xxy", strict=True)]

    assert "all 2 replicas run in topology.kubernetes.io/zone=x" in why([*nodes, *WEB])[1]


def test_the_audit_names_the_taint_of_the_control_plane_only_if_there_is_no_other_cause(why):
    objects = [node("a", taint="node-role.kubernetes.io/control-plane")]
    objects += workload("web", [""])

    assert "Pending; a: taint" in why(objects)[1]
    assert "Pending; b: taint" in why([*objects, node("b", taint="gpu")])[1]


def test_the_audit_fits_on_one_screen(why):
    objects = [A, *(item for number in range(60) for item in workload(f"w{number}", [""], "9"))]

    output = why(objects)[1]

    assert (True, True) == (output.count("\n") <= SCREEN_LINES, " pending. Add -v for all." in output)
    assert 60 == why(objects, "-v")[1].count("Pending")


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        ("web", "pod/web: the cluster has no such Pod (expected deployment/web or pod/web-1 or pod/web-0)"),
        ("web-0 -n shop", "pod/web-0: not in the namespace shop (expected -n default)"),
        ("report", "pod/report: the cluster has no such Pod (expected POD or KIND/NAME)"),
        ("svc/web", "svc/web: no services could be read (expected deployment/web)"),
        ("secret/web", "secret/web: the command does not read the kind secret (expected deployment/web)"),
        ("node/z", "node/z: the cluster has no such Node (expected POD or KIND/NAME)"),
        ("-n shop", "-n: the cluster has no namespace shop (expected an existing one)"),
    ],
)
def test_an_unknown_name_is_an_error(why, arguments, message):
    assert (2, f"error: {message}\n") == why([A, B, *WEB], *arguments.split())


@pytest.mark.parametrize("arguments", [(), ("new-0",), ("new-0", "-ojson")])
def test_hostile_names_reach_neither_the_terminal_nor_the_shell(why, arguments):
    evil = "-x\x1b[2J\n$(reboot)';`id`\x9b"
    objects = [node(evil), B, *workload(evil, [evil, "b"]), *workload("new", [""], "2")]

    output = why(objects, *arguments)[1]

    assert all(line.isprintable() for line in output.split("\n"))
    for line in (line for line in output.split("\n") if line.startswith("       kubectl")):
        lexer = shlex.shlex(line.removesuffix(" &&"), posix=True, punctuation_chars=True)
        lexer.whitespace_split = True
        assert [] == [word for word in lexer if word.startswith("-x") or word in ("(", ";")]
