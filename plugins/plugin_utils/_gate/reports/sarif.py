# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The SARIF report, which code hosts show next to the lines of a pull request.

Source: OASIS SARIF 2.1.0 plus Errata 01, sections 3.19 (tool), 3.27 (result), 3.28 (location), 3.35 (suppression).
"""

from __future__ import annotations

import hashlib
import json
import re
from collections.abc import Sequence
from pathlib import Path
from typing import Any
from urllib.parse import quote

from ....module_utils._base.log_text import safe_json
from ....module_utils._kube.api.findings import SEVERITIES, Finding, Place
from ....module_utils._kube.lint.engine import FINDING_RULES
from ....module_utils._kube.lint.framework.rule import TRAP
from ....module_utils._kube.results.gate import GateResult
from ..policy.model import DRAIN_RULES, INPUT_RULES, SCHEDULING_RULES
from .releases import by_source_line
from .wording import for_reviewers, incompleteness, rendered_note

SCHEMA = "https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/sarif-schema-2.1.0.json"
_HELP_PAGES = {
    "invalid": "gate_coverage.md#validation",
    **dict.fromkeys(INPUT_RULES, "gitops.md"),
    "blocks-running-workloads": "gate_coverage.md#admission",
    "pods-not-checked": "gate_coverage.md#pods-of-other-operators",
    "pod-changed": "gate_coverage.md#admission",
    "rollout-hangs": "gate_in_ansible.md",
    TRAP: "lint_rules.md#trap",
    **dict.fromkeys(SCHEDULING_RULES, "gate_coverage.md#scheduling"),
    **dict.fromkeys(DRAIN_RULES, "gate_coverage.md#drains"),
    **{rule: f"lint_rules.md#{rule}" for rule in FINDING_RULES},
}


def render(result: GateResult) -> str:
    """Return a log with one run. GitHub ignores the suppression of a waived finding, so that is also a warning."""
    rules = sorted({finding.rule for finding in result.findings})
    driver = {"name": "quorum.kube", "rules": [_rule(rule, result.findings) for rule in rules]}
    run = {
        "tool": {"driver": driver},
        "columnKind": "unicodeCodePoints",
        "invocations": [_invocation(result)],
        "results": [
            _result(finding, rules.index(finding.rule), result.place_of(finding), rendered_note(result, finding))
            for finding in by_source_line(result.findings)
        ],
        "properties": {"kubernetesRelease": result.version},
    }
    log = {"$schema": SCHEMA, "version": "2.1.0", "runs": [run]}
    return safe_json(json.dumps(log, indent=2, ensure_ascii=False)) + "\n"


def _invocation(result: GateResult) -> dict[str, Any]:
    """Return whether the analysis is complete (3.20.14), and why not."""
    invocation: dict[str, Any] = {"executionSuccessful": not (result.unreadable or result.is_incomplete)}
    if result.is_incomplete:
        message = {"text": f"incomplete: {incompleteness(result)}"}
        invocation["toolExecutionNotifications"] = [{"level": "error", "message": message}]
    return invocation


def _rule(rule: str, findings: Sequence[Finding]) -> dict[str, Any]:
    words = re.findall("[a-z0-9]+", rule)
    page = _HELP_PAGES.get(rule, "policy.md" if rule.startswith(("policy", "waiver-")) else "kubectl-gate.md")
    level = min((for_reviewers(finding).severity for finding in findings if finding.rule == rule), key=SEVERITIES.index)
    return {
        "id": rule,
        "name": "".join(word.capitalize() for word in words),
        "help": {"text": f"See the documentation of quorum.kube: docs/{page}"},
        "shortDescription": {"text": " ".join(words).capitalize() + "."},
        "defaultConfiguration": {"level": level},
    }


def _result(finding: Finding, rule_index: int, place: Place, note: str) -> dict[str, Any]:
    subject, shown = finding.object, for_reviewers(finding)
    fix = f" Fix: {finding.fix}" if finding.fix else ""
    # Without the line, so that the fingerprint survives edits elsewhere in the file.
    parts = [finding.rule, subject.title, subject.file, finding.field, *filter(None, [finding.release])]
    identity = "\n".join(parts).encode(errors="backslashreplace")
    entry = {
        "ruleId": finding.rule,
        "ruleIndex": rule_index,
        "level": shown.severity,
        "message": {"text": f"{subject.title}: {shown.message}{fix}{note}"},
        "locations": [_location(finding, place)],
        "partialFingerprints": {"finding/v1": hashlib.sha256(identity).hexdigest()[:32]},
        "properties": {"certainty": finding.certainty, "field": finding.field},
    }
    if waiver := finding.waived:
        status = "rejected" if waiver.expired else "accepted"
        justification = f"{waiver.reason} (until {waiver.until})"
        entry["suppressions"] = [{"kind": "inSource", "status": status, "justification": justification}]
    return entry


def _location(finding: Finding, place: Place) -> dict[str, Any]:
    """GitHub rejects the whole log unless each result has a file, so what is in no file gets a name."""
    subject = finding.object
    full_name = f"{subject.title} {finding.field}" if finding.field else subject.title
    logical = {"logicalLocations": [{"fullyQualifiedName": full_name, "name": subject.name, "kind": "resource"}]}
    path = Path(place.file or "cluster")  # A relative path stays relative (3.4.4, RFC 3986).
    uri = path.as_uri() if path.is_absolute() else quote(path.as_posix(), errors="surrogateescape")
    return {**logical, "physicalLocation": {"artifactLocation": {"uri": uri}, "region": {"startLine": place.line or 1}}}
