# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The topology as the dictionary that playbooks store in the fact `__topology`."""

from __future__ import annotations

import os
from collections.abc import Collection, Iterable, Mapping
from typing import Any, TypedDict, cast

from ...module_utils._base.errors import InputError, Problem
from ...module_utils._base.minors import MINORS
from ...module_utils._load_balancer.external_lb import plan
from ...module_utils._net.families import comma_list
from .firewall import firewall_openings
from .inventory.batches import batch_size
from .inventory.findings import ERROR
from .inventory.hostvars import read_inventory
from .inventory.topology import API_PORT, ClusterHost, Topology
from .preflight.engine import check_inventory
from .preflight.probes import api_endpoint, external_lb_options
from .preflight.role_options import role_options

# These can contain credentials, which Ansible would print with the fact.
_PRIVATE_SETTINGS = ("kube_addons", "kube_gate_", "kube_snapshot_")
# These have no default here: a new cluster gets the secure setting, and a running one keeps what it has.
_SECURITY_SETTINGS = ("audit_log", "encryption_at_rest", "encryption_key_version", "pod_security", "tenant_policies")


class TopologyFact(TypedDict):
    """The keys that plans and checks read, so that mypy verifies them. The filter `topology` documents all."""

    addons: list[dict[str, str]]
    address: str
    backup_dir: str
    backup_new_password: bool
    backup_senders: list[str]
    backup_vault_id: str
    batch: int
    bootstrap: str
    certificate_renew_before_days: int
    by_name: dict[str, dict[str, Any]]
    cluster_name: str
    confirm: str
    control_plane: list[str]
    drain_force: bool | list[str]
    etcd: list[str]
    etcd_members: list[dict[str, Any]]
    etcd_mode: str
    expose_metrics: bool
    external_lb_method: str
    external_lb_proxies: dict[str, Any]
    firewall: str
    hooks: dict[str, str]
    hosts: list[dict[str, Any]]
    kubeconfig: str
    load_balancers: list[str]
    mode: str
    name: str
    network: str
    network_policy: bool
    nodes: list[str]
    pod_subnet: str
    port: int
    preflight_ignore: list[str]
    restore_claims: list[str]
    restore_from: str
    restore_paths: list[str]
    status_fail_on: str
    verify_ignore: list[str]
    status_json: str
    unmanaged: list[str]
    upgrade_via: list[str]
    url: str
    version: str
    volume_backup_exclude: list[str]
    volume_senders: list[str]


def topology(
    hostvars: Mapping[str, Any], groups: Mapping[str, Iterable[str]], roles: Collection[str] = ()
) -> TopologyFact:
    """Return the topology, or raise InputError with all errors in the inventory and in the variables of `roles`."""
    options = (name for name, option in role_options().items() if option.role in roles) if roles else ()
    parsed, findings = check_inventory(read_inventory(hostvars, groups, extra=options))
    problems = [
        Problem(f"{finding.host}: {finding.variable}", finding.found, f"{finding.expected}; {finding.fix}")
        for finding in findings
        if finding.severity == ERROR
    ]
    if problems:
        raise InputError(problems)
    return cast("TopologyFact", as_fact(parsed))


def as_fact(topology: Topology) -> dict[str, Any]:
    """Return the fact for a topology without errors."""
    settings, pod_nodes = topology.settings, topology.pod_nodes
    backup_dir = settings["kube_backup_dir"] or f"{topology.hosts[0].variable('inventory_dir')}/.backup"
    return {
        **_settings(topology),
        "pod_subnet": comma_list(topology.pod_subnets),
        "service_subnet": comma_list(topology.service_subnets),
        "batch": batch_size(settings["kube_batch"], set(topology.nodes) - set(topology.control_plane)),
        "mode": settings["kube_ha_mode"],
        "address": str(settings["kube_ha_address"]),
        "address_only": settings["kube_ha_address_only"],
        "bind_address": topology.bind_address,
        "name": topology.endpoint_name,
        "port": topology.port,
        "url": topology.url,
        "api_port": API_PORT,
        "vrid": topology.vrid,
        "external_lb_proxies": _external_lb_proxies(topology),
        "firewall_openings": firewall_openings(topology),
        "control_plane_endpoints": {
            name: endpoint for name in topology.control_plane if (endpoint := api_endpoint(topology, name))
        },
        "etcd_mode": topology.etcd_mode,
        "etcd_endpoints": topology.etcd_endpoints,
        "etcd_allow_even_members": topology.allows_even_members,
        "kubeconfig": topology.kubeconfig,
        "backup_dir": os.path.abspath(os.path.expanduser(backup_dir)),
        "hooks": topology.hooks,
        "backup_senders": topology.backup_senders,
        "volume_senders": topology.volume_senders,
        "security": {key: value for key in _SECURITY_SETTINGS if (value := settings[f"kube_{key}"]) is not None},
        "addons": [{"name": each.name, "state": each.state} for each in settings["kube_addons"]],
        "only_pod_node": next((node for node, name in topology.hosts_by_node.items() if pod_nodes == (name,)), ""),
        "network_addons": topology.network_addons,
        "network": topology.network,
        "network_is_default": not settings["kube_network"],
        "network_policy": topology.network != "none" and settings["kube_network_policy"],
        "no_proxy": topology.no_proxy,
        "pause_version": MINORS[1, int(settings["kube_version"].split(".")[1])].pause,
        "control_plane": list(topology.control_plane),
        "load_balancers": list(topology.load_balancers),
        "etcd": list(topology.etcd),
        "nodes": list(topology.nodes),
        "leaving": [host.name for host in topology.hosts if host.name in settings["kube_remove_node"]],
        **_host_lists(topology),
    }


def _settings(topology: Topology) -> dict[str, Any]:
    """Return each cluster-wide variable `kube_<key>` by its key. Addresses become text."""
    return {
        name.removeprefix("kube_"): value if isinstance(value, int | float | list | dict | None) else str(value)
        for name, value in topology.settings.items()
        if not name.startswith(_PRIVATE_SETTINGS)
    }


def _external_lb_proxies(topology: Topology) -> dict[str, Any]:
    """Return the address and port of each host's local haproxy, or None if its method needs none."""
    options = external_lb_options(topology)
    return {host.name: plan(options, host.name)["proxy"] for host in topology.hosts} if options else {}


def _host_lists(topology: Topology) -> dict[str, Any]:
    """Return the hosts in the formats that the roles take."""
    hosts = {host.name: _host(topology, host) for host in topology.hosts}
    targets = [{"name": name, "address": host["address"]} for name, host in hosts.items()]
    members = topology.control_plane if topology.etcd_mode == "stacked" else topology.etcd
    return {
        "hosts": list(hosts.values()),
        "by_name": hosts,
        "api_servers": [target for target in targets if target["name"] in topology.control_plane],
        "kubelets": _kubelets(topology, hosts),
        "load_balancer_hosts": [target for target in targets if target["name"] in topology.load_balancers],
        "etcd_members": [_etcd_member(hosts[name]) for name in members],
        "hosts_entries": topology.hosts_entries(),
        "ssh_trust_hosts": [_ssh_trust_host(host, name in topology.control_plane) for name, host in hosts.items()],
    }


def _kubelets(topology: Topology, hosts: Mapping[str, dict[str, Any]]) -> list[dict[str, Any]]:
    """Return the entries of the nodes. Only those with `kube_kubelet_sans` get `sans`, to keep the fact small."""
    kubelets = []
    for host in topology.hosts:
        if host.name in topology.control_plane or host.name in topology.nodes:
            sans = host.settings["kube_kubelet_sans"]
            kubelets.append({**hosts[host.name], "sans": sans} if sans else hosts[host.name])
    return kubelets


def _ssh_trust_host(host: Mapping[str, Any], control_plane: bool) -> dict[str, Any]:
    aliases = [] if host["fqdn"] == host["name"] else [host["fqdn"]]
    return {"name": host["name"], "aliases": aliases, "addresses": host["addresses"], "control_plane": control_plane}


def _etcd_member(host: Mapping[str, Any]) -> dict[str, Any]:
    names = sorted({host["name"], host["short_name"], host["fqdn"]})
    return {"name": host["name"], "address": host["address"], "addresses": host["addresses"], "names": names}


def _host(topology: Topology, host: ClusterHost) -> dict[str, Any]:
    return {
        "name": host.name,
        "short_name": host.name.split(".")[0],
        "node_name": host.settings["kube_node_name"] or host.name,
        "fqdn": topology.fqdn(host.name),
        "address": str(host.addresses[0]),
        "addresses": [str(address) for address in host.addresses],
        "ssh_address": host.ssh_address,
        "ssh_port": host.ssh_port,
        "groups": list(host.groups),
        "data_dir": topology.data_dir(host) or "",
        "data_mounts": topology.data_mounts(host),
        "unmanaged": topology.unmanaged(host),
    }
