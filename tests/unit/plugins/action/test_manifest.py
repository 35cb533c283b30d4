# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The action: options in, a text on the screen, reports in their places, and a task that fails when it has to."""

from __future__ import annotations

import json

import pytest
from ansible.errors import AnsibleActionFail
from ansible.parsing.dataloader import DataLoader
from ansible.playbook.play_context import PlayContext
from ansible.playbook.task import Task
from ansible.plugins.loader import connection_loader
from ansible.template import Templar
from ansible.utils.display import Display
from ansible_collections.quorum.kube.plugins.action import manifest
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.request.k8s_options import INSTEAD
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.request.options import DETAILS, GATE_ARGUMENT_SPEC
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.gated import NODES

NODE = {
    "apiVersion": "v1",
    "kind": "Node",
    "metadata": {"name": "n"},
    "status": {"allocatable": {"cpu": "2", "memory": "4Gi", "pods": "10"}},
}
RETURNED = {
    "state",
    "passed",
    "findings",
    "summary",
    "objects",
    "pods",
    "placements",
    "survival",
    "rollouts",
    "nodes",
    "eviction",
    "skipped_kinds",
    "unreadable",
    "release",
    "applied",
    "hanging",
}


def pod(cpu="1"):
    container = {"name": "c", "image": "i", "resources": {"requests": {"cpu": cpu}}}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "p"}, "spec": {"containers": [container]}}


@pytest.fixture
def shown(monkeypatch):
    lines = []
    monkeypatch.setattr(Display, "display", lambda _, text, **_options: lines.extend(text.splitlines()))
    return lines


def run(connection="local", check=False, no_log=False, keywords=(), **options):
    arguments = {name: value for name, value in {"state": "gated", **options}.items() if value is not None}
    task = Task.load({"action": "quorum.kube.manifest", "args": arguments, **dict(keywords)})
    task.check_mode = check
    task.no_log = no_log
    context, loader = PlayContext(), DataLoader()
    plugin = connection_loader.get(connection, context)
    return manifest.ActionModule(task, plugin, context, loader, Templar(loader=loader), None).run(task_vars={})


@pytest.mark.parametrize(("passed", "cpu", "last"), [(True, "1", "gate: accepted"), (False, "3", "gate: rejected")])
def test_the_task_fails_on_an_error(shown, passed, cpu, last):
    result = run(definition=pod(cpu), cluster_objects=[NODE])

    assert (not passed, passed, False) == (result["failed"], result["passed"], result["changed"])
    assert shown[-1].startswith(last)
    assert RETURNED - result.keys() == (set() if passed else set(DETAILS) - {"findings"})


def test_a_drain_needs_no_manifests(shown):
    running = {**pod(), "spec": {**pod()["spec"], "nodeName": "n"}}

    result = run(drain=["n"], cluster_objects=[NODE, running], snapshot_complete=True)

    lost = {"nodes": ["n"], "kind": "Pod", "namespace": "default", "name": "p", "pod": "p", "outcome": "lost"}
    lost.update(reason="no-controller", message="no controller would recreate it")
    drain = {"nodes": ["n"], "evictions": 1, "largest_safe_batch": 0, "batch_is_exact": True, "affected": [lost]}
    assert (True, drain) == (result["failed"], result["drain"])
    assert ["draining n loses p: no controller would recreate it"] == [each["message"] for each in result["findings"]]


def test_a_drain_is_only_rehearsed(shown):
    result = run(drain=["n"], definition=pod(), cluster_objects=[NODE], state="present")

    assert "drain: state is present (expected gated, because the gate only rehearses drains)" == result["msg"]


def test_what_is_not_to_be_logged_is_not_shown(shown):
    assert run(definition=pod(), no_log=True)["passed"]
    assert [] == shown


def test_reports_are_written_also_when_the_task_fails(shown, tmp_path):
    paths = [tmp_path / "new" / "directory" / f"gate.{suffix}" for suffix in ("json", "txt", "xml", "sarif", "html")]

    result = run(definition=pod("3"), cluster_objects=[NODE], report=[str(path) for path in paths])

    assert result["failed"]
    assert result["findings"] == json.loads(paths[0].read_text())["findings"]
    assert all(path.stat().st_size for path in paths)


def test_a_report_that_cannot_be_written_is_reported_before_anything_happens(shown, tmp_path):
    (tmp_path / "file").write_text("")

    result = run(
        definition=pod(), report=[str(tmp_path / "file" / "gate.txt"), {"format": "json", "path": str(tmp_path)}]
    )

    assert result["failed"]
    assert ["report[0]", "report[1]"] == [problem["place"] for problem in result["problems"]]
    assert [*result["msg"].splitlines(), "", "gate: stopped before the checks"] == shown


def test_problems_of_options_are_all_reported(shown):
    result = run(definition=pod(), kubernetes_version="2.1", policy={"rule": []}, report=["gate.pdf"])

    assert result["failed"]
    assert "report[0]" in result["msg"]


def test_survive_without_manifests_returns_the_capacity(shown):
    result = run(snapshot=[str(NODES.with_name("capacity.yml"))], survive=1)

    assert (True, ["node-2", "node-3"]) == (result["passed"], result["capacity"]["removable"])
    assert "node-1 50% 62% shop/db stays down no: a local volume" in [" ".join(line.split()) for line in shown]


def test_options_of_a_wrong_type_hide_no_others(shown):
    given = {"state": "foo", "survive": "abc", "policy_test": "maybe", "return_values": ["pods", "best"]}

    result = run(definition=pod(), kubernetes_version="2.1", snapshot=["nowhere"], report=["gate.pdf"], **given)

    assert [
        ("state", "'foo'", "absent or gated or present"),
        ("survive", "'abc'", "an integer"),
        ("policy_test", "'maybe'", "true or false"),
        (
            "return_values",
            "[1]: 'best'",
            "eviction or findings or objects or placements or pods or rollouts or survival",
        ),
    ] == [tuple(problem.values()) for problem in result["problems"] if problem["place"] in given]
    assert ["snapshot[0]", "kubernetes_version", "report[0]"] == [
        problem["place"] for problem in result["problems"] if problem["place"] not in given
    ]


def test_an_option_of_a_wrong_type_is_rejected_alone_as_well(shown):
    assert "state: 'foo' (expected absent or gated or present)" == run(definition=pod(), state="foo")["msg"]


@pytest.mark.parametrize("state", ["present", "absent"])
def test_a_cluster_is_changed_from_the_controller_alone(shown, state):
    result = run(connection="ssh", definition=pod(), state=state)

    assert result["failed"]
    assert "delegate_to: localhost" in result["msg"]
    assert "also set kubeconfig" in result["msg"]


def test_checking_works_with_any_connection(shown):
    assert run(connection="ssh", definition=pod(), cluster_objects=[NODE])["passed"]


@pytest.mark.parametrize("namespace", ["default", "x\n##vso[task.complete]"])
def test_a_failure_contains_no_ci_command(shown, namespace):
    result = run(definition={**pod(), "metadata": {"name": "x ##vso[task.complete]"}}, namespace=namespace)

    assert result["failed"]
    assert "##vso[" not in json.dumps([result, shown])


@pytest.mark.parametrize(("verbosity", "expected"), [(0, 1), (1, 3)])
def test_equal_findings_are_repeated_only_with_v(shown, monkeypatch, verbosity, expected):
    monkeypatch.setattr(Display(), "verbosity", verbosity)

    run(definition=[{**pod("3"), "metadata": {"name": name}} for name in "abc"], cluster_objects=[NODE])

    assert expected == sum("unschedulable" in line for line in shown)


def test_return_values_selects_among_the_large_values(shown):
    complete, selected = (run(definition=pod("-1"), return_values=names) for names in (DETAILS, ["findings"]))

    assert {"eviction", "objects", "placements", "pods", "rollouts", "survival"} == complete.keys() - selected.keys()
    assert selected.items() <= complete.items()


@pytest.mark.parametrize("option", ["src", "snapshot", "policy", "report"])
def test_a_path_cannot_be_a_link_out_of_the_checkout(shown, tmp_path, option):
    (tmp_path / "repo/.git").mkdir(parents=True)
    (tmp_path / "repo/link").symlink_to(tmp_path)

    result = run(definition=pod(), **{option: str(tmp_path / "repo/link/a.json")})

    assert [(option, True)] == [(each["place"], "leads out" in each["found"]) for each in result["problems"]]


@pytest.mark.parametrize("playbook_dir", [".", "infra"])
@pytest.mark.parametrize("option", ["src", "snapshot", "policy", "report"])
def test_a_link_cannot_leave_a_checkout_without_git(shown, tmp_path, monkeypatch, option, playbook_dir):
    (tmp_path / "repo/infra").mkdir(parents=True)
    (tmp_path / "repo" / playbook_dir / "link").symlink_to(tmp_path)
    monkeypatch.chdir(tmp_path / "repo")
    monkeypatch.setattr(DataLoader, "get_basedir", lambda _self: str(tmp_path / "repo" / playbook_dir))

    result = run(definition=pod(), **{option: "link/a.json"})

    assert [(option, True)] == [(each["place"], "leads out" in each["found"]) for each in result["problems"]]


def test_the_state_is_required(shown):
    result = run(definition=pod(), state=None, kubernetes_version="2.1")

    assert ["state", "kubernetes_version"] == [problem["place"] for problem in result["problems"]]
    assert result["msg"].startswith("state: not set (expected present to check and apply, gated to only check")


@pytest.mark.parametrize("state", ["present", "absent"])
def test_server_side_is_only_for_a_check(shown, state):
    result = run(definition=pod(), cluster_objects=[NODE], state=state, server_side=True)

    assert ["server_side"] == [problem["place"] for problem in result["problems"]]


def test_resource_definition_takes_texts_and_mappings(shown):
    texts = [json.dumps({**pod(), "metadata": {"name": name}}) for name in "abc"]

    result = run(resource_definition=[f"---\n{texts[0]}\n---\n{texts[1]}", pod(), texts[2]])

    found = [(each["name"], each["source"]["document"]) for each in result["objects"]]
    assert [("a", 1), ("b", 2), ("p", 3), ("c", 4)] == found


def test_no_definition_is_ignored(shown):
    assert run(definition=pod(), resource_definition=pod())["msg"].startswith("resource_definition: set together")


@pytest.mark.parametrize(
    ("options", "advice"),
    [
        ({"src": "https://example.com/web.yml"}, ["lookup('ansible.builtin.url'"]),
        ({"kind": "Namespace", "name": "shop"}, ["create_namespace"] * 2),
        (
            {"definition": pod(), "apply": True, "wait_condition": {"type": "A"}},
            ["a task without it", "keep kubernetes.core"],
        ),
        ({"definition": pod(), "state": "patched"}, ["keep kubernetes.core.k8s"]),
    ],
)
def test_a_task_of_kubernetes_core_gets_a_way_on(shown, options, advice):
    problems = run(**options)["problems"]

    assert all(words in problem["expected"] for words, problem in zip(advice, problems, strict=True))


def test_each_option_of_kubernetes_core_is_accepted_or_explained():
    module = pytest.importorskip("ansible_collections.kubernetes.core.plugins.modules.k8s", exc_type=ImportError)

    def names(specs):
        return {name for option, spec in specs.items() for name in (option, *spec.get("aliases", ()))}

    assert names(module.argspec()) - names(GATE_ARGUMENT_SPEC) == set(INSTEAD)


SECRET = "correct-horse"
WITH_SECRET = {
    "a mapping": {"auth": {"password": SECRET}},
    "a list": [{"auth": {"password": SECRET}}],
    "a nested list": [[{"password": SECRET}]],
    "the text of a file": f"user: a\npassword: a,{SECRET}\n",
}


@pytest.mark.parametrize("form", WITH_SECRET)
def test_no_option_quotes_a_value_of_the_wrong_type(shown, form):
    leaking = []
    for option, spec in GATE_ARGUMENT_SPEC.items():
        is_text = "str" in (spec["type"], spec.get("elements")) and "choices" not in spec
        is_text |= option in ("chart_cache", "report")  # The gate creates these paths.
        for name in [] if is_text and form == "the text of a file" else [option, *spec.get("aliases", ())]:
            result = run(
                **{"definition": pod(), "cluster_objects": [NODE], "node_memory": "1Gi", name: WITH_SECRET[form]}
            )
            if SECRET in json.dumps([result, shown]):
                leaking.append((name, result["msg"]))
            shown.clear()

    assert [] == leaking


def test_a_wrong_type_is_named(shown):
    result = run(definition=pod(), namespace={"a": SECRET}, snapshot=[NODE], delete_options={"preconditions": [SECRET]})

    assert ["a mapping", "[0]: a mapping", "preconditions: a list"] == [each["found"] for each in result["problems"]]


@pytest.mark.parametrize(
    ("options", "loop", "warns"),
    [
        ({"cluster_objects": [NODE]}, [1, 2], True),
        ({"report": ["gate.json"]}, [1, 2], True),
        ({}, [1, 2], False),
        ({"cluster_objects": [NODE], "report": ["gate.json"]}, None, False),
    ],
)
def test_a_loop_gets_a_warning_only_with_a_cluster_or_a_report(controller, tmp_path, monkeypatch, options, loop, warns):
    monkeypatch.chdir(tmp_path)

    assert run(definition=pod(), keywords={"loop": loop}, **options)["passed"]
    assert ([manifest.IN_A_LOOP] if warns else []) == controller.warnings


def test_an_unknown_option_with_a_mapping_is_named(shown):
    with pytest.raises(AnsibleActionFail, match=r"Unsupported parameters .*: other"):
        run(definition=pod(), other={"a": 1})
