# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fields that the API server drops without a message while their feature gate is off.

Upstream (1.28 - 1.38): `dropDisabledFields` in kubernetes `pkg/api/*/util.go` and `pkg/registry/*/*/strategy.go`.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import cache
from typing import Any

from ...api.objects import items, mapping
from ...api.versions import FeatureGates
from .added_fields import ADDED_IN
from .check import fields_of

# Columns: feature gate, fields.
_TABLE = """
AtomicWriteVolumeUserFields ClusterTrustBundleProjection.user ConfigMapVolumeSource.defaultUser KeyToPath.user
AtomicWriteVolumeUserFields DownwardAPIVolumeFile.user DownwardAPIVolumeSource.defaultUser PodCertificateProjection.user
AtomicWriteVolumeUserFields ProjectedVolumeSource.defaultUser SecretVolumeSource.defaultUser
AtomicWriteVolumeUserFields ServiceAccountTokenProjection.user
CSIControllerGetNodeInfo CSINodeSpec.driverRegistrations
CSIServiceAccountTokenSecrets CSIDriverSpec.serviceAccountTokenInSecrets
CgroupNamespacesSupport Container.hostCgroupNamespace EphemeralContainer.hostCgroupNamespace
CgroupOptions SecurityContext.cgroupOptions
ClusterTrustBundleProjection VolumeProjection.clusterTrustBundle
ContainerRestartRules Container.restartPolicyRules
ContainerStopSignals Lifecycle.stopSignal
CrossNamespaceVolumeDataSource TypedObjectReference.namespace
DRAAdminAccess ExactDeviceRequest.adminAccess
DRAConsumableCapacity DeviceSubRequest.capacity ExactDeviceRequest.capacity
DRADerivedAttributes DeviceSubRequest.derivedAttributes ExactDeviceRequest.derivedAttributes
DRADeviceTaints DeviceSubRequest.tolerations ExactDeviceRequest.tolerations
DRAExtendedResource DeviceClassSpec.extendedResourceName
DRAExtendedResourceCapacity DeviceClassSpec.extendedResourceRequest
DRAPrioritizedList DeviceRequest.firstAvailable
DynamicResourceAllocation PodSpec.resourceClaims ResourceRequirements.claims
EmptyDirVolumeMode EmptyDirVolumeSource.mode
EnvFiles EnvVarSource.fileKeyRef
EvictionRequestAPI PodSpec.evictionResponders
GRPCContainerProbeTLS GRPCAction.mode
GenericWorkload PodSpec.schedulingGroup
H2CContainerProbe HTTPGetAction.protocol
HPAConfigurableTolerance HPAScalingRules.tolerance
HostnameOverride PodSpec.hostnameOverride
ImageVolume Volume.image
InPlacePodVerticalScaling Container.resizePolicy
InPlacePodVerticalScalingSchedulerPreemption NodeSpec.podPreemptionPolicy
JobBackoffLimitPerIndex JobSpec.backoffLimitPerIndex JobSpec.maxFailedIndexes
JobManagedBy JobSpec.managedBy
JobPodReplacementPolicy JobSpec.podReplacementPolicy
JobSuccessPolicy JobSpec.successPolicy
MatchLabelKeysInPodAffinity PodAffinityTerm.matchLabelKeys PodAffinityTerm.mismatchLabelKeys
MatchLabelKeysInPodTopologySpread TopologySpreadConstraint.matchLabelKeys
MaxUnavailableStatefulSet RollingUpdateStatefulSetStrategy.maxUnavailable
MinDomainsInPodTopologySpread TopologySpreadConstraint.minDomains
MutableCSINodeAllocatableCount CSIDriverSpec.nodeAllocatableUpdatePeriodSeconds
NodeInclusionPolicyInPodTopologySpread TopologySpreadConstraint.nodeAffinityPolicy
NodeInclusionPolicyInPodTopologySpread TopologySpreadConstraint.nodeTaintsPolicy
PodCertificateRequest VolumeProjection.podCertificate
PodFailurePolicyName PodFailurePolicyRule.name
PodLevelResources PodSpec.resources
PodLifecycleSleepAction LifecycleHandler.sleep
PodSchedulingReadiness PodSpec.schedulingGates
ProcMountType SecurityContext.procMount
RecursiveReadOnlyMounts VolumeMount.recursiveReadOnly
SELinuxChangePolicy PodSecurityContext.seLinuxChangePolicy
ServiceTrafficDistribution ServiceSpec.trafficDistribution
StatefulSetAutoDeletePVC StatefulSetSpec.persistentVolumeClaimRetentionPolicy
StatefulSetStartOrdinal StatefulSetSpec.ordinals
SupplementalGroupsPolicy PodSecurityContext.supplementalGroupsPolicy
UserNamespacesSupport PodSpec.hostUsers
VolumeAttributesClass PersistentVolumeClaimSpec.volumeAttributesClassName PersistentVolumeSpec.volumeAttributesClassName
VolumeBindMountOptions VolumeMount.bindMountOptions
VolumeLimitScaling CSIDriverSpec.preventPodSchedulingIfMissing
WorkloadWithDeployment DeploymentSpec.scheduling
WorkloadWithJob JobSpec.scheduling
"""
GATED_BY = {field: gate for gate, *fields in map(str.split, _TABLE.strip().splitlines()) for field in fields}
# Nothing changes if these values are dropped.
_NEUTRAL = {
    "hostUsers": True,
    "procMount": "Default",
    "recursiveReadOnly": "Disabled",
    "supplementalGroupsPolicy": "Merge",
}


def disabled_fields(gates: FeatureGates) -> frozenset[str]:
    """Return each `Type.field` that the version has, but drops."""
    known = (field for field in GATED_BY if ADDED_IN.get(field, 0) <= gates.version.minor)
    return frozenset(field for field in known if not gates.enabled(GATED_BY[field]))


def dropped_fields(value: Any, type_code: str, disabled: frozenset[str], path: str = "") -> Iterator[tuple[str, str]]:
    """Yield the path and the feature gate of each of the `disabled` fields that a value sets."""
    if type_code[0] == "[":
        for index, item in enumerate(items(value)):
            yield from dropped_fields(item, type_code[1:], disabled, f"{path}[{index}]")
        return
    for name, code in _leading_to(type_code, disabled):
        if (field := mapping(value).get(name)) in (None, "", [], {}, _NEUTRAL.get(name)):
            continue
        child = f"{path}.{name}" if path else name
        if f"{type_code}.{name}" in disabled:
            yield child, GATED_BY[f"{type_code}.{name}"]
        else:
            yield from dropped_fields(field, code, disabled, child)


@cache
def _leading_to(type_name: str, disabled: frozenset[str]) -> tuple[tuple[str, str], ...]:
    """Return the fields of a struct that are disabled, or that contain a disabled one."""
    fields = fields_of(type_name).items() if type_name[0].isupper() else ()
    return tuple(
        (name, code)
        for name, code in fields
        if f"{type_name}.{name}" in disabled or (name != "status" and _leading_to(code.lstrip("["), disabled))
    )
