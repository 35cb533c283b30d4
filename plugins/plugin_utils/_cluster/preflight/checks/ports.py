# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks for ports that are in use or blocked by a firewall."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from typing import Any

from .....module_utils._base.unmanaged import KUBE_PROXY, KUBELET
from .....module_utils._etcd.urls import CLIENT_PORT, METRICS_PORT, PEER_PORT
from .....module_utils._metrics import metrics
from ...firewall import CONTROL_PLANE_PORTS, KUBELET_PORT
from ...inventory.addresses import parse_address
from ...inventory.findings import INVENTORY, PreflightFinding, abbreviate
from ...inventory.topology import API_PORT, ClusterHost, Topology
from ..context import Findings, HostInfo, PreflightContext, assigned_addresses, is_adopted
from ..probes import local_proxy_port, required_flows
from .firewall import port_fix, will_open

API_SERVERS = ("kube-apiserver", "k3s", "k3s-server", "kubelite")
HAPROXY = ("haproxy",)
HAPROXY_STATUS_PORT = 8404
PYTHONS = ("python3", *(f"python3.{minor}" for minor in range(9, 30)))
NODE_PORTS = ((KUBELET_PORT, "kubelet"), (10256, "kube-proxy"))
KUBELET_HEALTH_PORT, PROXY_METRICS_PORT = 10248, 10249
WILDCARDS = {"0.0.0.0", "::"}  # noqa: S104
COMM_LENGTH = 15
"""The kernel truncates process names to this length."""


def taken(context: PreflightContext) -> Findings:
    """Report a required port on which another process listens."""
    for host, info in context.inspected_hosts():
        for port, variable, processes in _required_ports(context.topology, host):
            yield from _conflict(host, info, port, variable, processes)
        if host.name in context.topology.kubeadm_nodes:
            for port, variable, process, address in _local_ports(context.topology, host, info):
                yield from _conflict(host, info, port, variable, (process,), address)


def addon_ports(context: PreflightContext) -> Findings:
    """Report the ports of the named add-ons that something else has. A hostPort would take its traffic silently."""
    topology = context.topology
    on_one_node = {addon.name for addon in topology.named_addons if addon.has_acme}
    for name, port, nodes in topology.addon_ports():
        if port.protocol != "tcp":
            continue
        otherwise = (
            f"name another node in values.node of {name}" if name in on_one_node else f"remove {name} from kube_addons"
        )
        for host, info in context.inspected_hosts(set(nodes)):
            required = _required_ports(topology, host)
            variables = [variable for number, variable, _processes in required if number == port.number]
            if variables:
                found, expected = f"port {port.number}, which the add-on {name} needs", "another port"
                fix = f"change {variables[0]}, or {otherwise}"
                yield PreflightFinding("port-taken", host.name, variables[0], found, expected, fix)
                continue
            allowed = (port.process,) if port.process else ()  # The pod of a hostPort does not listen on the host.
            if found := _other_listeners(info, port.number, allowed):
                expected, fix = f"free for the add-on {name}", f"stop that process, or {otherwise}"
                yield PreflightFinding("port-taken", host.name, "kube_addons", found, expected, fix)


def _conflict(
    host: ClusterHost, info: HostInfo, port: int, variable: str, processes: tuple[str, ...], address: str = "::"
) -> Findings:
    """Report the other processes that keep one of `processes` from listening at this address and port."""
    if found := _other_listeners(info, port, processes, address):
        fix = "stop that process" + (f", or change {variable}" if variable.endswith("_port") else "")
        yield PreflightFinding("port-taken", host.name, variable, found, f"free for {processes[0]}", fix)


def _other_listeners(info: HostInfo, port: int, processes: tuple[str, ...], address: str = "::") -> str:
    """Describe what has this address and port apart from `processes`, or return ""."""
    allowed, others = {name[:COMM_LENGTH] for name in processes}, set()
    for socket in info["listening"]:
        if (socket["protocol"], socket["port"]) != ("tcp", port) or socket["process"] in allowed:
            continue
        if address in WILDCARDS or socket["address"] in (address, *WILDCARDS):
            others.add(_describe(socket))
    return f"port {port} is taken by {', '.join(sorted(others))}" if others else ""


def _local_ports(topology: Topology, host: ClusterHost, info: HostInfo) -> Iterator[tuple[int, str, str, str]]:
    """Yield the port, variable, process and address of the kubelet's health check and of kube-proxy's metrics.

    Both listen on the loopback address by default, so an exporter can have the same port on another one.
    A running node can have ports that the inventory does not name, so the defaults count only for a new one.
    """
    is_new = not is_adopted(info) and info.get("roles", {}).get("kubeadm", {}).get("state") != "joined"
    variable = "kubeadm_kubelet_configuration"
    if (fields := _fields(host, variable)) is not None and KUBELET not in topology.unmanaged(host):
        address = _address(fields.get("healthzBindAddress")) or "127.0.0.1"
        if isinstance(port := fields.get("healthzPort"), int):
            yield port, variable, "kubelet", address
        elif is_new:
            yield KUBELET_HEALTH_PORT, "kube_bootstrap", "kubelet", address
    variable = "kubeadm_kube_proxy_configuration"
    if (fields := _fields(host, variable)) is not None and _manages_kube_proxy(topology, host):
        if text := str(fields.get("metricsBindAddress") or ""):
            if address := _address(text):
                yield PROXY_METRICS_PORT, variable, "kube-proxy", address
            elif match := re.fullmatch(r"\[?(.*?)\]?:(\d{1,5})", text):
                yield int(match[2]), variable, "kube-proxy", _address(match[1]) or "::"
        elif is_new:
            is_ipv6 = any(primary.version == 6 for primary in host.addresses[:1])
            yield PROXY_METRICS_PORT, "kube_bootstrap", "kube-proxy", "::1" if is_ipv6 else "127.0.0.1"


def _manages_kube_proxy(topology: Topology, host: ClusterHost) -> bool:
    """Return whether the roles install kube-proxy. Otherwise, its replacement can have its ports."""
    if KUBE_PROXY in topology.unmanaged(host):
        return False
    for node in topology.hosts:
        if node.name in topology.control_plane:  # Worker nodes need not have the variable.
            proxy = (_fields(node, "kubeadm_cluster_configuration") or {}).get("proxy")
            if isinstance(proxy, Mapping) and proxy.get("disabled") is True:
                return False
    return True


def _address(value: Any) -> str:
    address = parse_address(value)
    return "" if address is None else str(address)  # netaddr's 0.0.0.0 is false.


def _fields(host: ClusterHost, variable: str) -> Mapping[str, Any] | None:
    """Return the configuration that a variable sets, or None if its value is unresolved or invalid."""
    value = host.variables.get(variable, {})
    return value if isinstance(value, Mapping) else None


def _required_ports(topology: Topology, host: ClusterHost) -> Iterator[tuple[int, str, tuple[str, ...]]]:
    """Yield each port, the variable or group that requires it, and the processes that may already use it."""
    is_load_balancer = topology.uses_keepalived and host.name in topology.load_balancers
    is_control_plane = host.name in topology.control_plane
    shares_api_port = is_load_balancer and is_control_plane and topology.port == API_PORT
    if is_load_balancer:
        yield topology.port, "kube_ha_port", HAPROXY + API_SERVERS if shares_api_port else HAPROXY
    if proxy_port := local_proxy_port(topology, host.name):
        yield proxy_port, "kube_ha_port" if proxy_port == topology.port else "kube_external_lb_proxy_port", HAPROXY
    status_port = str(host.variable("haproxy_status_port") or HAPROXY_STATUS_PORT)
    if (is_load_balancer or proxy_port) and status_port.isdecimal():
        yield int(status_port), "haproxy_status_port", HAPROXY
    if is_control_plane and not shares_api_port:
        yield API_PORT, "kube_control_plane", API_SERVERS
    if topology.etcd_mode == "external" and host.name in topology.etcd:
        yield from ((port, "etcd", ("etcd",)) for port in (CLIENT_PORT, PEER_PORT, METRICS_PORT))
    if host.name in topology.kubeadm_nodes:
        ports = NODE_PORTS + CONTROL_PLANE_PORTS if is_control_plane else NODE_PORTS
        for port, process in ports:
            if process != "kube-proxy" or _manages_kube_proxy(topology, host):
                yield port, "kube_bootstrap", (process,)
    if topology.settings["kube_expose_metrics"]:
        yield metrics.PORT, "kube_expose_metrics", PYTHONS


def _describe(socket: Mapping[str, Any]) -> str:
    process = f"{socket['process']} (pid {socket['pid']})" if socket["process"] else "an unknown process"
    return f"{process} on {socket['address']}"


def disconnected(context: PreflightContext) -> Findings:
    """Report once that running hosts do not reach each other on any port."""
    owners = _assigned_owners(context)
    pairs = [
        f"{host.name} to {owners[address]} ({address})"
        for host, info in context.inspected_hosts()
        for address in info.get("disconnected", ())
        if address in owners and not will_open(context, owners[address])
    ]
    if pairs:
        found = f"no connection on any port, not even SSH: {abbreviate(pairs)}"
        fix = "check kube_node_ip, and the links, routes and filters of that network"
        yield PreflightFinding(
            "port-blocked", INVENTORY, "kube_node_ip", found, "a network that connects the hosts", fix
        )


def _assigned_owners(context: PreflightContext) -> dict[str, str]:
    """Return the name of each inspected host by its first address, if the host really has it."""
    first = ((str(address), host, info) for host, info in context.inspected_hosts() for address in host.addresses[:1])
    return {address: host.name for address, host, info in first if address in assigned_addresses(info)}


def blocked(context: PreflightContext) -> Findings:
    """Report a port at which a running host neither accepts a connection nor resets it."""
    failed = {
        (host.name, entry["address"], entry["port"]): entry["result"]
        for host, info in context.inspected_hosts()
        for entry in info["connections"]
        if entry["result"] not in ("open", "refused") and entry["address"] not in info.get("disconnected", ())
    }
    addresses = context.topology.primary_addresses()
    up = set(_assigned_owners(context).values())
    for flow in required_flows(context.topology):
        sources = [source for source in flow.sources if (source, addresses.get(flow.target), flow.port) in failed]
        if sources and flow.target in up and not will_open(context, flow.target):
            results = sorted({failed[source, addresses[flow.target], flow.port] for source in sources})
            found = f"no connection to port {flow.port} from {abbreviate(sources)}: {', '.join(results)}"
            expected = f"TCP port {flow.port} open to {abbreviate(flow.sources)}"
            otherwise = "check the firewalls of these hosts with nft list ruleset, and those of the network"
            fix = port_fix(context, flow.target, otherwise)
            yield PreflightFinding("port-blocked", flow.target, flow.variable, found, expected, fix)
