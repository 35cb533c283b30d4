# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules find their workloads, severities can be changed, and waivers hold until their last day."""

from __future__ import annotations

from datetime import date
from typing import Any

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.findings import Finding, Subject, Waiver
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.gated import (
    CHECKOUT,
    MANIFESTS,
    gated,
    policy_findings,
)

LAST = date(2027, 1, 31)
AFTER = date(2027, 2, 1)
POD: dict[str, Any] = {
    "apiVersion": "v1",
    "kind": "Pod",
    "metadata": {"name": "web", "labels": {"tier": "front"}},
    "spec": {"hostNetwork": True, "containers": [{"name": "web", "image": "web:1"}]},
}
GUARANTEED = {"name": "guaranteed", "require": {"qos": "Guaranteed"}}


def pod(waiver: str | None = None, **metadata: Any) -> dict[str, Any]:
    """A pod that is BestEffort, with a waiver."""
    annotations = {} if waiver is None else {"annotations": {"quorum.kube/waive": waiver}}
    return {**POD, "metadata": {**POD["metadata"], **annotations, **metadata}}


def check(rules: Any, value: Any, today: date = LAST) -> list[Finding]:
    """The findings of a policy about one object."""
    return policy_findings(gated(definition=value, policy=rules, today=today))


def counts(findings: list[Finding]) -> dict[str, int]:
    summary = gated(definition=pod())._replace(findings=findings).summary()
    return {name: getattr(summary, name) for name in ("errors", "warnings", "notes", "waived")}


MATCHES = {
    "kind == 'Pod'": True,
    "kind == 'Deployment'": False,
    "metadata.namespace == 'default'": True,
    "metadata.labels.tier == 'front'": True,
    "pod.spec.hostNetwork": True,
    "qos == 'BestEffort' && replicas == `1`": True,
    "pod.spec.containers[?starts_with(image, 'db')]": False,
    "nothing.like.this": False,
}


@pytest.mark.parametrize(("expression", "expected"), MATCHES.items())
def test_match(expression: str, expected: bool) -> None:
    assert expected is bool(check([{**GUARANTEED, "match": expression}], pod()))


@pytest.mark.parametrize(
    ("expression", "reason"),
    [
        (
            "contains(metadata.labels.team, 'a')",
            (
                "In function contains(), invalid type for value: None, expected one of: ['array', 'string'], "
                'received: "null"'
            ),
        ),
        ("replicas > kind", "'>' not supported between instances of 'int' and 'str'"),
    ],
)
def test_a_failing_expression_is_a_finding(expression: str, reason: str) -> None:
    found = check([{**GUARANTEED, "severity": "warning", "match": expression}], pod())

    actual = f"cannot evaluate match: {expression}: {reason}"
    assert [("policy/guaranteed", "warning", actual)] == [(each.rule, each.severity, each.message) for each in found]


def test_a_finding_of_a_rule() -> None:
    assert [
        Finding(
            rule="policy/guaranteed",
            severity="warning",
            object=Subject("Pod", "v1", "default", "web", "definition", 1, None),
            message="is BestEffort, not Guaranteed: no container requests or limits cpu or memory (it matters)",
            fix="set limits.cpu=100m, limits.memory=200Mi in web, which reserves 100m more cpu and 200Mi more memory",
        )
    ] == check([{**GUARANTEED, "severity": "warning", "reason": "it matters"}], pod())


def test_severities_of_a_site() -> None:
    result = gated([str(MANIFESTS)], policy={"findings": {"un*": "warning", "unschedulable": "note"}})
    actual = [each for each in result.findings if each.rule.startswith(("invalid", "un"))]

    assert [("invalid", "error"), ("invalid", "error"), ("unschedulable", "note")] == [
        (each.rule, each.severity) for each in actual
    ]


WAIVER = '[{rules: ["policy/guaranteed"], reason: a test, until: 2027-01-31}]'


def test_a_waiver_holds_on_its_last_day() -> None:
    (actual,) = check([GUARANTEED], pod(WAIVER), LAST)

    assert Waiver("a test", "2027-01-31", False) == actual.waived
    assert not actual.is_blocking
    assert {"errors": 0, "warnings": 0, "notes": 0, "waived": 1} == counts([actual])


def test_a_waiver_that_ended_is_an_error_itself() -> None:
    waiver, actual = sorted(check([GUARANTEED], pod(WAIVER), AFTER), key=lambda each: each.rule, reverse=True)

    assert ("waiver-expired", "error") == (waiver.rule, waiver.severity)
    assert "the waiver for policy/guaranteed expired on 2027-01-31: a test" == waiver.message
    assert Waiver("a test", "2027-01-31", True) == actual.waived
    assert {"errors": 2, "warnings": 0, "notes": 0, "waived": 0} == counts([waiver, actual])


def test_a_pattern_waives_several_rules() -> None:
    rules = [GUARANTEED, {"name": "small", "require": {"requests_set": True}}]
    actual = check(rules, pod('{rules: "policy/*", reason: r, until: 2027-01-31}'))

    assert [True, True] == [each.waived is not None for each in actual]


def test_a_waiver_of_another_object_does_not_count() -> None:
    actual = check([GUARANTEED], [pod(), pod(WAIVER, name="other")])

    assert [("web", True), ("other", False)] == [(each.object.name, each.is_blocking) for each in actual]


def test_a_waiver_that_covers_nothing_is_reported() -> None:
    (actual,) = check([], pod(WAIVER))

    assert ("waiver-unused", "note", "the waiver for policy/guaranteed covers nothing") == (
        actual.rule,
        actual.severity,
        actual.message,
    )


def test_a_misspelled_waiver_gets_a_suggestion() -> None:
    (actual,) = check([], pod("{rules: unshedulable, reason: r, until: 2027-01-31}"))

    assert "write unschedulable, or remove it" == actual.fix


WRONG = {
    "{": "invalid YAML: expected the node content",
    "later": "'later' is not a mapping",
    "[]": "an empty list",
    "{rules: trap, until: 2027-01-31}": "reason: not set",
    "{rules: trap, reason: r, until: soon}": 'until: "soon" is not a date',
    "{rules: trap, reason: r}": 'until: "" is not a date',
    "{rule: trap, rules: trap, reason: r, until: 2027-01-31}": "rule: no such key",
    "[{rules: invalid, reason: r, until: 2027-01-31}]": '[0].rules: "invalid" cannot be waived',
    "{rules: trap, reason: r, until: 2028-01-31}": "until: 2028-01-31 exceeds longest_waiver_days",
}


@pytest.mark.parametrize(("waiver", "expected"), WRONG.items())
def test_a_waiver_that_is_wrong(waiver: str, expected: str) -> None:
    (actual,) = check({"longest_waiver_days": 90}, pod(waiver))

    assert ("waiver-invalid", "error") == (actual.rule, actual.severity)
    assert actual.message.startswith(expected)


@pytest.mark.parametrize(("is_lifted", "unwaivable"), [(False, "policy/no-*"), (False, "*"), (True, "trap")])
def test_no_waiver_lifts_an_unwaivable_rule(is_lifted: bool, unwaivable: str) -> None:
    policy = {"rules": [{"name": "no-pods", "match": "kind == 'Pod'", "deny": True}], "unwaivable": [unwaivable]}

    (actual,) = check(policy, pod('{rules: "*", reason: r, until: 2027-01-31}'))

    assert is_lifted == actual.is_waived
    assert is_lifted != actual.message.endswith("(the policy allows no waiver for this rule)")


def test_a_misspelled_unwaivable_rule_is_an_error() -> None:
    with pytest.raises(InputError, match=r'no rule matches "trapp" \(expected trap'):
        check({"unwaivable": ["trapp"]}, pod("[]"))


def test_an_invalid_object_cannot_be_waived() -> None:
    value = {**pod('{rules: "*", reason: r, until: 2027-01-31}'), "spec": {"containers": []}}

    actual = gated(definition=value).findings

    assert [None] == [each.waived for each in actual if each.rule == "invalid"]


def failed_cases(rules: Any, cases: Any) -> list[str]:
    result = gated(definition=[], policy={"rules": rules, "policy_test": cases}, policy_test=True)
    return [finding.message for finding in result.findings]


def test_cases() -> None:
    cases = [
        {"name": "right", "objects": [pod()], "expect": ["guaranteed"]},
        {"name": "silent", "objects": [pod()], "expect": []},
        {"name": "loud", "objects": "kind: Pod\nspec: {containers: [{name: a}]}\n", "expect": ["invalid", "unknown"]},
    ]

    assert [
        "test case silent: unexpected finding of policy/guaranteed",
        "test case loud: no finding of unknown; unexpected finding of policy/guaranteed",
    ] == failed_cases([GUARANTEED], cases)


def test_an_inconclusive_rule_fails_the_case() -> None:
    rules = [
        {**GUARANTEED, "match": "contains(metadata.labels.team, 'a')"},
        {"name": "resilient", "require": {"survive_node_loss": 1, "qos": ["BestEffort"]}},
    ]
    cases = [{"name": "open", "objects": [pod()], "expect": ["guaranteed", "resilient"]}]

    (message,) = failed_cases(rules, cases)

    assert message == (
        "test case open: policy/guaranteed is inconclusive for Pod default/web: cannot evaluate match: "
        "contains(metadata.labels.team, 'a'): In function contains(), invalid type for value: None, expected one of: "
        "['array', 'string'], received: \"null\" (give optional fields a default: field || ''); "
        "policy/resilient is inconclusive for Pod default/web: the loss of 1 node was not simulated "
        "(provide a snapshot or a cluster with more nodes)"
    )


def test_the_example_passes_on_the_examples() -> None:
    result = gated([str(MANIFESTS)], policy=str(CHECKOUT / "examples" / "policy.yml"), policy_test=True)

    assert [] == [each for each in policy_findings(result) if each.severity == "error"]
    assert (3, 6, 0) == result.policy_test
