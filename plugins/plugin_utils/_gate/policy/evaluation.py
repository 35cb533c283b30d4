# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Apply a policy to the result of the gate: its rules, its severities, and the waivers."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date
from fnmatch import fnmatchcase
from itertools import product
from typing import TYPE_CHECKING, Any, NamedTuple

from ....module_utils._kube.api.findings import ERROR, NOTE, Finding, Subject, sort_findings
from ....module_utils._kube.api.objects import Object, mapping
from ....module_utils._kube.lint.framework.objects import PATCH
from ....module_utils._kube.results.gate import GateResult
from ....module_utils._kube.results.workload import WorkloadReport, subject_of
from ....module_utils._kube.scheduling.cluster.snapshot import in_namespace
from ....module_utils._kube.validation.objects.served_apis import BUILT_IN_KINDS
from .model import ALWAYS_ERRORS, CHANGE_THE_OBJECT, Policy, PolicyTest, Rule
from .waivers import ANNOTATION, apply_waivers

if TYPE_CHECKING:
    from .requirements.requirement import Violation


class RuleResult(NamedTuple):
    """A finding of a policy rule. It is `inconclusive` if the rule could not be evaluated."""

    finding: Finding
    inconclusive: bool


def apply_policy(policy: Policy, result: GateResult, today: date) -> GateResult:
    """Return the result with the policy's findings and severities, and with the waivers applied."""
    findings = [*result.findings, *(outcome.finding for outcome in _evaluate_rules(policy, result))]
    findings = [_override_severity(policy, finding) for finding in findings]
    waived = apply_waivers(findings, _waiver_annotations(result), today, policy)
    return result._replace(findings=sort_findings(waived))


def case_failures(policy: Policy, case: PolicyTest, result: GateResult, today: date) -> Iterator[str]:
    """Yield the reasons why a test case fails, given the gate's result for its objects.

    Policy rules must match `expect` exactly, while unexpected findings of built-in rules are allowed.
    """
    results = list(_evaluate_rules(policy, result))
    violated = {outcome.finding.rule for outcome in results if not outcome.inconclusive}
    findings = apply_policy(policy, result, today).findings
    if missing := case.expect - {finding.rule for finding in findings}:
        yield f"no finding of {', '.join(sorted(missing))}"
    if unexpected := violated - case.expect:
        yield f"unexpected finding of {', '.join(sorted(unexpected))}"
    for finding in dict.fromkeys(outcome.finding for outcome in results if outcome.inconclusive):
        yield f"{finding.rule} is inconclusive for {finding.object.title}: {finding.message} ({finding.fix})"


def _evaluate_rules(policy: Policy, result: GateResult) -> Iterator[RuleResult]:
    if not policy.rules:
        return
    workloads = [(workload.subject, _match_input(workload), workload) for workload in result.workloads]
    with_pods = {workload.subject for workload in result.workloads}
    manifests = ((subject_of(document, result.namespace), document.value) for document in result.documents)
    others = [
        (subject, _in_namespace(value, subject), None) for subject, value in manifests if subject not in with_pods
    ]
    for (subject, value, workload), rule in product([*workloads, *others], policy.rules):
        if not workload and PATCH in value:
            continue  # It is probably a patch.
        if workload or rule.deny or (subject.kind in rule.kinds and subject.kind not in BUILT_IN_KINDS):
            yield from _evaluate_rule(rule, subject, value, workload, policy)


def _evaluate_rule(
    rule: Rule, subject: Subject, value: Object, workload: WorkloadReport | None, policy: Policy
) -> Iterator[RuleResult]:
    for key, expression in (("match", rule.match), ("deny", rule.deny)):
        try:
            found = True if expression is None else expression.search(value)
        except (ValueError, TypeError) as error:  # JMESPathError is a ValueError.
            # The library quotes the offending value, which may be a secret.
            cause = "a function got a value of the wrong type" if subject.kind == "Secret" else str(error).rstrip(".")
            message = f"cannot evaluate {key}: {expression.expression}: {cause}"
            fix = "give optional fields a default: field || ''"
            yield RuleResult(Finding(rule.id, rule.severity, subject, message, fix), inconclusive=True)
            return
        if found is False or found in (None, "", [], {}):  # In JMESPath, 0 is true.
            return
    for violation in _violations(rule, workload, policy):
        severity = NOTE if violation.inconclusive else rule.severity
        message = f"{violation.message} ({rule.reason})" if rule.reason else violation.message
        finding = Finding(
            rule.id, severity, subject, message, violation.fix, violation.field, pending=violation.pending
        )
        if violation.inconclusive:
            if_violated = _override_severity(policy, finding._replace(severity=rule.severity))
            finding = finding._replace(is_gap=if_violated.severity == ERROR)
        yield RuleResult(finding, violation.inconclusive)


def _violations(rule: Rule, workload: WorkloadReport | None, policy: Policy) -> Iterator[Violation]:
    from .requirements.requirement import Violation

    if rule.deny:
        condition = rule.match if rule.match and rule.deny.expression == "`true`" else rule.deny
        message = f"the policy denies {' '.join(condition.expression.split())}"
        waiver = "" if policy.is_unwaivable(rule.id) else ", or waive the finding"
        yield Violation(message, CHANGE_THE_OBJECT + waiver, rule.deny_field)
    elif workload is None:
        yield Violation(
            "the rule requires pods, and the gate knows none in this kind", "name its pod template, or use deny"
        )
    else:
        for requirement in rule.requirements:
            yield from requirement.violations(workload)


def _in_namespace(value: Object, subject: Subject) -> Object:
    return in_namespace(value, subject.namespace) if subject.namespace else value


def _match_input(workload: WorkloadReport) -> dict[str, Any]:
    template = workload.pod
    return {
        **template.owner,
        "metadata": {**mapping(template.owner.get("metadata")), "namespace": template.namespace},
        "pod": {"metadata": template.metadata, "spec": template.spec},
        "qos": workload.qos.qos_class if workload.qos else None,
        "replicas": template.replicas,
    }


def _override_severity(policy: Policy, finding: Finding) -> Finding:
    for pattern, severity in policy.severities.items():  # The last match wins.
        if finding.rule not in ALWAYS_ERRORS and fnmatchcase(finding.rule, pattern):
            finding = finding._replace(severity=severity)
    return finding


def _waiver_annotations(result: GateResult) -> Iterator[tuple[Subject, str]]:
    for document in result.documents:
        annotation = mapping(mapping(document.value.get("metadata")).get("annotations")).get(ANNOTATION)
        if isinstance(annotation, str):
            yield subject_of(document, result.namespace), annotation
