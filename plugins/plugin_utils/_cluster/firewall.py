# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the firewalls of the hosts must accept. docs/guides/requirements.md has the same ports."""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator
from typing import Any

from ...module_utils._base.unmanaged import SSH_TRUST
from ...module_utils._etcd.urls import CLIENT_PORT, PEER_PORT
from ...module_utils._firewall.rules import ALL, ANYWHERE, FORWARD_FROM, FORWARD_TO, VRRP
from ...module_utils._metrics import metrics
from .inventory.topology import API_PORT, Topology
from .inventory.variables.named_addons import CLIENTS, NODES

KUBELET_PORT = 10250
CONTROL_PLANE_PORTS = ((10257, "kube-controller-manager"), (10259, "kube-scheduler"))


def firewall_openings(topology: Topology) -> str:
    """Return the input of `host_rules` for all hosts as JSON: Ansible would copy a list for each host, but no text."""
    return json.dumps([opening for opening in _openings(topology) if opening["hosts"]])


def _openings(topology: Topology) -> Iterator[dict[str, Any]]:
    settings, primary = topology.settings, topology.primary_addresses()

    def addresses(names: Iterable[str]) -> list[str]:
        return [primary[name] for name in dict.fromkeys(names) if name in primary]

    def opening(hosts: list[str], traffic: str, others: list[str], port: int = 0) -> dict[str, Any]:
        return {"hosts": hosts, "traffic": traffic, "addresses": others, "port": port}

    control_plane, nodes = addresses(topology.control_plane), addresses(topology.kubeadm_nodes)
    load_balancers = addresses(topology.load_balancers if topology.uses_keepalived else ())
    members = {"external": addresses(topology.etcd), "stacked": control_plane}.get(topology.etcd_mode, [])
    clients = sorted({ANYWHERE[6 if ":" in address else 4] for address in primary.values()})

    yield opening(load_balancers, "tcp", clients, topology.port)
    yield opening(load_balancers, VRRP, load_balancers)
    yield opening(control_plane, "tcp", clients, API_PORT)
    yield opening(members, "tcp", control_plane + members, CLIENT_PORT)
    yield opening(members, "tcp", members, PEER_PORT)
    for port in sorted({host.ssh_port for host in topology.hosts if SSH_TRUST not in topology.unmanaged(host)}):
        yield opening(
            addresses(host.name for host in topology.hosts if host.ssh_port == port), "tcp", control_plane, port
        )
    # A pod reaches another host from the address of its node, in either family.
    sources = list(nodes)
    if len(topology.pod_subnets) > 1:
        node_names = set(topology.kubeadm_nodes)
        sources += [str(second) for host in topology.hosts if host.name in node_names for second in host.addresses[1:]]
    if settings["kube_expose_metrics"]:
        yield opening(addresses(primary), "tcp", sources, metrics.PORT)
        yield from (opening(control_plane, "tcp", sources, port) for port, dummy in CONTROL_PLANE_PORTS)
    if topology.network != "vxlan":  # Nodes send to pods from their own address, and an add-on has its own ports.
        yield opening(nodes, ALL, sources)
    elif settings["kube_vxlan_port"]:
        yield opening(nodes, "tcp", sources, KUBELET_PORT)
        yield opening(nodes, "udp", nodes, settings["kube_vxlan_port"])
    for _name, addon_port, hosts in topology.addon_ports():
        if addon_port.reached_by == CLIENTS:
            yield opening(addresses(hosts), addon_port.protocol, clients, addon_port.number)
        elif addon_port.reached_by == NODES and topology.network == "vxlan":  # Otherwise they may send anything.
            yield opening(addresses(hosts), addon_port.protocol, nodes, addon_port.number)
    if pods := [str(subnet) for subnet in topology.pod_subnets]:
        yield from (opening(nodes, traffic, pods) for traffic in (ALL, FORWARD_FROM, FORWARD_TO))
