# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""HorizontalPodAutoscalers and their bounds (Kubernetes pkg/apis/autoscaling/v2/defaults.go, 1.28 - 1.38)."""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple, Optional

from ...api.objects import int_or_default
from ...api.operators import KEDA
from ...api.workloads import WorkloadKey
from ...scheduling.cluster.updates import scale_target, scaled_object_target
from ..framework.context import CheckContext
from ..framework.objects import InputObject, Workload


class Autoscaler(NamedTuple):
    """A HorizontalPodAutoscaler of the manifests."""

    obj: InputObject
    minimum: int
    maximum: int
    target: WorkloadKey


class Maximum(NamedTuple):
    """A HorizontalPodAutoscaler or ScaledObject, the field of its spec that has its maximum, and that number."""

    obj: InputObject
    field: str
    pods: int


def autoscalers(context: CheckContext) -> Iterator[Autoscaler]:
    """Yield the autoscalers of the manifests."""
    for obj in context.of_kind("HorizontalPodAutoscaler", "autoscaling"):
        minimum, maximum = int_or_default(obj.spec.get("minReplicas"), 1), int_or_default(obj.spec.get("maxReplicas"))
        yield Autoscaler(obj, minimum, maximum, scale_target(obj.value, obj.namespace))


def autoscalers_by_target(context: CheckContext) -> dict[WorkloadKey, Autoscaler]:
    """Return the last autoscaler of each workload."""
    return {autoscaler.target: autoscaler for autoscaler in autoscalers(context)}


def scaled_objects(context: CheckContext) -> Iterator[tuple[InputObject, WorkloadKey]]:
    """Yield KEDA's ScaledObjects with their targets. KEDA creates a HorizontalPodAutoscaler for each."""
    for obj in context.of_kind("ScaledObject", KEDA):
        yield obj, scaled_object_target(obj.value, obj.namespace)


def maxima_by_target(context: CheckContext) -> dict[WorkloadKey, Maximum]:
    """Return the most pods that the manifests let an autoscaler ask for, by workload."""
    maxima = {found.target: Maximum(found.obj, "maxReplicas", found.maximum) for found in autoscalers(context)}
    for obj, target in scaled_objects(context):
        if pods := int_or_default(obj.spec.get("maxReplicaCount")):
            maxima[target] = Maximum(obj, "maxReplicaCount", pods)
    return maxima


def custom_scale_targets(context: CheckContext) -> set[tuple[str, str]]:
    """Return the namespace and name of the workloads that a custom resource scales, within unknown bounds."""
    return {scale_target(obj.value, obj.namespace)[1:] for obj in context.objects if "." in obj.group}


def replica_range(workload: Workload, autoscaler: Optional[Autoscaler]) -> tuple[int, int]:
    """Return the minimum and maximum number of pods."""
    replicas = workload.replicas or 0
    if autoscaler is None:
        return replicas, replicas
    return min(replicas or autoscaler.minimum, autoscaler.minimum), max(replicas, autoscaler.maximum)
