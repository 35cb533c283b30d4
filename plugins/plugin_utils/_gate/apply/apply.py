# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Send manifests, in a server-side dry run or stage by stage."""

from __future__ import annotations

import time
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence
from http import HTTPStatus

from ....module_utils._base.errors import InputError
from ....module_utils._kube.api.documents import Document
from ....module_utils._kube.api.findings import ERROR, NOTE, WARNING, Finding, Skipped
from ....module_utils._kube.api.objects import mapping
from ....module_utils._kube.results.apply import ApiError, ObjectResult
from ....module_utils._kube.results.gate import ABSENT, GateResult
from ....module_utils._kube.results.workload import subject_of
from ..request.helm_output import document_key
from ..request.options import GateOptions
from .dependencies import find_dependency, find_new_schema, is_invalid
from .stages import split_into_stages

Send = Callable[[Sequence[ObjectResult], GateOptions, bool], Iterable[ObjectResult]]
"""Returns each object with its outcome, in a dry run if the flag is set. Raises InputError without a response."""

# API servers read classes, limits, quotas and CRDs from caches, so one may see a new object later than another.
MAX_ATTEMPTS = 10
RETRY_SECONDS = 1.0


class Applier:
    """Creates, updates or deletes the objects of one input."""

    def __init__(self, documents: Iterable[Document], options: GateOptions, send: Send) -> None:
        self._options = options
        self._sender = send
        self._deleting = options.state == ABSENT
        objects = (ObjectResult(subject_of(each, options.manifests.namespace), each.value) for each in documents)
        self._stages = split_into_stages(objects, reverse=self._deleting)

    def dry_run(self) -> list[ObjectResult]:
        """Return what would happen to each object. Raise InputError if the cluster does not respond."""
        results = list(self._send([each for stage in self._stages for each in stage], check=True))
        if self._deleting:
            return results
        namespaces = {each.subject.name for each in results if each.subject.kind == "Namespace"}
        results = _redo(results, lambda each: _missing_namespace(each) in namespaces, self._dry_run_in_default)
        results = _with_dependencies(results, [each for each in results if each.changed or each.error])
        return [_as_change(each) if each.dependency else each for each in results]

    def apply(
        self, sleep: Callable[[float], None] = time.sleep, planned: Sequence[ObjectResult] = ()
    ) -> list[ObjectResult]:
        """Return the result of each object, up to the first stage with an error. `planned` is that of `dry_run`."""
        applied: list[ObjectResult] = []
        stages = split_into_stages(_remaining_work(planned)) if planned and not self._deleting else self._stages
        for stage in stages:
            results = _redo(stage, lambda each: not each.is_current, self._send_or_report)
            changed = [] if self._deleting else [each for each in applied + results if each.changed]
            results = _with_dependencies(results, changed)
            for _attempt in range(MAX_ATTEMPTS - 1):
                if not any(map(_is_waiting, results)) or any(each.is_skipped for each in results):
                    break
                sleep(RETRY_SECONDS)
                results = _with_dependencies(_redo(results, _is_waiting, self._send_or_report), changed)
            applied += (_give_up(each) for each in results if not each.is_skipped)
            if any(each.error for each in results):
                break
        return applied

    def _dry_run_in_default(self, objects: Sequence[ObjectResult]) -> Iterator[ObjectResult]:
        """Test objects whose namespace does not exist yet. Ignore errors that may be specific to `default`."""
        for original, result in zip(objects, self._send(list(map(_in_default, objects)), check=True), strict=True):
            error = result.error
            if error and is_invalid(error) and not error.on_update:
                yield result._replace(manifest=original.manifest)
            else:
                created = ObjectResult(original.subject, original.manifest, changed=True, method="create")
                yield created._replace(assumed=result.error is not None)

    def _send_or_report(self, objects: Sequence[ObjectResult]) -> list[ObjectResult]:
        """Keep the results so far if the cluster goes away. Only one request was in flight then."""
        results: list[ObjectResult] = []
        try:
            for result in self._send(objects, check=False):
                results.append(result)  # noqa: PERF402
        except InputError as failure:
            error = ApiError.for_unknown_result(failure.problems[0].found)
            in_flight, *unsent = objects[len(results) :]
            results.append(ObjectResult(in_flight.subject, in_flight.manifest, error=error))
            results += (ObjectResult(each.subject, each.manifest, is_skipped=True) for each in unsent)
        return results

    def _send(self, objects: Sequence[ObjectResult], check: bool) -> Iterable[ObjectResult]:
        unsent = [each._replace(error=None, warnings=()) for each in objects]
        return self._sender(unsent, self._options, check) if unsent else ()


def with_server_results(result: GateResult, sent: Sequence[ObjectResult], dry_run: bool) -> GateResult:
    """Add the API server's findings, and drop those about fields that it has validated in place of the gate."""
    tested = {id(each.manifest) for each in sent if not (each.assumed or each.error)}
    untested_kinds = {each.value["kind"] for each in result.documents if id(each.value) not in tested}
    validated = {
        (each.subject, skipped.field)
        for each in result.objects
        for skipped in each.skipped
        # A dry run does not check the range of node ports.
        if id(each.document.value) in tested and not (dry_run and skipped.field.lower().endswith("nodeport"))
    }

    def is_settled(finding: Finding) -> bool:
        if finding.rule == "cel-not-evaluated" and not finding.skipped:  # One finding covers all CRDs.
            return finding.object.kind not in untested_kinds
        return finding.rule == "unknown" and (finding.object, finding.field) in validated

    kept = [each for each in without_answered(result.findings, result.documents, sent) if not is_settled(each)]
    known = without_answered(result.known_findings, result.documents, sent)
    return result._replace(findings=kept, known_findings=known).with_findings(server_findings(sent))


def without_answered(
    findings: Iterable[Finding], documents: Iterable[Document], sent: Iterable[ObjectResult]
) -> list[Finding]:
    """Drop the notes about webhooks and CEL rules if the API server has admitted all of their objects."""
    tested = {id(each.manifest) for each in sent if not (each.assumed or each.error)}
    answered = {document_key(each) for each in documents if id(each.value) in tested}

    def is_answered(skipped: Skipped | None) -> bool:
        return bool(skipped and not skipped.for_pods and answered.issuperset(map(document_key, skipped.objects)))

    return [each for each in findings if not is_answered(each.skipped)]


def server_findings(results: Iterable[ObjectResult]) -> Iterator[Finding]:
    """Yield the API server's errors and warnings, and a note for each object that waited for another."""
    for each in results:
        for warning in each.warnings:
            yield Finding("server-warning", WARNING, each.subject, warning)
        if each.error and each.dependency:
            message = f"the dry run needs {each.dependency}, which is not applied yet: {each.error.message}"
            yield Finding("not-asked", NOTE, each.subject, message)
        elif each.error:
            yield Finding("refused", ERROR, each.subject, each.error.message)
        elif each.dependency:
            yield Finding("seen-late", NOTE, each.subject, f"retried until the API server saw {each.dependency}")


def _redo(
    results: list[ObjectResult],
    condition: Callable[[ObjectResult], bool],
    send: Callable[[list[ObjectResult]], Iterable[ObjectResult]],
) -> list[ObjectResult]:
    """Send the objects that meet the condition again, in one call, and replace their results."""
    repeated = iter(send(list(filter(condition, results))))
    return [next(repeated) if condition(each) else each for each in results]


def _remaining_work(planned: Sequence[ObjectResult]) -> Iterator[ObjectResult]:
    """Yield each object as unsent, unless it is current. Of two manifests for one object, the last must still win."""
    counts = Counter(each.subject.title for each in planned)
    for each in planned:
        if each.is_current and counts[each.subject.title] == 1:
            yield each
        else:
            yield ObjectResult(each.subject, each.manifest, is_new=each.method == "create")


def _with_dependencies(results: list[ObjectResult], changed: list[ObjectResult]) -> list[ObjectResult]:
    def explained(result: ObjectResult) -> ObjectResult:
        if not result.error:
            return result
        found = find_dependency(result.error, result.subject.namespace, changed) or find_new_schema(result, changed)
        return result._replace(dependency=found)

    return list(map(explained, results))


def _as_change(result: ObjectResult) -> ObjectResult:
    return result._replace(changed=True, method="apply" if result.error and result.error.on_update else "create")


def _is_waiting(result: ObjectResult) -> bool:
    return bool(result.error and result.dependency)


def _give_up(result: ObjectResult) -> ObjectResult:
    if not (result.error and result.dependency):
        return result
    message = f"{result.error.message} (tried {MAX_ATTEMPTS} times after applying {result.dependency})"
    return result._replace(error=result.error._replace(message=message), dependency="")


def _missing_namespace(result: ObjectResult) -> str | None:
    details = result.error.details if result.error and result.error.code == HTTPStatus.NOT_FOUND else {}
    return details.get("name") if details.get("kind") == "namespaces" else None


def _in_default(result: ObjectResult) -> ObjectResult:
    metadata = {**mapping(result.manifest.get("metadata")), "namespace": "default"}
    return result._replace(manifest={**result.manifest, "metadata": metadata})
