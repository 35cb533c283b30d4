# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The output of the playbook status: the VIP, the state of each host, and all problems."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from ..table import table
from .nodes import NodeList, node_problems, node_table

API_BACKEND = "kube_api"
EXCLUDED = "excluded from this run"
NO_NODES = NodeList()


class HostStatus(NamedTuple):
    """The state of a host. `unknown_reason` is empty if the host was inspected."""

    name: str
    unknown_reason: str
    holds_vip: bool
    units: Mapping[str, str]
    backends: Mapping[str, Mapping[str, Any]]
    endpoint: Mapping[str, Any]
    logins: Mapping[str, str]


def host_status(name: str, results: Mapping[str, Any], failed_earlier: bool = False) -> HostStatus:
    """Combine the module results `host`, `haproxy`, `endpoint` and `logins`, each of which may be missing."""
    host = results.get("host", {})
    servers = results.get("haproxy", {}).get("servers", [])
    return HostStatus(
        name=name,
        unknown_reason=_unknown_reason(host, failed_earlier),
        holds_vip=bool(host.get("holds_vip")),
        units={unit: state["text"] for unit, state in host.get("units", {}).items()},
        backends={server["name"]: server for server in servers if server["backend"] == API_BACKEND},
        endpoint=results.get("endpoint", {}),
        logins=results.get("logins", {}).get("logins", {}),
    )


def _unknown_reason(result: Mapping[str, Any], failed_earlier: bool) -> str:
    message = " ".join(str(result.get("msg", "")).partition("\n")[0].split())
    if result.get("unreachable"):
        return f"unreachable: {message.rpartition('over ssh: ')[2]}"
    if "holds_vip" in result:
        return ""
    if message or failed_earlier:
        return f"not checked: {message or 'failed or unreachable earlier in this run'}"
    return EXCLUDED


def problems(topology: Mapping[str, Any], hosts: Sequence[HostStatus], nodes: NodeList = NO_NODES) -> list[str]:
    """Return one line for each problem, even if several hosts report it."""
    lines = [f"{host.name} is {host.unknown_reason}" for host in hosts if host.unknown_reason not in ("", EXCLUDED)]
    if topology["mode"] == "keepalived":
        lines += _vip_problems(topology["address"], [host for host in hosts if host.name in topology["load_balancers"]])
    for host in hosts:
        lines += _unit_problems(topology, host)
    backend_errors = (
        (f"{name} is {server['status']}, {server['check']}", host.name)
        for host in hosts
        for name, server in host.backends.items()
        if not server["up"]
    )
    lines += [f"{error}, reported by haproxy on {names}" for error, names in _group_by_error(backend_errors)]
    unhealthy = (host for host in hosts if host.endpoint.get("state", "healthy") != "healthy")
    endpoint_errors = ((host.endpoint["message"], host.name) for host in unhealthy)
    lines += [f"API endpoint from {names}: {error}" for error, names in _group_by_error(endpoint_errors)]
    for host in hosts:
        login_errors = ((result, target) for target, result in host.logins.items() if result != "ok")
        lines += [f"{host.name} cannot log in to {names}: {error}" for error, names in _group_by_error(login_errors)]
    return [*lines, *node_problems(topology, nodes)]


def _group_by_error(errors: Iterable[tuple[str, str]]) -> list[tuple[str, str]]:
    hosts: dict[str, list[str]] = {}
    for error, host in errors:
        hosts.setdefault(error, []).append(host)
    return [(error, ", ".join(names)) for error, names in hosts.items()]


def _unit_problems(topology: Mapping[str, Any], host: HostStatus) -> Iterator[str]:
    is_load_balancer = topology["mode"] == "keepalived" and host.name in topology["load_balancers"]
    required = ("haproxy", "keepalived") if is_load_balancer and not host.unknown_reason else ()
    yield from (f"{unit} is not installed on {host.name}" for unit in required if unit not in host.units)
    for unit, state in host.units.items():
        is_local_proxy = topology["mode"] == "external" and unit == "haproxy"
        if (unit in required or is_local_proxy) and not state.startswith("active ("):
            yield f"{unit} on {host.name} is {state}"


def _vip_problems(vip: str, load_balancers: Sequence[HostStatus]) -> Iterator[str]:
    active = [host.name for host in load_balancers if host.holds_vip]
    unknown = {host.name: host.unknown_reason for host in load_balancers if host.unknown_reason}
    if len(active) > 1:
        yield f"{vip} is held by {' and '.join(active)} at once; allow IP protocol 112 (VRRP) between them"
    elif not active and len(unknown) < len(load_balancers) and EXCLUDED not in unknown.values():
        yield f"{vip} is held by no checked host" + (f" (not checked: {', '.join(unknown)})" if unknown else "")


def render(topology: Mapping[str, Any], hosts: Sequence[HostStatus], nodes: NodeList = NO_NODES) -> str:
    """Return the complete status text."""
    lines = [f"  {problem}" for problem in problems(topology, hosts, nodes)]
    scope = " on the hosts of this run" if any(host.unknown_reason == EXCLUDED for host in hosts) else ""
    sections = [
        _header(topology, hosts),
        table(["host", "haproxy", "keepalived", "API endpoint"], [_host_row(host) for host in hosts]),
        _matrix("API servers as each haproxy sees them", {host.name: _backend_cells(host) for host in hosts}),
        _matrix("SSH logins, from row to column", {host.name: _login_cells(host) for host in hosts}),
        node_table(nodes),
        [f"problems ({len(lines)}):", *lines] if lines else [f"everything is healthy{scope}"],
    ]
    return "\n\n".join("\n".join(section) for section in sections if section)


def _header(topology: Mapping[str, Any], hosts: Sequence[HostStatus]) -> list[str]:
    endpoint = f"{topology['cluster_name']}: {topology['name']} ({topology['address']}) port {topology['port']}"
    if topology["mode"] == "external":
        return [f"{endpoint}, external load balancer, {topology['external_lb_method']}"]
    active = [host.name for host in hosts if host.holds_vip and host.name in topology["load_balancers"]]
    return [f"{endpoint}, keepalived", f"VIP held by {' and '.join(active) or 'no checked host'}"]


def _host_row(host: HostStatus) -> list[str]:
    if host.unknown_reason:
        return [host.name, host.unknown_reason]
    median = host.endpoint.get("latency_ms", {}).get("median")
    first_clause = re.split(r"\. | \(|;", host.endpoint.get("message", "-"))[0]
    endpoint = first_clause if median is None else f"{first_clause}, {median:.0f} ms"
    return [host.name, host.units.get("haproxy", "-"), host.units.get("keepalived", "-"), endpoint]


def _backend_cells(host: HostStatus) -> dict[str, str]:
    return {name: server["status"] if server["up"] else "DOWN" for name, server in host.backends.items()}


def _login_cells(host: HostStatus) -> dict[str, str]:
    return {target: "ok" if result == "ok" else "FAIL" for target, result in host.logins.items()}


def _matrix(title: str, rows: Mapping[str, Mapping[str, str]]) -> list[str]:
    """Return a table without its empty rows, or no lines if all are empty."""
    targets = {column for row in rows.values() for column in row}
    columns = [name for name in rows if name in targets] + sorted(targets - set(rows))
    body = [[name, *(row.get(column, "-") for column in columns)] for name, row in rows.items() if row]
    return [title, *table(["", *columns], body)] if body else []
