# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""API versions that Kubernetes no longer serves.

Upstream: `zz_generated.prerelease-lifecycle.go` of each group and version in k8s.io/api, apiextensions and
apiregistration (0.37.2); for older ones, the Deprecated API Migration Guide. `make new-version` adds rows.
"""

from __future__ import annotations

from ...api.versions import FeatureGates

# Columns: API version, first minor version without it, replacement (`-` for none), kinds.
_TABLE = """
extensions/v1beta1 16 apps/v1 DaemonSet Deployment ReplicaSet
extensions/v1beta1 16 networking.k8s.io/v1 NetworkPolicy
extensions/v1beta1 16 - PodSecurityPolicy
extensions/v1beta1 22 networking.k8s.io/v1 Ingress
apps/v1beta1 16 apps/v1 ControllerRevision Deployment StatefulSet
apps/v1beta2 16 apps/v1 ControllerRevision DaemonSet Deployment ReplicaSet StatefulSet
admissionregistration.k8s.io/v1beta1 22 admissionregistration.k8s.io/v1 MutatingWebhookConfiguration
admissionregistration.k8s.io/v1beta1 22 admissionregistration.k8s.io/v1 ValidatingWebhookConfiguration
admissionregistration.k8s.io/v1alpha1 32 admissionregistration.k8s.io/v1 ValidatingAdmissionPolicy
admissionregistration.k8s.io/v1alpha1 32 admissionregistration.k8s.io/v1 ValidatingAdmissionPolicyBinding
admissionregistration.k8s.io/v1beta1 34 admissionregistration.k8s.io/v1 ValidatingAdmissionPolicy
admissionregistration.k8s.io/v1beta1 34 admissionregistration.k8s.io/v1 ValidatingAdmissionPolicyBinding
apiextensions.k8s.io/v1beta1 22 apiextensions.k8s.io/v1 CustomResourceDefinition
apiregistration.k8s.io/v1beta1 22 apiregistration.k8s.io/v1 APIService
authentication.k8s.io/v1beta1 22 authentication.k8s.io/v1 TokenReview
authentication.k8s.io/v1alpha1 32 authentication.k8s.io/v1 SelfSubjectReview
authentication.k8s.io/v1beta1 33 authentication.k8s.io/v1 SelfSubjectReview
authorization.k8s.io/v1beta1 22 authorization.k8s.io/v1 LocalSubjectAccessReview SelfSubjectAccessReview
authorization.k8s.io/v1beta1 22 authorization.k8s.io/v1 SelfSubjectRulesReview SubjectAccessReview
autoscaling/v2beta1 25 autoscaling/v2 HorizontalPodAutoscaler
autoscaling/v2beta2 26 autoscaling/v2 HorizontalPodAutoscaler
batch/v1beta1 25 batch/v1 CronJob
batch/v2alpha1 21 batch/v1 CronJob
certificates.k8s.io/v1beta1 22 certificates.k8s.io/v1 CertificateSigningRequest
certificates.k8s.io/v1alpha1 37 certificates.k8s.io/v1 ClusterTrustBundle
coordination.k8s.io/v1beta1 22 coordination.k8s.io/v1 Lease
discovery.k8s.io/v1beta1 25 discovery.k8s.io/v1 EndpointSlice
events.k8s.io/v1beta1 25 events.k8s.io/v1 Event
flowcontrol.apiserver.k8s.io/v1beta1 26 flowcontrol.apiserver.k8s.io/v1 FlowSchema PriorityLevelConfiguration
flowcontrol.apiserver.k8s.io/v1beta2 29 flowcontrol.apiserver.k8s.io/v1 FlowSchema PriorityLevelConfiguration
flowcontrol.apiserver.k8s.io/v1beta3 32 flowcontrol.apiserver.k8s.io/v1 FlowSchema PriorityLevelConfiguration
networking.k8s.io/v1beta1 22 networking.k8s.io/v1 Ingress IngressClass
networking.k8s.io/v1beta1 37 networking.k8s.io/v1 IPAddress ServiceCIDR
node.k8s.io/v1beta1 25 node.k8s.io/v1 RuntimeClass
policy/v1beta1 25 policy/v1 PodDisruptionBudget
policy/v1beta1 25 - PodSecurityPolicy
rbac.authorization.k8s.io/v1beta1 22 rbac.authorization.k8s.io/v1 ClusterRole ClusterRoleBinding Role RoleBinding
rbac.authorization.k8s.io/v1alpha1 23 rbac.authorization.k8s.io/v1 ClusterRole ClusterRoleBinding Role RoleBinding
scheduling.k8s.io/v1alpha1 23 scheduling.k8s.io/v1 PriorityClass
scheduling.k8s.io/v1beta1 22 scheduling.k8s.io/v1 PriorityClass
storage.k8s.io/v1beta1 22 storage.k8s.io/v1 CSIDriver CSINode StorageClass VolumeAttachment
storage.k8s.io/v1alpha1 24 storage.k8s.io/v1 CSIStorageCapacity VolumeAttachment
storage.k8s.io/v1beta1 27 storage.k8s.io/v1 CSIStorageCapacity
storage.k8s.io/v1alpha1 35 storage.k8s.io/v1 VolumeAttributesClass
storage.k8s.io/v1beta1 37 storage.k8s.io/v1 VolumeAttributesClass
certificates.k8s.io/v1alpha1 35 certificates.k8s.io/v1 PodCertificateRequest
coordination.k8s.io/v1alpha1 32 coordination.k8s.io/v1beta1 LeaseCandidate
networking.k8s.io/v1alpha1 29 - ClusterCIDR
networking.k8s.io/v1alpha1 31 networking.k8s.io/v1 IPAddress ServiceCIDR
resource.k8s.io/v1alpha2 31 - PodSchedulingContext ResourceClaimParameters ResourceClass ResourceClassParameters
resource.k8s.io/v1alpha2 31 resource.k8s.io/v1 ResourceClaim ResourceClaimTemplate ResourceSlice
resource.k8s.io/v1alpha3 34 resource.k8s.io/v1 DeviceClass ResourceClaim ResourceClaimTemplate ResourceSlice
resource.k8s.io/v1alpha3 32 - PodSchedulingContext
scheduling.k8s.io/v1alpha1 36 scheduling.k8s.io/v1beta1 Workload
scheduling.k8s.io/v1alpha2 37 scheduling.k8s.io/v1beta1 PodGroup Workload
storagemigration.k8s.io/v1alpha1 35 storagemigration.k8s.io/v1 StorageVersionMigration
resource.k8s.io/v1beta1 38 resource.k8s.io/v1 DeviceClass
resource.k8s.io/v1beta1 38 resource.k8s.io/v1 ResourceClaim
resource.k8s.io/v1beta1 38 resource.k8s.io/v1 ResourceClaimTemplate
resource.k8s.io/v1beta1 38 resource.k8s.io/v1 ResourceSlice
"""
_ALTERNATIVES = {"PodSecurityPolicy": "the labels of Pod Security admission on namespaces"}

REMOVED_APIS = {
    (version, kind): (int(minor), _ALTERNATIVES.get(kind, replacement))
    for version, minor, replacement, *kinds in map(str.split, _TABLE.strip().splitlines())
    for kind in kinds
}


def removal_hint(version: str, kind: str, gates: FeatureGates) -> str:
    """Return when Kubernetes removed this API version and what replaces it, or an empty string if it has not."""
    if (version, kind) not in REMOVED_APIS:
        return ""
    minor, replacement = REMOVED_APIS[version, kind]
    advice = "" if replacement == "-" else f": use {replacement}"
    return f"gone since 1.{minor}{advice}" if gates.version.minor >= minor else ""
