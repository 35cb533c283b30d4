# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A pool whose autoscaler chooses each new machine to suit the pending pod.

Source: kubernetes-sigs/karpenter pkg/scheduling/requirements.go and pkg/controllers/provisioning/scheduling (v1).
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from itertools import islice, product
from typing import Callable, NamedTuple

from ...api.objects import HOSTNAME, NO_EXECUTE, NO_SCHEDULE, Object, Taint
from ...api.selectors import Requirement, parse_int64
from ...resources.resource_names import is_extended, is_hugepages
from ..cluster.drivers import ZONE
from ..cluster.node_set import NodeSet, node_numbers
from ..results.details import format_amount, format_taint
from .instance_types import NETWORK_RESOURCES, implied_labels, largest_allocatable
from .new_nodes import MAX_NEW_NODES, Demand, NodeModels, Offer, quantities

MAX_MACHINES, MAX_VARIANTS = 4096, 8
ANY = "any"  # stands for a value that no requirement names
_ZONE_ALIASES = (
    "failure-domain.beta.kubernetes.io/zone",
    "topology.disk.csi.azure.com/zone",
    "topology.ebs.csi.aws.com/zone",
    "topology.gke.io/zone",
)
_ALIASES = {
    "beta.kubernetes.io/arch": "kubernetes.io/arch",
    "beta.kubernetes.io/instance-type": "node.kubernetes.io/instance-type",
    "beta.kubernetes.io/os": "kubernetes.io/os",
    **dict.fromkeys(_ZONE_ALIASES, ZONE),
}
_MACHINE_LABELS = ("/instance-", "/sku-")

Labels = dict[str, str]


class Pool(NamedTuple):
    """`can_set` returns whether a new node can have a label that the `requirements` do not mention."""

    title: str
    requirements: Sequence[Requirement]
    taints: Sequence[Taint]
    can_set: Callable[[str], bool]
    members: NodeSet = 0
    has_any_resource: bool = False

    def offer(self, models: NodeModels, demand: Demand, prefix: str) -> Offer:
        """Return nodes for the pods of a demand. Their names start with `prefix`."""
        pod, cycle = demand.pod_info, models.cycle(demand.pod_info)
        for taint in self.taints:
            if taint.effect in (NO_EXECUTE, NO_SCHEDULE) and not cycle.tolerates(taint):
                return Offer(self.title, refusal=f"has the taint {format_taint(taint)}")
        selector = [Requirement(key, "In", (value,)) for key, value in pod.node_selector.items()]
        terms = (
            [()] if pod.required_nodes is None else [each.expressions for each in pod.required_nodes if not each.fields]
        )
        preferences = [*(each.term.expressions for each in pod.preferred_nodes), ()]
        variants: list[tuple[Labels, dict[str, int]]] = []
        refusal = "cannot create a node of that name"
        for term, preference in islice(product(terms, reversed(preferences)), MAX_VARIANTS):
            found = self._variants(models, demand, [*selector, *term, *preference])
            if isinstance(found, str):
                refusal = refusal if preference else found
            else:
                variants += found
        taints = [each._asdict() for each in self.taints]
        objects = [
            _node(f"{prefix}-{variant}-{number}", labels, taints, amounts)
            for variant, (labels, amounts) in enumerate(variants)
            for number in range(min(demand.nodes, MAX_NEW_NODES // len(variants)))
        ]
        return Offer(self.title, objects, "" if objects else refusal)

    def _variants(
        self, models: NodeModels, demand: Demand, wanted: Sequence[Requirement]
    ) -> list[tuple[Labels, dict[str, int]]] | str:
        """Return the labels and the room of a suitable node in each domain, or the reason why there is none."""
        own = [_normalized(each) for each in self.requirements]
        requirements = own + [_normalized(each) for each in wanted]
        spread = [_ALIASES.get(key, key) for key in demand.topology_keys]
        choices: dict[str, list[str | None]] = {}
        for key in dict.fromkeys([*(each.key for each in requirements), *spread]):
            is_settable = key != HOSTNAME and (self.can_set(key) or any(each.key == key for each in own))
            choices[key] = _values(models, key, [each for each in requirements if each.key == key], is_settable)
            if not choices[key]:
                return (
                    f"has no node with {', '.join(str(each) for each in wanted if _normalized(each).key == key) or key}"
                )
        machines = {key: values for key, values in choices.items() if any(part in key for part in _MACHINE_LABELS)}
        machine = self._machine(models, demand, machines, requirements)
        if isinstance(machine, str):
            return machine
        others = {
            key: values if key in spread else values[:1] for key, values in choices.items() if key not in machines
        }
        return [({**labels, **machine[0]}, machine[1]) for labels in islice(_combinations(others), MAX_VARIANTS)]

    def _machine(
        self,
        models: NodeModels,
        demand: Demand,
        choices: Mapping[str, list[str | None]],
        requirements: Sequence[Requirement],
    ) -> tuple[Labels, dict[str, int]] | str:
        """Return the labels of a machine that is large enough, and its room beside the DaemonSets."""
        requests, gates = demand.pod_info.requests, models.cluster.gates
        overhead = next((models.overhead(number) for number in node_numbers(self.members)), Counter[str]())
        assumed = {
            name: amount * demand.pods
            for name, amount in requests.items()
            if name.startswith(NETWORK_RESOURCES)
            or (self.has_any_resource and (is_extended(name, gates) or is_hugepages(name)))
        }
        refusal = "allows no such instance type"
        for chosen in islice(_combinations(choices), MAX_MACHINES):
            labels = {**chosen, **implied_labels(chosen)}
            if all(each.matches(labels) for each in requirements if each.key in choices):
                room = {name: amount - overhead[name] for name, amount in largest_allocatable(labels).items()}
                room.update(assumed)
                short = [name for name, amount in requests.items() if amount > room.get(name, 0)]
                if not short:
                    return labels, room
                refusal = f"has no instance type with room for {format_amount(short[0], requests[short[0]])} {short[0]}"
        return refusal


def _normalized(requirement: Requirement) -> Requirement:
    return requirement._replace(key=_ALIASES.get(requirement.key, requirement.key))


def _values(models: NodeModels, key: str, requirements: Sequence[Requirement], is_settable: bool) -> list[str | None]:
    """Return the values of a label that satisfy all requirements, the highest number first. None is no label."""

    def satisfies(labels: Labels) -> bool:
        return all(requirement.matches(labels) for requirement in requirements)

    if is_settable:
        candidates = _candidates(models, key, requirements)
        if matching := [value for value in candidates if satisfies({key: value})]:
            return list(matching)
        if satisfies({key: ANY}):
            return [ANY]
    return [None] if satisfies({}) else []


def _candidates(models: NodeModels, key: str, requirements: Sequence[Requirement]) -> list[str]:
    """Return the values that are worth a try: those that the requirements suggest, and those of today's nodes."""
    named: list[str] = []
    below, above = [], []
    for requirement in requirements:
        if requirement.operator == "In":
            named += requirement.values
        elif requirement.operator in ("Gt", "Lt") and requirement.values:
            bound = parse_int64(requirement.values[0]) or 0
            if requirement.operator == "Lt":
                below.append(str(bound - 1))
            else:
                above.append(str(max(bound + 1, 1 << 30)))  # Without an upper bound, assume a huge machine.
    existing: list[str] = []
    if key == ZONE:
        existing += models.zones
    elif not any(part in key for part in _MACHINE_LABELS):
        existing += models.cluster.domains(key)
    return sorted(dict.fromkeys([*named, *below, *above, *existing]), key=lambda value: -(parse_int64(value) or 0))


def _combinations(choices: Mapping[str, Sequence[str | None]]) -> Iterator[Labels]:
    for values in product(*choices.values()):
        yield {key: value for key, value in zip(choices, values) if value is not None}


def _node(name: str, labels: Labels, taints: Sequence[Object], amounts: Mapping[str, int]) -> Object:
    aliases = {alias: labels[key] for alias, key in _ALIASES.items() if key in labels}
    return {
        "apiVersion": "v1",
        "kind": "Node",
        "metadata": {"name": name, "labels": {"kubernetes.io/os": "linux", **labels, **aliases, HOSTNAME: name}},
        "spec": {"taints": list(taints)},
        "status": {"allocatable": quantities(amounts)},
    }
