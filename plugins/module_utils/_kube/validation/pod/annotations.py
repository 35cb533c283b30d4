# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate the annotations that have a meaning on pods.

Upstream: kubernetes `pkg/apis/core/validation/validation.go` ValidatePodSpecificAnnotations,
validateSeccompAnnotationsAndFields, validateAppArmorAnnotationsAndFieldsMatchOnCreate.
"""

from __future__ import annotations

import re
from typing import Optional

from ...api.objects import Object
from ..context import ValidationContext
from ..formats import descending_path_errors

_MIRROR = "kubernetes.io/config.mirror"
_DELETION_COST = "controller.kubernetes.io/pod-deletion-cost"
SECCOMP_POD = "seccomp.security.alpha.kubernetes.io/pod"
SECCOMP_CONTAINER = "container.seccomp.security.alpha.kubernetes.io/"
APPARMOR = "container.apparmor.security.beta.kubernetes.io/"
_COST = re.compile(r"0|-?[1-9][0-9]*")


def validate_pod_annotations(context: ValidationContext, path: str) -> None:
    annotations, errors = context.annotations, context.errors
    if not annotations:
        return
    if _MIRROR in annotations and not context.spec.get("nodeName"):
        detail = "must set spec.nodeName if mirror pod annotation is set"
        errors.invalid(f"{path}[{_MIRROR}]", annotations[_MIRROR] or "", detail)
    cost = annotations.get(_DELETION_COST)
    if _DELETION_COST in annotations and context.gates.enabled("PodDeletionCost") and not _is_cost(cost or ""):
        errors.invalid(f"{path}[{_DELETION_COST}]", cost or "", "must be a 32bit integer")
    for key, value in annotations.items():
        if key == SECCOMP_POD or key.startswith(SECCOMP_CONTAINER):
            _validate_seccomp(context, value or "", f"{path}.{key}")
    for key, value in annotations.items():
        if key.startswith(APPARMOR):
            _validate_apparmor(context, key, value or "", f"{path}[{key}]")


def _is_cost(text: str) -> bool:
    """Accept an int32 without a plus sign or leading zeros (helper.GetDeletionCostFromPodAnnotations)."""
    return _COST.fullmatch(text) is not None and len(text) < 12 and -(1 << 31) <= int(text) < 1 << 31


def _validate_seccomp(context: ValidationContext, profile: str, path: str) -> None:
    if profile.startswith("localhost/"):
        context.errors.check_format(path, profile.removeprefix("localhost/"), descending_path_errors)
    elif profile not in ("runtime/default", "docker/default", "unconfined"):
        context.errors.invalid(path, profile, "must be a valid seccomp profile")


def _validate_apparmor(context: ValidationContext, key: str, profile: str, path: str) -> None:
    container = key[len(APPARMOR) :]
    if all((other.get("name") or "") != container for other, _path in context.containers("")):
        context.errors.invalid(path, container, "container not found")
    if profile not in ("", "runtime/default", "unconfined") and not profile.startswith("localhost/"):
        context.errors.invalid(path, profile, f'invalid AppArmor profile name: "{profile}"')


def validate_annotations_match_fields(context: ValidationContext, path: str) -> None:
    """Validate that the legacy seccomp and AppArmor annotations agree with the security contexts."""
    if not context.annotations:
        return
    pod_security = context.spec.get("securityContext") or {}
    _validate_match(context, SECCOMP_POD, pod_security.get("seccompProfile"), path, "seccomp")
    for container, item_path in context.containers(path):
        profile = (container.get("securityContext") or {}).get("seccompProfile")
        _validate_match(context, SECCOMP_CONTAINER + (container.get("name") or ""), profile, item_path, "seccomp")
    if context.os_name == "windows" or not context.gates.has("apparmor has fields"):
        return
    for container, item_path in context.containers(path):
        profile = (container.get("securityContext") or {}).get("appArmorProfile")
        if profile is None and not context.is_pod:
            profile = pod_security.get("appArmorProfile")
        _validate_match(context, APPARMOR + (container.get("name") or ""), profile, item_path, "appArmor")


def _validate_match(context: ValidationContext, key: str, profile: Optional[Object], path: str, mechanism: str) -> None:
    if profile is None or key not in context.annotations:
        return
    annotation, profile_type = context.annotations[key] or "", profile.get("type") or ""
    path, name = f"{path}.securityContext.{mechanism}Profile", mechanism.lower()
    matches = {
        "Localhost": annotation.startswith("localhost/"),
        "RuntimeDefault": annotation == "runtime/default" or (name == "seccomp" and annotation == "docker/default"),
        "Unconfined": annotation == "unconfined",
        "OCI": name != "seccomp" or not context.gates.exists("SecurityProfileOCI"),
    }
    if not matches.get(profile_type, True):
        context.errors.forbidden(f"{path}.type", f"{name} type in annotation and field must match")
    elif profile_type == "Localhost" and annotation.removeprefix("localhost/") != profile.get("localhostProfile"):
        context.errors.forbidden(f"{path}.localhostProfile", f"{name} profile in annotation and field must match")
