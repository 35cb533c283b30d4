# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Create the pods of a workload like its controller (pkg/controller). Numbers replace random name suffixes."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any, NamedTuple

from ...api.objects import NO_EXECUTE, NO_SCHEDULE, int_or_default, mapping, mappings, string_map, text
from ...api.operators import ROLLOUT, ROLLOUT_HASH
from ...api.selectors import EVERYTHING, Selector, selector_from_labels
from ...api.workloads import PodTemplateRef
from ..cluster.cache import Cluster
from ..cluster.node_set import node_names
from ..cluster.pod import Pod, PodInfo
from ..cluster.snapshot import Document, namespaced_name
from ..cluster.terms import REQUIRED, affinity_of, pod_selector
from ..framework import CycleState, Profile
from .admission import Admission

DAEMON_TOLERATIONS = (
    ("node.kubernetes.io/not-ready", NO_EXECUTE),
    ("node.kubernetes.io/unreachable", NO_EXECUTE),
    ("node.kubernetes.io/disk-pressure", NO_SCHEDULE),
    ("node.kubernetes.io/memory-pressure", NO_SCHEDULE),
    ("node.kubernetes.io/pid-pressure", NO_SCHEDULE),
    ("node.kubernetes.io/unschedulable", NO_SCHEDULE),
)
HOST_NETWORK_TOLERATIONS = (*DAEMON_TOLERATIONS, ("node.kubernetes.io/network-unavailable", NO_SCHEDULE))
POD_TEMPLATE_HASH = "pod-template-hash"
REVISION_LABELS = {
    "DaemonSet": ("controller-revision-hash",),
    "Deployment": (POD_TEMPLATE_HASH,),
    ROLLOUT: (ROLLOUT_HASH,),
    "StatefulSet": ("controller-revision-hash",),
}
NEW_REVISION, OLD_REVISION = "new", "old"  # in place of the hashes, which are not known in advance


class Replica(NamedTuple):
    """One pod of a workload."""

    pod: Pod
    number: int = 0
    missing: Sequence[str] = ()  # the classes that it names but the snapshot lacks
    claims: Sequence[Document] = ()  # created together with the pod
    daemon_node: str = ""


def create_replicas(
    template: PodTemplateRef, admission: Admission, cluster: Cluster, revision: str
) -> Iterator[Replica]:
    """Yield the admitted pods in the order of creation. A template with zero replicas yields one."""
    spec, answer = admission.injection.spec_of(template), admission.injection.answer_for(template)
    spec = with_daemon_tolerations(spec) if template.kind == "DaemonSet" else spec
    spec, missing = admission.admit(spec, template.namespace)
    labels = string_map(template.metadata.get("labels"))
    labels = {
        **labels,
        **(answer.labels if answer else {}),
        **dict.fromkeys(REVISION_LABELS.get(template.kind, ()), revision),
    }
    status = template.owner.get("status") if template.is_pod else None
    pod_info = PodInfo(
        template.namespace, labels, spec, cluster.gates, status, _controller_selector(template, revision)
    )
    if template.kind == "DaemonSet":
        # The controller selects the nodes before admission changes a pod.
        stored = replace(pod_info, spec=with_daemon_tolerations(answer.stored_spec(template.spec))) if answer else None
        for number, node in enumerate(_daemon_nodes(stored or pod_info, cluster)):
            pinned = replace(pod_info, spec=on_node(spec, node, keeps_terms=answer is not None))
            yield Replica(Pod(f"{template.name}-{node}", pinned), number, missing, daemon_node=node)
        return
    prefix = f"{template.name}-{template.role.name}" if template.role else template.name
    for number in range(1 if template.is_pod else max(1, template.replicas or 0)):
        if template.kind == "StatefulSet":
            pod, claims = _stateful_pod(template, pod_info, number)
        else:
            pod, claims = Pod(template.name if template.is_pod else f"{prefix}-{number}", pod_info), []
        pod, ephemeral_claims = _with_ephemeral_claims(pod)
        yield Replica(pod, number, missing, ephemeral_claims + claims)


def _controller_selector(template: PodTemplateRef, revision: str) -> Selector:
    """Return the selector for the default spread constraints (plugins/helper/spread.go)."""
    if template.kind not in ("Deployment", "ReplicaSet", "ReplicationController", "StatefulSet"):
        return EVERYTHING
    value = mapping(template.owner.get("spec")).get("selector")
    selector = pod_selector({"matchLabels": value} if template.kind == "ReplicationController" else value)
    if selector is not None and template.kind == "Deployment":  # its ReplicaSet selects only one revision
        selector += selector_from_labels({POD_TEMPLATE_HASH: revision})
    return selector or EVERYTHING


def _stateful_pod(template: PodTemplateRef, pod_info: PodInfo, number: int) -> tuple[Pod, list[Document]]:
    """Return a pod of a StatefulSet, and its claims. A claim template replaces a volume of the same name."""
    spec = mapping(template.owner.get("spec"))
    ordinal = int_or_default(mapping(spec.get("ordinals")).get("start")) + number
    name = f"{template.name}-{ordinal}"
    identity = {"statefulset.kubernetes.io/pod-name": name, "apps.kubernetes.io/pod-index": str(ordinal)}
    templates = {namespaced_name(entry)[1]: entry for entry in mappings(spec.get("volumeClaimTemplates"))}
    volumes = [entry for entry in mappings(pod_info.spec.get("volumes")) if text(entry.get("name")) not in templates]
    volumes += [{"name": volume, "persistentVolumeClaim": {"claimName": f"{volume}-{name}"}} for volume in templates]
    claims = [claim_from_template(entry, template.namespace, f"{volume}-{name}") for volume, entry in templates.items()]
    pod_info = replace(pod_info, labels={**pod_info.labels, **identity}, spec={**pod_info.spec, "volumes": volumes})
    return Pod(name, pod_info), claims


def _with_ephemeral_claims(pod: Pod) -> tuple[Pod, list[Document]]:
    """Return the pod with a claim in place of each generic ephemeral volume, and these claims."""
    volumes, claims = list(mappings(pod.pod_info.spec.get("volumes"))), []
    for index, volume in enumerate(volumes):
        if isinstance(volume.get("ephemeral"), dict):
            name = f"{pod.name}-{text(volume.get('name'))}"
            volumes[index] = {"name": volume.get("name"), "persistentVolumeClaim": {"claimName": name}}
            claims.append(
                claim_from_template(mapping(volume["ephemeral"].get("volumeClaimTemplate")), pod.namespace, name)
            )
    if claims:
        pod = Pod(pod.name, replace(pod.pod_info, spec={**pod.pod_info.spec, "volumes": volumes}))
    return pod, claims


def claim_from_template(template: Document, namespace: str, name: str) -> Document:
    """Return the PersistentVolumeClaim that a controller creates from a template."""
    return {**template, "metadata": {**mapping(template.get("metadata")), "namespace": namespace, "name": name}}


def with_daemon_tolerations(spec: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return the pod spec with the tolerations that the DaemonSet controller adds."""
    taints = HOST_NETWORK_TOLERATIONS if spec.get("hostNetwork") is True else DAEMON_TOLERATIONS
    added = [{"key": key, "operator": "Exists", "effect": effect} for key, effect in taints]
    return {**spec, "tolerations": [*mappings(spec.get("tolerations")), *added]}


def _daemon_nodes(pod_info: PodInfo, cluster: Cluster) -> list[str]:
    """Return the nodes for which the controller creates a pod (NodeShouldRunDaemonPod)."""
    cycle = CycleState(pod_info, cluster, Profile())
    nodes = cluster.with_names([pod_info.node_name]) if pod_info.node_name else cluster.all_nodes
    return node_names(nodes & cycle.selected_nodes & ~cycle.untolerated_nodes, cluster.names)


def on_node(spec: Mapping[str, Any], node: str, keeps_terms: bool = False) -> Mapping[str, Any]:
    """Replace the required node affinity with the node's name (ReplaceDaemonSetPodNodeNameNodeAffinity).

    With `keeps_terms`, the name is added to each term, because a webhook may have written that one.
    """
    node_affinity = affinity_of(spec, "nodeAffinity")
    kept = list(mappings(mapping(node_affinity.get(REQUIRED)).get("nodeSelectorTerms"))) if keeps_terms else []
    name = {"matchFields": [{"key": "metadata.name", "operator": "In", "values": [node]}]}
    node_affinity = {**node_affinity, REQUIRED: {"nodeSelectorTerms": [{**term, **name} for term in kept or [{}]]}}
    return {**spec, "affinity": {**mapping(spec.get("affinity")), "nodeAffinity": node_affinity}}
