# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keep a loop over delegates from running a task on the wrong machine.

Since ansible-core 2.21, a delegate without `ansible_connection` gets the connection of the loop's previous item.
After a host with the connection `local`, the task of the next host runs on the controller.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible.plugins.connection import ConnectionBase

from .._cluster.inventory.hostvars import cluster_hostvars
from .core_versions import running_core

_UNAFFECTED = "2.20"
_NAMED_HOSTS = 3


def connection_errors(task_vars: Mapping[str, Any], default: str) -> list[str]:
    """Return the lines about an inventory in which a loop could give a host the connection of another host."""
    if running_core() == _UNAFFECTED:
        return []
    connections = {host: own.get("ansible_connection") for host, own in cluster_hostvars(task_vars).items()}
    lacking = [host for host, name in connections.items() if name is None]
    differing = [host for host, name in connections.items() if name and _short(name) != _short(default)]
    if not lacking or not differing:
        return []
    hosts = ", ".join(lacking[:_NAMED_HOSTS])
    if len(lacking) > _NAMED_HOSTS:
        hosts += f" and {len(lacking) - _NAMED_HOSTS} more"
    return [
        f"{differing[0]} has ansible_connection: {connections[differing[0]]}, but the variable is missing for {hosts}.",
        f"ansible-core {running_core()} could then run the tasks of one host on another host.",
        f"Add this line to group_vars/all beside the inventory: ansible_connection: {default}",
    ]


def delegate_error(host: str, host_vars: Mapping[str, Any], used: ConnectionBase, default: str) -> str:
    """Return why a loop must not run its task for this delegate, or "" if the delegate has its own connection."""
    if running_core() == _UNAFFECTED:
        return ""
    if host_vars.get("ansible_connection") is not None or used.matches_name([default]):
        return ""
    return (
        f"{host}: ansible-core {running_core()} would use the connection of another host, {used.transport}"
        f" (expected {default}); set ansible_connection: {default} for {host} in the inventory"
    )


def _short(connection: str) -> str:
    return connection.removeprefix("ansible.builtin.")
