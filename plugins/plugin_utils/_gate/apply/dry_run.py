# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ask the API server: before the checks about rollouts and pods, and after them about each object."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Sequence

from ....module_utils._kube.api.apply_methods import ApplyMethod
from ....module_utils._kube.api.documents import Document
from ....module_utils._kube.api.findings import NOTE, Finding, Subject
from ....module_utils._kube.api.objects import field_at
from ....module_utils._kube.lint.framework.context import CheckContext
from ....module_utils._kube.lint.framework.objects import InputObject
from ....module_utils._kube.results.apply import ObjectResult
from ....module_utils._kube.results.gate import GateResult
from ....module_utils._kube.results.workload import subject_of
from ....module_utils._kube.scheduling.cluster.snapshot import DryRun
from ....module_utils._kube.scheduling.cluster.updates import is_recreated
from ..request.options import GateOptions
from ..request.request import Request
from .apply import Applier, Send, with_server_results
from .pod_sender import PodSender
from .pods import pod_answers

ROLLING_KINDS = ("DaemonSet", "Deployment", "StatefulSet")


def with_template_changes(request: Request, send: Send) -> Request:
    """Return the request with the API server's answer to whether each running workload gets another pod template."""
    if not (request.cluster and request.snapshot.replaced):
        return request
    context, snapshot = _context(request, request.manifests.documents.documents), request.snapshot.copy()
    running = [obj for obj in context.objects if (obj.kind, obj.namespace, obj.name) in snapshot.replaced]
    documents = [obj.document for obj in running if obj.kind in ROLLING_KINDS and not is_recreated(obj.value)]
    for each in Applier(documents, _imitated(request, context), send).dry_run():
        if each.method == "apply" and not each.error:
            before, after = (field_at(each.diff.get(side), "spec.template") for side in ("before", "after"))
            key = each.subject.kind, each.subject.namespace, each.subject.name
            snapshot.dry_runs[key] = DryRun(field_at(each.manifest, "spec.template"), before != after)
    return request._replace(cluster=request.cluster._replace(snapshot=snapshot))


def with_admitted_pods(request: Request, send: Send, sender: PodSender) -> Request:
    """Return the request with the API server's answer to one pod of each workload."""
    context = _context(request, request.manifests.documents.documents)
    options = _imitated(request, context)

    def dry_run(objects: Sequence[InputObject]) -> list[ObjectResult | None]:
        sent = [obj for obj in objects if not _is_omitted(obj, context)]
        documents = (obj.document.as_written() for obj in sent)
        unsent = [ObjectResult(subject_of(each, request.manifests.namespace), each.value) for each in documents]
        results = dict(zip(sent, send(unsent, options, True), strict=True))
        return list(map(results.get, objects))

    return request.with_pod_answers(pod_answers(request, context, dry_run, sender))


def with_planned_pods(request: Request, plan: Iterable[ObjectResult], sender: PodSender) -> Request:
    """Like `with_admitted_pods`, for a caller that has already sent the dry run of the objects."""
    results = {each.subject.title: each for each in plan}
    context = _context(request, request.manifests.documents.documents)
    answers = pod_answers(request, context, lambda objects: [results.get(obj.subject.title) for obj in objects], sender)
    return request.with_pod_answers(answers)


def with_one_dry_run(send: Send) -> Send:
    """Return a sender that remembers the answers to dry runs."""
    by_method: dict[ApplyMethod | None, dict[tuple[Subject, int], ObjectResult]] = {}

    def send_once(objects: Sequence[ObjectResult], options: GateOptions, check: bool) -> Iterable[ObjectResult]:
        if not check:
            return send(objects, options, check)
        answers = by_method.setdefault(options.apply_method, {})
        new = [each for each in objects if (each.subject, id(each.manifest)) not in answers]
        answers.update(zip([(each.subject, id(each.manifest)) for each in new], send(new, options, check), strict=True))
        return [answers[each.subject, id(each.manifest)] for each in objects]

    return send_once


def with_dry_run(request: Request, result: GateResult, send: Send) -> GateResult:
    """Send each object in a server-side dry run."""
    context = _context(request, result.documents)
    sent, notes = [], []
    for obj in context.objects:
        if _is_omitted(obj, context):
            message = "the dry run omits it, because " + ("it is deleted first" if obj.name else "it has no name yet")
            notes.append(Finding("not-asked", NOTE, obj.subject, message))
        else:
            sent.append(obj)
    if sent:
        applier = Applier([obj.document for obj in sent], _imitated(request, context), send)
        result = with_server_results(result, applier.dry_run(), dry_run=True)
    return result.with_findings(notes)


def _is_omitted(obj: InputObject, context: CheckContext) -> bool:
    return not obj.name or bool(is_recreated(obj.value) and context.stored(obj))


def _context(request: Request, documents: Sequence[Document]) -> CheckContext:
    manifests, method = request.manifests, request.options.apply_method
    return CheckContext(
        documents, request.snapshot, manifests.gates, namespace=manifests.namespace, apply_method=method
    )


def _imitated(request: Request, context: CheckContext) -> GateOptions:
    """Return the options for the way in which most objects of the release are applied."""
    options, methods = request.options, Counter(map(context.method_of, context.objects))
    manifests = options.manifests._replace(namespace=request.manifests.namespace)
    return options._replace(manifests=manifests, apply_method=max(methods, key=methods.__getitem__, default=None))
