# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate regular, init and ephemeral containers.

Upstream: kubernetes `pkg/apis/core/validation/validation.go` validateContainers, validateInitContainers,
validateEphemeralContainers, validateContainerCommon.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from ...api.names import dns1123_label_errors
from ...api.objects import Object
from ..context import ValidationContext
from ..field import FormattedValue, indexed, json_value
from .env import validate_env, validate_env_from
from .isolation import host_cgroup_namespace, validate_mount_mode
from .ports import validate_ports, validate_unique_host_ports
from .probes import PROBES, validate_lifecycle_and_probes
from .resources import format_resource_name, validate_container_resources
from .restart_policy import validate_init_restart_policy, validate_restart_policy
from .security_context import validate_security_context
from .volume_mounts import validate_volume_devices, validate_volume_mounts

PULL_POLICIES = ("Always", "IfNotPresent", "Never")
_ONLY_SIDECARS = "may not be set for init containers without restartPolicy=Always"
_RESTART_FIELDS = ("restartPolicy", "restartPolicyRules")
# The fields that an ephemeral container must not have, in the order of the Go struct.
_NOT_EPHEMERAL = ("ports", "resources", "resizePolicy", *_RESTART_FIELDS, *PROBES, "lifecycle")
_NOT_EPHEMERAL_DETAIL = "cannot be set for an Ephemeral Container"


def container_names(spec: Object, *fields: str) -> set[str]:
    """Return the names of the containers in these fields of a pod spec."""
    return {(container or {}).get("name") or "" for field in fields for container in spec.get(field) or ()}


def validate_containers(context: ValidationContext, containers: Sequence[Any], path: str) -> None:
    if not containers:
        context.errors.required(path)
    names: set[str] = set()
    for container, item_path in indexed(containers, path):
        _validate_common(context, container, item_path)
        context.errors.distinct(f"{item_path}.name", container.get("name") or "", names)
        validate_lifecycle_and_probes(context, container, item_path)
        validate_restart_policy(context, container, item_path)
    validate_unique_host_ports(context, containers, path)


def validate_init_containers(context: ValidationContext, containers: Sequence[Any], path: str) -> None:
    names = container_names(context.spec, "containers")
    for container, item_path in indexed(containers, path):
        _validate_common(context, container, item_path)
        validate_init_restart_policy(context, container, item_path)
        name = container.get("name") or ""
        if name in names:
            context.errors.duplicate(f"{item_path}.name", name)
        elif name:
            names.add(name)
        validate_unique_host_ports(context, [container], path)
        if container.get("restartPolicy") == "Always" and context.gates.enabled("SidecarContainers"):
            validate_lifecycle_and_probes(context, container, item_path)
        else:
            _validate_non_sidecar(context, container, item_path)


def _validate_non_sidecar(context: ValidationContext, container: Object, path: str) -> None:
    for field in ("lifecycle", *PROBES):
        if _is_set(context, container, field):
            context.errors.forbidden(f"{path}.{field}", _ONLY_SIDECARS)
    gates = context.gates
    if gates.enabled("InPlacePodVerticalScaling") and gates.has("resizes may not restart init containers"):
        for policy, item_path in indexed(container.get("resizePolicy"), f"{path}.resizePolicy"):
            if policy.get("restartPolicy") == "RestartContainer":
                detail = "must not be set to 'RestartContainer' for non-sidecar initContainers"
                context.errors.invalid(f"{item_path}.restartPolicy", "RestartContainer", detail)


def validate_ephemeral_containers(context: ValidationContext, containers: Sequence[Any], path: str) -> None:
    targets = container_names(context.spec, "containers", "initContainers")
    names = set(targets)
    for container, item_path in indexed(containers, path):
        _validate_common(context, container, item_path, ephemeral=True)
        validate_image_whitespace(context, container, item_path)
        name, target = container.get("name") or "", container.get("targetContainerName") or ""
        context.errors.distinct(f"{item_path}.name", name, names)
        if target and target not in targets:
            context.errors.not_found(f"{item_path}.targetContainerName", target)
        for field in _NOT_EPHEMERAL:
            if _is_set(context, container, field):
                context.errors.forbidden(f"{item_path}.{field}", _NOT_EPHEMERAL_DETAIL)
        if host_cgroup_namespace(context, container) is not None:
            context.errors.forbidden(f"{item_path}.hostCgroupNamespace", _NOT_EPHEMERAL_DETAIL)
        has_options = (container.get("securityContext") or {}).get("cgroupOptions") is not None
        if has_options and context.gates.enabled("CgroupOptions"):
            context.errors.forbidden(f"{item_path}.securityContext.cgroupOptions", _NOT_EPHEMERAL_DETAIL)
        for position, mount in enumerate(container.get("volumeMounts") or ()):
            for field in ("subPath", "subPathExpr"):
                if (mount or {}).get(field):
                    context.errors.forbidden(f"{item_path}.volumeMounts[{position}].{field}", _NOT_EPHEMERAL_DETAIL)


def _is_set(context: ValidationContext, container: Object, field: str) -> bool:
    """Return whether a field differs from Go's zero value after disabled fields are dropped (pkg/api/pod/util.go)."""
    value, gates = container.get(field), context.gates
    if value is None:
        return False
    if field == "resources":
        return any(part is not None for part in value.values())
    if field in _RESTART_FIELDS:  # dropContainerRestartRules
        return gates.enabled("ContainerRestartRules") or not gates.has("restart policies of containers are listed")
    if field == "lifecycle" and value.get("stopSignal") is not None and not gates.enabled("ContainerStopSignals"):
        return value.get("postStart") is not None or value.get("preStop") is not None  # dropContainerStopSignals
    return True


def validate_image_whitespace(context: ValidationContext, container: Object, path: str) -> None:
    """Validate the image of a pod; templates are exempt for backward compatibility."""
    image = container.get("image") or ""
    if image != image.strip():
        context.errors.invalid(f"{path}.image", image, "must not have leading or trailing whitespace")


def _validate_common(context: ValidationContext, container: Object, path: str, ephemeral: bool = False) -> None:
    get = container.get
    context.errors.required_format(f"{path}.name", get("name"), dns1123_label_errors)
    context.errors.required_fields(path, container, "image")
    if policy := get("terminationMessagePolicy"):
        context.errors.enum(f"{path}.terminationMessagePolicy", policy, ("File", "FallbackToLogsOnError"))
    if get("ports"):
        validate_ports(context, container["ports"], f"{path}.ports", ephemeral)
    if get("env"):
        validate_env(context, container["env"], f"{path}.env")
    if get("envFrom"):
        validate_env_from(context, container["envFrom"], f"{path}.envFrom")
    if get("volumeMounts"):
        validate_volume_mounts(context, container, f"{path}.volumeMounts")
    if get("volumeDevices"):
        validate_volume_devices(context, container, f"{path}.volumeDevices")
    context.errors.enum(f"{path}.imagePullPolicy", get("imagePullPolicy") or None, PULL_POLICIES)
    if get("resources"):
        validate_container_resources(context, container["resources"], f"{path}.resources", ephemeral)
    if get("resizePolicy") and context.gates.enabled("InPlacePodVerticalScaling"):
        _validate_resize_policy(context, container["resizePolicy"], f"{path}.resizePolicy")
    if get("securityContext"):
        validate_security_context(context, container["securityContext"], f"{path}.securityContext")
        validate_mount_mode(context, container, path)


def _validate_resize_policy(context: ValidationContext, policies: Sequence[Any], path: str) -> None:
    """As upstream, report an index only for duplicates."""
    seen: set[FormattedValue] = set()
    for item, item_path in indexed(policies, path):
        resource, policy = item.get("resourceName") or "", item.get("restartPolicy") or ""
        context.errors.distinct(item_path, format_resource_name(context, resource), seen)
        if not resource:
            context.errors.required(path)
        elif resource not in ("cpu", "memory"):
            context.errors.unsupported(path, format_resource_name(context, resource), ("cpu", "memory"))
        context.errors.required_enum(path, policy, ("NotRequired", "RestartContainer"))
        if context.spec.get("restartPolicy") == "Never" and policy != "NotRequired":
            field = "pod `restartPolicy`" if context.gates.has("resize policies name the pod") else "`restartPolicy`"
            context.errors.invalid(path, json_value(policy), f"must be 'NotRequired' when {field} is 'Never'")
