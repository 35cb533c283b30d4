# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the engine tells of an input: validity, classes and schedule, in the contract's lists."""

from __future__ import annotations

from collections import Counter
from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from typing import Any

from ...module_utils._input.manifest_options import ManifestInput
from ...module_utils._input.manifests import Document, Documents
from ...module_utils._input.schedule_options import read_schedule_options, schedule_request
from ...module_utils._kube.api.objects import HOSTNAME, mapping, text
from ...module_utils._kube.api.workloads import is_workload
from ...module_utils._kube.lint.framework.objects import PATCH
from ...module_utils._kube.resources.limit_ranges import is_limit_range
from ...module_utils._kube.results.qos import told_documents
from ...module_utils._kube.results.schedule import affects_scheduling, schedule_report
from ...module_utils._kube.results.validity import ValidityChecker, ValidityResult
from ...module_utils._kube.validation.objects.any_object import has_spec_validation
from ...module_utils._kube.validation.schema.check import SchemaCache
from ..reports.eviction_order import eviction
from .priorities import with_priorities
from .reading import Request
from .served_elsewhere import ServedElsewhere
from .target import ABSENT

WHOLE_GROUPS: Mapping[str, frozenset[str]] = {
    "v1": frozenset(
        [
            "Binding",
            "ComponentStatus",
            "ConfigMap",
            "Endpoints",
            "Event",
            "LimitRange",
            "Namespace",
            "Node",
            "PersistentVolume",
            "PersistentVolumeClaim",
            "Pod",
            "PodTemplate",
            "ReplicationController",
            "ResourceQuota",
            "Secret",
            "Service",
            "ServiceAccount",
        ]
    ),
    "apps/v1": frozenset(["ControllerRevision", "DaemonSet", "Deployment", "ReplicaSet", "StatefulSet"]),
    "batch/v1": frozenset(["CronJob", "Job"]),
}
"""Every kind of the groups that no custom resource can add one to (KK staging/src/k8s.io/api core, apps, batch v1)."""

SCHEDULE = ("results", "survival", "rollouts")


def told_by_engine(request: Request, losses: Iterable[int], shapes: SchemaCache) -> dict[str, Any]:
    """Every list of the contract that the engine fills; `losses` are numbers of nodes whose loss is looked at as well.

    Of objects that are to be removed only whether they can be read counts.
    """
    manifests = request.manifests
    unreadable = [*(request.cluster.unreadable if request.cluster else ()), *manifests.documents.unreadable]
    told: dict[str, Any] = {name: [] for name in ("objects", "pods", *SCHEDULE)}
    if request.state != ABSENT:
        objects = list(_objects(request, shapes))
        told["validity"] = [entry for _document, entry in objects]
        told["objects"] = [entry.as_dict() for _document, entry in objects]
        request = _without(request, {id(each) for each, _entry in objects if not is_judged(each, manifests)})
        classes = _classes(request, shapes)
        told["pods"] = with_priorities(classes["pods"], request.manifests, request.cluster)
        unreadable += _more_unreadable(classes["unreadable"], unreadable, told["objects"])
        told.update(_schedule(request, losses))
    return {
        **told,
        "unreadable": unreadable,
        "nodes": _node_names(request),
        "eviction": eviction(told),
        "skipped_kinds": _skipped(request),
        "release": str(manifests.gates.version),
    }


def is_judged(document: Document, manifests: ManifestInput) -> bool:
    """Whether the API server's rules for the object are known, be it that there is no such kind."""
    value = document.value
    if is_workload(value, manifests.template_paths) or value.get("kind") == "Node":
        return True
    kind, version = text(value.get("kind")), text(value.get("apiVersion"))
    return version in WHOLE_GROUPS and kind not in WHOLE_GROUPS[version] and not kind.endswith("List")


def _objects(request: Request, shapes: SchemaCache) -> Iterator[tuple[Document, ValidityResult]]:
    """Every object of a judged kind, and those of other kinds that are refused whatever their kind."""
    manifests = request.manifests
    report = ValidityChecker(manifests.gates, manifests.template_paths, manifests.namespace, shapes)
    elsewhere = ServedElsewhere(request)
    for document in manifests.documents.documents:
        if is_judged(document, manifests):
            yield document, report.validate(document)
        elif PATCH not in document.value:
            told = report.validate_other(document, elsewhere.serves)
            if not told.valid:
                yield document, told


def _without(request: Request, refused: Container[int]) -> Request:
    """The request without some objects, by their ids: nothing is made of what cannot be created."""
    manifests = request.manifests
    kept = [each for each in manifests.documents.documents if id(each) not in refused]
    return request._replace(manifests=manifests._replace(documents=manifests.documents._replace(documents=kept)))


def _classes(request: Request, shapes: SchemaCache) -> dict[str, Any]:
    """The classes, with the LimitRanges of the cluster, which change them as well."""
    documents, manifests = request.manifests.documents, request.manifests
    found = request.cluster.snapshot.of("LimitRange") if request.cluster else ()
    known = [Document(each, "the cluster", 1, None) for each in found if is_limit_range(each)]
    read = Documents([*known, *documents.documents], [], {})
    return told_documents(read, manifests.gates, manifests.template_paths, manifests.namespace, request.node, shapes)


def _schedule(request: Request, losses: Iterable[int]) -> dict[str, Any]:
    """What the scheduler would say, where a cluster was given."""
    if request.cluster is None:
        return {}
    cluster = request.cluster._replace(snapshot=request.cluster.snapshot.copy())
    question = schedule_request(request.manifests, cluster, read_schedule_options(request.params))
    told = schedule_report(question)
    survival = told.survival
    nodes = len(request.cluster.snapshot.of("Node"))
    done = question.options.survive if question.options.survive_key == HOSTNAME else None
    for count in sorted(set(losses) - {done}):
        if count < nodes:
            more = question._replace(
                options=question.options._replace(survive=count, survive_key=HOSTNAME, rollout=False, scores=False)
            )
            survival += schedule_report(more).survival
    return {"schedule": told, **{name: value for name, value in told.as_dict().items() if name in SCHEDULE}}


def _more_unreadable(
    found: Iterable[Mapping[str, Any]], known: Sequence[Mapping[str, Any]], objects: Iterable[Mapping[str, Any]]
) -> list[Mapping[str, Any]]:
    """Objects with fields of the wrong type that are not told as invalid already."""
    told = {_place(each["source"]) for each in objects} | {_place(each) for each in known}
    return [each for each in found if _place(each) not in told]


def _place(entry: Mapping[str, Any]) -> tuple[Any, ...]:
    return entry["file"], entry["document"], entry["line"]


def _node_names(request: Request) -> list[str]:
    nodes = request.cluster.snapshot.of("Node") if request.cluster else ()
    return sorted(text(mapping(node.get("metadata")).get("name")) for node in nodes)


def _skipped(request: Request) -> dict[str, int]:
    """How many objects there are of kinds that nothing is said of; they are applied all the same."""
    documents, manifests = request.manifests.documents.documents, request.manifests
    kinds = (
        text(each.value.get("kind"))
        for each in documents
        if not (is_judged(each, manifests) or has_spec_validation(each.value) or affects_scheduling(each.value))
    )
    return dict(sorted(Counter(kinds).items()))
