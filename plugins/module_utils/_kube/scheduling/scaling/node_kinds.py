# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Choose the kinds of nodes that would give a pod room, and describe them."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from ...api.objects import HOSTNAME
from ...resources.resource_names import CPU, EPHEMERAL_STORAGE, MEMORY, is_native
from ..cluster.node import CONTROL_PLANE_KEYS, NodeInfo
from ..cluster.node_set import first_node, group_nodes, node_count, node_numbers
from ..cluster.pod import PodInfo
from ..results.details import format_amount
from .new_nodes import Demand, Model, NodeModels

GIBIBYTE = 1 << 30


class Size(NamedTuple):
    """What the nodes of one kind have in common. Equal machines differ by a few megabytes."""

    devices: tuple[tuple[str, int], ...]
    millicores: int
    gibibytes: int


def size_of(node: NodeInfo) -> Size:
    """Return the kind of a node, by its allocatable amounts."""
    amounts = node.allocatable
    devices = sorted((name, amount) for name, amount in amounts.items() if amount and not is_native(name))
    return Size(tuple(devices), amounts.get(CPU, 0), round(amounts.get(MEMORY, 0) / GIBIBYTE))


def models_for(models: NodeModels, demand: Demand, more_keys: Sequence[str] = ()) -> list[Model]:
    """Return the most common kind of node that can take the pod, once for each domain that matters to it.

    If no node is large enough or has the labels that the pod selects, the model has what the node lacks.
    """
    cluster, pod, labels = models.cluster, demand.pod_info, dict[str, str]()
    cycle = models.cycle(pod)
    nodes = cycle.selected_nodes
    if not nodes:
        nodes, labels = cluster.all_nodes, required_labels(pod)
    nodes &= ~cycle.untolerated_nodes
    nodes = nodes & ~cluster.control_plane or nodes
    if not nodes or not labels.keys().isdisjoint([HOSTNAME, *CONTROL_PLANE_KEYS]):
        return []
    fitting = models.large_enough(pod, nodes)
    sizes = group_nodes((number, size_of(cluster.nodes[number])) for number in node_numbers(fitting or nodes))

    def rank(size: Size) -> tuple[bool, int, Size]:
        is_wasteful = bool(size.devices) != bool(pod.devices)
        return not is_wasteful, node_count(sizes[size]) if fitting else 0, size

    best = sizes[max(sizes, key=rank)]
    keys = [*demand.topology_keys, *more_keys]
    names = models.one_per_domain(best, keys)
    covered = {_domain(models, name, keys) for name in names}
    names += [name for name in models.one_per_domain(fitting, keys) if _domain(models, name, keys) not in covered]
    needed = tuple((name, _rounded(name, amount)) for name, amount in models.shortfall(pod, first_node(best)).items())
    return [Model(name, tuple(_lacking(models, name, labels)), needed) for name in names]


def share_of_node(models: NodeModels, model: Model, demand: Demand) -> float:
    """Estimate the part of a new node that one pod takes, from 0 to 1."""
    number, pod = models.cluster.number[model.node], demand.pod_info
    if pod.ports or any(term.topology_key == HOSTNAME for term in pod.anti_affinity):
        return 1
    room, overhead = {**models.cluster.nodes[number].allocatable, **dict(model.allocatable)}, models.overhead(number)
    counts = (
        (room.get(name, 0) - overhead[name]) // amount for name, amount in {**pod.requests, "pods": 1}.items() if amount
    )
    return 1 / max(1, min(counts))


def required_labels(pod_info: PodInfo) -> dict[str, str]:
    """Return labels that satisfy the nodeSelector and the first required node affinity term."""
    expressions = pod_info.required_nodes[0].expressions if pod_info.required_nodes else ()
    named = {each.key: each.values[0] for each in expressions if each.operator == "In" and each.values}
    return {**{each.key: "" for each in expressions if each.operator == "Exists"}, **named, **pod_info.node_selector}


def describe(models: NodeModels, model: Model, count: int, keys: Iterable[str] = ()) -> str:
    """Return a phrase such as "2 nodes like n1 (8 CPUs, 31.2Gi allocatable)". It shows the labels `keys`."""
    node = models.cluster.nodes[models.cluster.number[model.node]]
    cpus, memory = node.allocatable.get(CPU, 0) / 1000, node.allocatable.get(MEMORY, 0) / GIBIBYTE
    size = f"{cpus:g} CPU{'' if cpus == 1 else 's'}" + (f" and {round(memory, 1):g}Gi" if memory else "")
    facts = [*(f"{amount} {name}" for name, amount in size_of(node).devices), f"{size} allocatable"]
    facts += [f"{key}={node.labels[key]}" for key in keys if key in node.labels and key not in dict(model.labels)]
    changes = [f"the label {key}={value}" for key, value in model.labels]
    if amounts := ", ".join(f"{format_amount(name, amount)} {name}" for name, amount in model.allocatable):
        changes.append(f"at least {amounts}")
    phrase = f"{count} node{'' if count == 1 else 's'} like {model.node} ({', '.join(facts)})"
    return f"{phrase}, but with {' and '.join(changes)}" if changes else phrase


def _domain(models: NodeModels, name: str, keys: Sequence[str]) -> tuple[object, ...]:
    return tuple(map(models.cluster.nodes[models.cluster.number[name]].labels.get, keys))


def _lacking(models: NodeModels, name: str, labels: dict[str, str]) -> list[tuple[str, str]]:
    own = models.cluster.nodes[models.cluster.number[name]].labels
    return [(key, value) for key, value in labels.items() if own.get(key) != value]


def _rounded(resource: str, amount: int) -> int:
    unit = GIBIBYTE if resource in (MEMORY, EPHEMERAL_STORAGE) else 1000 if resource == CPU else 1
    return -(-amount // unit) * unit
