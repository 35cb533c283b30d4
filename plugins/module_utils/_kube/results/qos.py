# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The QoS class of a pod template and its effects on a node."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any, NamedTuple, Optional

from ..._base.text import plural
from ..api.documents import Document, Documents
from ..api.findings import Subject
from ..api.objects import Object
from ..api.quantity import ZERO, Quantity
from ..api.versions import FeatureGates
from ..api.workloads import WORKLOADS, PodTemplateRef, TemplatePaths, pod_templates
from ..kubelet.cgroups import NodeMemory, container_cgroup, exclusive_cpus, pod_cgroup
from ..kubelet.eviction import CRITICAL_PRIORITY, pod_priority
from ..kubelet.oom import oom_score_adj
from ..resources.defaulting import default_pod_spec
from ..resources.guarantee import FieldChange, requests_after, to_guaranteed
from ..resources.limit_ranges import LimitRange, is_limit_range, parse_limit_range, violations
from ..resources.qos import QOS_CLASSES, QOS_RESOURCES, qos_class, qos_reason, uses_pod_level
from ..resources.requests import pod_limits, pod_requests
from ..resources.resource_lists import LIMITS, REQUESTS, is_sidecar, quantities, resources_of
from ..validation.schema.check import SchemaCache

_ROLES = {"initContainers": "init", "containers": "container", "ephemeralContainers": "ephemeral"}


class ContainerQos(NamedTuple):
    """The resources of a container after defaulting. `path` is its field path in the object."""

    path: str
    name: str
    role: str
    requests: Mapping[str, Quantity]
    limits: Mapping[str, Quantity]
    oom_score_adj: Optional[int]
    exclusive_cpus: int
    cgroup: Mapping[str, Any]

    def as_dict(self) -> dict[str, Any]:
        """Return an entry of `pods[].containers`."""
        entry = dict(self._asdict(), requests=_canonical(self.requests), limits=_canonical(self.limits))
        del entry["path"]
        return entry


class QosResult(NamedTuple):
    """The QoS class and the effective resources of a pod template. `template` is its field path."""

    subject: Subject
    template: str
    qos_class: str
    reason: str
    limit_ranges: list[str]
    forbidden: list[str]
    requests: Mapping[str, Quantity]
    limits: Mapping[str, Quantity]
    cgroup: Mapping[str, Any]
    containers: list[ContainerQos]
    to_guaranteed: list[FieldChange]
    is_pod_level: bool = False  # `spec.resources` decides the class.
    more_requests: Mapping[str, Quantity] = {}  # of one pod, after the changes of `to_guaranteed`
    by_lower_limits: Sequence[FieldChange] = ()  # the alternative to `to_guaranteed`
    replicas: Optional[int] = None

    def settings(self, changes: Sequence[FieldChange]) -> str:
        """Return a text such as `set limits.cpu=1, requests.memory=1Gi in web`."""
        names = {container.path: container.name for container in self.containers}
        by_owner: dict[str, list[str]] = {}
        for field, _before, after in changes:
            path, setting = field.rsplit(".resources.", 1)
            by_owner.setdefault(names.get(path, "spec.resources"), []).append(f"{setting}={after}")
        return "set " + "; ".join(f"{', '.join(settings)} in {owner}" for owner, settings in by_owner.items())

    def price(self, pods: int = 0) -> str:
        """Return what `to_guaranteed` reserves, as a clause, or "". `pods` counts if the manifest has fewer."""
        count = max(pods, self.replicas or 0)
        amounts = [f"{amount} more {name}" for name, amount in self._more_for(count or 1).items()]
        scope = {0: " for each pod", 1: ""}.get(count, f" for its {plural(count, 'pod')}")
        return f", which reserves {' and '.join(amounts)}{scope}" if amounts else ""

    @property
    def risk(self) -> str:
        """What the changes of `by_lower_limits` may do to a container, as a clause."""
        risks = {"cpu": "throttles the CPU at that limit", "memory": "kills a container that needs more memory"}
        names = {change.field.rpartition(".")[2] for change in self.by_lower_limits if change not in self.to_guaranteed}
        return ", which " + ", and ".join(risk for name, risk in risks.items() if name in names)

    def _more_for(self, pods: int) -> dict[str, str]:
        return _canonical({name: _times(amount, pods) for name, amount in self.more_requests.items()})

    def as_dict(self) -> dict[str, Any]:
        """Return an entry of `pods`."""
        entry = dict(self._asdict(), requests=_canonical(self.requests), limits=_canonical(self.limits))
        for name in ("by_lower_limits", "is_pod_level", "more_requests", "replicas", "subject"):
            del entry[name]
        entry["containers"] = [container.as_dict() for container in self.containers]
        entry["to_guaranteed"] = _as_dicts(self.to_guaranteed)
        entry["to_guaranteed_reserves"] = {
            "pod": self._more_for(1),
            "all_replicas": None if self.replicas is None else self._more_for(self.replicas),
        }
        entry["to_guaranteed_by_limits"] = _as_dicts(self.by_lower_limits)
        return {**self.subject.as_dict(), **entry}


class QosReport(NamedTuple):
    """The result of `pod_qos_info`."""

    pods: list[QosResult]
    skipped_kinds: Mapping[str, int]
    unreadable: list[dict[str, Any]]

    def as_dict(self) -> dict[str, Any]:
        """Return the return values of the module."""
        pods = [pod.as_dict() for pod in self.pods]
        return dict(self._asdict(), pods=pods, summary=count_classes(self.pods), failed=bool(self.unreadable))


def qos_report(
    loaded: Documents,
    gates: FeatureGates,
    template_paths: TemplatePaths,
    namespace: str,
    node: NodeMemory,
    schemas: Optional[SchemaCache] = None,
) -> QosReport:
    """Return the QoS of all pod templates under the LimitRanges of the input. Undecodable objects are unreadable."""
    pods: list[QosResult] = []
    unreadable = list(loaded.unreadable)
    ranges = limit_ranges_by_namespace(loaded.documents, namespace, unreadable)
    for document in loaded.documents:
        templates = pod_templates(document.value, template_paths, namespace)
        if errors := [error for template in templates for error in decoding_errors(template, schemas)]:
            unreadable.append({**document.source, "message": "; ".join(errors)})
        else:
            subject = Subject.from_object(document.value, document.source, namespace)
            pods += (pod_qos(subject, each, gates, node, ranges.get(each.namespace, ())) for each in templates)
    return QosReport(pods, loaded.skipped, sorted(unreadable, key=lambda entry: (entry["file"], entry["document"])))


def limit_ranges_by_namespace(
    documents: Iterable[Document], namespace: str, unreadable: list[dict[str, Any]]
) -> dict[str, list[LimitRange]]:
    """Return the LimitRanges among the documents, and append the undecodable ones to `unreadable`."""
    ranges: dict[str, list[LimitRange]] = {}
    for document in (each for each in documents if is_limit_range(each.value)):
        errors, _unknown = SchemaCache().of(document.value, "LimitRange")
        if errors:
            unreadable.append({**document.source, "message": "; ".join(error.text for error in errors)})
        else:
            subject = Subject.from_object(document.value, document.source, namespace)
            ranges.setdefault(subject.namespace, []).append(parse_limit_range(document.value))
    return ranges


def pod_qos(
    subject: Subject, template: PodTemplateRef, gates: FeatureGates, node: NodeMemory, ranges: Sequence[LimitRange]
) -> QosResult:
    """Return the QoS of a pod template that the API server can decode."""
    spec = default_pod_spec(template.spec, gates, limit_ranges=ranges)
    qos = qos_class(spec, gates)
    changes, requests = to_guaranteed(template.spec, gates, ranges), pod_requests(spec, gates)
    after = requests_after(template.spec, changes, gates, ranges) if changes else {}
    more = {
        name: after[name] - requests.get(name, ZERO)
        for name in QOS_RESOURCES
        if after.get(name, ZERO) > requests.get(name, ZERO)
    }
    lowered = to_guaranteed(template.spec, gates, ranges, keeps=REQUESTS) if more.keys() & requests.keys() else []

    def in_template(own: Sequence[FieldChange]) -> list[FieldChange]:
        return [change._replace(field=f"{template.spec_path}.{change.field}") for change in own]

    return QosResult(
        subject=subject,
        template=template.path,
        qos_class=qos,
        reason=qos_reason(spec, gates, qos),
        limit_ranges=[each.name for each in ranges],
        forbidden=violations(spec, ranges, gates),
        requests=requests,
        limits=pod_limits(spec, gates),
        cgroup=pod_cgroup(spec, qos, gates),
        containers=list(_containers(spec, template.spec_path, qos, gates, node)),
        to_guaranteed=in_template(changes),
        is_pod_level=uses_pod_level(spec, gates),
        more_requests=more,
        by_lower_limits=[] if set(lowered) <= set(changes) else in_template(lowered),
        replicas=template.replicas,
    )


def with_injected(own: QosResult, running: QosResult) -> QosResult:
    """Return the QoS of the pod as it runs, with only the containers and changes that its template has a place for."""
    paths = tuple(f"{container.path}." for container in own.containers)
    containers = [container for container in running.containers if f"{container.path}." in paths]
    if any("ontainers[" in change.field and not change.field.startswith(paths) for change in running.to_guaranteed):
        running = running._replace(to_guaranteed=[], more_requests={}, by_lower_limits=())  # They need the injector.
    return running._replace(containers=containers)


def count_classes(pods: Iterable[QosResult]) -> dict[str, int]:
    """Return the number of pod templates per QoS class."""
    return {**dict.fromkeys(QOS_CLASSES, 0), **Counter(pod.qos_class for pod in pods)}


def decoding_errors(template: PodTemplateRef, schemas: Optional[SchemaCache] = None) -> list[str]:
    """Return the type errors for which kube-apiserver cannot decode the template's object (HTTP 400)."""
    value, type_name = (template.owner, template.kind) if template.kind in WORKLOADS else (template.spec, "PodSpec")
    errors, _unknown = (schemas or SchemaCache()).of(value, type_name)
    return [error.text for error in errors]


def _containers(spec: Object, path: str, qos: str, gates: FeatureGates, node: NodeMemory) -> Iterator[ContainerQos]:
    critical = pod_priority(spec) >= CRITICAL_PRIORITY
    for key, role in _ROLES.items():
        for index, value in enumerate(spec.get(key) or ()):
            container = value or {}
            sidecar = role == "init" and is_sidecar(container)
            score = oom_score_adj(container, spec, qos, node.memory, gates, sidecar=sidecar) if node.memory else None
            yield ContainerQos(
                path=f"{path}.{key}[{index}]",
                name=container.get("name") or "",
                role="sidecar" if sidecar else role,
                requests=quantities(resources_of(container, REQUESTS)),
                limits=quantities(resources_of(container, LIMITS)),
                oom_score_adj=score,
                exclusive_cpus=0 if role == "ephemeral" else exclusive_cpus(container, spec, qos, gates),
                cgroup=container_cgroup(container, spec, qos, gates, node, critical=critical),
            )


def _as_dicts(changes: Sequence[FieldChange]) -> list[dict[str, Optional[str]]]:
    return [{"field": field, "from": old, "to": new} for field, old, new in changes]


def _times(amount: Quantity, count: int) -> Quantity:
    return Quantity(amount.milli_value() * count, -3, amount.format)


def _canonical(amounts: Mapping[str, Quantity]) -> dict[str, str]:
    return {name: amount.canonical() for name, amount in amounts.items()}
