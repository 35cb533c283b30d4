# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plan how a running cluster moves to the API endpoint of the inventory, and report what prevents it."""

from __future__ import annotations

from collections.abc import Collection
from typing import Any, NamedTuple
from urllib.parse import urlsplit

from ....module_utils._base.managed_block import Line
from ....module_utils._base.urls import host_port, url
from ....module_utils._endpoint_change.endpoint import Endpoint
from ....module_utils._etc_hosts.hosts_text import line_problems
from ....module_utils._load_balancer.external_lb import plan
from ..inventory.addresses import parse_address
from ..inventory.findings import INVENTORY, PreflightFinding, abbreviate
from ..inventory.topology import API_PORT, Topology
from .context import Findings, HostInfo, PreflightContext, assigned_addresses
from .probes import api_endpoint, external_lb_options

_CHECK = "endpoint-change"


class EndpointChange(NamedTuple):
    """The input of playbooks/tasks/change_endpoint.yml. All hosts have their inventory names."""

    reasons: list[str]
    nodes: dict[str, dict[str, Any]]  # the endpoint for each host that has joined
    control_plane: list[str]  # those of `nodes` with an API server
    binds: dict[str, list[dict[str, Any]]]  # the addresses and ports with which each haproxy serves both endpoints
    routers: list[str]  # the hosts whose keepalived already has the new VIP
    leaving: list[str]  # those of `routers` that are no longer load balancers
    peers: list[dict[str, str]]  # the name and address of each host that shares the new VIP during the change
    previous_vips: list[str]
    removes_old: bool  # false if the old endpoint is unmanaged
    joining: list[str]  # the hosts that join after the change


def plan_change(context: PreflightContext) -> EndpointChange | None:
    """Return the plan, or None if the collection has created no cluster yet or its endpoint stays."""
    topology = context.topology
    states = _states(context)
    node_states = {name: states[name] for name in topology.kubeadm_nodes if name in states}
    cas = {state["ca_cert_hash"] for state in node_states.values() if state["managed"]} - {""}
    nodes = [name for name, state in node_states.items() if state["ca_cert_hash"] in cas]
    routers = [name for name, state in states.items() if topology.vip in state["vrids"]]
    leaving = [name for name in routers if name not in topology.load_balancers]
    reasons = list(dict.fromkeys(reason for name in nodes for reason in states[name]["differences"]))
    if leaving:
        reasons.append(f"{topology.vip} leaves {abbreviate(leaving)}")
    if not (nodes and reasons):
        return None
    control_plane = [name for name in nodes if name in topology.control_plane]
    servers = (server for name in control_plane for server in states[name]["servers"])
    ports = {topology.port, *(urlsplit(server).port or 443 for server in servers)}
    # Any host can add one, so each load balancer uses only those of its own configuration.
    vips = {str(vip) for state in states.values() for text in state["vrids"] if (vip := parse_address(text))}
    addresses = topology.primary_addresses()
    peers = [*topology.load_balancers, *leaving] if topology.uses_keepalived else []
    binds = {name: _binds(topology, name, context.host_info[name], ports) for name in peers or nodes if name in states}
    return EndpointChange(
        reasons=reasons,
        nodes={name: api_endpoint(topology, name) or {} for name in nodes},
        control_plane=control_plane,
        binds={name: entries for name, entries in binds.items() if entries},
        routers=routers,
        leaving=leaving,
        peers=[{"name": name, "address": address} for name, address in addresses.items() if name in peers],
        previous_vips=sorted(vips - {topology.vip}),
        removes_old=any(context.host_info[name].get("installed_roles") for name in states),
        joining=[name for name in node_states if name not in nodes],
    )


def _binds(topology: Topology, name: str, info: HostInfo, ports: Collection[int]) -> list[dict[str, Any]]:
    """Return the present binds, and the new address with old and new ports: clients learn of these at different times.

    Omit a port that another process has. If that is the API server, it responds there itself.
    """
    if not topology.manages_endpoint:
        return []
    if options := external_lb_options(topology):
        if not (proxy := plan(options, name)["proxy"]):
            return []
        address, required = proxy["address"], [proxy["port"]]
    else:
        address, required = topology.bind_address, [topology.port] if name in topology.load_balancers else []
    taken = {API_PORT} if name in topology.control_plane else set()
    taken.update(one["port"] for one in info["listening"] if one["protocol"] == "tcp" and one["process"] != "haproxy")
    added = [{"address": address, "port": port} for port in dict.fromkeys([*required, *sorted(set(ports) - taken)])]
    return added + [bind for bind in info["endpoint"]["binds"] if bind not in added]


def describe(change: EndpointChange) -> str:
    """Return the reasons and the steps as text."""
    endpoint = Endpoint(**next(iter(change.nodes.values())))
    if endpoint.is_managed:
        set_up = (
            f"set up {host_port(endpoint.address, endpoint.port)} beside the old endpoint, and test it on every node"
        )
    else:
        set_up = f"test {host_port(endpoint.name, endpoint.port)} on every node"
    steps = [
        f"make the API server certificates valid for {' and '.join(endpoint.sans)}",
        set_up,
        f"update /etc/hosts and the kubeconfigs, one node at a time: {abbreviate(list(change.nodes))}",
        "update kubeadm-config, cluster-info, kube-proxy, the hosts files of pods and the controller's kubeconfig",
    ]
    if change.removes_old:
        steps.append(
            "remove the old endpoint; to move your own clients before that, run site with --tags endpoint first"
        )
    if change.joining:
        steps.append(f"set up the new hosts, and join them to the cluster: {abbreviate(change.joining)}")
    reasons = [f"  - {reason}" for reason in change.reasons]
    numbered = [f"  {number}. {step}" for number, step in enumerate(steps, 1)]
    return "\n".join(["The API endpoint of the running cluster changes:", *reasons, "site will:", *numbered])


def obstacles(context: PreflightContext) -> Findings:
    """Report what would make a planned change disconnect a node."""
    topology, change = context.topology, plan_change(context)
    if not change:
        yield from _second_control_plane_node(context)
        return
    if not (topology.manages_endpoint or topology.is_set("kube_ha_address") or topology.is_set("kube_ha_name")):
        yield _moved_default(topology, change)
        return
    yield from _missing_hosts(context, change)
    if topology.manages_endpoint:
        yield from _unmanaged_services(context, change)
        yield from _unmanaged_name(context, change)
    else:
        yield from _removed_roles(context, change)
    yield from _vrid_in_use(context) if topology.uses_keepalived else _external_lb(context, change)


def _states(context: PreflightContext, only: Collection[str] | None = None) -> dict[str, Any]:
    return {host.name: info["endpoint"] for host, info in context.inspected_hosts(only) if info.get("endpoint")}


def _second_control_plane_node(context: PreflightContext) -> Findings:
    """kubeadm rejects that join (cmd/kubeadm/app/cmd/phases/join/preflight.go, 1.34)."""
    states = _states(context, context.topology.control_plane)
    joining = [name for name, state in states.items() if not state["ca_cert_hash"]]
    if joining and any(state["lacks_endpoint"] for state in states.values()):
        found = f"{abbreviate(joining)} would join a cluster without controlPlaneEndpoint"
        expected = "one endpoint for all control plane nodes"
        fix = "also set kube_ha_mode: keepalived, kube_ha_address and kube_ha_name; see docs/guides/private-cloud.md"
        yield PreflightFinding(_CHECK, INVENTORY, "kube_control_plane", found, expected, fix)


def _moved_default(topology: Topology, change: EndpointChange) -> PreflightFinding:
    """A reordered group or a lost file of variables is no request to move the cluster."""
    found = f"not set, so it is the address of {topology.control_plane[0]}: {change.reasons[0]}"
    fix = (
        f"set the kube_ha_* variables of the running cluster, or move it with kube_ha_address: {topology.endpoint_name}"
    )
    if not topology.is_set("kube_ha_mode"):
        fix += " and kube_ha_mode: none"
    return PreflightFinding(_CHECK, INVENTORY, "kube_ha_address", found, "the endpoint that the nodes use", fix)


def _unmanaged_services(context: PreflightContext, change: EndpointChange) -> Findings:
    """The roles cannot keep the old endpoint of another tool's haproxy or keepalived, as they keep their own."""
    topology = context.topology
    hosts = [host for host in topology.hosts if host.name in topology.control_plane]
    direct = {url("https", str(name), API_PORT) for host in hosts for name in (host.name, *host.addresses)}
    servers = {server for state in _states(context, change.nodes).values() for server in state["servers"]}
    if servers <= direct:
        return
    running = {name: state["unmanaged_services"] for name, state in _states(context, change.binds).items()}
    if names := [name for name, services in running.items() if services]:
        found = f"an unmanaged haproxy or keepalived on {abbreviate(names)} may serve {min(servers - direct)}"
        expected = "an old endpoint that works until all nodes have left it"
        fix = "first move the cluster to the address of one node, and stop them; see docs/endpoint.md"
        if topology.uses_keepalived:
            fix = f"list other hosts in kube_load_balancer, or {fix}"
        yield PreflightFinding(_CHECK, INVENTORY, "kube_ha_mode", found, expected, fix)


def _unmanaged_name(context: PreflightContext, change: EndpointChange) -> Findings:
    """Such a line outranks the managed block, also in the copies that running pods have."""
    name, names = context.topology.endpoint_name, []
    for host, info in context.inspected_hosts(change.nodes):
        lines = [Line(*line) for line in info.get("roles", {}).get("hosts", {}).get("lines", ())]
        addresses = {name: tuple(change.nodes[host.name]["name_addresses"])}
        is_in_use = any(urlsplit(server).hostname == name for server in info["endpoint"]["servers"])
        if (
            is_in_use
            and not info["endpoint"]["maps_name"]
            and any(line_problems(line, addresses, (), "") for line in lines)
        ):
            names.append(host.name)
    if names:
        found = f"{name}, which an unmanaged line in /etc/hosts maps to the old endpoint on {abbreviate(names)}"
        expected, fix = "a name that only the new endpoint has", "choose another kube_ha_name, and keep that line"
        yield PreflightFinding(_CHECK, INVENTORY, "kube_ha_name", found, expected, fix)


def _removed_roles(context: PreflightContext, change: EndpointChange) -> Findings:
    """An unmanaged endpoint must not depend on the roles that `site` uninstalls after the change."""
    topology = context.topology
    states = _states(context, change.nodes).values()
    targets = {address for state in states for address in state["resolved"] or ()}
    causes = []
    if not topology.endpoint_host and any(state["maps_name"] for state in states):
        causes.append("the managed block of /etc/hosts")
    for name, state in _states(context).items():
        info = context.host_info[name]
        is_target = bool(targets & assigned_addresses(info))
        if targets.intersection(state["vrids"]):
            causes.append("the managed keepalived")
        if is_target and any(bind["port"] == topology.port for bind in state["binds"]):
            causes.append("the managed haproxy")
        # Its methods can intercept the connections to any other address, and so pass the test of the new endpoint.
        if "external_lb" in info.get("installed_roles", ()) and not topology.endpoint_host:
            causes.append("the hairpin workaround")
    if causes:
        target = host_port(topology.endpoint_name, topology.port)
        found = f"none, but {target} depends on {' and '.join(sorted(set(causes)))}"
        expected = "an endpoint that works after site has removed them"
        fix = "set kube_ha_address to that of a control plane node, and remove kube_ha_name and kube_ha_port"
        yield PreflightFinding(_CHECK, INVENTORY, "kube_ha_mode", found, expected, fix)


def _missing_hosts(context: PreflightContext, change: EndpointChange) -> Findings:
    topology, infos = context.topology, context.host_info
    needed = dict.fromkeys(topology.kubeadm_nodes + (topology.load_balancers if topology.uses_keepalived else ()))
    expected = "all nodes and load balancers, because the API endpoint changes"
    if excluded := [name for name in needed if name not in infos]:
        found = f"excludes {abbreviate(excluded)}"
        yield PreflightFinding(_CHECK, INVENTORY, "--limit", found, expected, "run site without --limit")
    down = [name for name in needed if infos.get(name, {}).get("unreachable")]
    for name in down:
        fix = "restore the connection; if the host is lost, remove it from the cluster and the inventory"
        yield PreflightFinding(_CHECK, name, "ansible_host", "the host is unreachable", expected, fix)
    if not change.control_plane and (excluded or down):
        return
    # If no control plane node has joined, none can carry out the change.
    for name in change.control_plane or topology.control_plane:
        if not (change.control_plane and any(socket["port"] == API_PORT for socket in infos[name]["listening"])):
            fix = "repair the node with the previous kube_ha_* settings first"
            yield PreflightFinding(_CHECK, name, "kube_control_plane", "no API server runs", expected, fix)


def _vrid_in_use(context: PreflightContext) -> Findings:
    topology = context.topology
    routers = {router for _host, info in context.inspected_hosts() for router in info["endpoint"]["vrids"].items()}
    for address, vrid in sorted(routers):
        if address != topology.vip and vrid == topology.vrid:
            found, expected = f"{vrid}, the router ID of {address}", "another ID, because both VIPs run side by side"
            yield PreflightFinding(_CHECK, INVENTORY, "kube_ha_vrid", found, expected, "set another kube_ha_vrid")


def _external_lb(context: PreflightContext, change: EndpointChange) -> Findings:
    settings = context.topology.settings
    states = [context.host_info[name]["endpoint"] for name in change.nodes]
    # One response is enough: control plane nodes can fail because of hairpin connections.
    if all(state["load_balancer_error"] for state in states):
        target = urlsplit(context.topology.url).netloc
        found = f"no node reaches the API at {target}: {states[-1]['load_balancer_error']}"
        expected = "a load balancer that works before the old endpoint goes"
        fix = f"forward it to port {API_PORT} of the control plane nodes, or correct kube_ha_address and kube_ha_port"
        yield PreflightFinding("port-blocked", INVENTORY, "kube_ha_address", found, expected, fix)
    method = settings["kube_external_lb_method"]
    if context.topology.manages_endpoint and any(method in state["busy_methods"] for state in states):
        found, expected = f"{method}, which serves the old load balancer", "a method that is free for the new one"
        fix = "run site once with -e kube_external_lb_method=local_proxy, then without"
        yield PreflightFinding(_CHECK, INVENTORY, "kube_external_lb_method", found, expected, fix)
