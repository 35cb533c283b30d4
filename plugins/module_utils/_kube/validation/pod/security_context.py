# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate the security contexts of pods and containers, assuming kube-apiserver's `--allow-privileged=true`.

Upstream: kubernetes `pkg/apis/core/validation/validation.go` ValidateSecurityContext, validatePodSpecSecurityContext.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import Any

from ...api.objects import Object
from ...api.sysctls import IPC_SYSCTL, normalize_sysctl
from ..context import ValidationContext
from ..field import FormattedValue, json_value, struct_value
from ..formats import descending_path_errors, user_id_errors
from .operating_system import validate_windows_options

_PROFILE_TYPES = ("Localhost", "RuntimeDefault", "Unconfined")
_MAX_PROFILE_BYTES = 4095
_SYSCTL_PATTERN = "^([a-z0-9]([-_a-z0-9]*[a-z0-9])?[\\./])*[a-z0-9]([-_a-z0-9]*[a-z0-9])?$"
_SYSCTL = re.compile(_SYSCTL_PATTERN[1:-1])

# The fields of upstream's internal SecurityContext, and the zero values of the structs within it.
_STRUCT: dict[str, Object] = {
    "Capabilities": {"Add": None, "Drop": None},
    "Privileged": {},
    "SELinuxOptions": {"User": "", "Role": "", "Type": "", "Level": ""},
    "WindowsOptions": dict.fromkeys(("GMSACredentialSpecName", "GMSACredentialSpec", "RunAsUserName", "HostProcess")),
    "RunAsUser": {},
    "RunAsGroup": {},
    "RunAsNonRoot": {},
    "ReadOnlyRootFilesystem": {},
    "AllowPrivilegeEscalation": {},
    "ProcMount": {},
    "SeccompProfile": {"Type": "", "LocalhostProfile": None, "OCI": None},
    "AppArmorProfile": {"Type": "", "LocalhostProfile": None},
    "CgroupOptions": {"MountMode": None},
    "OCI": {"Ref": "", "BaseProfile": None},
    "BaseProfile": {"Type": "", "LocalhostProfile": None},
}
_SECURITY_CONTEXT = dict.fromkeys(name for name in _STRUCT if name not in ("OCI", "BaseProfile"))
# Versions without these feature gates lack the fields.
_ADDED_WITH = {"CgroupOptions": "CgroupOptions", "OCI": "SecurityProfileOCI"}


def validate_security_context(context: ValidationContext, security: Object, path: str) -> None:
    """Validate the security context of a container."""
    context.errors.check_format(f"{path}.runAsUser", security.get("runAsUser"), user_id_errors)
    context.errors.check_format(f"{path}.runAsGroup", security.get("runAsGroup"), user_id_errors)
    if "procMount" in security and context.gates.enabled("ProcMountType"):
        context.errors.enum(f"{path}.procMount", security["procMount"], ("Default", "Unmasked"))
        if security["procMount"] == "Unmasked" and context.host_users:
            context.errors.invalid(f"{path}.procMount", "Unmasked", "`hostUsers` must be false to use `Unmasked`")
    _validate_seccomp(context, security.get("seccompProfile"), f"{path}.seccompProfile")
    if security.get("allowPrivilegeEscalation") is False:
        capabilities = (security.get("capabilities") or {}).get("add") or ()
        conflicts = ["`privileged` to true"] if security.get("privileged") else []
        conflicts += ["`capabilities.Add` CAP_SYS_ADMIN" for name in capabilities if name == "CAP_SYS_ADMIN"]
        for conflict in conflicts:
            detail = f"cannot set `allowPrivilegeEscalation` to false and {conflict}"
            context.errors.invalid(path, _format_security_context(context, security), detail)
    if security.get("windowsOptions"):
        validate_windows_options(context, security["windowsOptions"], f"{path}.windowsOptions")
    _validate_apparmor(context, security.get("appArmorProfile"), f"{path}.appArmorProfile")


def validate_pod_security_context(context: ValidationContext, security: Object, path: str) -> None:
    errors, gates, get = context.errors, context.gates, security.get
    for name in ("fsGroup", "runAsUser", "runAsGroup"):
        errors.check_format(f"{path}.{name}", get(name), user_id_errors)
    for index, group in enumerate(get("supplementalGroups") or ()):
        errors.check_format(f"{path}.supplementalGroups[{index}]", group, user_id_errors)
    _validate_sysctls(context, get("sysctls") or (), f"{path}.sysctls")
    errors.enum(f"{path}.fsGroupChangePolicy", get("fsGroupChangePolicy"), ("Always", "OnRootMismatch"))
    _validate_seccomp(context, get("seccompProfile"), f"{path}.seccompProfile")
    if get("windowsOptions"):
        validate_windows_options(context, security["windowsOptions"], f"{path}.windowsOptions")
    _validate_apparmor(context, get("appArmorProfile"), f"{path}.appArmorProfile")
    if "supplementalGroupsPolicy" in security and gates.enabled("SupplementalGroupsPolicy"):
        errors.enum(f"{path}.supplementalGroupsPolicy", get("supplementalGroupsPolicy"), ("Merge", "Strict"))
    if "seLinuxChangePolicy" in security and gates.enabled("SELinuxChangePolicy"):
        policies = ("MountOption", "Recursive") if gates.enabled("SELinuxMount") else ("Recursive",)
        errors.enum(f"{path}.seLinuxChangePolicy", get("seLinuxChangePolicy"), policies)


def validate_privileged_profiles(context: ValidationContext, path: str) -> None:
    """Validate that no privileged container has or inherits a seccomp profile from a registry."""
    inherited = (context.spec.get("securityContext") or {}).get("seccompProfile")
    for container, item_path in context.containers(path):
        security = container.get("securityContext") or {}
        profile = inherited if security.get("seccompProfile") is None else security["seccompProfile"]
        if security.get("privileged") and (profile or {}).get("type") == "OCI":
            rule = "privileged containers cannot use a seccomp profile of type OCI"
            detail = f"{rule}; set a seccompProfile of another type on the container"
            context.errors.forbidden(f"{item_path}.securityContext.privileged", detail)


def _format_security_context(context: ValidationContext, security: Object) -> FormattedValue:
    kept = security if context.gates.enabled("CgroupOptions") else {**security, "cgroupOptions": None}
    return struct_value(security, _struct(context, kept, _SECURITY_CONTEXT))


def _struct(context: ValidationContext, value: Object, zeros: Object) -> Object:
    struct = {}
    for name, zero in zeros.items():
        if name not in _ADDED_WITH or context.gates.exists(_ADDED_WITH[name]):
            field = value.get(_json_name(name), zero)
            struct[name] = _struct(context, field, _STRUCT[name]) if isinstance(field, dict) else field
    return struct


def _json_name(go_name: str) -> str:
    return re.sub("^(GMSA|OCI|SE|.)", lambda match: match[0].lower(), go_name)


def _validate_seccomp(context: ValidationContext, profile: Any, path: str) -> None:
    if profile is None:
        return
    errors, profile_type, file = context.errors, profile.get("type") or "", profile.get("localhostProfile")
    types = (*_PROFILE_TYPES, "OCI") if context.gates.enabled("SecurityProfileOCI") else _PROFILE_TYPES
    errors.required_enum(f"{path}.type", profile_type, types, "type is required when seccompProfile is set")
    field_path = f"{path}.localhostProfile"
    if profile_type == "Localhost":
        if file is None:
            errors.required(field_path, "must be set when seccomp type is Localhost")
        else:
            errors.check_format(field_path, file, descending_path_errors)
    elif file is not None:
        bad_value = struct_value(file, _struct(context, {**profile, "type": profile_type}, _STRUCT["SeccompProfile"]))
        errors.invalid(field_path, bad_value, "can only be set when seccomp type is Localhost")


def _validate_apparmor(context: ValidationContext, profile: Any, path: str) -> None:
    if profile is None or not context.gates.has("apparmor has fields"):
        return
    errors, profile_type, file = context.errors, profile.get("type") or "", profile.get("localhostProfile")
    field_path = f"{path}.localhostProfile"
    if profile_type == "Localhost":
        if not file:
            errors.required(field_path, "must be set when AppArmor type is Localhost")
            return
        if file != file.strip():
            errors.invalid(field_path, file, "must not be padded with whitespace")
        errors.max_bytes(field_path, file, _MAX_PROFILE_BYTES)
    elif profile_type in _PROFILE_TYPES:
        if file is not None:
            errors.invalid(field_path, json_value(file), "can only be set when AppArmor type is Localhost")
    elif not profile_type:
        errors.required(f"{path}.type", "type is required when appArmorProfile is set")
    else:
        errors.unsupported(f"{path}.type", json_value(profile_type), _PROFILE_TYPES)


def _validate_sysctls(context: ValidationContext, sysctls: Sequence[Any], path: str) -> None:
    errors = context.errors
    seen: set[str] = set()
    for index, item in enumerate(sysctls):
        name, field_path = (item or {}).get("name") or "", f"{path}[{index}].name"
        if not name:
            errors.required(field_path)
        elif len(name) > 253 or not _SYSCTL.fullmatch(name):
            errors.invalid(field_path, name, f"must have at most 253 characters and match regex {_SYSCTL_PATTERN}")
        elif name in seen:
            errors.duplicate(field_path, name)
        normalized = normalize_sysctl(name)
        if context.spec.get("hostNetwork") and normalized.startswith("net."):
            errors.invalid(field_path, name, "may not be specified when 'hostNetwork' is true")
        elif context.spec.get("hostIPC") and IPC_SYSCTL.match(normalized):
            errors.invalid(field_path, name, "may not be specified when 'hostIPC' is true")
        seen.add(name)
