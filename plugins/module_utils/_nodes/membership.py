# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The nodes, API servers and etcd members of a running cluster, as one control plane node sees them."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from typing import Any, NamedTuple

from .._base.errors import InputError, Problem
from .._drain.drain import Object, has_managed_cordon, is_ready, pods_to_evict
from .._etcd.cluster import EtcdCluster
from .._etcd.urls import peer_url
from .._kubeadm.static_pods import list_flag, with_flag

CONTROL_PLANE_ROLE = "node-role.kubernetes.io/control-plane"


class NodeState(NamedTuple):
    """A Node, and the number of pods that a drain would evict."""

    name: str
    addresses: Sequence[str] = ()  # only of a control plane node
    ready: bool = True
    sends_heartbeats: bool = True
    has_managed_cordon: bool = False
    pod_count: int = 0


class MemberState(NamedTuple):
    """An etcd member. `error` is empty if it is healthy."""

    id: str
    name: str
    peer_urls: Sequence[str]
    error: str = ""
    responds: bool = True
    learner: bool = False


class Membership(NamedTuple):
    """The cluster. `api_errors` has an entry for each control plane node, which is empty if its API server is ready."""

    nodes: Sequence[NodeState]
    members: Sequence[MemberState]
    api_errors: Mapping[str, str]
    dry_runs: str = ""  # `DryRuns` as JSON, if this node has been asked for them

    @classmethod
    def from_data(cls, data: Mapping[str, Any]) -> Membership:
        """Reverse `health.as_data`."""
        nodes = [NodeState(**node) for node in data["nodes"]]
        members = [MemberState(**member) for member in data["members"]]
        return cls(nodes, members, data["api_errors"], data["dry_runs"])

    def failures(self) -> list[str]:
        """Return a line for each API server and etcd member that is down."""
        servers = [f"kube-apiserver on {name}: {error}" for name, error in self.api_errors.items() if error]
        return servers + [f"etcd member {member.name}: {member.error}" for member in self.members if member.error]


def node_state(node: Object, pods: Sequence[Object]) -> NodeState:
    """Return the state of a Node object with these pods."""
    name, status = node["metadata"]["name"], node.get("status", {})
    conditions = {entry["type"]: entry["status"] for entry in status.get("conditions", [])}
    # A kubelet can report any address, but cannot set this label.
    is_control_plane = CONTROL_PLANE_ROLE in node["metadata"].get("labels", {})
    return NodeState(
        name=name,
        addresses=[entry["address"] for entry in status.get("addresses", []) if is_control_plane],
        ready=is_ready(node),
        sends_heartbeats=conditions.get("Ready") in ("True", "False"),
        has_managed_cordon=has_managed_cordon(node),
        pod_count=len(pods_to_evict(pods)),
    )


def control_plane_node(name: str, capacity: Mapping[str, int], *, schedulable: bool) -> dict[str, Any]:
    """Return a Node with the labels and the taint of kubeadm's phase mark-control-plane (1.33 to 1.37).

    A kubelet that starts admits its static pods against the Node as it is then (pkg/kubelet/kubelet_getters.go,
    getNodeAnyWay). Without `capacity`, it would reject them and stop the API server.
    """
    labels = {CONTROL_PLANE_ROLE: "", "node.kubernetes.io/exclude-from-external-load-balancers": ""}
    taints = [] if schedulable else [{"key": CONTROL_PLANE_ROLE, "effect": "NoSchedule"}]
    return {
        "apiVersion": "v1",
        "kind": "Node",
        "metadata": {"name": name, "labels": labels},
        "spec": {"taints": taints},
        "status": {"capacity": {resource: str(amount) for resource, amount in capacity.items()}},
    }


def member_states(cluster: EtcdCluster) -> tuple[MemberState, ...]:
    """Return all members. Raise InputError if none responds."""
    if cluster.member_list is None:
        raise InputError([Problem("etcd", cluster.list_error, "a running cluster; see quorum.kube.status")])
    return tuple(
        MemberState(
            id=entry.member.id,
            name=str(entry.member),
            peer_urls=entry.member.peer_urls,
            error=entry.health_error,
            responds=entry.status is not None,
            learner=entry.member.learner,
        )
        for entry in cluster.statuses
    )


def predecessors(members: Sequence[MemberState], name: str, address: str, addresses: Collection[str]) -> list[str]:
    """Return the IDs of the dead members of a stacked etcd that a joining node replaces.

    kubeadm joins no node while a member is dead (phase check-etcd, 1.33 to 1.37). Raise InputError if such a member
    has none of the `addresses` of the inventory's control plane.
    """
    dead = [member for member in members if not member.responds]
    replaced = [member.id for member in dead if member.name == name or peer_url(address) in member.peer_urls]
    if problems := [
        Problem(
            f"etcd member {member.name}",
            "it is down and not in the inventory",
            f"its removal: {removal_command(member.name)}",
        )
        for member in dead
        if member.id not in replaced and set(member.peer_urls).isdisjoint(map(peer_url, addresses))
    ]:
        raise InputError(problems)
    return replaced


def removal_command(name: str) -> str:
    """Return the playbook and the arguments that remove a dead host."""
    return f"quorum.kube.remove_node -e kube_remove_node={name} -e kube_remove_node_dead=true"


def etcd_servers(manifest: str) -> list[str]:
    """Return the URLs of --etcd-servers in the manifest of kube-apiserver."""
    return list_flag(manifest, "etcd-servers")


def with_etcd_servers(manifest: str, urls: Sequence[str]) -> str:
    """Return the manifest of kube-apiserver with these URLs."""
    return with_flag(manifest, "etcd-servers", ",".join(urls))
