# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The kinds of a cluster without which the checks of a release can miss an error."""

from __future__ import annotations

from collections.abc import Iterator

from ....module_utils._kube.api.objects import field_at, mappings
from ....module_utils._kube.api.workloads import SCALABLE_KINDS, PodTemplateRef
from ....module_utils._kube.results.gate import GateResult
from ....module_utils._kube.results.workload import subject_of
from ....module_utils._kube.validation.custom.catalog import CRD
from ....module_utils._kube.validation.objects.served_apis import BUILT_IN_KINDS
from ..request.request import Request

_CONTROLLERS = ("DaemonSet", "Deployment", "Job", "ReplicaSet", "StatefulSet")
_DEVICES = ("DeviceClass", "ResourceClaim", "ResourceClaimTemplate", "ResourceSlice")
_VOLUMES = ("PersistentVolume", "PersistentVolumeClaim", "StorageClass")
_PARTNERS = {
    "ClusterRoleBinding": ("ClusterRole",),
    "Deployment": ("ReplicaSet",),
    "HTTPRoute": ("Gateway", "ReferenceGrant", "Service"),
    "HorizontalPodAutoscaler": ("Deployment", "StatefulSet"),
    "Ingress": ("IngressClass", "Service"),
    "PersistentVolumeClaim": _VOLUMES,
    "RoleBinding": ("ClusterRole", "Role"),
}


def with_forbidden_kinds(result: GateResult, request: Request) -> GateResult:
    """Return the result with the kinds that its checks need, and that the user may not list."""
    forbidden = request.snapshot.forbidden
    return result._replace(forbidden=sorted(forbidden.intersection(_needed(result, request)))) if forbidden else result


def _needed(result: GateResult, request: Request) -> Iterator[str]:
    for subject in (subject_of(each, result.namespace) for each in result.documents):
        yield from (subject.kind, "ValidatingAdmissionPolicy", "ValidatingAdmissionPolicyBinding")
        yield from _PARTNERS.get(subject.kind, ())
        if subject.namespace:
            yield from ("Namespace", "ResourceQuota")
        if subject.kind not in BUILT_IN_KINDS:
            yield CRD
    for workload in result.workloads:
        yield from _for_pods(workload.template)
    if request.options.drain or result.survival:
        yield from (*_CONTROLLERS, *_VOLUMES)
    if request.options.drain or request.options.asks_for_capacity:
        yield "PodDisruptionBudget"
    if request.options.drain_remove or request.options.asks_for_capacity:
        yield "HorizontalPodAutoscaler"


def _for_pods(template: PodTemplateRef) -> Iterator[str]:
    spec = template.spec
    yield from ("LimitRange", "PriorityClass")
    if template.kind in SCALABLE_KINDS:
        yield "HorizontalPodAutoscaler"
    if spec.get("serviceAccountName") or spec.get("serviceAccount"):
        yield "ServiceAccount"
    if spec.get("runtimeClassName"):
        yield "RuntimeClass"
    if spec.get("resourceClaims"):
        yield from _DEVICES
    sources = {name for volume in mappings(spec.get("volumes")) for name in volume}
    if sources & {"csi", "ephemeral", "persistentVolumeClaim"} or field_at(template.owner, "spec.volumeClaimTemplates"):
        yield from (*_VOLUMES, "CSIDriver", "CSINode", "CSIStorageCapacity")
