# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks of the API endpoint's settings."""

from __future__ import annotations

from ipaddress import ip_address

from .....module_utils._base.errors import InputError
from .....module_utils._load_balancer.external_lb import parse_load_balancer
from ...inventory.findings import INVENTORY, PreflightFinding, abbreviate, invalid_value
from ...inventory.topology import API_PORT, Topology
from ..context import Findings, PreflightContext
from ..probes import EXTERNAL_LB_VARIABLES, external_lb_options


def address_of_a_host(topology: Topology) -> Findings:
    """Report an endpoint address that belongs to a host, unless the collection sets up no load balancer."""
    endpoint = topology.settings["kube_ha_address"]
    for host in topology.hosts:
        if topology.manages_endpoint and endpoint and endpoint in host.addresses:
            found = f"{endpoint}, the address of {host.name}"
            fix = "choose another kube_ha_address, or set kube_ha_mode: none"
            yield PreflightFinding("endpoint-address", INVENTORY, "kube_ha_address", found, "an unused address", fix)


def shared_port(topology: Topology) -> Findings:
    """Report that haproxy and kube-apiserver would bind the same port on all addresses of a host."""
    colocated = sorted(set(topology.load_balancers) & set(topology.control_plane))
    binds_all_addresses = topology.uses_keepalived and not topology.settings["kube_ha_address_only"]
    if colocated and binds_all_addresses and topology.port == API_PORT:
        found = f"{API_PORT}, which kube-apiserver uses on {', '.join(colocated)}"
        fix = (
            "remove kube_ha_port (default: 8443), move haproxy to a group kube_load_balancer, "
            "or set kube_ha_address_only: true and bind kube-apiserver to the node's address"
        )
        yield PreflightFinding("shared-port", INVENTORY, "kube_ha_port", found, "a separate port for haproxy", fix)


def mixed_modes(topology: Topology) -> Findings:
    """Report keepalived settings in the other modes, where they have no effect."""
    mode = topology.settings["kube_ha_mode"]
    if mode not in ("external", "none"):
        return
    for variable in ("kube_ha_vrid", "kube_ha_address_only"):
        if value := topology.settings[variable]:
            found = f"{value} with kube_ha_mode: {mode}"
            fix = f"remove {variable}, or set kube_ha_mode: keepalived"
            expected = "either a VIP or an external load balancer" if mode == "external" else "no setting of a VIP"
            yield PreflightFinding("mode", INVENTORY, variable, found, expected, fix)


def unmanaged_hosts_file(topology: Topology) -> Findings:
    """Report a managed endpoint whose name the roles must not write."""
    names = [host.name for host in topology.hosts if "hosts" in topology.unmanaged(host)]
    if names and topology.manages_endpoint:
        found = f"hosts, so {abbreviate(names)} would not resolve kube_ha_name"
        expected = f"a managed block in /etc/hosts, which kube_ha_mode: {topology.settings['kube_ha_mode']} needs"
        fix = "remove hosts from kube_unmanaged, which keeps your own lines, or set kube_ha_mode: none"
        yield PreflightFinding("mode", INVENTORY, "kube_unmanaged", found, expected, fix)


def external_lb_settings(topology: Topology) -> Findings:
    """Report settings that the role external_lb would reject."""
    try:
        if options := external_lb_options(topology):
            parse_load_balancer(options)
    except InputError as error:
        for problem in error.problems:
            if variable := EXTERNAL_LB_VARIABLES.get(problem.place.removeprefix("external_lb_")):
                yield invalid_value(INVENTORY, variable, problem.found, problem.expected, check="mode")


def external_address_on_host(context: PreflightContext) -> Findings:
    """Report an interface with the external load balancer's address, except that of the method `local_address`."""
    if context.topology.settings["kube_ha_mode"] != "external":
        return
    endpoint = str(context.topology.settings["kube_ha_address"])
    for host, info in context.inspected_hosts():
        for interface in info["interfaces"]:
            entries = [entry for entry in interface["addresses"] if not ip_address(entry["address"]).is_link_local]
            is_dedicated = len(entries) == 1 and entries[0]["prefix"] in (32, 128)
            if not is_dedicated and any(entry["address"] == endpoint for entry in entries):
                found = f"external, but {interface['name']} has {endpoint}"
                expected = "the address of an external load balancer"
                fix = "set kube_ha_mode: keepalived, or remove the address from the interface"
                yield PreflightFinding("mode", host.name, "kube_ha_mode", found, expected, fix)


def unresolved_name(context: PreflightContext) -> Findings:
    """Report an unmanaged name that a node cannot resolve, or that does not have the address of the inventory."""
    topology = context.topology
    name, address = topology.settings["kube_ha_name"], str(topology.settings["kube_ha_address"])
    if topology.manages_endpoint or not name:
        return
    resolved: dict[str, list[str] | None] = {}
    for host, info in context.inspected_hosts(topology.kubeadm_nodes):
        if topology.endpoint_host and "hosts" not in topology.unmanaged(host):  # The role hosts maps this name.
            resolved[host.name] = [str(entry) for entry in topology.endpoint_host.addresses]
        elif info.get("endpoint"):
            resolved[host.name] = info["endpoint"]["resolved"]
    addresses = sorted({entry for entries in resolved.values() for entry in entries or ()})
    if slow := [host for host, entries in resolved.items() if entries is None]:
        found, expected = f"the lookup of {name} has timed out on {abbreviate(slow)}", "a name that each node resolves"
        fix = f"run getent hosts {name} there; if it is only slow, raise kube_timeout_factor"
        yield PreflightFinding("endpoint-address", INVENTORY, "kube_ha_name", found, expected, fix)
    if failing := [host for host, entries in resolved.items() if entries == []]:
        found, expected = f"{name} does not resolve on {abbreviate(failing)}", "a name that each node resolves"
        fix = "add it to your DNS, or to /etc/hosts there; with kube_ha_mode: none, no role does that"
        yield PreflightFinding("endpoint-address", INVENTORY, "kube_ha_name", found, expected, fix)
    elif addresses and topology.is_set("kube_ha_address") and address not in addresses:
        found, expected = f"{address}, but {name} resolves to {abbreviate(addresses)}", "the address of that name"
        fix = "remove kube_ha_address, because the nodes use only the name, or correct either"
        yield PreflightFinding("endpoint-address", INVENTORY, "kube_ha_address", found, expected, fix)


def unserved_port(context: PreflightContext) -> Findings:
    """Report an unmanaged endpoint on a host where nothing listens, and where no API server starts in time."""
    topology, owner = context.topology, context.topology.endpoint_host
    if not (owner and topology.uses_kubeadm):
        return
    for host, info in context.inspected_hosts([owner.name]):
        has_joined = bool((info.get("endpoint") or {}).get("ca_cert_hash"))
        starts = host.name in topology.control_plane[:1] or (host.name in topology.control_plane and has_joined)
        listens = any((socket["protocol"], socket["port"]) == ("tcp", topology.port) for socket in info["listening"])
        if not (listens or (starts and topology.port == API_PORT)):
            found = f"nothing listens on port {topology.port} of {host.name}"
            expected = f"your load balancer, or port {API_PORT} of the first control plane node"
            fix = "start the load balancer, or correct kube_ha_address and kube_ha_port"
            yield PreflightFinding("endpoint-address", INVENTORY, "kube_ha_port", found, expected, fix)
