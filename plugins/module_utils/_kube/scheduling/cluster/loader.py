# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Build a cluster from a snapshot."""

from __future__ import annotations

import gc
from collections.abc import Iterable, Iterator
from itertools import chain

from ...._base.errors import InputError, Problem
from ...api.objects import field_at, mapping, string_map, text
from ...api.versions import FeatureGates
from ...resources.defaulting import default_pod_spec
from ...resources.requests import resize_status
from ...validation.field import ErrorList
from ...validation.schema.check import schema_errors
from .cache import Cluster
from .node import parse_node
from .pod import Pod, PodInfo, is_terminal, unready_reason
from .snapshot import Document, Snapshot, namespaced_name


def load_cluster(snapshot: Snapshot, gates: FeatureGates) -> Cluster:
    """Return the nodes with their pods. Raise InputError for no nodes, ambiguous node names and malformed objects."""
    nodes = [parse_node(document) for document in snapshot.of("Node")]
    problems = [] if nodes else [Problem("snapshot", "no nodes", "at least one object of kind Node")]
    seen: set[str] = set()
    for position, node in enumerate(nodes, start=1):
        if not node.name or node.name in seen:
            found = f"duplicate name {node.name}" if node.name else "no name"
            problems.append(Problem(f"snapshot: Node {position}", found, "a unique metadata.name"))
        seen.add(node.name)
    problems += _label_problems(snapshot)
    # The indexes create no garbage, and searching them for cycles would double the time.
    gc_was_enabled = gc.isenabled()
    gc.disable()
    try:
        pods = list(_pods(snapshot.of("Pod"), gates, problems))
        replaced = {key: list(_pods(own, gates, problems)) for key, own in snapshot.replaced.items()}
        if problems:
            raise InputError(problems)
        cluster = Cluster(nodes, pods, snapshot, gates)
        for key, own in replaced.items():
            placed = [(pod, cluster.number[pod.node_name]) for pod in own if pod.node_name in cluster.number]
            cluster.replaced[key] = [(pod, number) for pod, number in placed if not pod.terminating]
            on_dead_nodes = [(pod, number) for pod, number in placed if cluster.unreachable >> number & 1]
            cluster.unstoppable[key] = [(pod, number) for pod, number in on_dead_nodes if pod.terminating]
        cluster.unlisted_resources = _unlisted_resources(cluster)
        if cluster.quotas.accounts:
            _open_quotas(cluster, chain(pods, *replaced.values()))
        return cluster
    finally:
        if gc_was_enabled:
            gc.enable()


def _open_quotas(cluster: Cluster, assigned: Iterable[Pod]) -> None:
    """A Pending pod has its share. A release creates its own Pending pods again, and reports a malformed one."""
    snapshot = cluster.snapshot
    pending = list(_pods(snapshot.of("Pod"), cluster.gates, [], assigned=False))
    of_release = _pods(chain(*snapshot.replaced.values()), cluster.gates, [], assigned=False)
    cluster.quotas.open(chain(assigned, pending, of_release))
    for pod in pending:
        if not pod.terminating:
            cluster.quotas.reserve((pod.namespace, pod.name), pod.pod_info)


def _unlisted_resources(cluster: Cluster) -> set[str]:
    """Only a pod in the phase Running shows that a scheduler and a kubelet have accepted its requests."""
    unlisted = {
        (pod.namespace, pod.name): names
        for pod, number in chain(cluster.pods, *cluster.replaced.values())
        if (names := pod.pod_info.requests.keys() - cluster.nodes[number].allocatable.keys())
    }
    documents = chain(cluster.snapshot.of("Pod"), *cluster.snapshot.replaced.values()) if unlisted else ()
    running = (namespaced_name(pod) for pod in documents if field_at(pod, "status.phase") == "Running")
    return {name for key in running for name in unlisted.get(key, ())}


def _label_problems(snapshot: Snapshot) -> Iterator[Problem]:
    """People write nodes by hand, and a label that is no string would match nothing."""
    for document in snapshot.of("Node"):
        labels, errors = field_at(document, "metadata.labels"), ErrorList()
        if labels and labels != string_map(labels):
            schema_errors({"metadata": {"labels": labels}}, "Node", errors)
        for error in errors:
            yield Problem(f"snapshot: Node {namespaced_name(document)[1]}", error.text, "labels with string values")


def unassigned_pods(snapshot: Snapshot, gates: FeatureGates) -> list[Pod]:
    """Return the pods that wait for a node. Raise InputError for malformed pods."""
    problems: list[Problem] = []
    pods = [pod for pod in _pods(snapshot.of("Pod"), gates, problems, assigned=False) if not pod.terminating]
    if problems:
        raise InputError(problems)
    return pods


def pod_error(document: Document, gates: FeatureGates) -> str:
    """Return why a cluster cannot have this pod, or ""."""
    problems: list[Problem] = []
    list(_pods([document], gates, problems, assigned=bool(text(mapping(document.get("spec")).get("nodeName")))))
    return problems[0].found if problems else ""


def _pods(
    documents: Iterable[Document], gates: FeatureGates, problems: list[Problem], assigned: bool = True
) -> Iterator[Pod]:
    shared: dict[str, PodInfo] = {}
    for document in documents:
        if bool(text(mapping(document.get("spec")).get("nodeName"))) != assigned or is_terminal(document):
            continue
        try:
            yield _parse_pod(document, gates, shared)
        except (ArithmeticError, AttributeError, LookupError, TypeError, ValueError) as error:
            place = "snapshot: Pod {}/{}".format(*namespaced_name(document))
            errors = ErrorList()
            schema_errors(document, "Pod", errors)
            found = "; ".join(field_error.text for field_error in errors) or str(error)
            problems.append(Problem(place, found, "a pod as the API server returns it"))


def _parse_pod(document: Document, gates: FeatureGates, shared: dict[str, PodInfo]) -> Pod:
    """Parse a pod. Pods that differ only in name and node share one PodInfo."""
    metadata, status = mapping(document.get("metadata")), mapping(document.get("status"))
    namespace, name = namespaced_name(document)
    labels, spec = string_map(metadata.get("labels")), dict(document["spec"])
    node_name = spec.pop("nodeName", "")  # a controller recreates the pod without it
    resize = resize_status(status) if gates.enabled("InPlacePodVerticalScaling") else {}
    key = repr((namespace, labels, spec, resize))
    if key not in shared:
        pod_info = PodInfo(namespace, labels, default_pod_spec(spec, gates), gates, resize)
        _names = "".join(pod_info.requests)  # An invalid name or quantity raises here, where the caller knows the pod.
        shared[key] = pod_info
    terminating = metadata.get("deletionTimestamp") is not None
    pod = Pod(name, shared[key], node_name, terminating, start_time=str(status.get("startTime") or ""))
    pod.ready = not unready_reason(document)
    return pod
