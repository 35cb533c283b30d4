# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate `podNetwork`, `hostCgroupNamespace` and `cgroupOptions`.

Upstream: kubernetes 1.38 `pkg/apis/core/validation/validation.go` validatePodNetwork, validateHostUsers,
validateHostCgroupNamespaceCgroupMountMode.
"""

from __future__ import annotations

from typing import Optional

from ...api.objects import Object, field_at
from ..context import ValidationContext
from ..field import indexed
from .declarative import mount_mode
from .probes import HANDLERS, PROBES

_MOUNT_MODE = "securityContext.cgroupOptions.mountMode"
_ISOLATED = 'may not be set when podNetwork is "Isolated"'
_NETWORK_HANDLERS = [
    f"{handler}.{action}"
    for handler in HANDLERS
    for action in ("httpGet", "tcpSocket", "grpc")
    if action != "grpc" or handler in PROBES
]


def validate_pod_network(context: ValidationContext, path: str) -> None:
    errors, network = context.errors, context.spec.get("podNetwork")
    if network is None or not context.gates.exists("NetworkIsolatedPods"):
        return
    if not context.gates.enabled("NetworkIsolatedPods"):
        if network == "Default":  # dropped
            return
        errors.forbidden(f"{path}.podNetwork", "the NetworkIsolatedPods feature gate is disabled")
    if context.spec.get("hostNetwork"):
        errors.forbidden(f"{path}.podNetwork", "may not be set when hostNetwork is true")
    if network != "Isolated":
        return
    for container, item_path in context.containers(path):
        for handler in _NETWORK_HANDLERS:
            if field_at(container, handler) is not None:
                errors.forbidden(f"{item_path}.{handler}", _ISOLATED)
        is_defaulted = context.is_pod and context.spec.get("hostNetwork")
        for port, port_path in indexed(container.get("ports"), f"{item_path}.ports"):
            if (port.get("hostPort") or (is_defaulted and port.get("containerPort")) or 0) > 0:
                errors.forbidden(f"{port_path}.hostPort", _ISOLATED)


def host_cgroup_namespace(context: ValidationContext, container: Object) -> Optional[bool]:
    """Return `hostCgroupNamespace`, unless the API server drops it."""
    return container.get("hostCgroupNamespace") if context.gates.enabled("CgroupNamespacesSupport") else None


def validate_mount_mode(context: ValidationContext, container: Object, path: str) -> None:
    mode, is_privileged = mount_mode(context, container), container["securityContext"].get("privileged")
    if mode == "ReadOnly" and is_privileged:
        context.errors.invalid(f"{path}.{_MOUNT_MODE}", mode, "cannot be set to ReadOnly when `privileged` is true")
    elif not is_privileged and host_cgroup_namespace(context, container):
        forbid_writable_cgroups(context, container, path, "`hostCgroupNamespace` is true, unless `privileged` is true")


def forbid_writable_cgroups(context: ValidationContext, container: Object, path: str, condition: str) -> None:
    if mount_mode(context, container) == "ReadWrite":
        context.errors.invalid(f"{path}.{_MOUNT_MODE}", "ReadWrite", f"cannot be set to ReadWrite when {condition}")
