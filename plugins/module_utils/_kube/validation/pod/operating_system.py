# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate `os`, `windowsOptions`, and the fields that Windows and Linux pods must not have.

Upstream: kubernetes `pkg/apis/core/validation/validation.go` validateOS, validateLinux, validateWindows,
validateWindowsSecurityContextOptions, validateWindowsHostProcessPod.
"""

from __future__ import annotations

import re

from ...api.names import byte_length, dns1123_subdomain_errors
from ...api.objects import Object
from ...resources.resource_lists import LIMITS, resources_of
from ...resources.resource_names import SWAP, is_limit_only
from ..context import ValidationContext
from ..field import json_value

_MAX_CREDENTIAL_SPEC_BYTES = 64 * 1024
_DOMAIN_LABEL = "[a-zA-Z0-9](?:[a-zA-Z0-9-]{0,61}[a-zA-Z0-9])?"
_DOMAIN = re.compile(f"{_DOMAIN_LABEL}(?:\\.{_DOMAIN_LABEL})*")
_NETBIOS = re.compile(r"""[^\\/:*?"<>|.][^\\/:*?"<>|]{0,14}""")
_INVALID_USER_CHARACTER = re.compile(r"""["/\\:;|=,+*?<>@\[\]]""")
_CONTROL_CHARACTER = re.compile(r"[\x00-\x1f\x7f]")
_NOT_WINDOWS = "cannot be set for a windows pod"
# The fields that a Windows pod must not have, in upstream's order.
_POD_FIELDS = (
    "appArmorProfile",
    "seLinuxOptions",
    "seccompProfile",
    "fsGroup",
    "fsGroupChangePolicy",
    "sysctls",
    "runAsUser",
    "runAsGroup",
    "supplementalGroups",
    "supplementalGroupsPolicy",
    "seLinuxChangePolicy",
)
_HOST_FIELDS = ("hostUsers", "hostPID", "hostIPC", "shareProcessNamespace")
# Up to 1.36, the host fields are part of the internal security context.
_LEGACY_ORDER = (*_POD_FIELDS[:2], *_HOST_FIELDS[:3], *_POD_FIELDS[2:6], *_HOST_FIELDS[3:], *_POD_FIELDS[6:])
_CONTAINER_FIELDS = (
    "appArmorProfile",
    "seLinuxOptions",
    "seccompProfile",
    "capabilities",
    "readOnlyRootFilesystem",
    "privileged",
    "allowPrivilegeEscalation",
    "procMount",
    "runAsUser",
    "runAsGroup",
)


def validate_windows_options(context: ValidationContext, options: Object, path: str) -> None:
    name = options.get("gmsaCredentialSpecName")
    if name is not None:
        context.errors.invalid_each(f"{path}.gmsaCredentialSpecName", json_value(name), dns1123_subdomain_errors(name))
    credential = options.get("gmsaCredentialSpec")
    if credential is not None:
        field_path = f"{path}.gmsaCredentialSpec"
        if not credential:
            context.errors.invalid(field_path, json_value(credential), "gmsaCredentialSpec cannot be an empty string")
        elif byte_length(credential) > _MAX_CREDENTIAL_SPEC_BYTES:
            context.errors.invalid(field_path, json_value(credential), "gmsaCredentialSpec size must be under 64 KiB")
    user = options.get("runAsUserName")
    if user is not None:
        for message in _user_name_errors(user):
            context.errors.invalid(f"{path}.runAsUserName", json_value(user), message)


def _user_name_errors(name: str) -> list[str]:
    parts = name.split("\\")
    if not name:
        return ["runAsUserName cannot be an empty string"]
    if _CONTROL_CHARACTER.search(name):
        return ["runAsUserName cannot contain control characters"]
    if len(parts) > 2:
        return ["runAsUserName cannot contain more than one backslash"]
    user, messages = parts[-1], []
    if len(parts) == 2:
        if byte_length(parts[0]) >= 256:
            messages.append("runAsUserName's Domain length must be under 256 characters")
        if not _NETBIOS.fullmatch(parts[0]) and not _DOMAIN.fullmatch(parts[0]):
            messages.append("runAsUserName's Domain doesn't match the NetBios nor the DNS format")
    if not user:
        messages.append("runAsUserName's User cannot be empty")
    elif byte_length(user) > 104:
        messages.append("runAsUserName's User length must not be longer than 104 characters")
    if user and not user.strip(". "):
        messages.append("runAsUserName's User cannot contain only periods or spaces")
    if _INVALID_USER_CHARACTER.search(user):
        messages.append("""runAsUserName's User cannot contain the following characters: "/\\:;|=,+*?<>@[]""")
    return messages


def validate_host_process(context: ValidationContext, path: str) -> None:
    """Validate that either all containers are Windows host processes or none."""
    pod_value = ((context.spec.get("securityContext") or {}).get("windowsOptions") or {}).get("hostProcess")
    containers = host_processes = 0
    for container, item_path in context.containers(path):
        containers += 1
        value = ((container.get("securityContext") or {}).get("windowsOptions") or {}).get("hostProcess")
        if pod_value is not None and value is not None and pod_value != value:
            detail = f"pod hostProcess value must be identical if both are specified, was {str(pod_value).lower()}"
            context.errors.invalid(f"{item_path}.securityContext.windowsOptions.hostProcess", value, detail)
        host_processes += bool(pod_value if value is None else value)
    if not host_processes:
        return
    if host_processes != containers:
        detail = "If pod contains any hostProcess containers then all containers must be HostProcess containers"
        context.errors.invalid(path, "", detail)
    if not context.spec.get("hostNetwork"):
        detail = "hostNetwork must be true if pod contains any hostProcess containers"
        context.errors.invalid(f"{path}.hostNetwork", False, detail)


def validate_os(context: ValidationContext, os: Object, path: str) -> None:
    name = os.get("name") or ""
    if not name:
        context.errors.required(f"{path}.os.name")
    elif name == "linux":
        _validate_linux(context, path)
    elif name == "windows":
        _validate_windows(context, path)
    else:
        context.errors.unsupported(f"{path}.os", json_value(name), ("linux", "windows"))


def _validate_linux(context: ValidationContext, path: str) -> None:
    for parent, item_path in [(context.spec, path), *context.containers(path)]:
        if (parent.get("securityContext") or {}).get("windowsOptions") is not None:
            detail = "windows options cannot be set for a linux pod"
            context.errors.forbidden(f"{item_path}.securityContext.windowsOptions", detail)


def _validate_windows(context: ValidationContext, path: str) -> None:
    spec, errors = context.spec, context.errors
    security = spec.get("securityContext") or {}
    host_fields_last = context.gates.has("shareProcessNamespace errors are under spec")
    for name in (*_POD_FIELDS, *_HOST_FIELDS) if host_fields_last else _LEGACY_ORDER:
        is_host_field = name in _HOST_FIELDS
        value = (spec if is_host_field else security).get(name)
        if value or (value is not None and name not in ("sysctls", "hostPID", "hostIPC")):
            errors.forbidden(f"{path}.{name}" if is_host_field else f"{path}.securityContext.{name}", _NOT_WINDOWS)
    if context.gates.enabled("PodLevelResources"):
        _forbid_swap(context, spec, path)
    fields = (*_CONTAINER_FIELDS, "cgroupOptions") if context.gates.enabled("CgroupOptions") else _CONTAINER_FIELDS
    for container, item_path in context.containers(path):
        _forbid_swap(context, container, item_path)
        if container.get("hostCgroupNamespace") is not None and context.gates.enabled("CgroupNamespacesSupport"):
            errors.forbidden(f"{item_path}.hostCgroupNamespace", _NOT_WINDOWS)
        security = container.get("securityContext") or {}
        for name in fields:
            if security.get(name) is not None:
                errors.forbidden(f"{item_path}.securityContext.{name}", _NOT_WINDOWS)


def _forbid_swap(context: ValidationContext, owner: Object, path: str) -> None:
    if SWAP in resources_of(owner, LIMITS) and is_limit_only(SWAP, context.gates):
        context.errors.forbidden(f"{path}.resources.limits[{SWAP}]", _NOT_WINDOWS)
