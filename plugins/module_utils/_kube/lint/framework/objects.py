# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The objects and pod templates of the manifests, as lint rules see them."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import cached_property
from typing import Any, NamedTuple, Optional

from ...api.cel import Evaluate, no_runtime
from ...api.documents import Document
from ...api.findings import Subject
from ...api.objects import int_or_default, items, mapping, string_map, text
from ...api.snapshot_fields import is_partial
from ...api.versions import FeatureGates
from ...api.workloads import JOB_KINDS, PodTemplateRef, api_group
from ...scheduling.cluster.pod import PodInfo
from ...scheduling.cluster.snapshot import Snapshot, in_namespace, namespaced_name
from ...scheduling.cluster.terms import PREFERRED, REQUIRED
from ...scheduling.results.replicas import NEW_REVISION, REVISION_LABELS
from ...validation.custom.catalog import CRD, Catalog
from ...validation.custom.rules import UNKNOWN
from ...validation.objects.served_apis import is_built_in_group

Object = Mapping[str, Any]
Identity = tuple[str, str, str, str]  # API group, kind, namespace, name

PATCH = "$patch"  # Marks a kustomize patch, which is not an object of its own.

# Labels that controllers add to pods (Kubernetes pkg/controller/{daemon,deployment,job,statefulset}, 1.28 - 1.38).
POD_NAME = "statefulset.kubernetes.io/pod-name"
POD_INDEX = "apps.kubernetes.io/pod-index"
REVISION_KEYS = frozenset(label for labels in REVISION_LABELS.values() for label in labels)
CONTROLLER_LABELS = REVISION_KEYS | {
    POD_INDEX,
    POD_NAME,
    "batch.kubernetes.io/controller-uid",
    "batch.kubernetes.io/job-completion-index",
    "batch.kubernetes.io/job-name",
    "controller-uid",
    "job-name",
    "pod-template-generation",
}
_INJECTION_KEYS = (
    "consul.hashicorp.com/connect-inject",
    "dapr.io/enabled",
    "linkerd.io/inject",
    "sidecar.istio.io/inject",
)


class InputObject:
    """An object of the manifests. `namespace` is empty for cluster-scoped kinds."""

    def __init__(self, document: Document, namespace: str, catalog: Catalog) -> None:
        self.document = document
        self.value = value = document.value
        self.metadata = mapping(value.get("metadata"))
        self.spec = mapping(value.get("spec"))
        self.group = api_group(value)
        self.is_built_in = is_built_in_group(self.group)
        self.kind = text(value.get("kind"))
        self.namespace = "" if catalog.is_cluster_scoped(value) else text(self.metadata.get("namespace")) or namespace
        self.name = text(self.metadata.get("name"))
        self.identity: Identity = (self.group, self.kind, self.namespace, self.name)

    def __str__(self) -> str:
        return f"{self.kind} {self.name}"

    @cached_property
    def subject(self) -> Subject:
        return Subject.from_object(self.value, self.document.source)._replace(namespace=self.namespace)


class Term(NamedTuple):
    """A term of node affinity, pod affinity or pod anti-affinity, as written in the manifest."""

    field: str
    value: Object
    required: bool


class Workload:
    """A pod template, or a bare pod. `spec` is the pod spec; `replicas` is None for a DaemonSet."""

    def __init__(self, owner: InputObject, ref: PodTemplateRef, gates: FeatureGates) -> None:
        self.owner = owner
        self.document = owner.document
        self.ref = ref
        self.key = ref.key
        self.kind, self.namespace, self.name = self.key
        self.spec = ref.spec
        self.replicas = ref.replicas
        self.is_job = ref.group.is_batch if ref.group else ref.kind in JOB_KINDS
        self._gates = gates
        self._lists: dict[str, Sequence[tuple[str, Object]]] = {}

    def __str__(self) -> str:
        return f"{self.kind} {self.name}"

    @cached_property
    def labels(self) -> dict[str, str]:
        """The pod labels, with a placeholder value for the revision label that the controller adds."""
        revision = dict.fromkeys(REVISION_LABELS.get(self.kind, ()), NEW_REVISION)
        return {**string_map(self.ref.metadata.get("labels")), **revision}

    @cached_property
    def pod_info(self) -> PodInfo:
        """The scheduler's view of the pod, before admission."""
        return PodInfo(self.namespace, self.labels, self.spec, self._gates)

    @cached_property
    def containers(self) -> list[tuple[str, Object]]:
        """The field path and value of each container, init containers first."""
        return [*self.indexed("initContainers"), *self.indexed("containers")]

    @property
    def has_ports(self) -> bool:
        return any(container.get("ports") for _path, container in self.containers)

    @property
    def gets_sidecars(self) -> bool:
        """Whether the template asks a webhook for containers, whose ports are unknown."""
        marks = {**string_map(self.ref.metadata.get("annotations")), **self.labels}
        return any(marks.get(key) in ("enabled", "true") for key in _INJECTION_KEYS) or any(
            container.get("image") == "auto"
            for _path, container in self.containers  # Istio replaces it.
        )

    @property
    def is_ordered(self) -> bool:
        """Whether each pod is created only after the previous one is ready."""
        return self.kind == "StatefulSet" and text(self.owner.spec.get("podManagementPolicy")) in ("", "OrderedReady")

    def ordinals(self, count: int) -> range:
        """Return the ordinals of the first pods of a StatefulSet."""
        start = int_or_default(mapping(self.owner.spec.get("ordinals")).get("start"))
        return range(start, start + count)

    def field(self, path: str) -> str:
        """Return the full path of a field of the pod spec."""
        return f"{self.ref.spec_path}.{path}" if self.ref.spec_path else path

    def indexed(self, name: str) -> Sequence[tuple[str, Object]]:
        """Return the field path and value of each item of a list in the pod spec."""
        if name not in self._lists:
            self._lists[name] = indexed(self.spec, name, self.ref.spec_path)
        return self._lists[name]

    def node_terms(self) -> Iterator[Term]:
        """Yield the node affinity terms, required ones first."""
        affinity, path = self._affinity("nodeAffinity")
        for field, term in indexed(affinity.get(REQUIRED), "nodeSelectorTerms", f"{path}.{REQUIRED}"):
            yield Term(field, term, required=True)
        for field, term in indexed(affinity, PREFERRED, path):
            yield Term(f"{field}.preference", mapping(term.get("preference")), required=False)

    def pod_terms(self, *kinds: str) -> Iterator[Term]:
        """Yield the terms of `podAffinity`, `podAntiAffinity` or, by default, both."""
        if "affinity" not in self.spec:
            return
        for kind in kinds or ("podAffinity", "podAntiAffinity"):
            affinity, path = self._affinity(kind)
            for field, term in indexed(affinity, REQUIRED, path):
                yield Term(field, term, required=True)
            for field, term in indexed(affinity, PREFERRED, path):
                yield Term(f"{field}.podAffinityTerm", mapping(term.get("podAffinityTerm")), required=False)

    def _affinity(self, kind: str) -> tuple[Object, str]:
        return mapping(mapping(self.spec.get("affinity")).get(kind)), self.field(f"affinity.{kind}")


def catalog_of(
    documents: Iterable[Document],
    snapshot: Optional[Snapshot],
    gates: FeatureGates,
    evaluate: Evaluate = no_runtime,
    namespace: str = "default",
) -> Catalog:
    """Return the CRDs of the cluster and the manifests. Without a cluster, every custom resource counts as new."""
    cluster = snapshot or Snapshot(())
    installed = Catalog(cluster.of(CRD), gates)

    def stored(manifest: Object) -> object:
        key = namespaced_name(manifest if installed.is_cluster_scoped(manifest) else in_namespace(manifest, namespace))
        for each in cluster.of(manifest["kind"]):
            if namespaced_name(each) == key and api_group(each) == api_group(manifest):
                return each if each["apiVersion"] == manifest["apiVersion"] and not is_partial(each) else UNKNOWN
        return UNKNOWN if installed.crd_of(manifest) and not cluster.is_complete(manifest["kind"]) else None

    manifests = (each.value for each in documents if PATCH not in each.value)
    return Catalog([*cluster.of(CRD), *manifests], gates, evaluate, stored)


def indexed(parent: object, name: str, path: str = "") -> Sequence[tuple[str, Object]]:
    """Return the field path and value of each item of the list `name`. `path` is that of `parent`."""
    if not isinstance(parent, dict) or name not in parent:
        return ()
    field = f"{path}.{name}" if path else name
    return [(f"{field}[{index}]", mapping(item)) for index, item in enumerate(items(parent[name]))]


def name_of(value: Object) -> str:
    """Return the `metadata.name` of an object or template."""
    return text(mapping(value.get("metadata")).get("name"))
