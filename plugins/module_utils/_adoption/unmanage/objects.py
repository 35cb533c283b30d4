# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The objects, labels and annotations that the collection leaves in a cluster."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import NamedTuple

from ..._drain.drain import CORDON_ANNOTATION, HOOK_ANNOTATION
from ..._kube.api.snapshot_fields import MOVE_ANNOTATION
from ..._system_pods.dns import Object, is_managed_daemon_set

_PREFIX, _DOMAIN = "quorum-kube", "quorum.kube"
_MANAGED_BY = "app.kubernetes.io/managed-by"
_RECORD_KINDS = ("ClusterRole", "ClusterRoleBinding", "ConfigMap", "Secret")
_UNFINISHED = (CORDON_ANNOTATION, HOOK_ANNOTATION, MOVE_ANNOTATION)


class Removal(NamedTuple):
    """An object to delete; or, if it has `labels` or `annotations`, only these keys of it."""

    kind: str
    name: str
    labels: tuple[str, ...] = ()
    annotations: tuple[str, ...] = ()

    @property
    def is_deletion(self) -> bool:
        """Whether the whole object goes."""
        return not (self.labels or self.annotations)

    def __str__(self) -> str:
        if self.is_deletion:
            return f"delete {self.kind} {self.name}"
        return f"remove {', '.join(self.labels + self.annotations)} from {self.kind} {self.name}"


def removals(objects: Iterable[Object]) -> Iterator[Removal]:
    """Yield what is the collection's. The labels of nodes, the add-ons and metrics-server stay, as the user's."""
    for item in objects:
        kind, metadata = item["kind"], item["metadata"]
        name, labels = metadata["name"], metadata.get("labels") or {}
        if name.startswith(_PREFIX) and (kind in _RECORD_KINDS or "AdmissionPolicy" in kind):
            yield Removal(kind, name)
        elif not is_dns_daemon_set(item):
            own_labels = [key for key in labels if _is_own(key) or (key, labels[key]) == (_MANAGED_BY, _DOMAIN)]
            annotations = tuple(filter(_is_own, metadata.get("annotations") or {}))
            # A pod can select any label of a node.
            removal = Removal(kind, name, () if kind == "Node" else tuple(own_labels), annotations)
            if not removal.is_deletion:
                yield removal


def _is_own(key: str) -> bool:
    """A waiver for the gate is part of the user's manifest."""
    domain, _slash, name = key.partition("/")
    return f".{domain}".endswith(f".{_DOMAIN}") and name != "waive"


def is_dns_daemon_set(item: Object) -> bool:
    """Return whether this is the DaemonSet that has taken the place of the Deployment of CoreDNS."""
    return (item["kind"], item["metadata"]["name"]) == ("DaemonSet", "coredns") and is_managed_daemon_set(item)


def unfinished_nodes(objects: Iterable[Object]) -> list[str]:
    """Return the nodes that an interrupted playbook has cordoned, or for which it owes a hook."""
    nodes = (item["metadata"] for item in objects if item["kind"] == "Node")
    return [node["name"] for node in nodes if any(key in (node.get("annotations") or {}) for key in _UNFINISHED)]
