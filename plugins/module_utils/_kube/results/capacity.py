# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The capacity of a cluster: what each node holds, what its loss means, and whether it can be removed."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from enum import IntEnum
from typing import Any, NamedTuple, Optional

from ..api.objects import HOSTNAME
from ..api.workloads import WorkloadKey
from ..scheduling.plans.obstacles import listed
from ..scheduling.scaling.usage import DeviceUsage, Usage
from ..scheduling.simulation.successors import Reason
from .schedule import YES

NOT_CHECKED = "not checked"
ALL_PLACED = "all pods get a node"
MAX_NAMED = 4  # of the workloads of one row to which the same happens


class Harm(IntEnum):
    """How badly a loss hits a workload."""

    DOUBT = 1
    DEGRADED = 2  # It keeps some replicas.
    INTERRUPTED = 3  # All of several replicas go at once, and return by themselves.
    WITHOUT_DATA = 4
    DOWN_UNTIL_DELETION = 5
    DOWN = 6


class Outage(NamedTuple):
    """What a loss does to a workload, of whose `replicas` so many are `kept` ready unless somebody acts.

    Workloads with the same `effect` share one sentence, in which their `label`s replace `{}`.
    """

    workload: WorkloadKey
    harm: Harm
    reason: Reason
    replicas: int
    kept: int
    sentence: str
    effect: str
    label: str
    loses_data: bool

    def as_dict(self) -> dict[str, Any]:
        """Return an entry of `services`."""
        names = dict(zip(("kind", "namespace", "name"), self.workload))
        return {
            **names,
            "reason": self.reason.value,
            "replicas": self.replicas,
            "kept": self.kept,
            "message": self.sentence,
        }


def loss_text(remarks: Sequence[str], outages: Sequence[Outage], limit: Optional[int] = MAX_NAMED) -> str:
    """Return what a loss does. Each effect has one sentence, with up to `limit` of its workloads."""
    groups: dict[str, list[Outage]] = {}
    for outage in outages:
        groups.setdefault(outage.effect, []).append(outage)
    sentences = [
        effect.format(listed((each.label for each in group), limit or len(group))) if group[1:] else group[0].sentence
        for effect, group in groups.items()
    ]
    return "; ".join([*remarks, *sentences]) or ALL_PLACED


class NodeCapacity(NamedTuple):
    """One node. The percentages are requests; `survives` and `can_go` are `yes`, `no`, `unknown` or `not checked`."""

    name: str
    domain: str  # its value of the label `survive_key`
    cpu_percent: int
    memory_percent: int
    survives: str
    if_it_fails: str
    stranded: Sequence[str]  # the pods that the worst loss with this node leaves without a node
    can_go: str = NOT_CHECKED  # if no other node goes
    reason: str = ""
    tight: bool = False  # The order of the pods decides if all get a node after that loss.
    services: Sequence[Outage] = ()  # the worst first
    devices: Mapping[str, DeviceUsage] = {}  # those of `Capacity.devices` that it lists
    remarks: Sequence[str] = ()  # what `if_it_fails` says before the services

    @property
    def harm(self) -> int:
        """The worst harm to a workload, or 0."""
        return self.services[0].harm if self.services else 0

    def as_dict(self) -> dict[str, Any]:
        """Return an entry of `nodes`."""
        devices = {name: each._asdict() for name, each in self.devices.items()}
        values = {name: value for name, value in self._asdict().items() if name != "remarks"}
        return {**values, "services": [outage.as_dict() for outage in self.services], "devices": devices}


class Capacity(NamedTuple):
    """The nodes that are left without the `removed` ones. The `removable` ones can be removed together."""

    survive: int
    survive_key: str
    cpu_percent: int
    memory_percent: int
    nodes: Sequence[NodeCapacity]
    removed: Sequence[str] = ()
    stranded: Sequence[str] = ()  # the pods that get no node after that removal
    removable: Sequence[str] = ()
    command: str = ""
    counted: str = ""  # which pods a snapshot of another tool has
    devices: Sequence[str] = ()  # the extended resources that pods request
    kinds: Sequence[Usage] = ()  # the sums for each kind of node that responds
    refusal: str = ""  # a node that is removable alone but not with the `removable` ones, and why

    @property
    def unit(self) -> str:
        """The word for what is lost at once, such as `node` or `zone`."""
        return "node" if self.survive_key == HOSTNAME else self.survive_key.rpartition("/")[2]

    @property
    def survives(self) -> bool:
        """Whether no loss leaves a pod without a node."""
        return not self.stranded and all(node.survives == YES for node in self.nodes if node.domain)

    def as_dict(self) -> dict[str, Any]:
        """Return the value `capacity`."""
        nodes, kinds = [node.as_dict() for node in self.nodes], [kind.as_dict() for kind in self.kinds]
        return {**self._asdict(), "survives": self.survives, "nodes": nodes, "kinds": kinds}
