# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plan which hosts get maintenance, and in which order."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from ....module_utils._base.errors import InputError, Problem
from ....module_utils._etcd.quorum import Voters
from ..inventory.findings import abbreviate
from ..inventory.topology import Topology
from ..nodes.context import NodesContext, count, nodes_context
from ..nodes.rehearsal import Rehearsal, rehearse_rollout
from ..topology_fact import as_fact


class HostUpdates(NamedTuple):
    """What is pending on a host, or the `error` of reading that."""

    packages: Sequence[str] = ()
    reboot_required: bool = False
    containerd: bool = False
    error: str = ""


class MaintenancePlan(NamedTuple):
    """What the playbook maintenance does. `lines` describe it for people."""

    lines: list[str]
    coordinator: str
    hosts: list[str]
    resumed: list[str]  # the hosts that an interrupted run has left cordoned
    nodes: list[str]
    critical: list[str]  # the hosts with an API server or an etcd member


def plan_maintenance(
    topology: Topology, results: Iterable[Mapping[str, Any]], updates: Mapping[str, HostUpdates]
) -> MaintenancePlan:
    """Return the plan for the hosts in `updates`, or raise InputError with all problems."""
    context = nodes_context(topology, results, ())
    nodes = {name: node for name in updates if (node := context.node(name))}
    resumed = [name for name, node in nodes.items() if node.has_managed_cordon]
    steps = {name: _steps(topology.settings["kube_maintenance_reboot"], pending) for name, pending in updates.items()}
    hosts = resumed + [name for name in updates if steps[name] and name not in resumed]
    critical = [name for name in hosts if name in topology.control_plane or context.members(name)]
    expected = "a working host; repair it, or exclude it with --limit"
    problems = [Problem(name, pending.error, expected) for name, pending in updates.items() if pending.error]
    problems += [
        Problem(name, "the node is not Ready", expected)
        for name in hosts
        if name in nodes and not (nodes[name].ready or name in resumed or updates[name].error)
    ]
    problems += _controller_problems(topology, steps)
    problems += _redundancy_problems(context, hosts, critical, resumed)
    rehearsal = _rehearse(context, hosts) if nodes.keys() & hosts else Rehearsal()
    problems += rehearsal.problems
    if problems:
        raise InputError(problems)
    for name in nodes.keys() & hosts:
        steps[name] = [f"evict {count(nodes[name].pod_count, 'pod')}", *steps[name], "uncordon"]
    lines = [f"{name}: {', '.join(steps[name]) or 'nothing to do'}" for name in dict.fromkeys([*hosts, *updates])]
    lines += [*_notes(context, hosts), *rehearsal.lines]
    return MaintenancePlan(lines, context.coordinator, hosts, resumed, [*nodes], critical)


def _rehearse(context: NodesContext, hosts: Sequence[str]) -> Rehearsal:
    names = {host.name: host.settings["kube_node_name"] or host.name for host in context.topology.hosts}
    nodes = {host: names[host] for host in hosts}
    return rehearse_rollout(context.snapshot(), context.dry_runs(), as_fact(context.topology), nodes)


def _steps(reboot: str, pending: HostUpdates) -> list[str]:
    reboots = reboot == "always" or (reboot == "if_required" and pending.reboot_required)
    steps = {
        f"update {abbreviate(list(pending.packages))}": pending.packages,
        "update containerd": pending.containerd,
        "reboot": reboots,
        "reboot if required": reboot == "if_required" and pending.packages and not reboots,
    }
    return [step for step, due in steps.items() if due]


def _controller_problems(topology: Topology, steps: Mapping[str, Sequence[str]]) -> Iterator[Problem]:
    """ansible.builtin.reboot rejects a local connection, and would do so only after the drain."""
    for host in topology.hosts:
        is_local = host.variable("ansible_connection") in ("local", "ansible.builtin.local")
        if is_local and any(step.startswith("reboot") for step in steps.get(host.name, ())):
            expected = "-e kube_maintenance_reboot=never; reboot it yourself afterward"
            yield Problem(host.name, "it may need a reboot, but Ansible runs on it", expected)


def _redundancy_problems(
    context: NodesContext, hosts: Sequence[str], critical: Sequence[str], resumed: Sequence[str]
) -> Iterator[Problem]:
    """Disregard the API servers and load balancers of `resumed` hosts, which start before any other host stops."""
    api_errors = {name: error for name, error in context.cluster.api_errors.items() if name not in resumed}
    if critical and (failures := context.cluster._replace(api_errors=api_errors).failures()):
        expected = "only healthy components before one stops; repair or remove that host, or use --limit kube_node"
        yield Problem("control plane", "; ".join(failures), expected)
    load_balancers = context.topology.load_balancers
    if len(load_balancers) > 1 and set(resumed).isdisjoint(load_balancers):
        yield from (problem for name in hosts for problem in context.vip_problems([name]))


def _notes(context: NodesContext, hosts: Sequence[str]) -> Iterator[str]:
    topology, size = context.topology, len(context.cluster.members)
    single = [topology.control_plane, topology.load_balancers if topology.uses_keepalived else ()]
    if owner := topology.endpoint_host:
        single.append((owner.name,))
    names = [name for name in hosts if (name,) in single or (context.members(name) and not Voters(size, size).spare)]
    if names and topology.settings["kube_maintenance_reboot"] != "never":
        yield f"the cluster lacks redundancy, so the API is down during a reboot of {', '.join(names)}"
