# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Try the edits that the lint rules propose, and keep those that resolve their finding and add no error."""

from __future__ import annotations

from collections import Counter, deque
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from ....module_utils._kube.api.edits import Edit, EditingFix, either
from ....module_utils._kube.api.findings import Finding, Subject
from ....module_utils._kube.api.workloads import is_workload
from ....module_utils._kube.results.gate import GateResult
from ....module_utils._kube.validation.custom.catalog import CRD
from ..releases.files import identity
from ..request.request import Request
from .trials import AT_LIMIT, Check, Trials, with_edits


class _Candidate(NamedTuple):
    finding: Finding
    position: int  # among the alternatives of its fix
    edit: Edit

    @property
    def target(self) -> Subject:
        return self.edit.subject or self.finding.object


def with_tried_edits(request: Request, result: GateResult, check: Check) -> GateResult:
    """Return the result without the alternatives that fail, or for which no trial is left."""
    batches: dict[tuple[str, int], list[_Candidate]] = {}  # One trial serves the like edits of all objects.
    for finding in result.findings:
        for position, each in enumerate(_alternatives(finding)):
            if isinstance(each, Edit):
                batches.setdefault((finding.rule, position), []).append(_Candidate(finding, position, each))
    pending = deque(batches.values())
    safe = {each[:2] for each in _safe(request, result, Trials(request, result, check), pending)}
    untried = {each.finding for batch in pending for each in batch}

    def tried(finding: Finding) -> Finding:
        if not isinstance(fix := finding.fix, EditingFix):
            return finding
        alternatives = enumerate(fix.alternatives)
        kept = (each for position, each in alternatives if isinstance(each, str) or (finding, position) in safe)
        text = str(either(*kept, separator=fix.separator))
        return finding._replace(fix=text or (AT_LIMIT if finding in untried else fix.fallback))

    return result._replace(findings=list(map(tried, result.findings)))


def _alternatives(finding: Finding) -> Sequence[str | Edit]:
    return finding.fix.alternatives if isinstance(finding.fix, EditingFix) else [finding.fix]


def _safe(
    request: Request, result: GateResult, trials: Trials, pending: deque[list[_Candidate]]
) -> Iterator[_Candidate]:
    """Yield the candidates that work. Split a batch until it is clear which do not. Untried ones stay `pending`."""
    before = Counter(map(_kind, result.findings))
    while pending and trials.left:
        batch = pending.popleft()
        edits = ((candidate.target, candidate.edit.changes) for candidate in batch)
        trial = trials.run(with_edits(_affected(request, batch), edits))
        doubtful = batch
        if trial and not trials.adds_errors(trial):
            resolved = before - Counter(map(_kind, trial.findings))
            wanted = Counter(_kind(each.finding) for each in batch)
            doubtful = [each for each in batch if resolved[_kind(each.finding)] < wanted[_kind(each.finding)]]
            yield from (each for each in batch if resolved[_kind(each.finding)] >= wanted[_kind(each.finding)])
        if len(batch) > 1:
            pending += filter(None, _split(doubtful, trials.harmed(trial) if trial else set()))


def _affected(request: Request, batch: Sequence[_Candidate]) -> Request:
    """Return the request without the objects on which some edits have no effect.

    Without a cluster, no error involves the workloads of two namespaces, and the gate has already read the CRDs.
    """
    subjects = [subject for candidate in batch for subject in (candidate.target, candidate.finding.object)]
    namespaces = {subject.namespace for subject in subjects}
    if request.cluster or "" in namespaces:
        return request
    _loaded, _gates, paths, default = request.manifests
    kept = []
    for document in request.manifests.documents.documents:
        kind, namespace, _name = identity(document.value, default)
        if kind != CRD and (namespace in namespaces or not is_workload(document.value, paths)):
            kept.append(document)
    return request.with_documents(kept)


def _split(batch: list[_Candidate], harmed: set[Subject]) -> list[list[_Candidate]]:
    """Separate the edits of the objects that have new errors, because they are the likely cause. Otherwise halve."""
    suspects = [each for each in batch if each.target in harmed]
    others = [each for each in batch if each.target not in harmed]
    return [others, suspects] if others and suspects else [batch[::2], batch[1::2]]


def _kind(finding: Finding) -> tuple[str, Subject]:
    """An edit can move the fields and change the messages of the other findings, so they can only be counted."""
    return finding.rule, finding.object
