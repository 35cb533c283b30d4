# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The input of the plans of remove_node and maintenance."""

from __future__ import annotations

import json
from collections.abc import Collection, Iterable, Iterator, Mapping
from typing import Any, NamedTuple

from ....module_utils._base.errors import InputError, Problem
from ....module_utils._drain.replacements import DryRuns
from ....module_utils._etcd.urls import peer_url
from ....module_utils._nodes.membership import Membership, MemberState, NodeState
from ..inventory.topology import Topology


class NodesContext(NamedTuple):
    """The inventory and the cluster. `probes` are the results of membership_info by host name."""

    topology: Topology
    probes: Mapping[str, Mapping[str, Any]]
    coordinator: str  # the control plane node that has returned `cluster`
    cluster: Membership

    def node_name(self, name: str) -> str:
        """Return the name of a host's Node. The host need not be in the inventory."""
        names = (host.settings["kube_node_name"] for host in self.topology.hosts if host.name == name)
        return next(names, None) or name

    def node(self, name: str) -> NodeState | None:
        """Return the Node of a host."""
        node_name = self.node_name(name)
        return next((node for node in self.cluster.nodes if node.name == node_name), None)

    def members(self, name: str) -> list[MemberState]:
        """Return the etcd members with the name or the address of a host."""
        address, names = self.topology.primary_addresses().get(name), (name, self.node_name(name))
        url = address and peer_url(address)
        return [member for member in self.cluster.members if member.name in names or url in member.peer_urls]

    def is_reachable(self, name: str) -> bool:
        """Return whether the host was probed and runs modules."""
        return "can_hold_vip" in self.probes.get(name, {})

    def snapshot(self) -> list[dict[str, Any]]:
        """Return the objects of the cluster."""
        return list(json.loads(self.probes[self.coordinator]["snapshot"]))

    def dry_runs(self) -> DryRuns:
        """Return the dry runs of the evicted pods. Only one control plane node has sent them."""
        clusters = (self.probes.get(name, {}).get("cluster", {}) for name in self.topology.control_plane)
        return DryRuns.from_json(next((cluster["dry_runs"] for cluster in clusters if cluster.get("dry_runs")), ""))

    def vip_problems(self, leaving: Collection[str]) -> Iterator[Problem]:
        """Yield a problem if no load balancer can hold the VIP without these hosts."""
        hosts = self.topology.load_balancers if self.topology.uses_keepalived else ()
        affected = [name for name in hosts if name in leaving]
        if affected and not any(self.probes[name].get("can_hold_vip") for name in hosts if name not in leaving):
            expected = "another host with running haproxy and keepalived; add or repair one with quorum.kube.site"
            yield Problem(", ".join(affected), "no other load balancer can take the VIP", expected)


def nodes_context(topology: Topology, results: Iterable[Mapping[str, Any]], leaving: Collection[str]) -> NodesContext:
    """Select any control plane node that works and stays, or raise InputError. `results` are those of a loop."""
    if not topology.uses_kubeadm:
        raise InputError([Problem("kube_bootstrap", "none", "kubeadm; use the tool that created the cluster")])
    probes = {result["item"]: result for result in results}
    staying = [name for name in topology.control_plane if name not in leaving]
    for name in staying:
        if "cluster" in probes[name]:
            return NodesContext(topology, probes, name, Membership.from_data(probes[name]["cluster"]))
    expected = "a working API server on a node that stays; see quorum.kube.status and docs/etcd.md"
    last = Problem("kube_control_plane", "no node would stay", "at least one; add it with quorum.kube.site first")
    raise InputError([Problem(name, failure(probes[name]), expected) for name in staying] or [last])


def failure(result: Mapping[str, Any]) -> str:
    """Return the last line of a task's message."""
    return str(result.get("msg") or "no response").strip().splitlines()[-1]


def count(number: int, noun: str) -> str:
    """Return a text such as "1 pod" or "2 pods"."""
    return f"{number} {noun}{'' if number == 1 else 's'}"
