# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""One table per rule: inputs, and the complete findings of the rule.

`input` is the manifests, `cluster` a snapshot, `forecasts`, `rollouts` and `survival` the results of the simulations.
With `updates`, the manifests replace the pods that their workloads have in the cluster.
`version` is that of Kubernetes, and `method` a name in apply_methods.py.
The rules of the group `trap` share the table in test_traps.py.
"""

from __future__ import annotations

import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any, NamedTuple

import pytest
import yaml
from ansible_collections.quorum.kube.plugins.module_utils._kube.api import apply_methods
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.cel import no_runtime
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.edits import Edit, with_changes
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.findings import Finding
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.stored_object import after_apply
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.versions import parse_feature_gates
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.workloads import pod_templates
from ansible_collections.quorum.kube.plugins.module_utils._kube.lint import rules
from ansible_collections.quorum.kube.plugins.module_utils._kube.lint.engine import FINDING_RULES, RULES, to_finding
from ansible_collections.quorum.kube.plugins.module_utils._kube.lint.framework.context import CheckContext
from ansible_collections.quorum.kube.plugins.module_utils._kube.lint.framework.objects import catalog_of
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.cluster.owners import without_replaced_pods
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.cluster.snapshot import (
    Snapshot,
    namespaced_name,
)
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.simulation.forecasts import Ceiling, Forecast
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.simulation.rollout_limits import (
    RolloutLimits,
)
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.simulation.rollouts import RolloutResult
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.simulation.successors import (
    PodFate,
    Reason,
)
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.simulation.survival import Survival
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.cel.runtime import evaluate

TABLES = Path(__file__).parent / "tables"
SIMULATIONS = ("forecasts", "rollouts")  # A table cannot repeat them.
BY_ID = {rule.id: rule for rule in RULES}
CASES = {path.stem: yaml.safe_load(path.read_text(encoding="utf-8")) for path in sorted(TABLES.glob("*.yml"))}


class Document(NamedTuple):
    value: dict[str, Any]
    source: dict[str, Any]


def cases() -> Iterator[Any]:
    for rule, table in CASES.items():
        for case in table:
            needs_cel = rule.startswith(("admission-", "cel-"))
            mark = pytest.mark.skipif(needs_cel and sys.version_info < (3, 11), reason="CEL runs on the controller")
            yield pytest.param(rule, case, id=f"{rule}: {case['case']}", marks=mark)


def context_of(case: dict[str, Any]) -> CheckContext:
    snapshot = Snapshot(case["cluster"]) if "cluster" in case else None
    method = getattr(apply_methods, case["method"]) if "method" in case else None
    documents, kept = [], {}
    for number, manifest in enumerate(case["input"], start=1):
        key = manifest.get("kind"), *namespaced_name(manifest)
        stored = next((each for each in snapshot or () if (each.get("kind"), *namespaced_name(each)) == key), None)
        own_method = apply_methods.method_for(manifest, stored, method, apply_methods.CLIENT_SIDE)
        value, kept[key] = after_apply(manifest, stored, own_method)
        documents.append(Document(value, {"file": "input.yml", "document": number, "line": None}))
    if snapshot and case.get("updates"):
        snapshot = without_replaced_pods(snapshot, case["input"], "default")
    rollouts = [rollout_of(row) for row in case.get("rollouts", ())]
    survival = [survival_of(row) for row in case.get("survival", ())]
    gates = parse_feature_gates(case.get("version"), None)
    return CheckContext(
        documents,
        snapshot,
        gates,
        rollouts=rollouts,
        survival=survival,
        forecasts=dict(map(forecast_of, case.get("forecasts", ()))),
        catalog=catalog_of(documents, snapshot, gates, evaluate if case.get("has_cel", True) else no_runtime),
        apply_method=method,
        kept=kept,
    )


def rollout_of(row: dict[str, Any]) -> RolloutResult:
    (template,) = pod_templates({"kind": row["kind"], "metadata": {"name": row["name"], "namespace": row["namespace"]}})
    limits = RolloutLimits(row["surge"], row["unavailable"])
    return RolloutResult(template, limits, row["updated"], row["desired"], row["stuck"], row["message"])


def forecast_of(row: dict[str, Any]) -> tuple[tuple[str, str, str], Forecast]:
    ceiling = Ceiling(**row["ceiling"]) if "ceiling" in row else None
    forecast = Forecast(row.get("nodes", ()), ceiling, has_profile=row.get("has_profile", True))
    return ("Deployment", "default", row["name"]), forecast


def survival_of(row: dict[str, Any]) -> Survival:
    unplaced = [PodFate(**{**pod, "reason": Reason(pod.get("reason", "unschedulable"))}) for pod in row["unplaced"]]
    return Survival(row["lost"], row["lost_nodes"], row["displaced"], unplaced)


def as_row(finding: Finding) -> dict[str, str]:
    subject = finding.object
    return {
        "severity": finding.severity,
        "certainty": finding.certainty,
        "object": f"{subject.kind} {subject.namespace}/{subject.name}",
        "field": finding.field,
        "message": finding.message,
        "fix": finding.fix,
    }


def findings(rule: str, case: dict[str, Any]) -> list[dict[str, str]]:
    return [as_row(to_finding(BY_ID[rule], diagnostic)) for diagnostic in BY_ID[rule].check(context_of(case))]


@pytest.mark.parametrize(("rule", "case"), list(cases()))
def test_a_rule_reports_the_findings_in_its_table(rule: str, case: dict[str, Any]) -> None:
    assert case["expected"] == findings(rule, case)


@pytest.mark.parametrize("rule", sorted(FINDING_RULES))
def test_a_table_has_cases_with_and_without_findings(rule: str) -> None:
    assert {True, False} == {bool(case["expected"]) for case in CASES[rule]}


def test_every_rule_file_is_registered_once() -> None:
    files = Path(next(iter(rules.__path__))).glob("*.py")
    assert sorted(path.stem.replace("_", "-") for path in files) == sorted(rule.id for rule in RULES)


def test_the_release_rules_are_sorted_by_name() -> None:
    ids = [rule.id for rule in RULES if rule.scope == "release"]
    assert sorted(ids) == ids


def test_a_file_is_named_after_its_rule() -> None:
    assert [rule.check.__module__.rpartition(".")[2].replace("_", "-") for rule in RULES] == list(BY_ID)


def edits_of(rule: str, case: dict[str, Any]) -> Iterator[tuple[Finding, Edit]]:
    for finding in (to_finding(BY_ID[rule], each) for each in BY_ID[rule].check(context_of(case))):
        yield from ((finding, each) for each in getattr(finding.fix, "alternatives", ()) if isinstance(each, Edit))


@pytest.mark.parametrize("rule", sorted(rule for rule in CASES if not rule.startswith(("admission-", "cel-"))))
def test_each_edit_of_a_rule_resolves_a_finding_of_its_table(rule: str) -> None:
    """The gate hides an edit that does not work, so one with a wrong field would go unnoticed."""
    works: dict[str, bool] = {}
    for case in (each for each in CASES[rule] if each.keys().isdisjoint(SIMULATIONS)):
        for finding, (text, changes, subject) in edits_of(rule, case):
            changed, index = list(case["input"]), (subject or finding.object).document - 1
            changed[index] = with_changes(changed[index], changes)
            before, after = (
                [row["object"] for row in findings(rule, each)].count(as_row(finding)["object"])
                for each in (case, {**case, "input": changed})
            )
            works[text] = works.get(text, False) or after < before

    assert [] == [text for text in works if not works[text]]
