# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A pod as the scheduler sees it."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import Any, Optional

from ...api.objects import (
    Disk,
    HostPort,
    NodeTerm,
    PodTerm,
    SpreadConstraint,
    Taint,
    Toleration,
    Volume,
    WeightedNodeTerm,
    WeightedPodTerm,
    field_at,
    int_or_default,
    items,
    mapping,
    mappings,
    string_map,
    text,
)
from ...api.selectors import EVERYTHING, Selector
from ...api.versions import FeatureGates
from ...resources.requests import effective_requests
from ...resources.resource_names import CPU, MEMORY, is_native
from .terms import PREFERRED, REQUIRED, affinity_of, node_terms, pod_term, preferred_node_terms, spread_constraint

AFFINITY, ANTI_AFFINITY = "podAffinity", "podAntiAffinity"
DEFAULT_REQUESTS = {CPU: 100, MEMORY: 200 << 20}  # for scoring only (pkg/scheduler/util/pod_resources.go)
# The fields that identify an in-tree disk, with their defaults.
DISK_FIELDS = {
    "gcePersistentDisk": {"pdName": ""},
    "awsElasticBlockStore": {"volumeID": ""},
    "iscsi": {"iqn": ""},
    "rbd": {"pool": "rbd", "image": ""},
}


@dataclass(eq=False)
class PodInfo:
    """The fields of a pod that affect scheduling, parsed on first use. Equal replicas share one instance."""

    namespace: str
    labels: Mapping[str, str]
    spec: Mapping[str, Any]
    gates: FeatureGates
    status: Optional[Mapping[str, Any]] = None
    controller_selector: Selector = EVERYTHING

    @cached_property
    def requests(self) -> dict[str, int]:
        return effective_requests(self.spec, self.status, self.gates)

    @property
    def devices(self) -> dict[str, int]:
        """The requests for extended resources, such as `nvidia.com/gpu`."""
        return {name: amount for name, amount in self.requests.items() if amount > 0 and not is_native(name)}

    @property
    def size(self) -> tuple[int, int, int]:
        """A key that sorts pods by their devices, then by CPU and memory."""
        return sum(self.devices.values()), self.requests.get(CPU, 0), self.requests.get(MEMORY, 0)

    @cached_property
    def non_zero_requests(self) -> dict[str, int]:
        """The requests that score an existing pod. Up to 1.37, pod-level requests suppress some defaults."""
        if self.gates.has("scores use pod level requests"):
            return effective_requests(self.spec, self.status, self.gates, missing=DEFAULT_REQUESTS)
        pod_level = mapping(mapping(self.spec.get("resources")).get("requests"))
        explicit = self.requests if pod_level and self.gates.enabled("PodLevelResources") else {}
        defaults = {name: amount for name, amount in DEFAULT_REQUESTS.items() if name not in explicit}
        return effective_requests(self.spec, self.status, self.gates, missing=defaults)  # PodInfo.CalculateResource

    @cached_property
    def incoming_requests(self) -> dict[str, int]:
        """The requests that score the incoming pod. Up to 1.37, NodeResourcesFit ignores its pod-level requests."""
        if self.gates.has("scores use pod level requests"):
            return self.non_zero_requests
        return effective_requests(self.spec, self.status, self.gates, use_pod_level=False, missing=DEFAULT_REQUESTS)

    @cached_property
    def node_selector(self) -> dict[str, str]:
        return string_map(self.spec.get("nodeSelector"))

    @cached_property
    def required_nodes(self) -> Optional[tuple[NodeTerm, ...]]:
        return node_terms(affinity_of(self.spec, "nodeAffinity").get(REQUIRED))

    @cached_property
    def preferred_nodes(self) -> tuple[WeightedNodeTerm, ...]:
        return preferred_node_terms(affinity_of(self.spec, "nodeAffinity").get(PREFERRED))

    @cached_property
    def tolerations(self) -> tuple[Toleration, ...]:
        entries = mappings(self.spec.get("tolerations"))
        return tuple(Toleration(*[text(entry.get(field)) for field in Toleration._fields]) for entry in entries)

    def tolerates_forever(self, taint: Taint) -> bool:
        """Return whether a taint never evicts the pod. Only the first toleration counts (GetMatchingTolerations)."""
        comparisons = self.gates.enabled("TaintTolerationComparisonOperators")
        entries = zip(self.tolerations, mappings(self.spec.get("tolerations")))
        first = next((entry for toleration, entry in entries if toleration.tolerates(taint, comparisons)), None)
        return first is not None and first.get("tolerationSeconds") is None

    @cached_property
    def affinity(self) -> tuple[PodTerm, ...]:
        return tuple(map(self._term, mappings(affinity_of(self.spec, AFFINITY).get(REQUIRED))))

    @cached_property
    def anti_affinity(self) -> tuple[PodTerm, ...]:
        return tuple(map(self._term, mappings(affinity_of(self.spec, ANTI_AFFINITY).get(REQUIRED))))

    @cached_property
    def preferred_affinity(self) -> tuple[WeightedPodTerm, ...]:
        return tuple(map(self._weighted_term, mappings(affinity_of(self.spec, AFFINITY).get(PREFERRED))))

    @cached_property
    def preferred_anti_affinity(self) -> tuple[WeightedPodTerm, ...]:
        return tuple(map(self._weighted_term, mappings(affinity_of(self.spec, ANTI_AFFINITY).get(PREFERRED))))

    def _term(self, term: Mapping[str, Any]) -> PodTerm:
        return pod_term(term, self.namespace, self.labels if self.gates.enabled("MatchLabelKeysInPodAffinity") else {})

    def _weighted_term(self, entry: Mapping[str, Any]) -> WeightedPodTerm:
        return WeightedPodTerm(int_or_default(entry.get("weight")), self._term(mapping(entry.get("podAffinityTerm"))))

    @cached_property
    def spread(self) -> tuple[SpreadConstraint, ...]:
        labels = self.labels if self.gates.enabled("MatchLabelKeysInPodTopologySpread") else {}
        with_policies = self.gates.enabled("NodeInclusionPolicyInPodTopologySpread")
        entries = mappings(self.spec.get("topologySpreadConstraints"))
        return tuple(spread_constraint(entry, labels, with_policies) for entry in entries)

    @cached_property
    def ports(self) -> tuple[HostPort, ...]:
        """The distinct host ports. Those of sidecars count since 1.34."""
        init = mappings(self.spec.get("initContainers")) if self.gates.has("host ports of sidecars count") else ()
        sidecars = [container for container in init if container.get("restartPolicy") == "Always"]
        ports = []
        for container in (*sidecars, *mappings(self.spec.get("containers"))):
            for port in mappings(container.get("ports")):
                number = int_or_default(port.get("hostPort"))
                if not number and self.spec.get("hostNetwork") is True:
                    number = int_or_default(port.get("containerPort"))
                if number > 0:
                    ports.append(HostPort(text(port.get("protocol")) or "TCP", text(port.get("hostIP")), number))
        return tuple(dict.fromkeys(ports))

    @cached_property
    def volumes(self) -> tuple[Volume, ...]:
        return tuple(map(_parse_volume, mappings(self.spec.get("volumes"))))

    @cached_property
    def claim_names(self) -> list[str]:
        return [volume.claim for volume in self.volumes if volume.claim]

    @cached_property
    def priority(self) -> int:
        return int_or_default(self.spec.get("priority"))

    @cached_property
    def scheduling_gates(self) -> list[str]:
        return [text(gate.get("name")) for gate in mappings(self.spec.get("schedulingGates"))]

    @property
    def has_deferred_resize(self) -> bool:
        return any(each.get("reason") == "Deferred" for each in mappings(mapping(self.status).get("conditions")))

    @property
    def node_name(self) -> str:
        return text(self.spec.get("nodeName"))

    @property
    def scheduler_name(self) -> str:
        return text(self.spec.get("schedulerName")) or "default-scheduler"

    @property
    def images(self) -> list[str]:
        containers = [*mappings(self.spec.get("initContainers")), *mappings(self.spec.get("containers"))]
        return [text(container.get("image")) for container in containers]

    @cached_property
    def resource_claims(self) -> list[Mapping[str, Any]]:
        return list(mappings(self.spec.get("resourceClaims")))


class Pod:
    """One pod, compared by identity. `node_name` is its node in the snapshot."""

    __slots__ = ("name", "namespace", "node_name", "pod_info", "ready", "start_time", "terminating")

    def __init__(
        self, name: str, pod_info: PodInfo, node_name: str = "", terminating: bool = False, start_time: str = ""
    ) -> None:
        self.name = name
        self.namespace = pod_info.namespace
        self.pod_info = pod_info
        self.node_name = node_name
        self.terminating = terminating
        self.start_time = start_time
        self.ready = True

    def __str__(self) -> str:
        return f"{self.namespace}/{self.name}"


def is_terminal(document: Mapping[str, Any]) -> bool:
    """Return whether a pod has finished, and so uses no resources of its node."""
    return mapping(document.get("status")).get("phase") in ("Succeeded", "Failed")


def unready_reason(document: Mapping[str, Any]) -> str:
    """Return why a pod is not ready, such as `CrashLoopBackOff`. Return "" if it is ready, or has no status."""
    status = mapping(document.get("status"))
    conditions = {text(each.get("type")): each for each in mappings(status.get("conditions"))}
    ready = conditions.get("Ready", {}).get("status")
    if ready in ("True", True) or (ready is None and status.get("phase") != "Pending"):
        return ""
    containers = (*mappings(status.get("initContainerStatuses")), *mappings(status.get("containerStatuses")))
    reasons = [field_at(each, "state.waiting.reason") for each in containers]
    reasons += [conditions.get("PodScheduled", {}).get("reason"), status.get("phase")]
    return next(filter(None, map(text, reasons)), "Unknown")


def _parse_volume(volume: Mapping[str, Any]) -> Volume:
    name = text(volume.get("name"))
    if isinstance(volume.get("persistentVolumeClaim"), dict):
        return Volume(name, claim=text(volume["persistentVolumeClaim"].get("claimName")))
    if isinstance(volume.get("ephemeral"), dict):
        return Volume(name, ephemeral=True)
    if isinstance(volume.get("image"), dict):
        return Volume(name, image=text(volume["image"].get("reference")))
    for kind, fields in DISK_FIELDS.items():
        source = volume.get(kind)
        if isinstance(source, dict):
            identity = tuple(text(source.get(field)) or default for field, default in fields.items())
            monitors = frozenset(map(text, items(source.get("monitors"))))
            return Volume(name, disk=Disk(kind, identity, source.get("readOnly") is True, monitors))
    return Volume(name)
