# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`--survive` without manifests. tests/kubernetes/test_capacity.py follows its advice on a real control plane."""

from __future__ import annotations

import json
import random
import shlex

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.snapshot_fields import prune_object, snapshot_header
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.plans.headroom import Headroom
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.simulation.survival import ANY_RISK
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.checks import capacity as checks
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.cli import command
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.reports.text import SCREEN_LINES
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.gated import CHECKOUT
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.why.test_audit import CONTROL_PLANE, bare
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.why.test_misplaced import rule
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.why.test_why import (
    READY,
    budget,
    node,
    workload,
)

HOSTNAME, ZONE = "kubernetes.io/hostname", "topology.kubernetes.io/zone"
KINDS = ["Deployment", "Node", "PersistentVolume", "PersistentVolumeClaim", "Pod", "PodDisruptionBudget"]
DEAD = node("x", "4", taint="node.kubernetes.io/unreachable")
CLAIM = [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]


def nodes(names, cpu="4"):
    return [node(name, cpu) for name in names]


def volume(on=""):
    """Return a bound claim and its volume, which is local to a node, or else a hostPath."""
    terms = [{"matchExpressions": [{"key": HOSTNAME, "operator": "In", "values": [on]}]}]
    local = {"local": {"path": "/mnt"}, "nodeAffinity": {"required": {"nodeSelectorTerms": terms}}}
    spec = {**(local if on else {"hostPath": {"path": "/mnt"}}), "claimRef": {"namespace": "default", "name": "data"}}
    metadata = {"name": "data", "annotations": {"pv.kubernetes.io/bind-completed": "yes"}}
    return [
        {"kind": "PersistentVolume", "metadata": {"name": "disk"}, "spec": spec},
        {"kind": "PersistentVolumeClaim", "metadata": metadata, "spec": {"volumeName": "disk"}},
    ]


@pytest.fixture
def gate(tmp_path, monkeypatch, capsys):
    monkeypatch.setenv("COLUMNS", "120")
    monkeypatch.chdir(tmp_path)

    def run(objects, *arguments, kinds=KINDS):
        documents = [*map(prune_object, objects), snapshot_header(kinds, "1.34.3")]
        (tmp_path / "cluster.json").write_text("\n".join(map(json.dumps, documents)))
        code = command.run(["--snapshot", "cluster.json", "--survive", "1", *arguments])
        return code, "".join(capsys.readouterr())

    return run


def capacity(gate, objects, *arguments, **options):
    return json.loads(gate(objects, *arguments, "-o", "json", **options)[1])["capacity"]


def answers(table):
    return {row["name"]: ": ".join(filter(None, (row["can_go"], row["reason"]))) for row in table["nodes"]}


SHOP = [CONTROL_PLANE, *nodes("abcd"), *volume("a"), *workload("db", "a", kind="StatefulSet", volumes=CLAIM)]
SHOP += workload("web", "bbcd")


def test_the_table_has_a_row_for_each_node(gate):
    expected = """\
node  cpu  memory  if it fails              removable?
a     25%  8%      default/db stays down    no: a local volume
b     50%  16%     all pods get a node      yes
c     25%  8%      all pods get a node      yes
d     25%  8%      all pods get a node      yes
m     0%   0%      the control plane stops  no: the control plane

The cluster depends on 2 of its 5 nodes: if a fails, default/db would stay down. Pods request 27% of its CPU and 8% of
its memory.
c can be removed, but not also d: default/web-1 would depend on b, and get no node if it fails (too little cpu). To
check that:
  kubectl gate --snapshot cluster.json --survive 1 --drain c --drain-remove

gate: accepted (1 warning)
"""
    assert (0, expected) == gate(SHOP)


def test_the_printed_command_shows_the_table_after_the_removal(gate):
    before = capacity(gate, SHOP)

    code, output = gate(SHOP, *shlex.split(before["command"])[6:], "-o", "json")
    after = json.loads(output)["capacity"]

    assert (0, before["removable"], []) == (code, after["removed"], after["removable"])
    assert set(answers(before)) - set(before["removable"]) == set(answers(after))
    assert [["default/db-0"]] == [row["stranded"] for row in after["nodes"] if row["stranded"]]
    assert after["cpu_percent"] > before["cpu_percent"]


@pytest.mark.parametrize(
    ("objects", "answer"),
    [
        ([*nodes("abc"), *workload("web", "a")], "yes"),
        ([*nodes("ab"), *workload("web", "aab")], "no: 3 pods would depend on b, and get no node if it fails"),
        ([*nodes("ab"), *workload("web", "ab", "3")], "no: default/web-0 would get no node"),
        (
            [*nodes("abc"), *workload("web", "ab", **rule("podAntiAffinity", "web"))],
            "no: default/web-1 would depend on b, and get no node if it fails",
        ),
        ([*nodes("abc"), *workload("web", "a"), budget("web", minAvailable=1)], "no: a budget protects default/web-0"),
        ([*nodes("abc"), bare(READY)], "no: default/x would be lost"),
        ([*nodes("abc"), *volume("a")], "no: a local volume"),
        (
            [*nodes("abc"), *volume(), *workload("db", "a", volumes=CLAIM)],
            "no: default/db-0 would start without the data in a hostPath",
        ),
        ([*nodes("abc"), *volume("b"), *workload("db", "b", volumes=CLAIM), *workload("web", "a")], "yes"),
        ([node("a", **{"node-role.kubernetes.io/control-plane": ""}), *nodes("bc")], "no: the control plane"),
        (nodes("a"), "no: too few nodes would be left"),
        (
            [node("a", taint="node.kubernetes.io/unreachable"), *nodes("bc"), *workload("web", "a")],
            "no: it does not respond, so its drain hangs",
        ),
        ([*nodes("abc"), *workload("web", "a", schedulerName="volcano")], "unknown: default/web-0 may get no node"),
        (
            [*nodes("abc"), DEAD, *workload("web", "bcx", "1500m")],
            "no: default/web-2 would depend on b, and get no node if it fails (too little cpu)",
        ),
        ([*nodes("a"), DEAD], "no: too few nodes would be left"),
        (
            [*nodes("ab"), *workload("web", "aabb", "2"), budget("web", maxUnavailable=1)],
            "no: 2 pods would get no node",
        ),
        ([*nodes("ab"), DEAD, *workload("web", "ax", "3")], "no: default/web-0 would get no node"),
    ],
    ids=[
        "room twice",
        "room once",
        "no room",
        "replicas apart",
        "a budget",
        "a bare pod",
        "data that no pod uses now",
        "data in a hostPath",
        "the local volume of another node",
        "the control plane",
        "the only node",
        "a dead node",
        "another scheduler",
        "the pods of a dead node need the room",
        "only a dead node is left",
        "a budget that waits for room",
        "only a pod of a dead node fits",
    ],
)
def test_whether_a_node_can_go(gate, objects, answer):
    assert answer == answers(capacity(gate, objects))["a"]


@pytest.mark.parametrize(
    ("objects", "survives", "text"),
    [
        (workload("web", "a"), "yes", "all pods get a node"),
        (workload("agent", "ab", "3", kind="DaemonSet"), "yes", "all pods get a node"),
        (workload("web", "aab", "2"), "no", "default/web keeps 2 of 3"),
        (workload("web", "aabb", "2"), "no", "default/web keeps 2 of 4"),
        (workload("web", ["a", "b", ""], "1500m"), "no", "default/web keeps 2 of 3"),
        (workload("web", ["a", ""]) + workload("huge", [""], "9"), "yes", "all pods get a node"),
        ([DEAD, *workload("web", "abx", "1500m")], "no", "default/web keeps 2 of 3"),
        ([DEAD, *volume("x"), *workload("db", "x", volumes=CLAIM)], "yes", "all pods get a node"),
        ([bare(READY)], "no", "default/x is lost"),
        (
            [{**bare(READY), "metadata": {"name": "x", "annotations": {"kubernetes.io/config.mirror": "1"}}}],
            "yes",
            "all pods get a node",
        ),
    ],
    ids=[
        "room",
        "a DaemonSet",
        "one pod too many",
        "two",
        "a Pending pod",
        "one that fits nowhere",
        "a dead node",
        "a pod that is stranded already",
        "a bare pod",
        "a static pod",
    ],
)
def test_what_the_loss_of_a_node_means(gate, objects, survives, text):
    row = capacity(gate, [*nodes("ab"), *objects])["nodes"][0]

    assert (survives, text) == (row["survives"], row["if_it_fails"])


@pytest.mark.parametrize(
    ("members", "dead", "count", "survives", "text"),
    [
        ("a", "", 1, "no", "the control plane stops"),
        ("ab", "", 1, "unknown", "etcd may lose its quorum"),
        ("abc", "", 1, "yes", "all pods get a node"),
        ("abc", "c", 1, "unknown", "etcd may lose its quorum"),
        ("abc", "", 2, "unknown", "etcd may lose its quorum"),
        ("ab", "", 2, "no", "the control plane stops"),
    ],
)
def test_what_the_loss_of_control_plane_nodes_means(gate, members, dead, count, survives, text):
    role, taint = {"node-role.kubernetes.io/control-plane": ""}, "node.kubernetes.io/unreachable"
    objects = [node(name, taint=taint if name in dead else "", **role) for name in members]

    table = capacity(gate, [*objects, *nodes("xyz"), *workload("web", "x")], "--survive", str(count))

    assert (survives, text) == (table["nodes"][0]["survives"], table["nodes"][0]["if_it_fails"])
    assert (survives == "yes") == table["survives"]


def test_a_dead_node_is_no_capacity_and_names_what_it_has_stranded(gate):
    table = capacity(
        gate, [*nodes("ab"), DEAD, *volume("x"), *workload("db", "x", volumes=CLAIM), *workload("w", "ax")]
    )

    assert ("it is down; default/db stays down", 25) == (table["nodes"][2]["if_it_fails"], table["cpu_percent"])


def test_a_loss_that_depends_on_missing_objects_is_incomplete(gate):
    objects = [*nodes("abc"), *workload("db", "a", volumes=CLAIM)]

    code, output = gate(objects, "-o", "json", kinds=["Deployment", "Node", "Pod", "PodDisruptionBudget"])

    report = json.loads(output)
    assert (3, ["loss-not-survived"]) == (code, [gap["name"] for gap in report["gaps"]])
    assert ["b"] == report["capacity"]["removable"]


@pytest.mark.parametrize("labels", ["disk\uff1assd", {"gpu": True}], ids=["a full-width colon", "a boolean"])
def test_a_label_that_is_no_string_is_an_error(tmp_path, capsys, labels):
    (tmp_path / "nodes.json").write_text(json.dumps({**node("a"), "metadata": {"name": "a", "labels": labels}}))

    code = command.run(["--snapshot", str(tmp_path / "nodes.json"), "--survive", "1"])

    assert (2, True) == (code, "snapshot: Node a: metadata.labels" in capsys.readouterr().err)


def test_no_node_is_known_to_be_spare_without_the_budgets(gate):
    table = capacity(gate, [*nodes("abc"), *workload("web", "a")], kinds=["Deployment", "Node", "Pod"])

    assert ("unknown: the disruption budgets are not known", []) == (answers(table)["a"], table["removable"])


def test_nodes_that_can_each_go_may_not_go_together(gate):
    table = capacity(gate, [*nodes("abcd"), *workload("web", "abcd")])

    assert dict.fromkeys("abcd", "yes") == answers(table)
    assert ["a", "b"] == table["removable"]


def test_the_table_follows_the_zones(gate):
    zones = [node(name, "4", **{ZONE: zone}) for name, zone in zip("abcd", "xxxy", strict=True)]
    objects = [*zones, node("e"), *workload("web", "abd")]

    _code, output = gate(objects, "--survive-key", ZONE)

    assert output.splitlines()[:7] == [
        "node  zone  cpu  memory  if its zone fails                removable?",
        "a     x     25%  8%      all pods get a node              yes",
        "b     x     25%  8%      all pods get a node              yes",
        "c     x     0%   0%      all pods get a node              yes",
        (
            "d     y     25%  8%      all pods get a node              "
            "no: default/web-2 would depend on x, and get no node if it"
        ),
        "                                                          fails (too little cpu)",
        "e     -     0%   0%      not checked: it lacks the label  yes",
    ]
    assert "The cluster survives the loss of any zone." in output
    assert f"--survive-key {ZONE} --drain c,e,a --drain-remove" in output


def test_the_report_follows_its_schema(gate):
    jsonschema = pytest.importorskip("jsonschema")
    schema = json.loads((CHECKOUT / "docs" / "report-1.schema.json").read_text(encoding="utf-8"))
    report = json.loads(gate(SHOP, "-o", "json")[1])

    jsonschema.validate(report, schema)
    described = schema["properties"]["capacity"]
    assert {*described["required"], *described["properties"]} == set(report["capacity"])


def test_more_nodes_are_no_advice_for_a_local_volume(gate):
    (finding,) = json.loads(gate(SHOP, "-o", "json")[1])["findings"]

    assert finding["fix"].startswith("use storage that the remaining nodes can reach")


def test_the_loss_of_two_nodes_needs_more_spares(gate):
    table = capacity(gate, [*nodes("abcd"), *workload("web", "abcd")], "--survive", "2")

    assert (["a"], True) == (table["removable"], table["survives"])
    assert table["command"].endswith("--survive 2 --drain a --drain-remove")


def test_a_large_cluster_gets_one_screen_with_the_worst_nodes_first(gate, monkeypatch):
    monkeypatch.setattr(checks, "USUAL_EFFORT", 0)
    names = [f"n{number}" for number in range(60)]
    objects = [*nodes(names), *volume("n41"), *workload("db", ["n41"], volumes=CLAIM), *workload("web", names[25:])]

    lines, complete = gate(objects)[1].splitlines(), gate(objects, "-v")[1].splitlines()
    found = answers(capacity(gate, objects))

    assert len(lines) <= SCREEN_LINES
    assert "n41" == next(line for line in lines if "%" in line).split()[0]
    assert set(names) == {line.split()[0] for line in complete if "%  " in line}
    assert ["yes"] * 10 + ["not checked"] * 31 + ["no: a local volume"] == [found[name] for name in names[:42]]
    assert "not checked" not in "".join(complete)


def test_manifests_get_no_table(gate, tmp_path):
    (tmp_path / "map.yml").write_text("{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}")

    assert "capacity" not in json.loads(gate(SHOP, "-f", "map.yml", "-o", "json")[1])


def test_a_snapshot_without_pods_has_no_capacity(gate):
    code, output = gate(nodes("ab"), kinds=["Node"])

    assert (2, "error: --survive: the snapshot has no pods (expected the pods of a cluster, or manifests)\n") == (
        code,
        output,
    )


def random_cluster(rng):
    """Return a cluster with much room in all, and with workloads that can use little of it."""
    names = [f"n{number}" for number in range(36)]
    zones = rng.choices("xyz", (9, 9, 2), k=len(names))
    objects = [
        node(name, rng.choice("248"), **{ZONE: zone}, pool=str(rng.randrange(12)))
        for name, zone in zip(names, zones, strict=True)
    ]
    if rng.random() < 0.5:
        objects[0]["spec"] = DEAD["spec"]
    for number in range(6):
        app = f"w{number}"
        spread = {"maxSkew": 1, "whenUnsatisfiable": "DoNotSchedule", "labelSelector": {"matchLabels": {"app": app}}}
        fields = rng.choice(
            (
                {},
                {"nodeSelector": {"pool": str(number)}},
                {"topologySpreadConstraints": [{**spread, "topologyKey": rng.choice((HOSTNAME, ZONE))}]},
                rule("podAntiAffinity", app),
                rule("podAffinity", "w0"),
            )
        )
        objects += workload(
            app, rng.sample(names, rng.choice((2, 3, 3, 3, 35))), rng.choice(("100m", "1", "3")), **fields
        )
    return objects


@pytest.mark.parametrize("seed", range(12))
def test_skipping_the_losses_with_headroom_changes_no_answer(gate, monkeypatch, seed):
    def four_together(removals, names, _options):
        return [] if removals.objection(names[:4]) else names[:4], ""

    monkeypatch.setattr(checks, "_together", four_together)
    monkeypatch.setattr(checks, "USUAL_EFFORT", 0)
    monkeypatch.setattr(checks, "MIN_CHECKED", 8)
    objects = random_cluster(random.Random(seed))
    arguments = ["-o", "json", *(["--drain", "n1,n2", "--drain-remove"] if seed % 3 == 2 else [])]
    quick = json.loads(gate(objects, *arguments)[1])

    monkeypatch.setattr(Headroom, "_risk", lambda _self, _absent, _pods: ANY_RISK)

    assert json.loads(gate(objects, *arguments)[1]) == quick


@pytest.mark.parametrize(
    ("objects", "text"),
    [
        ([*volume("n0"), *workload("db", ["n0"], kind="StatefulSet", volumes=CLAIM)], "default/db stays down"),
        (workload("web", ["n0"], schedulerName="volcano"), "default/web may get no node"),
        (workload("web", ["n0"], nodeSelector={HOSTNAME: "n0"}), "default/web stays down"),
    ],
    ids=["a local volume", "another scheduler", "a selector"],
)
def test_room_on_many_nodes_does_not_help_every_pod(gate, objects, text):
    table = capacity(gate, [*nodes(f"n{number}" for number in range(30)), *objects])

    assert text == table["nodes"][0]["if_it_fails"]


def test_a_search_that_runs_out_of_effort_names_only_checked_nodes(gate, monkeypatch):
    monkeypatch.setattr(checks, "TOGETHER_EFFORT", 1)

    assert ["a"] == capacity(gate, [*nodes("abcd"), *workload("web", "abcd")])["removable"]
