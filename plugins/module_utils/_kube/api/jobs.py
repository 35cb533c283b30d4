# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whether a Job survives the end of its pods (Kubernetes pkg/controller/job, 1.33 - 1.38)."""

from __future__ import annotations

from collections.abc import Iterator

from .objects import Object, field_at, int_or_default, integer, items, mapping, mappings, text
from .selectors import parse_int64

INDEX_FAILURES = "batch.kubernetes.io/job-index-failure-count"
DEFAULT_BACKOFF_LIMIT = 6
_SIGNAL_EXIT_CODES = (137, 143)  # of SIGKILL and SIGTERM


def job_failure(job: Object, pod: Object, count: int = 1, exits: bool = True) -> str:
    """Return the setting by which a Job fails if `count` pods like this one are evicted, or "" if it goes on.

    On a dead node, no container `exits`, so no rule on exit codes applies.
    """
    spec, status = mapping(job.get("spec")), mapping(job.get("status"))
    action = next(_actions(spec, exits), "Count")
    if action == "Ignore":
        return ""
    if action != "Count":
        return f"its podFailurePolicy has the action {action}"
    per_index, limit = integer(spec.get("backoffLimitPerIndex")), integer(spec.get("backoffLimit"))
    if per_index is not None:
        failures = parse_int64(text(mapping(field_at(pod, "metadata.annotations")).get(INDEX_FAILURES))) or 0
        if failures >= per_index:
            return f"its backoffLimitPerIndex is {per_index}"
    elif limit is None:
        limit = DEFAULT_BACKOFF_LIMIT
    failed = int_or_default(status.get("failed")) + len(items(field_at(status, "uncountedTerminatedPods.failed")))
    if limit is None or failed + count <= limit:
        return ""
    return f"its backoffLimit is {limit}" + (f", and it has failed {failed} of its pods" if failed else "")


def replaces_only_stopped_pods(job: Object) -> bool:
    """Return whether a Job waits until a terminating pod has stopped. A podFailurePolicy implies that."""
    spec = mapping(job.get("spec"))
    return spec.get("podReplacementPolicy") == "Failed" or bool(spec.get("podFailurePolicy"))


def _actions(spec: Object, exits: bool) -> Iterator[str]:
    """Yield the action of each rule that matches an evicted pod. If the signal decides, assume the worse one."""
    for rule in mappings(field_at(spec, "podFailurePolicy.rules")):
        action, codes = text(rule.get("action")), mapping(rule.get("onExitCodes"))
        conditions = [(each.get("type"), each.get("status", "True")) for each in mappings(rule.get("onPodConditions"))]
        if ("DisruptionTarget", "True") in conditions:
            yield action
        elif codes and exits:
            matches = [
                (code in items(codes.get("values"))) == (codes.get("operator") == "In") for code in _SIGNAL_EXIT_CODES
            ]
            if all(matches) or (any(matches) and action != "Ignore"):
                yield action
