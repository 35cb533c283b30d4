# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The objects of a cluster by kind."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from typing import Any, NamedTuple, Optional

from ...api.objects import field_at, items, mapping, mappings, text
from ...api.snapshot_fields import KIND as HEADER_KIND
from ...api.snapshot_fields import header_kinds
from ...api.versions import is_too_new
from ...api.workloads import WorkloadKey
from .pod_answers import PodAnswer

Document = Mapping[str, Any]


class DryRun(NamedTuple):
    """The pod template of a manifest, and whether the API server has found that it changes the stored one."""

    template: Any
    changes: bool


class Snapshot:
    """The objects of a cluster, from files or from the API server.

    A kind is complete if the snapshot has an object or a typed list of it, if the header of a snapshot file lists it,
    or with `complete`. Results that depend on another kind are unknown.
    """

    def __init__(self, documents: Iterable[Document], complete: bool = False, version: str = "") -> None:
        self.version = version  # of the API server, if known
        self.complete = complete
        self.header: Document = {}  # Only a file that the gate has saved has one.
        self.forbidden: frozenset[str] = frozenset()  # the kinds that its reader was not allowed to list
        self.replaced: dict[WorkloadKey, list[Document]] = {}  # the pods of the workloads that a release updates
        self.dry_runs: dict[WorkloadKey, DryRun] = {}
        self.pod_answers: Mapping[WorkloadKey, PodAnswer] = {}  # for the workloads of a release
        self.future_nodes: frozenset[str] = frozenset()  # An autoscaler adds these only for pods that fit nowhere else.
        self._objects: dict[str, list[Document]] = {}
        self._complete_kinds: set[str] = set()
        for document in documents:
            self._load(document)

    def __iter__(self) -> Iterator[Document]:
        return (document for documents in self._objects.values() for document in documents)

    def _load(self, document: Document) -> None:
        kind = text(document.get("kind"))
        if kind == HEADER_KIND:
            self._complete_kinds.update(header_kinds(document))
            self.version, self.header = text(document.get("release")), document
            self.forbidden = frozenset(map(text, items(document.get("forbidden"))))
        elif kind.endswith("List") and isinstance(document.get("items"), list):
            item_kind = kind.removesuffix("List")
            if item_kind:
                self._complete_kinds.add(item_kind)
            for item in mappings(document["items"]):
                self._load(item if "kind" in item else {**item, "kind": item_kind})
        else:
            self._complete_kinds.add(kind)
            self.add(document)
            if kind == "Node" and not self.version:
                # kubectl exports no version, but no kubelet is newer than its API server (version skew policy).
                kubelet = text(field_at(document, "status.nodeInfo.kubeletVersion")).partition("-")[0].partition("+")[0]
                self.version = kubelet.removeprefix("v") if is_too_new(kubelet) else ""

    def add(self, document: Document) -> None:
        """Add an object without marking its kind as complete."""
        self._objects.setdefault(text(document.get("kind")), []).append(document)

    def of(self, kind: str) -> list[Document]:
        """Return the objects of a kind."""
        return self._objects.get(kind, [])

    def is_complete(self, kind: str) -> bool:
        """Return whether the snapshot has all objects of a kind."""
        return self.complete or kind in self._complete_kinds

    def by_name(self, kind: str) -> dict[str, Document]:
        """Return the objects of a cluster-scoped kind by name."""
        return {namespaced_name(document)[1]: document for document in self.of(kind)}

    def copy(self) -> Snapshot:
        """Return a shallow copy to which objects can be added."""
        copy = Snapshot((), self.complete, self.version)
        copy.replaced = {key: list(pods) for key, pods in self.replaced.items()}
        copy.dry_runs, copy.future_nodes, copy.forbidden = dict(self.dry_runs), self.future_nodes, self.forbidden
        copy.header, copy._complete_kinds = self.header, set(self._complete_kinds)
        copy.pod_answers = self.pod_answers
        copy._objects = {kind: list(documents) for kind, documents in self._objects.items()}
        return copy

    def filtered(self, keeps: Callable[[Document], bool]) -> Snapshot:
        """Return a copy with only some of the objects, and of the pods in `replaced`."""
        copy = self.copy()
        copy._objects = {kind: list(filter(keeps, documents)) for kind, documents in self._objects.items()}
        copy.replaced = {key: list(filter(keeps, pods)) for key, pods in self.replaced.items()}
        return copy

    def with_objects(self, documents: Sequence[Document]) -> Snapshot:
        """Return a copy with more objects. A Node replaces the one of the same name."""
        copy, nodes = self.copy(), self.by_name("Node")
        for document in documents:
            if document["kind"] == "Node":
                nodes[namespaced_name(document)[1]] = document
            else:
                copy.add(document)
        copy._objects["Node"] = list(nodes.values())
        return copy

    def assuming_all(self, kind: str) -> Snapshot:
        """Return a copy in which a kind is complete."""
        copy = self.copy()
        copy._complete_kinds.add(kind)
        return copy

    def with_all_pods(self) -> Snapshot:
        """Reverse `set_pods_aside`."""
        copy = self.with_objects([pod for pods in self.replaced.values() for pod in pods])
        copy.replaced = {}
        return copy

    def set_pods_aside(self, owner_of: Callable[[Document], Optional[WorkloadKey]]) -> Snapshot:
        """Return a copy in which the pods that have an owner appear only in `replaced`."""
        copy = self.copy()
        others = copy._objects["Pod"] = []
        for pod in self.of("Pod"):
            owner = owner_of(pod)
            (copy.replaced.setdefault(owner, []) if owner else others).append(pod)
        return copy


def namespaced_name(document: Document) -> tuple[str, str]:
    """Return the namespace, which defaults to `default`, and the name of an object."""
    metadata = mapping(document.get("metadata"))
    return text(metadata.get("namespace")) or "default", text(metadata.get("name"))


def in_namespace(document: Document, namespace: str) -> Document:
    """Return a manifest with the namespace that it gets if it names none."""
    metadata = mapping(document.get("metadata"))
    return document if metadata.get("namespace") else {**document, "metadata": {**metadata, "namespace": namespace}}
