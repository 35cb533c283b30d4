# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What becomes of the workloads that a release does not contain: they keep running, but may get no new pod."""

from __future__ import annotations

import re
from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from itertools import islice

from ....module_utils._base.text import plural
from ....module_utils._kube.api.findings import FRAGILE, NOTE, Finding, Subject
from ....module_utils._kube.api.workloads import WorkloadKey
from ....module_utils._kube.lint.framework.context import CheckContext
from ....module_utils._kube.lint.framework.objects import InputObject
from ....module_utils._kube.lint.rules.loss_not_survived import (
    STORAGE_FIX,
    SUCCESSOR_FIXES,
    lacks_volume,
    plight,
    wording,
)
from ....module_utils._kube.scheduling.cluster.snapshot import in_namespace
from ....module_utils._kube.scheduling.simulation.survival import Survival
from ..policy.model import BLOCKS_OTHERS
from ..request.request import Request

POLICY = "ValidatingAdmissionPolicy"
# The rule pod-security does the same for the labels of a Namespace.
GOVERNING_KINDS = ("LimitRange", "PriorityClass", "ResourceQuota", "RuntimeClass", POLICY, f"{POLICY}Binding")
MAX_NAMED = 5


def blocked_workload_findings(context: CheckContext) -> Iterator[Finding]:
    """Yield a warning for each object of the release that rejects pods which the cluster accepts today."""
    governing = [obj for kind in GOVERNING_KINDS for obj in context.of_kind(kind) if obj.is_built_in]
    if not (governing and context.snapshot and all(context.has_valid_types(obj.value, obj.kind) for obj in governing)):
        return  # Validation reports a malformed one.
    from ....module_utils._kube.lint.replacements import irreplaceable_workloads

    scopes = {obj.namespace for obj in governing}
    arguments = context.gates, context.catalog.evaluate, None if "" in scopes else scopes
    applied = context.snapshot.with_objects([in_namespace(obj.value, obj.namespace) for obj in governing])
    after = [entry for entry in irreplaceable_workloads(applied, *arguments) if entry.workload not in context.by_key]
    before = {entry[:2] for entry in irreplaceable_workloads(context.snapshot, *arguments)} if after else set()
    by_object: dict[InputObject, dict[str, str]] = {}
    for workload, cause, message in after:
        kind, namespace, name = workload
        if (workload, cause) not in before and (obj := _responsible(governing, namespace, cause, message)):
            by_object.setdefault(obj, {}).setdefault(f"{kind} {namespace}/{name}", message)
    yield from (blocked_finding(obj.subject, reasons) for obj, reasons in by_object.items())


def blocked_finding(subject: Subject, reasons: Mapping[str, str], harm: str = "could create no new pod") -> Finding:
    """Return the warning for an object because of which some workloads get no new pod. `reasons` is by their title."""
    first, *others = sorted(reasons)
    message = f"{first} keeps running, but {harm}: {reasons[first]}"
    if others:
        more = f" and {len(others) - MAX_NAMED} more" if len(others) > MAX_NAMED else ""
        message += f". It also blocks {', '.join(others[:MAX_NAMED])}{more}"
    fix = f"update {'these workloads' if others else 'that workload'} first, or relax the {subject.kind}"
    return Finding.from_certainty(BLOCKS_OTHERS, FRAGILE, subject, message, fix)


def rejected_workloads(request: Request, namespaces: Container[str] | None = None) -> dict[WorkloadKey, str]:
    """Return the workloads of the cluster whose next pod admission rejects, and why."""
    from ....module_utils._kube.lint.replacements import rejected_successors
    from ..cel.runtime import evaluate

    return rejected_successors(request.snapshot.with_all_pods(), request.manifests.gates, evaluate, namespaces)


def unknown_successor_findings(request: Request) -> Iterator[Finding]:
    """Yield a gap if a quota rejects a successor, unless a LimitRange that the snapshot lacks has defaults."""
    snapshot = request.snapshot
    if not request.cluster or snapshot.is_complete("LimitRange") or not snapshot.of("ResourceQuota"):
        return
    assumed = request._replace(cluster=request.cluster._replace(snapshot=snapshot.assuming_all("LimitRange")))
    known = rejected_workloads(request)
    doubts = ((key, reason) for key, reason in rejected_workloads(assumed).items() if key not in known)
    for (kind, namespace, name), reason in islice(doubts, 1):
        message = f"whether {namespace}/{name} gets a new pod is not known without the list of LimitRanges: {reason}"
        fix = "Add it to the snapshot, or use the live cluster."
        yield Finding("unknown", NOTE, Subject(kind, "", namespace, name), message, fix, is_gap=True)


def stranded_workload_findings(survival: Iterable[Survival], has_manifests: bool) -> Iterator[Finding]:
    """Yield a finding for each loss that strands workloads of the cluster. Beside manifests, it is only a note."""
    for loss in survival:
        if not (pods := [pod for pod in loss.unplaced if not (pod.template or pod.is_unknown)]):
            continue
        titles = list(dict.fromkeys(f"{pod.kind} {pod.namespace}/{pod.name}" for pod in pods))
        more = f" and {len(titles) - MAX_NAMED} more" if len(titles) > MAX_NAMED else ""
        stranded = f"{plural(len(pods), 'pod')} of {', '.join(titles[:MAX_NAMED])}{more}"
        cause, original = wording(pods[0])
        cause = f"{pods[0].pod}: {cause}" if titles[1:] else cause
        message = f"losing {' and '.join(loss.lost)} leaves {stranded} {plight(pods)}: {cause}"
        fix = "add capacity on other nodes that these pods can use, or relax their scheduling constraints"
        if lacks_volume(pods[0].message):
            fix = STORAGE_FIX
        fix = SUCCESSOR_FIXES.get(pods[0].reason, fix)
        subject = Subject("Node", "v1", "", loss.lost_nodes[0])
        finding = Finding.from_certainty("loss-not-survived", FRAGILE, subject, message, fix, note=has_manifests)
        yield finding._replace(scheduler_message=original)


def unknown_loss_findings(survival: Iterable[Survival]) -> Iterator[Finding]:
    """Yield a gap for the first loss whose result depends on missing objects."""
    unknown = ((loss, pod) for loss in survival for pod in loss.unplaced if pod.is_unknown)
    for loss, pod in islice(unknown, 1):
        message = (
            f"whether {pod.namespace}/{pod.pod} gets a node after losing {' and '.join(loss.lost)} is {pod.message}"
        )
        subject, fix = Subject("Node", "v1", "", loss.lost_nodes[0]), "add it to the snapshot, or use the live cluster"
        yield Finding("loss-not-survived", NOTE, subject, message, fix, is_gap=True)


def _responsible(governing: Sequence[InputObject], namespace: str, cause: str, message: str) -> InputObject | None:
    """Prefer the object that the message names. The defaults of a LimitRange can also make a quota reject a pod."""
    words = set(re.findall(r"[\w.-]+", message))
    in_scope = [obj for obj in governing if obj.namespace in ("", namespace)]
    return max(in_scope, key=lambda obj: (obj.kind.startswith(cause), obj.name in words), default=None)
