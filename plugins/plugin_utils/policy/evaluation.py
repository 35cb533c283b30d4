# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Apply a policy to the result of the gate: its rules, its severities, and the waivers."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date
from fnmatch import fnmatchcase
from itertools import product
from typing import Any, NamedTuple

from ...module_utils._kube.api.findings import NOTE, Finding, Subject, sort_findings
from ...module_utils._kube.api.objects import mapping
from ...module_utils._kube.results.gate import GateResult
from ...module_utils._kube.results.workload import WorkloadReport, subject_of
from .model import ALWAYS_ERRORS, Policy, PolicyTest
from .waivers import ANNOTATION, apply_waivers


class RuleResult(NamedTuple):
    """A finding of a policy rule. It is `inconclusive` if the rule could not be evaluated."""

    finding: Finding
    inconclusive: bool


def apply_policy(policy: Policy, result: GateResult, today: date) -> GateResult:
    """Return the result with the policy's findings and severities, and with the waivers applied."""
    findings = [*result.findings, *(each.finding for each in _evaluate_rules(policy, result))]
    findings = [_override_severity(policy, finding) for finding in findings]
    waived = apply_waivers(findings, _waiver_annotations(result), today, policy.longest_waiver_days)
    return result._replace(findings=sort_findings(waived))


def case_failures(policy: Policy, case: PolicyTest, result: GateResult, today: date) -> Iterator[str]:
    """Yield the reasons why a test case fails, given the gate's result for its objects.

    Policy rules must match `expect` exactly, while unexpected findings of built-in rules are allowed.
    """
    results = list(_evaluate_rules(policy, result))
    violated = {each.finding.rule for each in results if not each.inconclusive}
    findings = apply_policy(policy, result, today).findings
    if missing := case.expect - {finding.rule for finding in findings}:
        yield f"no finding of {', '.join(sorted(missing))}"
    if unexpected := violated - case.expect:
        yield f"unexpected finding of {', '.join(sorted(unexpected))}"
    for finding in dict.fromkeys(each.finding for each in results if each.inconclusive):
        yield f"{finding.rule} is inconclusive for {finding.object.title}: {finding.message} ({finding.fix})"


def _evaluate_rules(policy: Policy, result: GateResult) -> Iterator[RuleResult]:
    for workload, rule in product(result.workloads, policy.rules):
        try:
            selected = rule.match is None or rule.match.search(_match_input(workload))
        except (ValueError, TypeError) as error:  # JMESPathError is a ValueError.
            message = f"cannot evaluate match: {rule.match.expression}: {str(error).rstrip('.')}"
            fix = "give optional fields a default: field || ''"
            yield RuleResult(Finding(rule.id, rule.severity, workload.subject, message, fix), inconclusive=True)
            continue
        for requirement in rule.requirements if selected else ():
            for violation in requirement.violations(workload):
                severity = NOTE if violation.inconclusive else rule.severity
                message = f"{violation.message} ({rule.reason})" if rule.reason else violation.message
                finding = Finding(rule.id, severity, workload.subject, message, violation.fix, violation.field)
                yield RuleResult(finding, violation.inconclusive)


def _match_input(workload: WorkloadReport) -> dict[str, Any]:
    template = workload.template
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
