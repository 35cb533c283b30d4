# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Workload kinds, their pod templates and their replica counts.

Source: Kubernetes `pkg/apis/{apps,batch}/v1/defaults.go` and `pkg/controller` (1.28 - 1.38).
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from types import MappingProxyType
from typing import Any, NamedTuple, Optional, Union

from .names import resource_of
from .objects import Object, int_or_default, integer, mapping, mappings
from .template_paths import Path, PathMatch, find_values

TemplateSource = Union[tuple[Path, ...], Callable[[Object, str], list["PodTemplateRef"]]]
"""The paths of the pod templates of a kind, or a function of an object and the default namespace that builds them."""
TemplatePaths = Mapping[str, TemplateSource]  # by `group/version/Kind`, `Kind` or `Kind.group`
WorkloadKey = tuple[str, str, str]  # kind, namespace, name

JOB_KINDS = ("CronJob", "Job")
SCALABLE_KINDS = frozenset(["Deployment", "ReplicaSet", "ReplicationController", "StatefulSet"])

_CORE, _APPS, _BATCH = ("",), ("apps", "extensions"), ("batch",)
_SHORT_NAMES = {
    "CronJob": "cj",
    "CustomResourceDefinition": "crd",
    "DaemonSet": "ds",
    "Deployment": "deploy",
    "Gateway": "gtw",
    "GatewayClass": "gc",
    "HorizontalPodAutoscaler": "hpa",
    "Ingress": "ing",
    "LimitRange": "limits",
    "Namespace": "ns",
    "NetworkPolicy": "netpol",
    "Node": "no",
    "PersistentVolume": "pv",
    "PersistentVolumeClaim": "pvc",
    "Pod": "po",
    "PodDisruptionBudget": "pdb",
    "PriorityClass": "pc",
    "ReferenceGrant": "refgrant",
    "ReplicaSet": "rs",
    "ReplicationController": "rc",
    "ResourceQuota": "quota",
    "Service": "svc",
    "ServiceAccount": "sa",
    "StatefulSet": "sts",
    "StorageClass": "sc",
    "VolumeAttributesClass": "vac",
}
_NO_PATHS: TemplatePaths = MappingProxyType({})


class Kind(NamedTuple):
    """The API groups of a built-in workload kind and the path to its pod template."""

    groups: tuple[str, ...]
    path: tuple[str, ...]


WORKLOADS: dict[str, Kind] = {
    "CronJob": Kind(_BATCH, ("spec", "jobTemplate", "spec", "template")),
    "DaemonSet": Kind(_APPS, ("spec", "template")),
    "Deployment": Kind(_APPS, ("spec", "template")),
    "Job": Kind(_BATCH, ("spec", "template")),
    "Pod": Kind(_CORE, ()),
    "PodTemplate": Kind(_CORE, ("template",)),
    "ReplicaSet": Kind(_APPS, ("spec", "template")),
    "ReplicationController": Kind(_CORE, ("spec", "template")),
    "StatefulSet": Kind(_APPS, ("spec", "template")),
}


class Role(NamedTuple):
    """One pod template of a `PodGroup`, as the manifest has it."""

    name: str
    path: str
    template: Any
    replicas: int
    fewest: int  # the pods without which the group does not start
    selector: Mapping[str, str]  # the labels that the operator adds to the pods of this role
    filled: Object = {}  # the fields of the pod spec that the operator fills in
    awaits: frozenset[str] = frozenset()  # the roles that complete before this one starts


class PodGroup(NamedTuple):
    """The pods that an operator creates from the templates of a custom resource."""

    roles: Sequence[Role]
    labels: Mapping[str, str]  # The operator adds them to all pods.
    is_batch: bool = False  # The pods end, and start only together.
    is_queued: bool = False  # It is suspended until a queue admits it.
    minimum: int = 0  # the pods that it needs to start, if that is more than the `fewest` of its roles
    ignored: str = ""  # an annotation that restricts the nodes, and that the gate does not simulate


class PodTemplateRef(NamedTuple):
    """A Pod or a pod template, with the object that contains it."""

    api_version: str
    kind: str
    name: str
    namespace: str
    path: str
    """The path of the template, such as `spec.template`; empty for a Pod."""
    spec_path: str
    """The path of the pod spec, such as `spec.template.spec`."""
    metadata: Object
    spec: Object
    replicas: Optional[int]
    """How many pods run at once; None if that depends on the nodes (DaemonSet)."""
    owner: Object
    is_derived: bool = False
    """Whether an operator builds the pods. Then only their labels and their scheduling are known."""
    group: Optional[PodGroup] = None
    role: Optional[Role] = None
    """Set together with `group`. Then `metadata` and `spec` include what the operator fills in."""

    @property
    def written(self) -> Object:
        """The `metadata` and `spec` that are part of the manifest itself."""
        return self.role.template if self.role else {"metadata": self.metadata, "spec": self.spec}

    @property
    def is_gang(self) -> bool:
        """Whether its pods start only together with the others of its group."""
        return bool(self.group and (self.group.is_batch or self.group.is_queued))

    @property
    def key(self) -> WorkloadKey:
        return self.kind, self.namespace, self.name

    @property
    def is_pod(self) -> bool:
        """Whether this is a Pod, which gets more defaults than a template."""
        return not self.path


def flatten_list(document: Object) -> Iterator[Object]:
    """Yield the document or, recursively, the items of a list such as PodList. Null items are empty, as in kubectl.

    kubectl also sends the `items` of any other kind, instead of the object itself.
    """
    kind = document.get("kind")
    items = document.get("items", document)
    items = [] if items is None else items
    if not (isinstance(kind, str) and isinstance(items, list) and (kind.endswith("List") or any(mappings(items)))):
        yield document
        return
    inherited = {} if kind == "List" else {"kind": kind.removesuffix("List"), "apiVersion": document.get("apiVersion")}
    for item in items:
        if isinstance(item, Mapping):
            yield from flatten_list({**inherited, **item} if inherited else item)


def is_workload(document: Object, template_paths: TemplatePaths = _NO_PATHS) -> bool:
    """Return whether the object is a built-in workload or has a kind in `template_paths`."""
    return _builtin_kind(document) is not None or bool(template_source(document, template_paths))


def pod_templates(
    document: Object, template_paths: TemplatePaths = _NO_PATHS, namespace: str = "default"
) -> list[PodTemplateRef]:
    """Return the Pods and pod templates of an object or list. `namespace` is the default namespace."""
    return [ref for each in flatten_list(document) for ref in _templates(each, namespace, template_paths)]


def kind_named(word: str, others: Iterable[str] = ()) -> str:
    """Return the kind for a word of kubectl, such as `deploy`, `pods` or `statefulset.apps`, or else the word.

    The kind is that of a workload, Node, or one of the `others`.
    """
    name, kinds = word.partition(".")[0].lower(), (*WORKLOADS, "Node", *others)
    return next((kind for kind in kinds if name in (kind.lower(), resource_of(kind), _SHORT_NAMES.get(kind))), word)


def api_group(document: Object) -> str:
    """Return the API group of an object, which is empty for the core group."""
    return str(document.get("apiVersion") or "").rpartition("/")[0]


def replica_count(document: Object) -> Optional[int]:
    """Return how many pods of a built-in workload run at once, or None for a DaemonSet."""
    kind, spec = document.get("kind"), mapping(document.get("spec"))
    if kind == "Pod":
        return 1
    if kind == "PodTemplate":
        return 0
    if kind == "DaemonSet":
        return None
    if kind == "CronJob":
        return 0 if spec.get("suspend") is True else job_pods(mapping(mapping(spec.get("jobTemplate")).get("spec")))
    if kind == "Job":
        return job_pods(spec)
    return int_or_default(spec.get("replicas"), 1)


def job_pods(spec: Object) -> int:
    """Return the parallelism, capped by the completions (pkg/controller/job)."""
    if spec.get("suspend") is True:
        return 0
    parallelism = int_or_default(spec.get("parallelism"), 1)
    completions = int_or_default(spec.get("completions"), 1 if spec.get("parallelism") is None else parallelism)
    return max(0, min(parallelism, completions))


def _templates(document: Object, namespace: str, template_paths: TemplatePaths) -> list[PodTemplateRef]:
    if kind := _builtin_kind(document):
        template = document
        for name in kind.path:
            template = mapping(template.get(name))
        return [template_ref(document, namespace, PathMatch(".".join(kind.path), template), replica_count(document))]
    source = template_source(document, template_paths)
    if callable(source):
        return source(document, namespace)
    matches = (match for match in find_values(document, source) if isinstance(match.value, Mapping))
    return [template_ref(document, namespace, match, _nearest_replicas(document, match)) for match in matches]


def _nearest_replicas(document: Object, match: PathMatch) -> int:
    """Return the `replicas` beside a template, or else those further up."""
    counts = (integer(mapping(each).get("replicas")) for each in (*match.parents, document.get("spec")))
    return next((count for count in counts if count is not None), 1)


def template_ref(document: Object, namespace: str, match: PathMatch, replicas: Optional[int]) -> PodTemplateRef:
    """Return the reference to a pod template, or to a bare pod spec, of an object."""
    metadata = mapping(document.get("metadata"))
    template: Object = match.value
    is_template = not match.path or "spec" in template or "containers" not in template
    return PodTemplateRef(
        api_version=str(document.get("apiVersion") or ""),
        kind=str(document.get("kind") or ""),
        name=str(metadata.get("name") or metadata.get("generateName") or ""),
        namespace=str(metadata.get("namespace") or namespace),
        path=match.path,
        spec_path=".".join(filter(None, (match.path, "spec" if is_template else ""))),
        metadata=mapping(template.get("metadata")) if is_template else {},
        spec=mapping(template.get("spec")) if is_template else template,
        replicas=replicas,
        owner=document,
    )


def _builtin_kind(document: Object) -> Optional[Kind]:
    name = document.get("kind")
    kind = WORKLOADS.get(name) if isinstance(name, str) else None
    return kind if kind is not None and (not document.get("apiVersion") or api_group(document) in kind.groups) else None


def template_source(document: Object, template_paths: TemplatePaths) -> TemplateSource:
    """Return what `template_paths` has for the kind of a custom resource, or no paths."""
    kind = document.get("kind")
    keys = f"{document.get('apiVersion')}/{kind}", str(kind), f"{kind}.{api_group(document)}"
    return next((template_paths[key] for key in keys if key in template_paths), ())
