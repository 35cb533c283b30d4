# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A workload whose host port is taken by a DaemonSet."""

from __future__ import annotations

from ...api.findings import BLOCKED
from ...api.objects import HostPort
from ..framework.context import CheckContext
from ..framework.objects import Workload
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.domains import eligible_nodes

MAX_DAEMON_SETS = 8  # per port, to keep the cost linear


def check(context: CheckContext) -> Diagnostics:
    conflicts: dict[tuple[Workload, Workload], list[str]] = {}
    for name, users in _users_by_port(context).items():
        daemons: list[tuple[Workload, HostPort]] = []
        for workload, port in sorted(users, key=lambda user: user[0].kind != "DaemonSet"):
            rivals = (each for each, used in daemons if _same_address(port, used))
            daemon = next((each for each in rivals if each is not workload and _blocks(context, each, workload)), None)
            if daemon:
                conflicts.setdefault((workload, daemon), []).append(name)
            elif workload.kind == "DaemonSet" and len(daemons) < MAX_DAEMON_SETS:
                daemons.append((workload, port))
    for (workload, daemon), ports in conflicts.items():
        nodes = "nodes" if workload.kind == "DaemonSet" else "every node"
        message = f"{daemon} already uses host port {', '.join(ports)} on {nodes} where {workload} can run"
        fix = "use different host ports, or run the workloads on separate nodes"
        yield Diagnostic(workload, BLOCKED, workload.field("containers"), message, fix)


def _users_by_port(context: CheckContext) -> dict[str, list[tuple[Workload, HostPort]]]:
    users: dict[str, list[tuple[Workload, HostPort]]] = {}
    for workload in context.workloads:
        is_last_copy = context.by_identity[workload.owner.identity] is workload.owner
        if is_last_copy and workload.has_ports and workload.replicas != 0:
            for port in workload.pod_info.ports:
                users.setdefault(f"{port.number}/{port.protocol}", []).append((workload, port))
    return users


def _same_address(one: HostPort, other: HostPort) -> bool:
    return one.is_wildcard or other.is_wildcard or one.address == other.address


def _blocks(context: CheckContext, daemon: Workload, workload: Workload) -> bool:
    """Return whether the DaemonSet runs on any node of another DaemonSet, or on all nodes of another workload."""
    if context.cluster is not None:
        nodes, taken = eligible_nodes(context.cluster, workload), eligible_nodes(context.cluster, daemon)
        return bool(nodes & taken) and (workload.kind == "DaemonSet" or not nodes & ~taken)
    if any(each.spec.get(name) for each in (workload, daemon) for name in ("affinity", "nodeName", "nodeSelector")):
        return False
    # Two DaemonSets always share the untainted nodes.
    return workload.kind == "DaemonSet" or set(workload.pod_info.tolerations) <= set(daemon.pod_info.tolerations)


RULE = Rule("host-port-conflict", scope=RELEASE, check=check)
