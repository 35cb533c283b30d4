# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate the volume mounts and block devices of a container.

Upstream: kubernetes `pkg/apis/core/validation/validation.go` ValidateVolumeMounts, ValidateVolumeDevices.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, Optional

from ...api.objects import Object
from ..context import ValidationContext
from ..field import indexed, json_value
from ..formats import backstep_errors, descending_path_errors

_PROPAGATION_MODES = ("Bidirectional", "HostToContainer", "None")
_READ_ONLY_MODES = ("Disabled", "Enabled", "IfPossible")
_BIND_OPTIONS = ("nodev", "noexec", "nosuid")


def validate_volume_mounts(context: ValidationContext, container: Object, path: str) -> None:
    errors, devices = context.errors, _paths_by_name(container.get("volumeDevices"), "devicePath")
    seen: set[str] = set()
    for mount, item_path in indexed(container["volumeMounts"], path):
        name, mount_path = mount.get("name") or "", mount.get("mountPath") or ""
        if not name:
            errors.required(f"{item_path}.name")
        if name not in context.volumes:
            errors.not_found(f"{item_path}.name", name)
        if not mount_path:
            errors.required(f"{item_path}.mountPath")
        if mount_path in seen:
            errors.invalid(f"{item_path}.mountPath", mount_path, "must be unique")
        seen.add(mount_path)
        if name in devices:
            errors.invalid(f"{item_path}.name", name, "must not already exist in volumeDevices")
        if mount_path in devices.values():
            errors.invalid(f"{item_path}.mountPath", mount_path, "must not already exist as a path in volumeDevices")
        _validate_options(context, mount, container, item_path, path)


def _paths_by_name(items: Optional[Sequence[Any]], field: str) -> dict[str, str]:
    return {(item or {}).get("name") or "": (item or {}).get(field) or "" for item in items or ()}


def _validate_options(context: ValidationContext, mount: Object, container: Object, path: str, list_path: str) -> None:
    """As upstream, report most errors at `list_path`, without the index of the mount."""
    sub_path, expression = mount.get("subPath") or "", mount.get("subPathExpr") or ""
    context.errors.optional_format(f"{list_path}.subPath", sub_path, descending_path_errors)
    if expression:
        if sub_path:
            context.errors.invalid(f"{path}.subPathExpr", expression, "subPathExpr and subPath are mutually exclusive")
        context.errors.check_format(f"{list_path}.subPathExpr", expression, descending_path_errors)
    if mount.get("mountPropagation") is not None:
        _validate_propagation(context, mount["mountPropagation"], container, f"{list_path}.mountPropagation")
    if mount.get("recursiveReadOnly") is not None and context.gates.enabled("RecursiveReadOnlyMounts"):
        _validate_recursive_read_only(context, mount, f"{list_path}.recursiveReadOnly")
    if mount.get("bindMountOptions") and context.gates.enabled("VolumeBindMountOptions"):
        _validate_bind_options(context, mount["bindMountOptions"], mount.get("name") or "", f"{path}.bindMountOptions")


def _validate_propagation(context: ValidationContext, mode: str, container: Object, path: str) -> None:
    context.errors.enum(path, mode, _PROPAGATION_MODES)
    if mode == "Bidirectional" and not (container.get("securityContext") or {}).get("privileged"):
        context.errors.forbidden(path, "Bidirectional mount propagation is available only to privileged containers")


def _validate_recursive_read_only(context: ValidationContext, mount: Object, path: str) -> None:
    mode = mount["recursiveReadOnly"]
    if mode not in _READ_ONLY_MODES:
        context.errors.unsupported(path, json_value(mode), _READ_ONLY_MODES)
    elif mode != "Disabled":
        if not mount.get("readOnly"):
            context.errors.forbidden(path, "may only be specified when readOnly is true")
        if mount.get("mountPropagation") not in (None, "None"):
            context.errors.forbidden(path, "may only be specified when mountPropagation is None or not specified")


def _validate_bind_options(context: ValidationContext, options: Sequence[Any], name: str, path: str) -> None:
    seen: set[str] = set()
    for index, option in enumerate(options):
        if option not in _BIND_OPTIONS:
            context.errors.unsupported(f"{path}[{index}]", option or "", _BIND_OPTIONS)
        if option in seen:
            context.errors.duplicate(f"{path}[{index}]", option or "")
        seen.add(option)
    if context.volumes.get(name, {}).get("image") is not None:
        context.errors.invalid(path, list(options), "bindMountOptions may not be used with image volumes")


def validate_volume_devices(context: ValidationContext, container: Object, path: str) -> None:
    errors = context.errors
    mounts = _paths_by_name(container.get("volumeMounts"), "mountPath")
    names: set[str] = set()
    paths: set[str] = set()
    for device, item_path in indexed(container["volumeDevices"], path):
        name, device_path = device.get("name") or "", device.get("devicePath") or ""
        _validate_device_name(context, name, names, item_path)
        if not device_path:
            errors.required(f"{item_path}.devicePath")
        if device_path in paths:
            errors.invalid(f"{item_path}.devicePath", device_path, "must be unique")
        if backstep_errors(device_path):
            errors.invalid(f"{item_path}.devicePath", device_path, "can not contain backsteps ('..')")
        else:
            paths.add(device_path)
        if name in mounts:
            errors.invalid(f"{item_path}.name", name, "must not already exist in volumeMounts")
        if device_path in mounts.values():
            errors.invalid(f"{item_path}.devicePath", device_path, "must not already exist as a path in volumeMounts")
        if name:
            names.add(name)


def _validate_device_name(context: ValidationContext, name: str, names: set[str], path: str) -> None:
    volume = context.volumes.get(name)
    if not name:
        context.errors.required(f"{path}.name")
    if name in names:
        context.errors.invalid(f"{path}.name", name, "must be unique")
    if volume is None:
        context.errors.not_found(f"{path}.name", name)
    elif volume.get("persistentVolumeClaim") is None and volume.get("ephemeral") is None:
        detail = "can only use volume source type of PersistentVolumeClaim or Ephemeral for block mode"
        context.errors.invalid(f"{path}.name", name, detail)
