# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The output of the playbook status: the VIP, the state of each host, and all problems."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import Any

from ....module_utils._base.data import as_data
from ....module_utils._base.text import table
from ....module_utils._certificates.certificate import Certificate
from ....module_utils._certificates.expiry import describe
from ....module_utils._status.health import Node
from .certificates import timestamp
from .changes import MAX_LISTED_HOSTS
from .checks import addons, effects, endpoint, etcd, hosts, kubernetes, next_start, outlook, resilience, security
from .comparison import words
from .context import EXCLUDED, HostStatus, StatusContext

CHECKS = (
    hosts.unchecked,
    hosts.identities,
    hosts.resources,
    hosts.swap,
    hosts.clock_skew,
    hosts.certificates,
    hosts.configuration,
    hosts.units,
    security.exposures,
    security.drift,
    security.api_servers,
    etcd.members,
    etcd.quota,
    etcd.backups,
    etcd.repository,
    etcd.stopped_control_plane,
    next_start.files,
    next_start.shared_files,
    next_start.objects,
    kubernetes.control_plane,
    endpoint.incomplete_change,
    endpoint.vip,
    endpoint.standbys,
    endpoint.backends,
    endpoint.connections,
    hosts.logins,
    kubernetes.api_access,
    effects.token,
    effects.duplicates,
    kubernetes.nodes,
    kubernetes.pressure,
    kubernetes.system_pods,
    kubernetes.new_pods,
    kubernetes.sandboxes,
    kubernetes.pod_network,
    kubernetes.network_policies,
    resilience.network_policy,
    resilience.services,
    resilience.connections,
    resilience.dns,
    resilience.protections,
    effects.failures,
    addons.problems,
)
"""Causes come before their effects. Each check yields one line for each problem."""
WARNING_CHECKS = (
    endpoint.external_load_balancer,
    outlook.version_support,
    outlook.version_drift,
    outlook.node_drift,
    next_start.unloaded_files,
    security.uncompared,
    kubernetes.schedulable,
    addons.warnings,
    etcd.cluster_backup,
)
NOT_SET_UP = "the hosts are not set up yet; run quorum.kube.site without --check"


def problems(context: StatusContext) -> list[str]:
    """Return the lines of all checks."""
    if context.previews_first_run:
        return [NOT_SET_UP]
    return [line for check in CHECKS for line in check(context)]


def problems_by_check(context: StatusContext) -> dict[str, list[str]]:
    """Return the lines of each check that has found any."""
    found = {f"{check.__module__.rpartition('.')[2]}.{check.__name__}": list(check(context)) for check in CHECKS}
    return {name: lines for name, lines in found.items() if lines}


def warnings(context: StatusContext) -> list[str]:
    """Return the lines of all checks for what works today, but needs attention."""
    return [line for check in WARNING_CHECKS for line in check(context)]


def as_dict(context: StatusContext) -> dict[str, Any]:
    """Return the JSON report, which docs/status.md describes."""
    found = {"problems": problems(context), "warnings": warnings(context)}
    return {
        "cluster": context.topology["cluster_name"],
        "time": timestamp(context.now),
        "state": "problem" if found["problems"] else "warning" if found["warnings"] else "healthy",
        **found,
        "edits": list(security.kept_edits(context)),
        "backup_age_seconds": context.backup_age_seconds,
        "hosts": [
            {
                "name": host.name,
                "unknown_reason": host.unknown_reason,
                "holds_vip": host.health.holds_vip,
                "file_systems": as_data(host.health.file_systems),
                "etcd_backup_age_seconds": host.backup.get("age_seconds"),
            }
            for host in context.hosts
        ],
        "nodes": as_data(context.cluster.nodes),
        "certificates": [
            {"host": name, "path": entry.path, "seconds_left": round(entry.seconds_left)}
            for entry, name in _certificates(context)
        ],
    }


def _certificates(context: StatusContext) -> list[tuple[Certificate, str]]:
    """Return all certificates with their hosts, in the order in which they expire."""
    pairs = [(entry, host.name) for host in context.hosts for entry in host.health.certificates]
    pairs += [(context.admin_certificate, "localhost")] if context.admin_certificate else []
    return sorted(pairs, key=lambda pair: pair[0].seconds_left)


def render(context: StatusContext) -> str:
    """Return the complete status text. It ends with the problems, or with one line if there are none."""
    if context.previews_first_run:
        return NOT_SET_UP
    lines = [f"  {problem}" for problem in problems(context)]
    scope = " on the hosts of this run" if any(host.unknown_reason == EXCLUDED for host in context.hosts) else ""
    notes = [f"  {warning}" for warning in warnings(context)]
    scope += ", but see the warnings" if notes else ""
    edits = [f"  {edit}" for edit in security.kept_edits(context)]
    sections = [
        list(_header(context)),
        *_tables(context, words("\n".join(lines + notes))),
        [f"edits by hand, which stay ({len(edits)}):", *edits] if edits else [],
        [f"warnings ({len(notes)}):", *notes] if notes else [],
        [f"problems ({len(lines)}):", *lines] if lines else [f"everything is healthy{scope}"],
    ]
    return "\n\n".join("\n".join(section) for section in sections if section)


def _header(context: StatusContext) -> Iterator[str]:
    topology = context.topology
    title = f"{topology['cluster_name']}: {topology['name']} ({topology['address']}) port {topology['port']}"
    if topology["mode"] == "external":
        yield f"{title}, external load balancer, {topology['external_lb_method']}"
    else:
        active = [host.name for host in context.inspected_hosts(topology["load_balancers"]) if host.health.holds_vip]
        yield f"{title}, keepalived"
        yield f"VIP held by {' and '.join(active) or 'no checked host'}"
    yield from etcd.summary(context)
    yield from etcd.cluster_backup_summary(context)
    if context.kubeadm_nodes and topology["network"] != "none":
        verb = "enforces" if topology["network_policy"] else "does not enforce"
        yield f"pod network: {topology['network']}, which {verb} NetworkPolicy"
    yield from addons.summary(context)
    for first, name in _certificates(context)[:1]:
        yield f"the first certificate {describe(first)}: {first.path} on {name}"


def _tables(context: StatusContext, named: Collection[str]) -> Iterator[list[str]]:
    """Yield the tables. Those of a large cluster have only the `named` hosts and nodes."""
    listed, nodes = context.hosts, list(context.cluster.nodes)
    if len(listed) > MAX_LISTED_HOSTS:
        ready = sum(not node.not_ready_reason for node in nodes)
        counts = f"{len(context.inspected_hosts())} of {len(listed)} hosts checked"
        yield [f"{counts}, {ready} of {len(nodes)} nodes ready" if nodes else counts]
        listed, nodes = [host for host in listed if host.name in named], [node for node in nodes if node.name in named]
    hidden = {host.name for host in context.hosts} - {host.name for host in listed}
    if listed:
        yield table(["host", "haproxy", "keepalived", "API endpoint"], [_host_row(context, host) for host in listed])
    yield _matrix("API servers as each haproxy sees them", {host.name: _backend_cells(host) for host in listed})
    yield _matrix("SSH logins, from row to column", {host.name: _login_cells(host, hidden) for host in listed})
    yield _node_table(nodes)


def _host_row(context: StatusContext, host: HostStatus) -> list[str]:
    if host.unknown_reason:
        return [host.name, host.unknown_reason]
    median = host.endpoint.get("latency_ms", {}).get("median")
    first_clause = re.split(r"\. | \(|;", context.endpoint_message(host))[0]
    units = (unit.text if unit else "-" for unit in map(host.unit, ("haproxy", "keepalived")))
    return [host.name, *units, first_clause if median is None else f"{first_clause}, {median:.0f} ms"]


def _node_table(nodes: Sequence[Node]) -> list[str]:
    rows = []
    for node in nodes:
        state = ("not ready" if node.not_ready_reason else "ready") + (", cordoned" if node.cordoned else "")
        rows.append([node.name, state, node.version, str(len(node.labels)), ", ".join(node.taints) or "-"])
    return table(("node", "state", "version", "labels", "taints"), rows) if rows else []


def _backend_cells(host: HostStatus) -> dict[str, str]:
    return {name: server["status"] if server["up"] else "DOWN" for name, server in host.backends.items()}


def _login_cells(host: HostStatus, hidden: Collection[str]) -> dict[str, str]:
    return {name: "ok" if result == "ok" else "FAIL" for name, result in host.logins.items() if name not in hidden}


def _matrix(title: str, rows: Mapping[str, Mapping[str, str]]) -> list[str]:
    """Return a table without its empty rows, or no lines if all are empty."""
    targets = {column for row in rows.values() for column in row}
    columns = [name for name in rows if name in targets] + sorted(targets - set(rows))
    body = [[name, *(row.get(column, "-") for column in columns)] for name, row in rows.items() if row]
    return [title, *table(["", *columns], body)] if body else []
