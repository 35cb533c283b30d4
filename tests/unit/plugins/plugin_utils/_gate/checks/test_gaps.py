# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The result is `incomplete` if a check that the release needs, or that the user has asked for, has no answer."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.snapshot_fields import snapshot_header
from ansible_collections.quorum.kube.plugins.module_utils._kube_api.api_reader import KINDS
from ansible_collections.quorum.kube.plugins.plugin_utils._gate import run
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.reports import github, junit, sarif, text
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.gated import options, run_default
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.updates import app, node, pod_of, resource

CONFIG = resource("v1", "ConfigMap", "settings")
CLAIMS = {"volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]}
SCHEDULABLE = {"name": "fits", "require": {"schedulable": True}}
ROLE = "fix: bind the ClusterRole quorum-kube-reader of examples/gate/reader-role.yml"


def without(*forbidden):
    """Return a cluster as a user sees it who may list all other kinds."""
    header = snapshot_header([kind for _version, kind in KINDS if kind not in forbidden], "", forbidden=forbidden)
    return [header, node("n1"), *([] if "Namespace" in forbidden else [resource("v1", "Namespace", "default")])]


@pytest.mark.parametrize(
    ("kind", "needing", "other"),
    [
        ("Namespace", CONFIG, node("n2")),
        ("LimitRange", app(), CONFIG),
        ("Deployment", app(), CONFIG),
        ("PersistentVolumeClaim", app(pod=CLAIMS), app()),
        ("ServiceAccount", app(pod={"serviceAccountName": "web"}), app()),
        ("RuntimeClass", app(pod={"runtimeClassName": "vm"}), app()),
        ("CustomResourceDefinition", resource("example.com/v1", "Widget", "a"), app()),
    ],
)
def test_a_forbidden_kind_counts_only_if_the_release_needs_it(kind, needing, other):
    results = [run_default(definition=each, cluster_objects=without(kind)) for each in (needing, other)]

    assert [("incomplete", [kind]), ("accepted", [])] == [(each.status, each.forbidden) for each in results]


def test_each_report_names_what_is_missing():
    result = run_default(definition=app(), cluster_objects=without("Namespace", "LimitRange", "ResourceSlice"))
    reason = "you may not list limitranges, namespaces"

    assert text.render_brief(result).splitlines()[-1].endswith(f"; not checked: {reason}; {ROLE})")
    assert f"::error title=incomplete::not checked: {reason}; {ROLE}" == github.render(result).splitlines()[0]
    assert f'<error message="{reason}" type="not-checked">{ROLE}</error>' in junit.render(result)
    assert not json.loads(sarif.render(result))["runs"][0]["invocations"][0]["executionSuccessful"]
    assert [("forbidden", reason)] == [(each["name"], each["reason"]) for each in result.as_dict()["gaps"]]


def test_a_drain_needs_the_budgets():
    cluster = [node("n1"), node("n2"), pod_of(app(kind="StatefulSet"), 0)]
    budgets = {"kind": "PodDisruptionBudgetList", "items": []}

    results = [run_default(drain=["n1"], cluster_objects=each) for each in (cluster, [*cluster, budgets])]

    assert [["drain"], []] == [[gap.name for gap in each.gaps] for each in results]
    assert ["incomplete", "accepted"] == [each.status for each in results]


@pytest.mark.parametrize(
    ("policy", "status"),
    [
        (None, "accepted"),
        ([SCHEDULABLE], "incomplete"),
        ([{"name": "spare", "require": {"survive_node_loss": 1}}], "incomplete"),
        ([{**SCHEDULABLE, "severity": "warning"}], "accepted"),
        ({"rules": [SCHEDULABLE], "findings": {"policy/fits": "note"}}, "accepted"),
        ([{**SCHEDULABLE, "match": "kind == 'Job'"}], "accepted"),
    ],
)
def test_without_a_cluster_only_an_own_error_rule_stays_unanswered(policy, status):
    assert status == run_default(definition=app(), policy=policy).status


def test_the_rules_of_the_presets_may_stay_unanswered():
    result = run_default(definition=app(), policy={"extends": ["baseline", "production"]})

    assert "policy/survives-a-host" in [each.rule for each in result.findings]
    assert [] == result.gaps


def test_a_waiver_takes_the_question_back():
    waiver = {"quorum.kube/waive": "[{rules: [policy/fits], reason: no cluster yet, until: 2027-01-31}]"}
    web = {**app(), "metadata": {"name": "web", "annotations": waiver}}

    assert "accepted" == run_default(definition=web, policy=[SCHEDULABLE]).status


def test_a_daemon_set_that_selects_no_node_has_an_answer():
    agent = app(kind="DaemonSet", pod={"nodeSelector": {"gpu": "yes"}})

    assert "accepted" == run_default(definition=agent, cluster_objects=without(), policy=[SCHEDULABLE]).status


def test_a_baseline_does_not_answer_a_question(tmp_path):
    first = run.run_gate(options(definition=app(), policy=[SCHEDULABLE], report=[str(tmp_path / "known.json")]))
    second = run.run_gate(options(definition=app(), policy=[SCHEDULABLE], baseline=str(tmp_path / "known.json")))

    assert [(False, "incomplete")] * 2 == [(each.passed, each.result.status) for each in (first, second)]


@pytest.mark.parametrize(
    ("cluster", "passes", "ending"),
    [([], False, "provide a snapshot or a cluster; nothing was applied"), (without("LimitRange"), True, "changed")],
)
def test_an_unanswered_rule_stops_an_apply_and_a_forbidden_kind_does_not(monkeypatch, cluster, passes, ending):
    monkeypatch.setattr(run, "_server", lambda _options: "https://api:6443")
    monkeypatch.setattr(run, "_with_dry_runs", lambda send, _options: (send, None))
    chosen = options(definition=app(), state="present", live=False, cluster_objects=cluster, policy=[SCHEDULABLE])

    done = run.run_gate(chosen._replace(wait=False), lambda objects, _options, _check: objects)

    assert (passes, passes, "incomplete") == (done.passed, done.result.applied is not None, done.result.status)
    assert done.message.endswith(ending)
