# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plan the removal of hosts. The plan depends only on the present state, so it also resumes an interrupted run."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from ....module_utils._base.errors import InputError, Problem
from ....module_utils._drain.force import parse_force
from ....module_utils._etcd.quorum import REMOVE, Voters, quorum_problem, voters_after
from ....module_utils._kube.api.objects import Object, field_at, mapping
from ....module_utils._nodes.membership import MemberState
from ..identity import own_files_lines
from ..inventory.topology import Topology
from ..inventory.variables.named_addons import ACME_LABEL, TRAEFIK
from ..topology_fact import as_fact
from .context import NodesContext, count, failure, nodes_context
from .lost_volumes import lost_volumes
from .rehearsal import Rehearsal, rehearse_removal

_ONLY_TRAEFIK = "it is the only node of Traefik, which serves your sites"
_MOVE = "set values.node of traefik to a node that stays, run quorum.kube.addons, and point your DNS names there"


class RemovalPlan(NamedTuple):
    """What the playbook remove_node does. `lines` describe it for people."""

    lines: list[str]
    coordinator: str
    hosts: list[str]  # the removed hosts that the inventory lists
    reset_hosts: list[str]
    dead_nodes: list[str]
    drained_nodes: list[str]
    deleted_nodes: list[str]
    members: list[dict[str, str]]  # `id` and `name`, in an order that keeps the quorum
    etcd_tls: list[str]
    removed_sans: list[str]
    staying_api_servers: list[str]
    staying_members: list[str]
    staying_nodes: list[str]


def plan_removal(before: Topology, after: Topology, results: Iterable[Mapping[str, Any]]) -> RemovalPlan:
    """Return the plan, or raise InputError with all problems. `after` lacks the removed hosts."""
    names = list(dict.fromkeys(filter(None, before.settings["kube_remove_node"])))
    if not names:
        raise InputError([Problem("kube_remove_node", "not set", "names of hosts: -e kube_remove_node=node-1,node-2")])
    context = nodes_context(before, results, names)
    alive = list(filter(context.is_reachable, names))
    nodes = {name: node for name in names if (node := context.node(name))}
    # The pods of a node that is not Ready may never terminate, and no budget counts them.
    drained = [name for name in alive if name in nodes and nodes[name].ready]
    members = sorted((member for name in names for member in context.members(name)), key=lambda each: not each.error)
    drained_nodes = [nodes[name].name for name in drained]
    released = {node.name for name, node in nodes.items() if name not in drained}
    deleted_nodes = [node.name for node in nodes.values()]
    dead_nodes = [node.name for name, node in nodes.items() if name not in alive]
    objects, fact = context.snapshot(), as_fact(before)
    volumes = lost_volumes(objects, deleted_nodes, dead_nodes, parse_force(fact["drain_force"]))
    acme_nodes = _acme_nodes(objects, deleted_nodes)
    rehearsal = Rehearsal()
    if drained:
        rehearsal = rehearse_removal(objects, context.dry_runs(), fact, drained_nodes, released, set(volumes.problems))
    if problems := [
        *(problem for name in names if name not in alive for problem in _dead_host_problems(context, name)),
        *_quorum_problems(context, members),
        *context.vip_problems(names),
        *_port_problems(before, after),
        *_endpoint_problems(before, names),
        *_acme_problems(before, after, set(acme_nodes) - set(dead_nodes)),
        *volumes.problems.values(),
        *rehearsal.problems,
    ]:
        raise InputError(problems)
    staying = [host.name for host in after.hosts]
    steps = [_describe(context, name, name in drained) for name in names]
    steps += (f"{name}: {line}" for name in alive for line in own_files_lines(context.probes[name]))
    steps += (f"warning: {node}: {_ONLY_TRAEFIK}; afterward, {_MOVE}" for node in acme_nodes)
    return RemovalPlan(
        lines=[*steps, *_notes(context, after, names), *volumes.lines, *rehearsal.lines],
        coordinator=context.coordinator,
        hosts=[host.name for host in before.hosts if host.name in names],
        reset_hosts=alive,
        dead_nodes=dead_nodes,
        drained_nodes=drained_nodes,
        deleted_nodes=deleted_nodes,
        members=[{"id": member.id, "name": member.name} for member in members],
        etcd_tls=context.probes[context.coordinator]["etcd_tls"],
        removed_sans=sorted(_sans(context, names) - _sans(context, staying) - {before.endpoint_name}),
        staying_api_servers=[name for name in after.control_plane if "cluster" in context.probes[name]],
        staying_members=list(filter(context.members, staying)),
        staying_nodes=list(filter(context.node, staying)),
    )


def _dead_host_problems(context: NodesContext, name: str) -> Iterator[Problem]:
    """A host that only seems dead could write to the volumes that its StatefulSets have taken elsewhere."""
    node, members = context.node(name), context.members(name)
    listed = name in context.probes
    signs = {
        "its kubelet sends heartbeats": node and node.sends_heartbeats,
        "its etcd member responds": any(member.responds for member in members),
    }
    found = f"unreachable: {failure(context.probes[name])}" if listed else "not in the inventory"
    if not (listed or node or members):
        expected = "the name of a host, a Node or an etcd member; quorum.kube.site removes what else is left of one"
        yield Problem(name, "neither in the inventory nor in the cluster", expected)
    elif alive := " and ".join(sign for sign, present in signs.items() if present):
        expected = "a reachable host of the inventory, or one that has been switched off for a minute"
        yield Problem(name, f"{alive}, but it is {found}", expected)
    elif not context.topology.settings["kube_remove_node_dead"]:
        expected = "a reachable host; if you are sure that it is off and stays off, add -e kube_remove_node_dead=true"
        yield Problem(name, found, expected)


def _acme_nodes(objects: Sequence[Object], leaving: Sequence[str]) -> list[str]:
    """Return the leaving Nodes to which `acme_email` binds Traefik. A drain ignores the pod of a DaemonSet."""
    nodes = set()
    for pod in (item for item in objects if item["kind"] == "Pod" and item["metadata"]["namespace"] == TRAEFIK):
        if ACME_LABEL in mapping(field_at(pod, "metadata.labels")) and not pod["metadata"].get("deletionTimestamp"):
            nodes.add(pod["spec"].get("nodeName"))
    return [node for node in leaving if node in nodes]


def _acme_problems(before: Topology, after: Topology, alive: set[str]) -> Iterator[Problem]:
    """Without its host, `node` would be an invalid value, and stop this run halfway."""
    named = {addon.values["node"] for addon in before.named_addons if "node" in addon.values}
    for node in sorted(alive | (named - after.hosts_by_node.keys())):
        yield Problem(node, _ONLY_TRAEFIK, f"another node; first {_MOVE}")


def _quorum_problems(context: NodesContext, leaving: Sequence[MemberState]) -> Iterator[Problem]:
    voting = [member for member in context.cluster.members if not member.learner]
    voters = Voters(len(voting), sum(not member.error for member in voting))
    for member in (member for member in leaving if not member.learner):
        if problem := quorum_problem(voters, REMOVE, f"the etcd member {member.name}", not member.error):
            yield problem
            return
        voters = voters_after(voters, REMOVE, not member.error)


def _port_problems(before: Topology, after: Topology) -> Iterator[Problem]:
    if after.load_balancers and before.port != after.port:
        found = f"its default would change from {before.port} to {after.port}"
        yield Problem("kube_ha_port", found, f"kube_ha_port: {before.port} in the inventory")


def _endpoint_problems(before: Topology, names: Sequence[str]) -> Iterator[Problem]:
    """Without this, the default address would move to the next control plane node, but no node would follow it."""
    if (owner := before.endpoint_host) and owner.name in names:
        expected = "a host that the other nodes do not need; first change the endpoint, see docs/endpoint.md"
        yield Problem(owner.name, f"it is the API endpoint {before.endpoint_name}", expected)


def _sans(context: NodesContext, names: Sequence[str]) -> set[str]:
    """Return all names and addresses of these hosts."""
    topology = context.topology
    sans = {text for name in names for text in (name, topology.fqdn(name), context.node_name(name))}
    sans.update(address for node in map(context.node, names) if node for address in node.addresses)
    return sans | {address for address, owner in topology.address_owners().items() if owner in names}


def _describe(context: NodesContext, name: str, drained: bool) -> str:
    node, alive = context.node(name), context.is_reachable(name)
    pods = count(node.pod_count if node else 0, "pod")
    steps = {
        f"evict {pods}": drained,
        f"release {pods} and volumes": node and not drained,
        "remove the etcd member": context.members(name),
        "reset the host": alive,
        "delete the Node": node,
        "update the other hosts": True,
    }
    return f"{name}{'' if alive else ' (dead)'}: {', '.join(step for step, due in steps.items() if due)}"


def _notes(context: NodesContext, after: Topology, names: Sequence[str]) -> Iterator[str]:
    before = context.topology
    if len(after.etcd) % 2 == 0 and "even-members" not in before.settings["kube_preflight_ignore"]:
        yield f"{len(after.etcd)} etcd members stay: add another host, or set kube_preflight_ignore: [even-members]"
    backends = [name for name in before.control_plane if name in names]
    if backends and not before.uses_keepalived and not before.endpoint_host:
        yield f"you must remove {', '.join(backends)} from the backends of the external load balancer"
    if down := [name for name in after.control_plane if context.node(name) and "cluster" not in context.probes[name]]:
        yield f"the API server on {', '.join(down)} is down: repeat this run when it is back"
