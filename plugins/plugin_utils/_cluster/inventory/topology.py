# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The parsed inventory: the cluster's settings and hosts."""

from __future__ import annotations

import os
from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

from ....module_utils._base.unmanaged import CONTAINER_RUNTIME, KUBELET, unmanaged_parts
from ....module_utils._base.urls import url
from ....module_utils._etcd.urls import client_url
from ....module_utils._load_balancer.priorities import default_vrid
from ....module_utils._net.families import Subnet, comma_list
from .addresses import parse_address, unroutable_reason
from .findings import INVENTORY, PreflightFinding, abbreviate, invalid_value, merge_duplicates
from .hostvars import GROUPS, Inventory, InventoryHost, Unresolved, cluster_hosts, runs_pods
from .variables.addons import Addon
from .variables.definitions import VARIABLES, parse_variable
from .variables.named_addons import LOCAL_PATH, NAMED_ADDONS, Port
from .volume_repositories import storage

API_PORT = 6443
COLOCATED_HAPROXY_PORT = 8443
LOCAL_NAMES = ("localhost", "127.0.0.0/8", "::1", ".svc", ".cluster.local")


class ClusterHost(NamedTuple):
    """A host with its parsed `settings` and raw `variables`. `addresses` is empty if it has no valid address."""

    name: str
    groups: tuple[str, ...]
    addresses: tuple[Any, ...]
    ssh_address: str
    ssh_port: int
    settings: Mapping[str, Any]
    variables: Mapping[str, Any]

    def variable(self, name: str) -> Any:
        """Return the raw value of a variable, or None if it is undefined or unresolved."""
        value = self.variables.get(name)
        return None if isinstance(value, Unresolved) else value


class PrimaryFamily(NamedTuple):
    """The IP version of the API endpoint and of each host's first address, and the setting that determines it."""

    version: int
    variable: str
    value: str


class Topology(NamedTuple):
    """The hosts, the cluster-wide settings and the host names of each group. An invalid setting is None."""

    inventory: Inventory
    hosts: tuple[ClusterHost, ...]
    settings: Mapping[str, Any]
    control_plane: tuple[str, ...]
    nodes: tuple[str, ...]
    etcd: tuple[str, ...]
    load_balancers: tuple[str, ...]

    @property
    def uses_kubeadm(self) -> bool:
        """Whether the collection creates the cluster."""
        return bool(self.settings["kube_bootstrap"] == "kubeadm")

    @property
    def uses_keepalived(self) -> bool:
        """Whether the collection runs the load balancers."""
        return bool(self.settings["kube_ha_mode"] == "keepalived")

    @property
    def manages_endpoint(self) -> bool:
        """Whether the collection makes the API endpoint work on each host, and maps its name in /etc/hosts."""
        return bool(self.settings["kube_ha_mode"] != "none")

    @property
    def endpoint_name(self) -> str:
        """The host in the URL with which the nodes reach the API; empty if a setting is invalid."""
        if self.settings["kube_ha_name"] == "" and not self.manages_endpoint:
            return str(self.settings["kube_ha_address"] or "")
        return str(self.settings["kube_ha_name"] or "")

    @property
    def endpoint_host(self) -> ClusterHost | None:
        """The host whose own name or address is an unmanaged API endpoint."""
        if self.manages_endpoint:
            return None
        for host in self.hosts:
            if self.endpoint_name in (host.name, self.fqdn(host.name), *map(str, host.addresses)):
                return host
        return None

    @property
    def url(self) -> str:
        """The URL for the controller. Only the nodes resolve a managed name, and only it need be valid otherwise."""
        server = str(self.settings["kube_ha_address"]) if self.manages_endpoint else self.endpoint_name
        return url("https", server, self.port)

    @property
    def kubeadm_nodes(self) -> tuple[str, ...]:
        """The hosts that the collection joins to the cluster."""
        return tuple(dict.fromkeys(self.control_plane + self.nodes)) if self.uses_kubeadm else ()

    @property
    def backup_senders(self) -> list[str]:
        """The control plane nodes that send backups to a repository."""
        senders = (host for host in self.hosts if host.name in self.control_plane)
        return [host.name for host in senders if host.settings["kube_backup_repository"]]

    @property
    def host_settings(self) -> dict[str, Mapping[str, Any]]:
        """The parsed variables of each host, by its name."""
        return {host.name: host.settings for host in self.hosts}

    @property
    def volume_senders(self) -> list[str]:
        """The nodes that send their volumes to a repository. Only those of the named add-on are saved."""
        if all(addon.name != LOCAL_PATH for addon in self.named_addons):
            return []
        settings = self.host_settings
        return [name for name in self.kubeadm_nodes if storage(settings, self.control_plane, name).url]

    @property
    def network_addons(self) -> list[str]:
        """The names of the add-ons that provide the pod network."""
        return [each.name for each in self.settings["kube_addons"] or () if each.network and each.is_present]

    @property
    def named_addons(self) -> list[Addon]:
        """The add-ons that the inventory installs by their name."""
        return [addon for addon in self.settings["kube_addons"] or () if addon.is_named]

    def addon_ports(self) -> Iterator[tuple[str, Port, tuple[str, ...]]]:
        """Yield the name of an add-on, one of its ports, and the nodes that have it."""
        for addon in self.named_addons:
            for port in NAMED_ADDONS[addon.name].ports:
                yield addon.name, port, self.kubeadm_nodes if port.process else self._host_port_nodes(addon)

    def _host_port_nodes(self, addon: Addon) -> tuple[str, ...]:
        """Without `node`, only the cluster knows the node of ACME. It can be one that has got its taint since."""
        if not addon.has_acme:
            return self.pod_nodes
        if "node" not in addon.values:
            return tuple(dict.fromkeys(self.control_plane + self.pod_nodes))
        return tuple(name for node, name in self.hosts_by_node.items() if node == addon.values["node"])

    @property
    def hosts_by_node(self) -> dict[str, str]:
        """The name of each host that is a node, by the name of its Node."""
        nodes = set(self.control_plane + self.nodes)
        return {host.settings["kube_node_name"] or host.name: host.name for host in self.hosts if host.name in nodes}

    @property
    def pod_nodes(self) -> tuple[str, ...]:
        """The nodes without the control plane taint."""
        nodes, names = set(self.kubeadm_nodes), []
        for host in self.hosts:
            schedulable = host.settings["kube_control_plane_schedulable"]
            if host.name in nodes and runs_pods(host.groups, schedulable, is_alone=len(nodes) == 1):
                names.append(host.name)
        return tuple(names)

    @property
    def network(self) -> str:
        """The pod network. The default is `vxlan`, unless an add-on or another tool provides one."""
        is_provided = self.network_addons or not self.uses_kubeadm
        return str(self.settings["kube_network"] or ("none" if is_provided else "vxlan"))

    @property
    def pod_subnets(self) -> tuple[Subnet, ...]:
        """The pod subnet of each family, the primary one first; empty if the setting is invalid."""
        return self.settings["kube_pod_subnet"] or ()

    @property
    def service_subnets(self) -> tuple[Subnet, ...]:
        """The Service subnet of each family, the primary one first; empty if the setting is invalid."""
        return self.settings["kube_service_subnet"] or ()

    @property
    def primary_family(self) -> PrimaryFamily | None:
        """The primary family; None if a setting is invalid. Dual stack outranks the default of `kube_ha_address`."""
        if self.uses_kubeadm and len(self.pod_subnets) > 1 and not self.is_set("kube_ha_address"):
            return PrimaryFamily(self.pod_subnets[0].version, "kube_pod_subnet", comma_list(self.pod_subnets))
        endpoint = self.settings["kube_ha_address"]
        return PrimaryFamily(endpoint.version, "kube_ha_address", str(endpoint)) if endpoint else None

    @property
    def no_proxy(self) -> list[str]:
        """What a host reaches without the proxy: itself, the cluster, and `kube_no_proxy`."""
        endpoint = (self.settings["kube_ha_address"], self.settings["kube_ha_name"])
        hosts = (entry for host in self.hosts for entry in (host.name, self.fqdn(host.name), *host.addresses))
        cluster = (*self.pod_subnets, *self.service_subnets, *endpoint, *hosts, *(self.settings["kube_no_proxy"] or ()))
        return [*LOCAL_NAMES, *sorted(set(map(str, filter(None, cluster))))]

    @property
    def vip(self) -> str:
        """The virtual IP; empty if it is invalid, or in another mode than keepalived."""
        return str(self.settings["kube_ha_address"] or "") if self.uses_keepalived else ""

    @property
    def port(self) -> int:
        """The port of the API endpoint."""
        colocated = self.uses_keepalived and set(self.load_balancers) & set(self.control_plane)
        return self.settings["kube_ha_port"] or (COLOCATED_HAPROXY_PORT if colocated else API_PORT)

    @property
    def bind_address(self) -> str:
        """The address on which the load balancers listen, in haproxy's notation."""
        if self.settings["kube_ha_address_only"]:
            return self.vip
        return "::" if any(":" in address for address in (self.vip, *self.primary_addresses().values())) else "*"

    @property
    def vrid(self) -> int:
        """The VRRP router ID."""
        default = default_vrid(str(self.settings["kube_cluster_name"]), str(self.settings["kube_ha_address"]))
        return self.settings["kube_ha_vrid"] or default

    @property
    def etcd_mode(self) -> str:
        """What manages etcd: the role etcd (`external`), kubeadm (`stacked`) or neither (`none`)."""
        if self.uses_kubeadm:
            return str(self.settings["kube_etcd"])
        return "external" if "etcd" in self.inventory.groups else "none"

    def is_set(self, variable: str) -> bool:
        """Return whether the inventory has a variable, so that its value is no default."""
        return any(variable in host.variables for host in self.hosts)

    def unmanaged(self, host: ClusterHost) -> list[str]:
        """Return the parts that no run writes to, on this host or through it."""
        is_adopted = bool(host.settings["kube_adopted"]) and host.name in self.control_plane + self.nodes
        return unmanaged_parts(self.settings["kube_unmanaged"] or (), is_adopted)

    @property
    def adopted(self) -> list[str]:
        """The nodes with `kube_adopted`."""
        adopted = (host.name for host in self.hosts if host.settings["kube_adopted"])
        return [name for name in adopted if name in self.control_plane or name in self.nodes]

    def data_dir(self, host: ClusterHost) -> str | None:
        """Return `kube_data_dir`; None if containerd or the kubelet, whose directories it replaces, is unmanaged."""
        return None if {CONTAINER_RUNTIME, KUBELET} & set(self.unmanaged(host)) else host.settings["kube_data_dir"]

    def data_mounts(self, host: ClusterHost) -> list[str]:
        """Return the directories in /var/lib that a host gets from its `kube_data_dir`."""
        if not self.data_dir(host):
            return []
        names = ["containerd", "kubelet"] if host.name in self.kubeadm_nodes else []
        members = {"external": self.etcd, "stacked": self.control_plane}.get(self.etcd_mode, ())
        return [*names, "etcd"] if host.name in members else names

    @property
    def allows_even_members(self) -> bool:
        """Whether etcd may have an even size. A removal passes through one, and is the way out of one."""
        is_removal = bool(self.settings["kube_etcd_remove"] or self.settings["kube_remove_node"])
        return is_removal or "even-members" in (self.settings["kube_preflight_ignore"] or ())

    @property
    def etcd_endpoints(self) -> list[str]:
        """The URLs at which the API servers reach an external etcd.

        If every control plane node has a member, each API server uses only its local one. With several URLs it would
        keep sending to the member on a dead host, and one request in three would hang for ten seconds.
        """
        if self.etcd_mode != "external":
            return []
        if set(self.control_plane) <= set(self.etcd):
            return [client_url("127.0.0.1")]
        addresses = self.primary_addresses()
        return [client_url(addresses[name]) for name in self.etcd]

    @property
    def kubeconfig(self) -> str:
        """The path of the admin kubeconfig on the controller."""
        default = f"{self.hosts[0].variable('inventory_dir')}/.kube/{self.settings['kube_cluster_name']}.conf"
        return self.settings["kube_admin_kubeconfig"] or default

    @property
    def hooks(self) -> dict[str, str]:
        """The absolute path of each task file in `kube_hooks`. A relative one starts at the inventory's directory."""
        paths = {}
        for name, path in (self.settings["kube_hooks"] or {}).items():
            directory = self.hosts[0].variable("inventory_dir") or "."
            paths[name] = os.path.abspath(os.path.join(directory, os.path.expanduser(path)))
        return paths

    def fqdn(self, name: str) -> str:
        """Return the host name with `kube_domain`, unless it already has a domain."""
        domain = self.settings["kube_domain"]
        return f"{name}.{domain}" if domain and "." not in name else name

    def primary_addresses(self) -> dict[str, str]:
        """Return the first address of each host that has one."""
        return {host.name: str(host.addresses[0]) for host in self.hosts if host.addresses}

    def hosts_entries(self) -> list[dict[str, Any]]:
        """Return the variable `hosts_entries`. Without a VIP, the role external_lb maps the endpoint's name."""
        entries = [{"name": host.name, "addresses": list(map(str, host.addresses))} for host in self.hosts]
        endpoint = {"name": self.settings["kube_ha_name"], "addresses": [self.vip], "type": "endpoint"}
        return [*entries, endpoint] if self.vip else entries

    def address_owners(self) -> dict[str, str]:
        """Return the host name of each address."""
        return {str(address): host.name for host in self.hosts for address in host.addresses}


def parse_topology(inventory: Inventory) -> tuple[Topology, list[PreflightFinding]]:
    """Return the topology, and a finding for each value that is missing, invalid or differs between hosts."""
    findings: list[PreflightFinding] = []
    hosts = tuple(_parse_host(host, findings) for host in inventory.hosts)
    findings = merge_duplicates(findings, len(hosts))
    settings = {name: _cluster_setting(inventory, name, findings) for name in VARIABLES if not VARIABLES[name].per_host}
    members = (tuple(cluster_hosts(inventory.groups, [group])) for group in GROUPS)
    topology = Topology(inventory, hosts, settings, *members)
    topology = topology._replace(settings={**settings, **_endpoint_defaults(topology)})
    return topology, [*_missing_endpoint(topology), *findings]


def _endpoint_defaults(topology: Topology) -> dict[str, Any]:
    """Return the mode and the address. Any sign of a load balancer keeps the mode in which both must be set."""
    mode, address = topology.settings["kube_ha_mode"], topology.settings["kube_ha_address"]
    has_settings = any(topology.is_set(name) for name in VARIABLES if name.startswith("kube_ha_"))
    if len(topology.control_plane) == 1 and not has_settings and "kube_load_balancer" not in topology.inventory.groups:
        mode = "none"
    if mode == "none" and topology.control_plane and not topology.is_set("kube_ha_address"):
        address = next(iter(topology.hosts[0].addresses), None)
    return {"kube_ha_mode": mode, "kube_ha_address": address}


def _missing_endpoint(topology: Topology) -> Iterator[PreflightFinding]:
    if topology.hosts and topology.manages_endpoint:
        for name in ("kube_ha_address", "kube_ha_name"):
            if not topology.is_set(name):
                fix = f"set {name} once, in group_vars/all.yml"
                if not topology.is_set("kube_ha_mode"):
                    fix += "; without a virtual IP, set kube_ha_mode: none"
                yield PreflightFinding("value", INVENTORY, name, "not set", "a value", fix)


def _cluster_setting(inventory: Inventory, name: str, findings: list[PreflightFinding]) -> Any:
    """Return the value that all hosts share, or add one finding for all of them."""
    fix = f"set {name} once, in group_vars/all.yml"
    values = {host.name: host.variables[name] for host in inventory.hosts if name in host.variables}
    if not values:
        return VARIABLES[name].default
    unresolved = [host for host, value in values.items() if isinstance(value, Unresolved)]
    distinct = {repr(value): host for host, value in reversed(values.items())}
    unset = [host.name for host in inventory.hosts if host.name not in values]
    if unresolved or (len(distinct) == 1 and not unset):
        source = next(iter(unresolved or values))
        return parse_variable(INVENTORY if len(distinct) == 1 else source, {name: values[source]}, name, findings)
    if len(distinct) > 1 and name == "kube_addons":  # The values of a chart can be secrets.
        found = f"different values on {abbreviate([*reversed(distinct.values())])}"
    elif len(distinct) > 1:
        found = ", ".join(f"{value} on {host}" for value, host in reversed(distinct.items()))
    else:
        found = f"set for some hosts, but not for {abbreviate(unset)}"
    findings.append(PreflightFinding("value", INVENTORY, name, found, "one value for all hosts", fix))
    return None


def _parse_host(host: InventoryHost, findings: list[PreflightFinding]) -> ClusterHost:
    per_host = (name for name, variable in VARIABLES.items() if variable.per_host)
    settings = {name: parse_variable(host.name, host.variables, name, findings) for name in per_host}
    addresses = tuple(settings["kube_node_ip"] or ())
    ssh_address = host.variables.get("ansible_host")
    if isinstance(ssh_address, Unresolved) or ssh_address in (None, ""):
        ssh_address = host.name
    if isinstance(ssh_address, (list, Mapping)):
        findings.append(invalid_value(host.name, "ansible_host", repr(ssh_address), "one name or address"))
        ssh_address = host.name
    elif "kube_node_ip" not in host.variables:
        addresses = _default_addresses(host, str(ssh_address), findings)
    port = str(host.variables.get("ansible_port") or 22)
    if not port.isdecimal() or not 1 <= int(port) <= 65535:
        findings.append(invalid_value(host.name, "ansible_port", repr(port), "a port from 1 to 65535"))
        port = "22"
    return ClusterHost(host.name, host.groups, addresses, str(ssh_address), int(port), settings, host.variables)


def _default_addresses(host: InventoryHost, ssh_address: str, findings: list[PreflightFinding]) -> tuple[Any, ...]:
    address = parse_address(ssh_address)
    if address is None:
        found = f"no address; ansible_host is {ssh_address!r}" if "ansible_host" in host.variables else "no address"
    elif reason := unroutable_reason(address):
        found = f"{ssh_address}, {reason}"
    else:
        return (address,)
    expected = "an address that the other hosts can reach"
    fix = "set kube_node_ip, or set ansible_host to an IP address"
    findings.append(PreflightFinding("node-address", host.name, "kube_node_ip", found, expected, fix))
    return ()
