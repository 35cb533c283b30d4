# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Say in words what a check has left out, although its result is complete."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from ....module_utils._base.text import plural
from ....module_utils._kube.api.findings import CEL_RULE, PODS, WEBHOOK, Finding, Skipped
from ....module_utils._kube.lint.support.messages import first_and_more
from ....module_utils._kube.results.gate import GateResult, UncheckedPods, template_option

MAX_UNCHECKED_KINDS = 2
MAX_WEBHOOKS = 5
_PHRASES = {"not-asked": "the API server was not asked about", "unknown": "not fully checked:"}  # by rule


def limits(result: GateResult) -> list[str]:
    """Return a phrase for each part of the manifests that was not checked, and that is no gap."""
    findings = [each for each in (*result.findings, *result.known_findings) if not each.is_waived]
    phrases = [_scheduling(result), _custom_pods(result), _configuration(result), *_admission(result, findings)]
    for rule, phrase in _PHRASES.items():
        titles = [each.object.title for each in findings if each.rule == rule and not each.is_gap]
        if titles:
            phrases.append(f"{phrase} {first_and_more(list(dict.fromkeys(titles)))}")
    return list(filter(None, phrases))


def unchecked_template_lines(result: GateResult) -> list[str]:
    """Return a line for each of the first kinds whose pods are not checked, with the option that checks them."""
    by_kind: dict[str, list[UncheckedPods]] = {}
    for pods in result.unchecked_templates:
        if not pods.is_accepted:
            by_kind.setdefault(pods.subject.kind, []).append(pods)
    lines = []
    for objects in list(by_kind.values())[:MAX_UNCHECKED_KINDS]:
        option = template_option(objects)
        advice = f"pass --pod-template-paths {option}" if option else "the kind has no pod template"
        lines.append(f"pods not checked: {first_and_more([each.subject.title for each in objects])}; {advice}")
    if rest := list(by_kind)[MAX_UNCHECKED_KINDS:]:
        lines.append(f"pods not checked, also of {', '.join(rest)}")
    return lines


def _scheduling(result: GateResult) -> str:
    """In a repository, only some releases may have a snapshot."""
    if not result.without_cluster:
        return ""
    some = f" for {plural(len(result.without_cluster), 'pod template')}" if result.nodes else ""
    return f"scheduling not checked{some} without a cluster"


def _configuration(result: GateResult) -> str:
    names = list(dict.fromkeys(result.unread_configuration))
    return f"{first_and_more(names)} not checked without the live cluster" if names else ""


def _custom_pods(result: GateResult) -> str:
    if not result.unchecked_templates or any(gap.name == PODS for gap in result.skipped_gaps):
        return ""
    configured = ", as configured" if all(each.is_accepted for each in result.unchecked_templates) else ""
    return f"pods not checked for {plural(len(result.unchecked_templates), 'object')}{configured}"


def _admission(result: GateResult, findings: Sequence[Finding]) -> Iterator[str]:
    """The webhooks for pods come first, because they can change the class and the nodes."""
    skipped: list[Skipped] = sorted((each.skipped for each in findings if each.skipped), key=lambda s: not s.for_pods)
    webhooks = list(dict.fromkeys(each.name for each in skipped if each.what == WEBHOOK))
    has_rules = any(each.what == CEL_RULE for each in skipped)
    if webhooks:
        more = f" and {len(webhooks) - MAX_WEBHOOKS} more" if len(webhooks) > MAX_WEBHOOKS else ""
        yield f"webhooks not asked: {', '.join(webhooks[:MAX_WEBHOOKS])}{more}"
    if has_rules:
        yield "some CEL rules not evaluated"
    if result.dry_run_option and any(each.what in (CEL_RULE, WEBHOOK) and not each.by_operator for each in skipped):
        yield f"ask the API server with {result.dry_run_option}"
