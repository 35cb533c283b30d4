# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate a pod spec and a pod template. The order of the calls is upstream's, and so is that of the errors.

Upstream: kubernetes `pkg/apis/core/validation/validation.go` ValidatePodSpec, ValidatePodTemplateSpec.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, Optional

from ...api.names import dns1123_label_errors, dns1123_subdomain_errors
from ...api.objects import Object
from ..context import FieldValidator, ValidationContext
from ..field import indexed
from ..metadata import validate_annotations, validate_labels
from .annotations import validate_annotations_match_fields, validate_pod_annotations
from .containers import validate_containers, validate_ephemeral_containers, validate_init_containers
from .dns import validate_dns_config, validate_host_aliases, validate_hostname_override
from .env import validate_file_key_ref_volumes
from .isolation import forbid_writable_cgroups, host_cgroup_namespace, validate_pod_network
from .node_affinity import validate_node_affinity
from .operating_system import validate_host_process, validate_os
from .pod_affinity import validate_pod_affinity
from .pod_resources import validate_pod_resources
from .ports import validate_host_network_ports
from .resource_claims import validate_resource_claims
from .resources import validate_overhead
from .scheduling import validate_eviction_responders, validate_scheduling_gates, validate_scheduling_group
from .security_context import validate_pod_security_context, validate_privileged_profiles
from .tolerations import validate_tolerations
from .topology_spread import validate_topology_spread
from .volumes import validate_volumes

PREEMPTION_POLICIES = ("PreemptLowerPriority", "Never")
DNS_POLICIES = ("ClusterFirstWithHostNet", "ClusterFirst", "Default", "None")
RESTART_POLICIES = ("Always", "OnFailure", "Never")


def validate_pod_template_spec(context: ValidationContext, template: Optional[Object], path: str) -> None:
    """Validate a pod template, without the defaults that only pods get."""
    context.enter_pod(template or {}, is_template=True)
    validate_template_metadata(context, path)
    validate_pod_spec(context, f"{path}.spec")
    validate_annotations_match_fields(context, f"{path}.spec")
    if context.spec.get("ephemeralContainers"):
        context.errors.forbidden(f"{path}.spec.ephemeralContainers", "ephemeral containers not allowed in pod template")


def validate_template_metadata(context: ValidationContext, path: str) -> None:
    validate_labels(context, context.labels, f"{path}.labels")
    if context.annotations:
        validate_annotations(context, context.annotations, f"{path}.annotations")
        validate_pod_annotations(context, f"{path}.annotations")


def validate_pod_spec(context: ValidationContext, path: str) -> None:
    """Validate `context.spec`."""
    spec, gates = context.spec, context.gates
    _validate_field(context, "volumes", validate_volumes, path)
    _validate_field(context, "resourceClaims", validate_resource_claims, path, "DynamicResourceAllocation")
    validate_containers(context, spec.get("containers") or (), f"{path}.containers")
    _validate_field(context, "initContainers", validate_init_containers, path)
    _validate_field(context, "ephemeralContainers", validate_ephemeral_containers, path)
    if spec.get("resources") is not None and gates.enabled("PodLevelResources"):
        validate_pod_resources(context, f"{path}.resources")
    if spec.get("hostNetwork"):
        validate_host_network_ports(context, f"{path}.containers")
    context.errors.enum(f"{path}.restartPolicy", spec.get("restartPolicy") or "Always", RESTART_POLICIES)
    context.errors.enum(f"{path}.dnsPolicy", spec.get("dnsPolicy") or "ClusterFirst", DNS_POLICIES)
    _validate_field(context, "nodeSelector", validate_labels, path)
    _validate_field(context, "securityContext", validate_pod_security_context, path)
    if gates.enabled("SecurityProfileOCI"):
        validate_privileged_profiles(context, path)
    if spec.get("shareProcessNamespace") and spec.get("hostPID"):
        parent = path if gates.has("shareProcessNamespace errors are under spec") else f"{path}.securityContext"
        detail = "ShareProcessNamespace and HostPID cannot both be enabled"
        context.errors.invalid(f"{parent}.shareProcessNamespace", True, detail)
    _validate_field(context, "affinity", _validate_affinity, path)
    validate_dns_config(context, spec.get("dnsConfig"), f"{path}.dnsConfig")
    _validate_field(context, "readinessGates", _validate_readiness_gates, path)
    _validate_field(context, "schedulingGates", validate_scheduling_gates, path)
    _validate_field(context, "topologySpreadConstraints", validate_topology_spread, path)
    validate_host_process(context, path)
    if not context.host_users:
        _validate_user_namespace(context, path)
    _validate_field(context, "hostnameOverride", validate_hostname_override, path, "HostnameOverride")
    validate_pod_network(context, path)
    _validate_names_and_deadline(context, path)
    _validate_field(context, "tolerations", validate_tolerations, path)
    _validate_field(context, "hostAliases", validate_host_aliases, path)
    context.errors.optional_format(f"{path}.priorityClassName", spec.get("priorityClassName"), dns1123_subdomain_errors)
    context.errors.check_format(f"{path}.runtimeClassName", spec.get("runtimeClassName"), dns1123_subdomain_errors)
    if spec.get("preemptionPolicy") is not None:
        context.errors.required_enum(f"{path}.preemptionPolicy", spec["preemptionPolicy"], PREEMPTION_POLICIES)
    _validate_field(context, "overhead", validate_overhead, path)
    if spec.get("os") is not None:
        validate_os(context, spec["os"], path)
    _validate_field(context, "schedulingGroup", validate_scheduling_group, path, "GenericWorkload")
    _validate_field(context, "evictionResponders", validate_eviction_responders, path, "EvictionRequestAPI")
    if gates.enabled("EnvFiles"):
        validate_file_key_ref_volumes(context, path)


def _validate_field(
    context: ValidationContext, field: str, validate: FieldValidator, path: str, feature_gate: str = ""
) -> None:
    """Validate a field of the spec, unless it is null or the API server drops it because its feature gate is off."""
    value = context.spec.get(field)
    if value is not None and (not feature_gate or context.gates.enabled(feature_gate)):
        validate(context, value, f"{path}.{field}")


def _validate_affinity(context: ValidationContext, affinity: Object, path: str) -> None:
    if affinity.get("nodeAffinity"):
        validate_node_affinity(context, affinity["nodeAffinity"], f"{path}.nodeAffinity")
    for field in ("podAffinity", "podAntiAffinity"):
        if affinity.get(field):
            validate_pod_affinity(context, affinity[field], f"{path}.{field}")


def _validate_readiness_gates(context: ValidationContext, readiness_gates: Sequence[Any], path: str) -> None:
    for item, item_path in indexed(readiness_gates, path):
        condition = item.get("conditionType") or ""
        context.errors.check_format(f"{item_path}.conditionType", condition, context.label_key_errors)


def _validate_user_namespace(context: ValidationContext, path: str) -> None:
    spec, errors, detail = context.spec, context.errors, "when `hostUsers` is false"
    if spec.get("hostNetwork") and not context.gates.enabled("UserNamespacesHostNetworkSupport"):
        errors.forbidden(f"{path}.hostNetwork", detail)
    elif spec.get("hostNetwork"):
        for container, item_path in context.containers(path):
            forbid_writable_cgroups(context, container, item_path, "`hostUsers` is false and `hostNetwork` is true")
    for field, go_name in (("hostPID", "HostPID"), ("hostIPC", "HostIPC")):
        if spec.get(field):
            errors.forbidden(f"{path}.{go_name}", detail)
    for container, item_path in context.containers(path):
        if host_cgroup_namespace(context, container):
            errors.forbidden(f"{item_path}.hostCgroupNamespace", detail)
    for container, item_path in context.containers(path):
        if container.get("volumeDevices"):
            errors.forbidden(f"{item_path}.volumeDevices", detail)


def _validate_names_and_deadline(context: ValidationContext, path: str) -> None:
    spec, errors = context.spec, context.errors
    account = spec.get("serviceAccountName") or spec.get("serviceAccount")
    errors.optional_format(f"{path}.serviceAccountName", account, dns1123_subdomain_errors)
    errors.optional_format(f"{path}.nodeName", spec.get("nodeName"), dns1123_subdomain_errors)
    seconds = spec.get("activeDeadlineSeconds")
    if seconds is not None and not 1 <= seconds <= 2147483647:
        errors.invalid(f"{path}.activeDeadlineSeconds", seconds, "must be between 1 and 2147483647, inclusive")
    errors.optional_format(f"{path}.hostname", spec.get("hostname"), dns1123_label_errors)
    errors.optional_format(f"{path}.subdomain", spec.get("subdomain"), dns1123_label_errors)
