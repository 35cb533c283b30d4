# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The complete result of the gate."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from shlex import quote
from typing import TYPE_CHECKING, Any, NamedTuple, Optional

from ..api.documents import INLINE_SOURCES, Document
from ..api.findings import CEL, PODS, SEVERITIES, Finding, Place, Subject, sort_findings
from ..api.names import resource_of
from ..scheduling.simulation.rollouts import RolloutResult
from ..scheduling.simulation.survival import Survival
from .apply import ObjectResult, RolloutFailure
from .qos import count_classes
from .schedule import count_outcomes
from .validity import ValidityResult
from .workload import RankedPod, WorkloadReport, eviction_by_node

if TYPE_CHECKING:
    from ..scheduling.simulation.drains import Drain
    from .capacity import Capacity

ABSENT, GATED, PRESENT = "absent", "gated", "present"
NO_MANIFEST = "it is no manifest"
NO_ROOT = "neither Flux nor Argo CD deploys it"
_READER_ROLE = "bind the ClusterRole quorum-kube-reader of examples/gate/reader-role.yml"


class Excerpt(NamedTuple):
    """The lines `first` to `last` of a manifest, around the `line` of a finding. Lines start at 1."""

    first: int
    last: int
    line: int
    text: list[str]


class PolicyTestCounts(NamedTuple):
    cases: int
    rules: int
    unexpected: int


class DrainSummary(NamedTuple):
    """The totals of a rehearsal. `largest_safe_batch` is 0 if even single drains fail."""

    nodes: list[str]
    evictions: int
    largest_safe_batch: int
    batch_is_exact: bool = True  # If not, the search has reached its limit, and a larger batch may be safe.
    drains: Sequence[Drain] = ()

    def as_dict(self) -> dict[str, Any]:
        """Return the value `drain`."""
        affected = [{"nodes": list(drain.nodes), **pod.as_dict()} for drain in self.drains for pod in drain.affected]
        return {**dict(zip(self._fields[:-1], self)), "affected": affected}


class ReleaseResult(NamedTuple):
    """A release that the gate has found. `not_checked` is the reason why it, or a part of it, is not checked, if any.

    Then `fix` says how to check it, `proposal` may have the lines for `.kubectl-gate.yaml` that do, and
    `is_optional` is set if that file lets it stay unchecked. `is_deployed` is set if a declaration or an entry point
    shows that it is deployed.
    """

    name: str
    objects: int
    not_checked: str = ""
    fix: str = ""
    proposal: str = ""
    is_optional: bool = False
    environment: str = ""
    is_deployed: bool = False


class CheckedAlone(NamedTuple):
    """The releases, and the groups of releases, whose pods were placed without those of the others."""

    releases: int = 0
    groups: int = 0


class Gap(NamedTuple):
    """Something that was not checked. `name` is `forbidden`, `drain`, `cel`, `pods`, or the ID of a policy rule."""

    name: str
    reason: str
    fix: str


class UncheckedPods(NamedTuple):
    """A custom resource whose pods are not checked. `paths` are those of its pod templates, if it has any."""

    subject: Subject
    kind: str  # as `Kind.group`
    paths: Sequence[str]
    is_accepted: bool = False  # by `unchecked_kinds`

    def as_dict(self) -> dict[str, Any]:
        """Return an entry of `unchecked_templates`."""
        return {**self.subject.as_dict(), "path": one_path(self.paths)}


def one_path(paths: Sequence[str]) -> str:
    """Return the value of `pod_template_paths` that finds the templates at all these paths."""
    return f"[{','.join(paths)}]" if paths[1:] else "".join(paths)


def template_option(objects: Sequence[UncheckedPods]) -> str:
    """Return `KIND=PATH` for objects of one kind, quoted for a shell, or "" if they have no pod template."""
    path = one_path(list(dict.fromkeys(path for each in objects for path in each.paths)))
    return path and quote(f"{objects[0].subject.kind}={path}")


class Summary(NamedTuple):
    """The totals of a result. A waived finding only counts as waived."""

    pods: int
    classes: Mapping[str, int]
    schedulable: Mapping[str, int]
    errors: int
    warnings: int
    notes: int
    waived: int


class GateResult(NamedTuple):
    """The input of the gate, the results of its checks, and what was applied."""

    state: str
    version: str
    namespace: str
    documents: Sequence[Document] = ()
    unreadable: Sequence[dict[str, Any]] = ()
    skipped_kinds: Mapping[str, int] = {}
    nodes: Sequence[str] = ()
    objects: Sequence[ValidityResult] = ()
    workloads: Sequence[WorkloadReport] = ()
    survival: Sequence[Survival] = ()
    rollouts: Sequence[RolloutResult] = ()
    findings: Sequence[Finding] = ()
    excerpts: Mapping[Finding, Excerpt] = {}
    policy_test: Optional[PolicyTestCounts] = None
    applied: Optional[Sequence[ObjectResult]] = None
    rollout_failures: Sequence[RolloutFailure] = ()
    releases: Sequence[ReleaseResult] = ()
    skipped_files: Mapping[str, str] = {}  # with the reason
    known_findings: Sequence[Finding] = ()  # The baseline has them.
    drain: Optional[DrainSummary] = None
    capacity: Optional[Capacity] = None
    undeployed: Sequence[str] = ()  # the paths of the releases that neither Flux nor Argo CD deploys
    server: str = ""  # the URL of the API server, unless the state is `gated`
    forbidden: Sequence[str] = ()  # the kinds that a check needs, and that the user may not list
    origin: str = ""  # for `capacity`: the name of the cluster, and the time of its state
    unchecked_templates: Sequence[UncheckedPods] = ()
    without_cluster: Sequence[Subject] = ()  # the owner of each pod template for which the gate had no nodes
    unread_configuration: Sequence[str] = ()  # the required ConfigMaps and Secrets that only a live cluster can show
    dry_run_option: str = ""  # the option for a server-side dry run, unless the gate has sent one
    checked_alone: CheckedAlone = CheckedAlone()
    rendered_files: frozenset[str] = frozenset()  # Jinja templates. Their lines are those of the rendered text.

    @property
    def has_errors(self) -> bool:
        """Whether the gate fails."""
        return bool(self.unreadable) or any(finding.is_blocking for finding in self.findings)

    @property
    def unchecked(self) -> list[ReleaseResult]:
        """The releases that make the result incomplete. Neither a baseline nor a waiver changes that."""
        statuses = self.release_statuses() if self.releases else {}
        return [
            release for release in self.releases if statuses[release.name] == "not checked" and not release.is_optional
        ]

    @property
    def unanswered(self) -> list[Finding]:
        """The findings that stand for a question of the user that has no answer. A baseline does not change that."""
        return [each for each in (*self.findings, *self.known_findings) if each.is_gap and not each.is_waived]

    @property
    def skipped_checks(self) -> list[Finding]:
        """The findings about skipped CEL rules and pods. A baseline does not change them, and an apply only warns."""
        return [each for each in (*self.findings, *self.known_findings) if each.is_skipped_check]

    @property
    def skipped_gaps(self) -> list[Gap]:
        """One gap for the skipped CEL rules, and one for the pods of all custom resources."""
        by_cause: dict[str, list[Finding]] = {}
        for finding in self.skipped_checks:
            by_cause.setdefault(finding.skipped.what if finding.skipped else "", []).append(finding)
        gaps = [Gap(CEL, "CEL rules not checked", by_cause[CEL][0].fix)] if CEL in by_cause else []
        if PODS in by_cause:
            first, *others = by_cause[PODS]
            more = f" and {len(others)} more" if others else ""
            gaps.append(Gap(PODS, f"pods not checked for {first.object.title}{more}", first.fix))
        return gaps

    @property
    def gaps(self) -> list[Gap]:
        """What makes the result incomplete, apart from releases: forbidden kinds, unanswered and skipped rules."""
        gaps = {}
        if self.forbidden:
            resources = ", ".join(map(resource_of, sorted(set(self.forbidden))))
            gaps[""] = Gap("forbidden", f"you may not list {resources}", _READER_ROLE)
        for finding in self.unanswered:
            name = finding.rule if finding.rule != "unknown" else "drain"
            fix = "" if self.forbidden else finding.fix.removesuffix(".")
            gaps.setdefault(name, Gap(name, f"{name}: {finding.message}", fix[:1].lower() + fix[1:]))
        return [*gaps.values(), *self.skipped_gaps]

    @property
    def is_incomplete(self) -> bool:
        """Whether something was not checked."""
        return bool(self.unchecked or self.forbidden or self.unanswered or self.skipped_checks)

    @property
    def status(self) -> str:
        """`rejected` with an error, or else `incomplete`, or else `accepted`."""
        if self.has_errors:
            return "rejected"
        return "incomplete" if self.is_incomplete else "accepted"

    def with_findings(self, findings: Iterable[Finding]) -> GateResult:
        """Return the result with additional findings."""
        return self._replace(findings=sort_findings([*self.findings, *findings]))

    def line_of(self, finding: Finding) -> Optional[int]:
        """Return the line of the finding's field if it is known, otherwise that of its object."""
        excerpt = self.excerpts.get(finding)
        return excerpt.line if excerpt else finding.object.line

    def place_of(self, finding: Finding) -> Place:
        """Return the place for a comment in a code review. Rendered text in a file may be all that a project has."""
        source, own = finding.source, Place(finding.object.file, self.line_of(finding))
        return source if source and (source.line or own.line is None or own.file in INLINE_SOURCES) else own

    def release_statuses(self) -> dict[str, str]:
        """Return `accepted`, `rejected` or `not checked` for the name of each release."""
        rejected = {finding.release for finding in self.findings if finding.is_blocking}
        return {
            name: "rejected" if name in rejected else "not checked" if not_checked else "accepted"
            for name, _objects, not_checked, *_rest in self.releases
        }

    def summary(self) -> Summary:
        """Count the pod templates, pods and findings."""
        pods = [workload.qos for workload in self.workloads if workload.qos]
        outcomes = count_outcomes(each for workload in self.workloads for each in workload.placements)
        counts = Counter("waived" if finding.is_waived else finding.severity for finding in self.findings)
        return Summary(len(pods), count_classes(pods), outcomes, *(counts[key] for key in (*SEVERITIES, "waived")))

    def eviction(self) -> dict[str, list[RankedPod]]:
        """Return the eviction order of all known pods on each node that gets a pod of the input."""
        return eviction_by_node(self.workloads)

    def as_dict(self) -> dict[str, Any]:
        """Return the values that the `manifest` action and the JSON report share."""
        statuses = self.release_statuses()
        policy_test = {"policy_test": self.policy_test._asdict()} if self.policy_test else {}
        return {
            "status": self.status,
            "release": self.version,
            "summary": {**self.summary()._asdict(), **policy_test},
            "findings": list(map(self._finding_entry, self.findings)),
            "known_findings": list(map(self._finding_entry, self.known_findings)),
            "releases": [{**each._asdict(), "status": statuses[each.name]} for each in self.releases],
            **({"checked_alone": self.checked_alone._asdict()} if any(self.checked_alone) else {}),
            "gaps": [each._asdict() for each in self.gaps],
            "skipped_files": list(self.skipped_files),
            "skipped_reasons": dict(self.skipped_files),
            "undeployed": list(self.undeployed),
            "objects": [each.as_dict() for each in self.objects],
            "pods": [
                {**each.qos.as_dict(), **_pod_counts(each), "priority": each.priority}
                for each in self.workloads
                if each.qos
            ],
            "results": [each.as_dict() for workload in self.workloads for each in workload.placements],
            "survival": [each.as_dict() for each in self.survival],
            "rollouts": [each.as_dict() for each in self.rollouts],
            **({"drain": self.drain.as_dict()} if self.drain else {}),
            **({"capacity": self.capacity.as_dict()} if self.capacity else {}),
            "nodes": list(self.nodes),
            "eviction": [_node_eviction(node, pods) for node, pods in self.eviction().items()],
            "unreadable": list(self.unreadable),
            "skipped_kinds": self.skipped_kinds,
            "unchecked_templates": [each.as_dict() for each in self.unchecked_templates],
            "state": self.state,
            "hanging": [each.as_dict() for each in self.rollout_failures],
            "applied": None if self.applied is None else [each.as_dict() for each in self.applied],
        }

    def _finding_entry(self, finding: Finding) -> dict[str, Any]:
        excerpt, source = self.excerpts.get(finding), finding.source or self.place_of(finding)
        lines = excerpt._asdict() if excerpt else None
        entry = {**finding.as_dict(), "lines": lines, "release": finding.release, "source": source._asdict()}
        if source.file in self.rendered_files:
            entry["source"]["rendered"] = True
        return {**entry, "template": finding.template._asdict()} if finding.template else entry


def _pod_counts(workload: WorkloadReport) -> dict[str, int]:
    if workload.placements and workload.placements[0].template.replicas == 0:
        return {"running": 0, "wanted": 0}
    return {"running": workload.running, "wanted": len(workload.placements)} if workload.placements else {}


def _node_eviction(node: str, pods: Iterable[RankedPod]) -> dict[str, Any]:
    named = [({"namespace": pod.namespace, "name": pod.name}, pod.claim) for pod in pods]
    order = [{**pod, "reason": entry.reason} for pod, entry in named if not entry.is_critical]
    return {"node": node, "order": order, "never_evicted": [pod for pod, entry in named if entry.is_critical]}
