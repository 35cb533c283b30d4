# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The connections that the cluster needs, and the probes with which each host tests its network."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any, NamedTuple

from ....module_utils._base.errors import InputError
from ....module_utils._endpoint_change.endpoint import Endpoint
from ....module_utils._etcd.urls import CLIENT_PORT, PEER_PORT
from ....module_utils._load_balancer.external_lb import plan
from ....module_utils._net.families import comma_list
from ..firewall import KUBELET_PORT, firewall_openings
from ..inventory.hostvars import Inventory
from ..inventory.topology import API_PORT, ClusterHost, Topology, parse_topology
from .role_settings import role_settings
from .sources import host_sources

MAX_NEIGHBORS = 64
"""Up to this number of hosts, load balancers look up the MAC address of each, to name any host that has the VIP."""
VRRP_SECONDS = 3.0
RUNNING_VRRP_SECONDS = 1.2
"""How long a running router listens: longer than the default advertisement interval of 1 s (RFC 9568, 6.1)."""

EXTERNAL_LB_VARIABLES = {
    "address": "kube_ha_address",
    "method": "kube_external_lb_method",
    "name": "kube_ha_name",
    "port": "kube_ha_port",
    "proxy_address": "kube_external_lb_proxy_address",
    "proxy_port": "kube_external_lb_proxy_port",
}


class Flow(NamedTuple):
    """A TCP port of a host, the variable or group that requires it, and the other hosts that connect to it."""

    target: str
    port: int
    variable: str
    sources: tuple[str, ...]


def host_options(inventory: Inventory) -> dict[str, dict[str, Any]]:
    """Return the options of the module host_info for each host. Skip probes that depend on an invalid setting."""
    topology = parse_topology(inventory)[0]
    addresses = topology.primary_addresses()
    options: dict[str, dict[str, Any]] = {
        host.name: {"neighbors": [], "vrrp_seconds": 0, "connect": []} for host in topology.hosts
    }
    for flow in required_flows(topology):
        if flow.target in addresses:
            for source in flow.sources:
                options[source]["connect"].append({"address": addresses[flow.target], "port": flow.port})
    if topology.vip:
        for name in topology.load_balancers:
            options[name].update(_vip_options(topology))
    # As one text, which all hosts share: Ansible would copy a list of all hosts for each of them.
    no_proxy = ",".join(topology.no_proxy)
    openings = firewall_openings(topology)
    for host in topology.hosts:
        entry = options[host.name]
        has_proxy = local_proxy_port(topology, host.name) is not None
        if topology.uses_keepalived and host.name in topology.load_balancers:
            entry["roles"] = role_settings(topology, host, ["haproxy", "keepalived"])
        else:
            entry["roles"] = role_settings(topology, host, ["haproxy"] if has_proxy else [])
        entry["sources"] = host_sources(topology, host, has_proxy)
        entry["downloads"] = _downloads(host, no_proxy)
        if host.name in addresses:
            entry["firewall"] = {"openings": openings, "address": addresses[host.name]}
        if endpoint := api_endpoint(topology, host.name):
            entry["api_endpoint"] = endpoint
        if probe := pod_network_probe(topology, host):
            entry["pod_network"] = probe
    return options


def _downloads(host: ClusterHost, no_proxy: str) -> dict[str, Any]:
    """The action of host_info adds the mirrors and the proxy, whose passwords must not become a fact."""
    proxy = host.settings["kube_http_proxy"]
    return {"no_proxy": no_proxy} if proxy and proxy.url else {}


def pod_network_probe(topology: Topology, host: ClusterHost) -> dict[str, Any] | None:
    """Return the options of the module pod_network_probe, or None unless the host gets a built-in pod network."""
    port, pod_subnet = topology.settings["kube_vxlan_port"], comma_list(topology.pod_subnets)
    if topology.network == "none" or host.name not in topology.kubeadm_nodes or not (port and pod_subnet):
        return None
    options = {"network": topology.network, "port": port, "pod_subnet": pod_subnet}
    # One tunnel carries both families. Only the inventory names a target, so a host cannot direct the probes of others.
    addresses = host.addresses[: len(topology.pod_subnets) if topology.network == "routed" else 1]
    return {**options, "address": comma_list(addresses)} if addresses else None


def api_endpoint(topology: Topology, host: str) -> dict[str, Any] | None:
    """Return the fields of a host's Endpoint, or None if the cluster is unmanaged or a setting is invalid."""
    mode, name, address = (
        topology.settings["kube_ha_mode"],
        topology.endpoint_name,
        topology.settings["kube_ha_address"],
    )
    options = external_lb_options(topology)
    if not (topology.uses_kubeadm and name and address and (options or mode in ("keepalived", "none"))):
        return None
    name_addresses = [str(address)]
    if mode == "none":
        # The role hosts maps the name of a host. Any other name is left to the resolver.
        owner = topology.endpoint_host
        is_host_name = owner and owner.addresses and topology.settings["kube_ha_name"]
        name_addresses = [str(entry) for entry in owner.addresses] if owner and is_host_name else [name]
    elif options:
        try:
            preferred = plan(options, host)["name_address"]
        except InputError:
            return None
        # With hosts_name, a node keeps the load balancer's address until a run finds its API server ready.
        name_addresses = [preferred, *(name_addresses if options["method"] == "hosts_name" else ())]
    return Endpoint(mode, name, str(address), topology.port, name_addresses)._asdict()


def _vip_options(topology: Topology) -> dict[str, Any]:
    is_small = len(topology.hosts) <= MAX_NEIGHBORS
    peers = (host for host in topology.hosts if is_small or host.name in topology.load_balancers)
    neighbors = [topology.vip, *(str(address) for host in peers for address in host.addresses)]
    router = {"vrid": topology.vrid, "address": topology.vip, "seconds": RUNNING_VRRP_SECONDS}
    return {"neighbors": neighbors, "vrrp_seconds": VRRP_SECONDS, "vrrp_router": router}


def required_flows(topology: Topology) -> Iterator[Flow]:
    """Yield each port that other hosts connect to (Kubernetes documentation, "Ports and Protocols")."""
    all_hosts = tuple(host.name for host in topology.hosts)
    load_balancers = topology.load_balancers if topology.uses_keepalived else ()
    proxies = load_balancers or tuple(name for name in all_hosts if local_proxy_port(topology, name))
    for name in load_balancers:
        yield _flow(name, topology.port, "kube_ha_port", all_hosts)
    if owner := topology.endpoint_host:
        yield _flow(owner.name, topology.port, "kube_ha_port", topology.kubeadm_nodes)
    for name in topology.control_plane:
        if not (name in load_balancers and topology.port == API_PORT):
            yield _flow(name, API_PORT, "kube_control_plane", proxies)
    members = {"external": topology.etcd, "stacked": topology.control_plane}.get(topology.etcd_mode, ())
    for name in members:
        yield _flow(name, CLIENT_PORT, "etcd", topology.control_plane + members)
        yield _flow(name, PEER_PORT, "etcd", members)
    for name in topology.kubeadm_nodes:
        yield _flow(name, KUBELET_PORT, "kube_bootstrap", topology.control_plane)


def _flow(target: str, port: int, variable: str, sources: tuple[str, ...]) -> Flow:
    return Flow(target, port, variable, tuple(name for name in dict.fromkeys(sources) if name != target))


def local_proxy_port(topology: Topology, name: str) -> int | None:
    """Return the port of the haproxy with which a host bypasses an external load balancer, if it has one."""
    settings = external_lb_options(topology)
    try:
        proxy = plan(settings, name)["proxy"] if settings else None
    except InputError:
        return None
    return int(proxy["port"]) if proxy else None


def external_lb_options(topology: Topology) -> dict[str, Any] | None:
    """Return the input of the role external_lb, or None in another mode or if a setting is invalid."""
    values = {key: topology.settings[variable] for key, variable in EXTERNAL_LB_VARIABLES.items() if key != "port"}
    if topology.settings["kube_ha_mode"] != "external" or None in values.values() or not values["name"]:
        return None
    hosts = [host for host in topology.hosts if host.name in topology.control_plane and host.addresses]
    backends = [{"name": host.name, "address": str(host.addresses[0]), "port": API_PORT} for host in hosts]
    return {**values, "address": str(values["address"]), "port": topology.port, "backends": backends}
