# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A node as the scheduler sees it."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, NamedTuple, Optional

from ...api.objects import Taint, int_or_default, items, mapping, mappings, string_map, text
from ...api.quantity import QuantityError, parse_quantity
from ...kubelet.admission import Kubelet
from ...resources.resource_names import is_native

CONTROL_PLANE_KEYS = ("node-role.kubernetes.io/control-plane", "node-role.kubernetes.io/master")
"""The key of kubeadm's control plane label and taint, and its key before 1.25 (KEP-2067)."""
_STATE_TAINTS = (
    "DeletionCandidateOfClusterAutoscaler",
    "ToBeDeletedByClusterAutoscaler",
    "karpenter.sh/disrupt",
    "karpenter.sh/unregistered",
    "node.cloudprovider.kubernetes.io/",
    "node.kubernetes.io/",
)


class NodeInfo(NamedTuple):
    """The fields of a Node that affect scheduling."""

    name: str
    labels: Mapping[str, str]
    taints: tuple[Taint, ...]
    unschedulable: bool
    allocatable: Mapping[str, int]
    images: Mapping[str, int]  # sizes in bytes
    features: Optional[frozenset[str]]
    kubelet: Kubelet


def is_state_taint(key: str) -> bool:
    """Return whether a controller sets a taint while the node starts, is unhealthy or is being removed."""
    return key.startswith(_STATE_TAINTS) or key.endswith("/agent-not-ready")


def parse_amounts(resources: object) -> dict[str, int]:
    """Return the valid quantities of a resource list: cpu in millicores, the rest in units (Resource.Add)."""
    amounts = {}
    for name, value in mapping(resources).items():
        try:
            quantity = parse_quantity(value)
        except QuantityError:
            continue
        amounts[name] = quantity.milli_value() if name == "cpu" else quantity.value()
    return amounts


def failed_devices(document: Mapping[str, Any]) -> dict[str, tuple[int, int]]:
    """Return the allocatable number and the capacity of each extended resource of which a Node offers only a part.

    The kubelet leaves unhealthy devices out of `allocatable` (pkg/kubelet/cm/devicemanager GetCapacity).
    """
    status = mapping(document.get("status"))
    capacity = parse_amounts(
        {name: n for name, n in mapping(status.get("capacity")).items() if not is_native(str(name))}
    )
    allocatable = parse_amounts(status.get("allocatable")) if capacity else {}
    return {name: (allocatable[name], most) for name, most in capacity.items() if allocatable.get(name, most) < most}


def parse_node(document: Mapping[str, Any]) -> NodeInfo:
    """Parse a Node. `allocatable` defaults to `capacity` (pkg/apis/core/v1/defaults.go)."""
    metadata, spec, status = (mapping(document.get(part)) for part in ("metadata", "spec", "status"))
    allocatable, features = status.get("allocatable"), status.get("declaredFeatures")
    return NodeInfo(
        name=text(metadata.get("name")),
        labels=string_map(metadata.get("labels")),
        taints=tuple(
            Taint(text(taint.get("key")), text(taint.get("value")), text(taint.get("effect")))
            for taint in mappings(spec.get("taints"))
        ),
        unschedulable=spec.get("unschedulable") is True,
        allocatable=parse_amounts(status.get("capacity") if allocatable is None else allocatable),
        images={
            text(name): int_or_default(image.get("sizeBytes"))
            for image in mappings(status.get("images"))
            for name in items(image.get("names"))
        },
        features=None if features is None else frozenset(map(text, items(features))),
        kubelet=Kubelet.from_node(document),
    )
