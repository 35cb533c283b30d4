# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate the ports of containers.

Upstream: kubernetes `pkg/apis/core/validation/validation.go` validateContainerPorts, AccumulateUniqueHostPorts,
validatePodHostNetworkDeps.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from ...api.objects import Object
from ..context import ValidationContext
from ..field import indexed
from ..formats import port_name_errors, port_number_errors

PROTOCOLS = ("SCTP", "TCP", "UDP")


def validate_ports(context: ValidationContext, ports: Sequence[Any], path: str, ephemeral: bool) -> None:
    names: set[str] = set()
    for port, item_path in indexed(ports, path):
        name = port.get("name")
        if name and port_name_errors(name):
            context.errors.check_format(f"{item_path}.name", name, port_name_errors)
        elif name:
            context.errors.distinct(f"{item_path}.name", name, names)
        context.errors.required_format(f"{item_path}.containerPort", port.get("containerPort"), port_number_errors)
        host_port = port.get("hostPort") if ephemeral else _host_port(context, port)
        context.errors.optional_format(f"{item_path}.hostPort", host_port, port_number_errors)
        context.errors.enum(f"{item_path}.protocol", port.get("protocol") or "TCP", PROTOCOLS)


def _host_port(context: ValidationContext, port: Object) -> int:
    """Return hostPort, which defaults to containerPort on the host network (pkg/apis/core/v1/defaults.go)."""
    number = port.get("hostPort") or 0
    if not number and context.is_pod and context.spec.get("hostNetwork"):
        return int(port.get("containerPort") or 0)
    return int(number)


def validate_unique_host_ports(context: ValidationContext, containers: Sequence[Any], path: str) -> None:
    seen: set[str] = set()
    for index, container in enumerate(containers):
        for position, item in enumerate((container or {}).get("ports") or ()):
            port = item or {}
            number = _host_port(context, port)
            if not number:
                continue
            key = f"{port.get('protocol') or 'TCP'}/{port.get('hostIP') or ''}/{number}"
            context.errors.distinct(f"{path}[{index}].ports[{position}].hostPort", key, seen)


def validate_host_network_ports(context: ValidationContext, path: str) -> None:
    """Validate that each hostPort equals its containerPort; a template may omit it."""
    for container, container_path in indexed(context.spec.get("containers"), path):
        for port, port_path in indexed(container.get("ports"), f"{container_path}.ports"):
            number = _host_port(context, port)
            if number and number != port.get("containerPort"):
                detail = "must match `containerPort` when `hostNetwork` is true"
                context.errors.invalid(f"{port_path}.hostPort", number, detail)
