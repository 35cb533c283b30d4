# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fields that older Kubernetes versions do not have, except in a status (from `make new-version`)."""

from __future__ import annotations

# Columns: first minor version, fields.
_TABLE = """
29 LifecycleHandler.sleep PersistentVolumeClaimSpec.volumeAttributesClassName
29 PersistentVolumeSpec.volumeAttributesClassName PodAffinityTerm.matchLabelKeys PodAffinityTerm.mismatchLabelKeys
29 VolumeProjection.clusterTrustBundle
30 JobSpec.managedBy JobSpec.successPolicy PodSecurityContext.appArmorProfile SecurityContext.appArmorProfile
30 ServiceSpec.trafficDistribution VolumeMount.recursiveReadOnly
31 LeaseSpec.preferredHolder LeaseSpec.strategy PodResourceClaim.resourceClaimName
31 PodResourceClaim.resourceClaimTemplateName PodSecurityContext.supplementalGroupsPolicy ResourceClaim.request
31 Volume.image
32 PodSecurityContext.seLinuxChangePolicy PodSpec.resources
33 CSIDriverSpec.nodeAllocatableUpdatePeriodSeconds EndpointHints.forNodes HPAScalingRules.tolerance
33 Lifecycle.stopSignal
34 Container.restartPolicyRules EnvVarSource.fileKeyRef EphemeralContainer.restartPolicyRules PodSpec.hostnameOverride
34 VolumeProjection.podCertificate
35 CSIDriverSpec.serviceAccountTokenInSecrets PodCertificateProjection.userAnnotations
36 CSIDriverSpec.preventPodSchedulingIfMissing PodSpec.schedulingGroup
37 CSINode.status ClusterTrustBundleProjection.user ConfigMapVolumeSource.defaultUser
37 DeviceSubRequest.derivedAttributes DownwardAPIVolumeFile.user DownwardAPIVolumeSource.defaultUser
37 EmptyDirVolumeSource.mode ExactDeviceRequest.derivedAttributes GRPCAction.mode HTTPGetAction.protocol
37 JobSpec.scheduling KeyToPath.user NodeSpec.podPreemptionPolicy PodCertificateProjection.user
37 PodSpec.evictionResponders ProjectedVolumeSource.defaultUser SecretVolumeSource.defaultUser
37 ServiceAccountTokenProjection.user VolumeMount.bindMountOptions
38 CSINodeSpec.driverRegistrations Container.hostCgroupNamespace DeploymentSpec.scheduling
38 DeviceClassSpec.extendedResourceRequest DeviceTaintSelector.all EphemeralContainer.hostCgroupNamespace
38 PodFailurePolicyRule.name PodSpec.podNetwork SeccompProfile.oci SecurityContext.cgroupOptions
"""
ADDED_IN = {field: int(minor) for minor, *fields in map(str.split, _TABLE.strip().splitlines()) for field in fields}
