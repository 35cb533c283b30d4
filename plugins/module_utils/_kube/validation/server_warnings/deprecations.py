# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Warnings about deprecated API versions that are still served.

Upstream (1.37): `zz_generated.prerelease-lifecycle.go` in k8s.io/api; apiserver `pkg/endpoints/deprecation`.
"""

from __future__ import annotations

from ...api.versions import FeatureGates
from .values import Warnings

_LIFETIME = 3  # minor versions from deprecation to removal
_FLOW_CONTROL = "FlowSchema PriorityLevelConfiguration"
_MUTATING = "MutatingAdmissionPolicy MutatingAdmissionPolicyBinding"
_VALIDATING = "ValidatingAdmissionPolicy ValidatingAdmissionPolicyBinding"
_DEVICES = "DeviceClass ResourceClaim ResourceClaimTemplate ResourceSlice"
# For each API version: kinds, the minor version that deprecated them, and the version that the warning recommends.
_DEPRECATED = {
    "admissionregistration.k8s.io/v1alpha1": [(_VALIDATING, 29, ""), (_MUTATING, 35, "")],
    "admissionregistration.k8s.io/v1beta1": [(_VALIDATING, 31, ""), (_MUTATING, 37, "v1")],
    "authentication.k8s.io/v1alpha1": [("SelfSubjectReview", 29, "")],
    "authentication.k8s.io/v1beta1": [("SelfSubjectReview", 30, "")],
    "certificates.k8s.io/v1alpha1": [("ClusterTrustBundle", 34, "")],
    "certificates.k8s.io/v1beta1": [("ClusterTrustBundle PodCertificateRequest", 37, "v1")],
    "coordination.k8s.io/v1alpha2": [("LeaseCandidate", 35, "")],
    "coordination.k8s.io/v1beta1": [("LeaseCandidate", 36, "")],
    "flowcontrol.apiserver.k8s.io/v1beta2": [(_FLOW_CONTROL, 26, "v1beta3")],
    "flowcontrol.apiserver.k8s.io/v1beta3": [(_FLOW_CONTROL, 29, "v1")],
    "networking.k8s.io/v1beta1": [("IPAddress ServiceCIDR", 34, "")],
    "resource.k8s.io/v1alpha3": [("DeviceTaintRule", 36, "")],
    "resource.k8s.io/v1beta1": [(_DEVICES, 35, "")],
    "resource.k8s.io/v1beta2": [(_DEVICES, 36, "")],
    "storage.k8s.io/v1alpha1": [("VolumeAttributesClass", 32, "v1")],
    "storage.k8s.io/v1beta1": [("VolumeAttributesClass", 34, "v1")],
    "storagemigration.k8s.io/v1beta1": [("StorageVersionMigration", 37, "v1")],
}


def deprecation_warnings(version: str, kind: str, gates: FeatureGates) -> Warnings:
    """Yield the warning for a built-in kind in an API version, if it has one."""
    if (version, kind) == ("v1", "Endpoints") and gates.has("endpoints are deprecated"):
        yield "apiVersion", "v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice"
    for kinds, since, successor in _DEPRECATED.get(version, ()):
        if kind in kinds.split() and since <= gates.version.minor < since + _LIFETIME:
            advice = f"; use {version.partition('/')[0]}/{successor} {kind}" if successor else ""
            period = f"deprecated in v1.{since}+, unavailable in v1.{since + _LIFETIME}+"
            yield "apiVersion", f"{version} {kind} is {period}{advice}"
