# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""How each built-in kind without pods is validated (kubernetes 1.37 `pkg/registry/*/*/strategy.go`).

Kinds that only the components of a cluster create, such as Event and ResourceSlice, have no strategy.
"""

from __future__ import annotations

from collections.abc import Mapping
from functools import partial
from typing import Callable, NamedTuple, Optional

from ...api.names import path_segment_errors
from ...api.objects import Object, text
from ...api.workloads import api_group
from ..context import ObjectValidator, ValidationContext
from ..formats import canonical_ip_errors
from ..metadata import validate_generic_meta, validate_object_meta
from .on_demand import validator


def _nothing(_context: ValidationContext, _manifest: Object) -> None:
    """Stand in for a step that a kind does not have."""


class Strategy(NamedTuple):
    """`validate_meta` runs before `validate`. `schema` names the struct in `schema/`, if it differs from the kind."""

    validate: ObjectValidator
    validate_meta: ObjectValidator = validate_object_meta
    schema: str = ""
    generate_name: Optional[Callable[[str], str]] = None
    """Returns the name for a `generateName`, which may be empty, if the kind has its own rule for that."""


_RBAC_META = partial(validate_object_meta, check_name=path_segment_errors)
_BY_GROUP: Mapping[str, Mapping[str, Strategy]] = {
    "": {
        "ConfigMap": Strategy(validator("configuration.validate_config_map")),
        "Endpoints": Strategy(validator("endpoints.validate_endpoints")),
        "LimitRange": Strategy(
            validator("limit_range.validate_limit_range"), generate_name=lambda prefix: "" if prefix else "random-uuid"
        ),
        "Namespace": Strategy(validator("namespace.validate_namespace"), _nothing),
        "PersistentVolume": Strategy(validator("persistent_volume.validate_persistent_volume")),
        "PersistentVolumeClaim": Strategy(validator("persistent_volume_claim.validate_claim")),
        "ResourceQuota": Strategy(validator("resource_quota.validate_resource_quota")),
        "Secret": Strategy(validator("configuration.validate_secret")),
        "Service": Strategy(validator("service.validate_service"), _nothing),
        "ServiceAccount": Strategy(_nothing),
    },
    "admissionregistration.k8s.io": {
        "MutatingAdmissionPolicy": Strategy(
            validator("admission_policy.validate_mutating_policy"), validate_generic_meta
        ),
        "MutatingAdmissionPolicyBinding": Strategy(
            validator("admission_policy.validate_mutating_binding"), validate_generic_meta
        ),
        "MutatingWebhookConfiguration": Strategy(
            validator("webhook_configuration.validate_webhook_configuration"), validate_generic_meta
        ),
        "ValidatingAdmissionPolicy": Strategy(
            validator("admission_policy.validate_validating_policy"), validate_generic_meta
        ),
        "ValidatingAdmissionPolicyBinding": Strategy(
            validator("admission_policy.validate_validating_binding"), validate_generic_meta
        ),
        "ValidatingWebhookConfiguration": Strategy(
            validator("webhook_configuration.validate_webhook_configuration"), validate_generic_meta
        ),
    },
    "apiregistration.k8s.io": {"APIService": Strategy(validator("api_service.validate_api_service"), _nothing)},
    "autoscaling": {"HorizontalPodAutoscaler": Strategy(validator("horizontal_pod_autoscaler.validate_autoscaler"))},
    "certificates.k8s.io": {
        "CertificateSigningRequest": Strategy(
            validator("certificates.validate_signing_request"),
            partial(validate_object_meta, check_name=lambda _name: ()),
        ),
        "ClusterTrustBundle": Strategy(validator("certificates.validate_trust_bundle"), _nothing),
    },
    "coordination.k8s.io": {"Lease": Strategy(validator("lease.validate_lease"), validate_generic_meta)},
    "discovery.k8s.io": {"EndpointSlice": Strategy(validator("endpoints.validate_endpoint_slice"))},
    "flowcontrol.apiserver.k8s.io": {
        "FlowSchema": Strategy(validator("flow_control.validate_flow_schema")),
        "PriorityLevelConfiguration": Strategy(validator("flow_control.validate_priority_level")),
    },
    "networking.k8s.io": {
        "IPAddress": Strategy(
            validator("service_cidr.validate_ip_address"),
            partial(validate_object_meta, check_name=canonical_ip_errors),
            generate_name=lambda prefix: prefix,
        ),
        "Ingress": Strategy(validator("ingress.validate_ingress")),
        "IngressClass": Strategy(validator("ingress.validate_ingress_class")),
        "NetworkPolicy": Strategy(validator("network_policy.validate_network_policy")),
        "ServiceCIDR": Strategy(validator("service_cidr.validate_service_cidr")),
    },
    "node.k8s.io": {"RuntimeClass": Strategy(validator("runtime_class.validate_runtime_class"), validate_generic_meta)},
    "policy": {
        "PodDisruptionBudget": Strategy(validator("pod_disruption_budget.validate_pod_disruption_budget"), _nothing)
    },
    "rbac.authorization.k8s.io": {
        "ClusterRole": Strategy(validator("rbac.validate_role"), _RBAC_META),
        "ClusterRoleBinding": Strategy(validator("rbac.validate_role_binding"), _RBAC_META),
        "Role": Strategy(validator("rbac.validate_role"), _RBAC_META),
        "RoleBinding": Strategy(validator("rbac.validate_role_binding"), _RBAC_META),
    },
    "resource.k8s.io": {
        "DeviceClass": Strategy(validator("device_class.validate_device_class"), _nothing),
        "DeviceTaintRule": Strategy(validator("device_class.validate_device_taint_rule")),
        "ResourceClaim": Strategy(validator("resource_claim.validate_resource_claim"), schema="DeviceResourceClaim"),
        "ResourceClaimTemplate": Strategy(validator("resource_claim.validate_resource_claim_template")),
    },
    "scheduling.k8s.io": {"PriorityClass": Strategy(validator("priority_class.validate_priority_class"))},
    "storage.k8s.io": {
        "CSIDriver": Strategy(validator("storage.validate_csi_driver")),
        "CSINode": Strategy(validator("storage.validate_csi_node")),
        "CSIStorageCapacity": Strategy(validator("storage.validate_storage_capacity")),
        "StorageClass": Strategy(validator("storage.validate_storage_class")),
        "VolumeAttributesClass": Strategy(validator("storage.validate_volume_attributes_class")),
    },
    "storagemigration.k8s.io": {
        "StorageVersionMigration": Strategy(validator("storage_version_migration.validate_migration"))
    },
}
# The API versions whose fields differ from those of the newest one. With None, only the metadata is validated.
_BY_VERSION: Mapping[tuple[str, str], Optional[Strategy]] = {
    ("autoscaling/v1", "HorizontalPodAutoscaler"): Strategy(
        validator("horizontal_pod_autoscaler.validate_autoscaler_v1"), schema="V1HorizontalPodAutoscaler"
    ),
    ("flowcontrol.apiserver.k8s.io/v1beta2", "PriorityLevelConfiguration"): None,
    ("resource.k8s.io/v1alpha3", "DeviceTaintRule"): None,
    ("storagemigration.k8s.io/v1alpha1", "StorageVersionMigration"): None,
    **{
        (f"resource.k8s.io/{version}", kind): None
        for version in ("v1alpha2", "v1alpha3", "v1beta1")
        for kind in ("ResourceClaim", "ResourceClaimTemplate")
    },
}


def strategy_of(manifest: Object) -> Optional[Strategy]:
    """Return the strategy of an object, with the name of its struct, or None if there is none."""
    version, kind = text(manifest.get("apiVersion")), text(manifest.get("kind"))
    strategy = _BY_VERSION.get((version, kind), _BY_GROUP.get(api_group(manifest), {}).get(kind))
    return strategy._replace(schema=strategy.schema or kind) if strategy else None
