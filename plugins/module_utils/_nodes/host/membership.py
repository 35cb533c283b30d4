# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read and change the members of a cluster from a control plane node."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from functools import partial
from typing import Any

from ..._drain.host.admission import cluster_version, pods_on, try_replacements
from ..._drain.replacements import DryRuns
from ..._drain.snapshot import RESOURCES, drain_snapshot
from ..._etcd.host.client import EtcdClient
from ..._etcd.members import decimal_id
from ..._kubeadm.host.control_plane import cluster_configuration, patch_cluster_configuration
from ..._kubeadm.host.kubectl import kubectl
from ..._kubeadm.host.listing import list_items
from ..._kubeadm.paths import API_MANIFEST
from ..._kubeadm.static_pods import parse_flags
from ..._linux.host import Host
from ..membership import NodeState, member_states, node_state, predecessors

Hosts = Sequence[Mapping[str, str]]
"""Hosts with `name` and `address`."""


def etcd_client(host: Host, members: Hosts) -> EtcdClient:
    """Return a client with the credentials of the local API server, which fit a stacked and an external etcd."""
    flags = dict(parse_flags(host.read(API_MANIFEST)))
    files = [host.path(flags.get(name, "")) for name in ("etcd-cafile", "etcd-certfile", "etcd-keyfile")]
    return EtcdClient({member["name"]: member["address"] for member in members}, "", files)


def remove_predecessors(host: Host, name: str, address: str, control_plane: Hosts) -> None:
    """Remove the dead members of a stacked etcd that a joining node replaces. That cannot cost the quorum."""
    client = etcd_client(host, control_plane)
    cluster = client.read_cluster()
    for member_id in predecessors(member_states(cluster), name, address, client.addresses.values()):
        for voter in cluster.healthy_voters()[:1]:
            client.call(voter.member.client_urls[0], "/v3/cluster/member/remove", {"ID": decimal_id(member_id)}, 10)


def read_nodes(host: Host, drained: Sequence[str]) -> tuple[tuple[NodeState, ...], list[dict[str, Any]], DryRuns]:
    """Return the state of all nodes, a snapshot, and the dry runs for the pods of the `drained` nodes.

    Raise OSError without an API.
    """
    objects = list_items(partial(kubectl, host), ",".join(RESOURCES.values()), "--all-namespaces")
    pods = defaultdict(list)
    for pod in (each for each in objects if each["kind"] == "Pod"):
        pods[pod["spec"].get("nodeName")].append(pod)
    nodes = (each for each in objects if each["kind"] == "Node")
    states = tuple(node_state(node, pods[node["metadata"]["name"]]) for node in nodes)
    dry_runs = try_replacements(host, pods_on(objects, drained), objects)
    return states, drain_snapshot(objects, cluster_version(host)), dry_runs


def update_cert_sans(host: Host, added: Sequence[str] = (), removed: Collection[str] = ()) -> bool:
    """Change the SANs that kubeadm-config prescribes for new API server certificates. Return whether they differ."""
    current = cluster_configuration(host).get("apiServer", {}).get("certSANs", [])
    desired = [name for name in dict.fromkeys([*current, *added]) if name and name not in removed]
    if desired != current and not host.check_mode:
        patch_cluster_configuration(host, {"apiServer": {"certSANs": desired}})
    return bool(desired != current)
