# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A node that a user adds to a snapshot has no pods yet, but each DaemonSet will start one there."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from contextlib import suppress
from itertools import chain

from ...api.objects import Object, field_at, mapping, text
from ...api.versions import FeatureGates
from ...api.workloads import WorkloadKey
from ..cluster.cache import Cluster
from ..cluster.loader import pod_error
from ..cluster.node import parse_node
from ..cluster.node_set import NodeSet, node_names
from ..cluster.owners import owners_of
from ..cluster.pod import PodInfo, is_terminal
from ..cluster.snapshot import Snapshot, in_namespace, namespaced_name
from ..framework import CycleState, Profile
from ..results.admission import Admission
from ..results.replicas import with_daemon_tolerations
from .new_nodes import moved


def with_daemon_pods(snapshot: Snapshot, gates: FeatureGates, manifests: Iterable[Object], namespace: str) -> Snapshot:
    """Return the snapshot with the pods of its DaemonSets on each empty node. The `manifests` start their own."""
    pods = list(chain(snapshot.of("Pod"), *snapshot.replaced.values()))
    empty = snapshot.by_name("Node").keys() - {text(mapping(pod.get("spec")).get("nodeName")) for pod in pods}
    if not empty:
        return snapshot
    running: dict[WorkloadKey, list[Object]] = {}
    for pod in pods:
        owner = next(owners_of(pod), None)
        if owner and owner[0] == "DaemonSet" and field_at(pod, "spec.nodeName") and not is_terminal(pod):
            running.setdefault(owner, []).append(pod)
    stored = {("DaemonSet", *namespaced_name(each)): each for each in snapshot.of("DaemonSet")}
    released = {namespaced_name(in_namespace(each, namespace)) for each in manifests if each["kind"] == "DaemonSet"}
    keys = [key for key in {**stored, **running} if key[1:] not in released]
    if not keys:
        return snapshot
    cluster = Cluster(list(map(parse_node, snapshot.by_name("Node").values())), (), Snapshot(()), gates)
    planned, admission = cluster.with_names(empty) & ~cluster.unreachable, Admission(snapshot, gates)
    added: list[Object] = []
    for key in keys:
        # The API server has stored no template that cannot be read.
        with suppress(ArithmeticError, AttributeError, LookupError, TypeError, ValueError):
            template = mapping(field_at(stored.get(key), "spec.template"))
            added += _new_pods(cluster, planned, admission, key, template, running.get(key, []))
    return snapshot.with_objects(added) if added else snapshot


def _new_pods(
    cluster: Cluster, planned: NodeSet, admission: Admission, key: WorkloadKey, template: Object, running: list[Object]
) -> Iterator[Object]:
    """A running pod shows what admission adds. Only the template has the node affinity, which a pod has lost."""
    kind, namespace, name = key
    declared = with_daemon_tolerations(mapping(template.get("spec")))
    spec = running[0]["spec"] if running else admission.admit(declared, namespace)[0]
    spec = {**spec, "affinity": declared.get("affinity"), "nodeName": ""}
    cycle = CycleState(PodInfo(namespace, {}, spec, cluster.gates), cluster, Profile())
    nodes = cycle.selected_nodes & ~cycle.untolerated_nodes
    if not template and nodes & ~planned & ~cluster.with_names(pod["spec"]["nodeName"] for pod in running):
        return  # It omits some nodes for a reason that is not known.
    metadata = {
        "name": name,
        "namespace": namespace,
        "labels": mapping(field_at(running[0] if running else template, "metadata.labels")),
        "ownerReferences": [{"apiVersion": "apps/v1", "kind": kind, "name": name, "controller": True}],
    }
    model = {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec}
    if not pod_error(model, cluster.gates):
        yield from (moved(model, node) for node in node_names(nodes & planned, cluster.names))
