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
from . import admission_policy, storage
from .api_service import validate_api_service
from .certificates import validate_signing_request, validate_trust_bundle
from .configuration import validate_config_map, validate_secret
from .device_class import validate_device_class, validate_device_taint_rule
from .endpoints import validate_endpoint_slice, validate_endpoints
from .flow_control import validate_flow_schema, validate_priority_level
from .horizontal_pod_autoscaler import validate_autoscaler, validate_autoscaler_v1
from .ingress import validate_ingress, validate_ingress_class
from .lease import validate_lease
from .limit_range import validate_limit_range
from .namespace import validate_namespace
from .network_policy import validate_network_policy
from .persistent_volume import validate_persistent_volume
from .persistent_volume_claim import validate_claim
from .pod_disruption_budget import validate_pod_disruption_budget
from .priority_class import validate_priority_class
from .rbac import validate_role, validate_role_binding
from .resource_claim import validate_resource_claim, validate_resource_claim_template
from .resource_quota import validate_resource_quota
from .runtime_class import validate_runtime_class
from .service import validate_service
from .service_cidr import validate_ip_address, validate_service_cidr
from .storage_version_migration import validate_migration
from .webhook_configuration import validate_webhook_configuration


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
        "ConfigMap": Strategy(validate_config_map),
        "Endpoints": Strategy(validate_endpoints),
        "LimitRange": Strategy(validate_limit_range, generate_name=lambda prefix: "" if prefix else "random-uuid"),
        "Namespace": Strategy(validate_namespace, _nothing),
        "PersistentVolume": Strategy(validate_persistent_volume),
        "PersistentVolumeClaim": Strategy(validate_claim),
        "ResourceQuota": Strategy(validate_resource_quota),
        "Secret": Strategy(validate_secret),
        "Service": Strategy(validate_service, _nothing),
        "ServiceAccount": Strategy(_nothing),
    },
    "admissionregistration.k8s.io": {
        "MutatingAdmissionPolicy": Strategy(admission_policy.validate_mutating_policy, validate_generic_meta),
        "MutatingAdmissionPolicyBinding": Strategy(admission_policy.validate_mutating_binding, validate_generic_meta),
        "MutatingWebhookConfiguration": Strategy(validate_webhook_configuration, validate_generic_meta),
        "ValidatingAdmissionPolicy": Strategy(admission_policy.validate_validating_policy, validate_generic_meta),
        "ValidatingAdmissionPolicyBinding": Strategy(
            admission_policy.validate_validating_binding, validate_generic_meta
        ),
        "ValidatingWebhookConfiguration": Strategy(validate_webhook_configuration, validate_generic_meta),
    },
    "apiregistration.k8s.io": {"APIService": Strategy(validate_api_service, _nothing)},
    "autoscaling": {"HorizontalPodAutoscaler": Strategy(validate_autoscaler)},
    "certificates.k8s.io": {
        "CertificateSigningRequest": Strategy(
            validate_signing_request, partial(validate_object_meta, check_name=lambda _name: ())
        ),
        "ClusterTrustBundle": Strategy(validate_trust_bundle, _nothing),
    },
    "coordination.k8s.io": {"Lease": Strategy(validate_lease, validate_generic_meta)},
    "discovery.k8s.io": {"EndpointSlice": Strategy(validate_endpoint_slice)},
    "flowcontrol.apiserver.k8s.io": {
        "FlowSchema": Strategy(validate_flow_schema),
        "PriorityLevelConfiguration": Strategy(validate_priority_level),
    },
    "networking.k8s.io": {
        "IPAddress": Strategy(
            validate_ip_address,
            partial(validate_object_meta, check_name=canonical_ip_errors),
            generate_name=lambda prefix: prefix,
        ),
        "Ingress": Strategy(validate_ingress),
        "IngressClass": Strategy(validate_ingress_class),
        "NetworkPolicy": Strategy(validate_network_policy),
        "ServiceCIDR": Strategy(validate_service_cidr),
    },
    "node.k8s.io": {"RuntimeClass": Strategy(validate_runtime_class, validate_generic_meta)},
    "policy": {"PodDisruptionBudget": Strategy(validate_pod_disruption_budget, _nothing)},
    "rbac.authorization.k8s.io": {
        "ClusterRole": Strategy(validate_role, _RBAC_META),
        "ClusterRoleBinding": Strategy(validate_role_binding, _RBAC_META),
        "Role": Strategy(validate_role, _RBAC_META),
        "RoleBinding": Strategy(validate_role_binding, _RBAC_META),
    },
    "resource.k8s.io": {
        "DeviceClass": Strategy(validate_device_class, _nothing),
        "DeviceTaintRule": Strategy(validate_device_taint_rule),
        "ResourceClaim": Strategy(validate_resource_claim, schema="DeviceResourceClaim"),
        "ResourceClaimTemplate": Strategy(validate_resource_claim_template),
    },
    "scheduling.k8s.io": {"PriorityClass": Strategy(validate_priority_class)},
    "storage.k8s.io": {
        "CSIDriver": Strategy(storage.validate_csi_driver),
        "CSINode": Strategy(storage.validate_csi_node),
        "CSIStorageCapacity": Strategy(storage.validate_storage_capacity),
        "StorageClass": Strategy(storage.validate_storage_class),
        "VolumeAttributesClass": Strategy(storage.validate_volume_attributes_class),
    },
    "storagemigration.k8s.io": {"StorageVersionMigration": Strategy(validate_migration)},
}
# The API versions whose fields differ from those of the newest one. With None, only the metadata is validated.
_BY_VERSION: Mapping[tuple[str, str], Optional[Strategy]] = {
    ("autoscaling/v1", "HorizontalPodAutoscaler"): Strategy(validate_autoscaler_v1, schema="V1HorizontalPodAutoscaler"),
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
