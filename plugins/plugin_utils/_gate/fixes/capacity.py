# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find how many nodes of which kind a release lacks, by checking it with more and more of them."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from itertools import pairwise
from math import ceil
from typing import NamedTuple

from ....module_utils._base.text import plural
from ....module_utils._kube.api.findings import Finding, Subject
from ....module_utils._kube.api.objects import HOSTNAME
from ....module_utils._kube.results.gate import GateResult
from ....module_utils._kube.scheduling.scaling.new_nodes import Demand, Model, NodeModels
from ....module_utils._kube.scheduling.scaling.node_kinds import describe, models_for, share_of_node
from ..request.request import Request
from .trials import Trials, with_cluster_objects

MAX_NODES = 5000  # what Kubernetes supports
MAX_TRIED_PODS = 2_000  # Each trial places them all. For more pods that only lack room, an estimate is as useful.

Counts = tuple[int, ...]  # of each model
Shortage = tuple[Subject, str]  # an object, and the rule that finds no room for its pods
Demands = Sequence[tuple[Subject, Demand]]  # one for each pod template

_LOSS = "loss-not-survived"
_RUNS, _SURVIVES, _NO_WARNING = range(3)  # The goals of a purchase. Each includes the earlier ones.


class _Lack(NamedTuple):
    subject: Subject
    rule: str
    is_error: bool

    @property
    def shortage(self) -> Shortage:
        return self.subject, self.rule

    @property
    def goal(self) -> int:
        """The first goal that it is in the way of."""
        if self.rule == _LOSS:
            return _SURVIVES
        return _RUNS if self.is_error else _NO_WARNING


class _Step(NamedTuple):
    """The nodes that reach a goal, and what still lacks room then. With `is_cut`, the trials have run out."""

    counts: Counts
    left: frozenset[_Lack]
    is_cut: bool


class CapacityPlanner:
    """Finds the nodes that resolve the findings for which `lacks_room` is true."""

    def __init__(
        self,
        request: Request,
        result: GateResult,
        models: NodeModels,
        trials: Trials,
        lacks_room: Callable[[Finding], bool],
    ) -> None:
        self._request = request
        self._models = models
        self._trials = trials
        self._lacks_room = lacks_room
        self._lacks = self._lacks_of(result)
        self._lost_nodes = max((len(each.lost_nodes) for each in result.survival), default=0)
        options = request.options.schedule
        self._loss_keys = [options.survive_key] if options.survive and options.survive_key != HOSTNAME else []
        lost = f"{self._loss_keys[0]} domain" if self._loss_keys else "node"
        self._loss = f"the loss of {plural(options.survive, lost)}" if options.survive else ""

    def fixes(self, demands: Demands) -> dict[Shortage, str]:
        """Return the fix for each shortage that more nodes resolve. Workloads that need the same kinds share it."""
        groups: list[tuple[dict[Model, None], Demands]] = []
        for subject, demand in demands:
            kinds, members = dict.fromkeys(models_for(self._models, demand, self._loss_keys)), [(subject, demand)]
            for other in [each for each in groups if each[0].keys() & kinds.keys() or subject in dict(each[1])]:
                groups.remove(other)
                kinds, members = {**other[0], **kinds}, [*other[1], *members]
            groups += [(kinds, members)] if kinds else []
        return {shortage: fix for kinds, members in groups for shortage, fix in self._plan([*kinds], members).items()}

    def _plan(self, kinds: Sequence[Model], members: Demands) -> dict[Shortage, str]:
        """Find the fewest nodes for each goal. A fix names the first number that resolves it, and then the larger ones.

        The result says so if it is the unchecked estimate, or if the trials have run out before the lowest number.
        """
        subjects, demands = dict(members), [demand for _subject, demand in members]
        own = frozenset(each for each in self._lacks if each.subject in subjects)
        shares = (min(share_of_node(self._models, kind, each) for kind in kinds) * each.pending for each in demands)
        count = ceil(round(sum(shares), 6))
        if count > MAX_NODES:
            return {}
        count = max(1, ceil(count / len(kinds)))
        keys = dict.fromkeys([*(key for each in demands for key in each.topology_keys), *self._loss_keys])
        only_lack_room = len(kinds) == 1 and not keys and not any(each.pod_info.affinity for each in demands)
        if only_lack_room and sum(each.pending for each in demands) > MAX_TRIED_PODS:
            pending = frozenset(each for each in own if each.rule != _LOSS)
            estimate = describe(self._models, kinds[0], count) + _scope(pending)
            return {each.shortage: f"add about {estimate}; that is an estimate, for so many pods" for each in pending}
        steps = self._search(kinds, own, count, min(sum(each.pods for each in demands) + self._lost_nodes, MAX_NODES))

        def nodes(step: _Step) -> str:
            pairs = zip(kinds, step.counts, strict=True)
            return " and ".join(describe(self._models, *each, keys) for each in pairs if each[1])

        fixes: dict[Shortage, str] = {}
        for index, step in enumerate(steps):
            fix = f"add {nodes(step)}{_scope(own - step.left)}"
            if self._loss and all(each.rule != _LOSS for each in step.left):
                fix += f", which covers {self._loss}"
            ended = steps[index - 1].left - step.left if index else frozenset()
            if gain := self._gain(each for each in ended if each.rule != _LOSS):
                fix += f", so that {gain}"
            fix += "; fewer may do, as the search has reached its limit" if step.is_cut else ""
            for before, larger in pairwise(steps[index:]):
                number = plural(larger.counts[0], "node") if len(kinds) == 1 else nodes(larger)
                fix += f"; with {number}, {self._gain(before.left - larger.left)}"
            resolved = (each for each in own - step.left if each._replace(is_error=True) not in step.left)
            fixes.update((each.shortage, fixes.get(each.shortage, fix)) for each in resolved)
        return fixes

    def _search(self, kinds: Sequence[Model], own: frozenset[_Lack], estimate: int, most: int) -> list[_Step]:
        """For each goal, double a number until it is enough, and then lower that of each kind as far as possible."""
        unrelated = {each.subject for each in self._lacks - own}
        left: dict[Counts, frozenset[_Lack]] = {(0,) * len(kinds): own}
        harmful: set[Counts] = set()

        def lacks(counts: Counts, goal: int) -> frozenset[_Lack]:
            if counts not in left:
                nodes = dict(zip(kinds, counts, strict=True))
                if not (trial := self._trials.run(_with_nodes(self._request, self._models, nodes))):
                    return own
                left[counts] = frozenset(each for each in self._lacks_of(trial) if each.subject not in unrelated)
                others = [each for each in trial.findings if each.object in unrelated or not self._lacks_room(each)]
                harmful.update([counts] if self._trials.adds_errors(trial._replace(findings=others)) else [])
            return frozenset(each for each in left[counts] if each.goal <= goal)

        def fewest(start: Counts, goal: int) -> Counts:
            count = max(estimate, *start)
            while lacks((count,) * len(kinds), goal) and count < most:
                count = min(2 * count, most)
            counts = min(left, key=lambda each: (len(lacks(each, goal) & own), len(lacks(each, goal)), sum(each)))
            unavoidable = lacks(counts, goal)
            for index in range(len(kinds)):
                counts = _fewest(counts, index, lambda each: lacks(each, goal) <= unavoidable)
            return counts

        steps, counts = [], (0,) * len(kinds)
        for goal in (_RUNS, _SURVIVES, _NO_WARNING):
            before, refused = counts, self._trials.refused
            found = fewest(before, goal) if lacks(before, goal) else before
            new_errors = {each for each in lacks(found, min(goal, _SURVIVES)) if each not in left[before]}
            if found not in harmful and not new_errors and left[before] - left[found]:
                counts = found
                steps.append(_Step(counts, left[counts], self._trials.refused > refused))
        return steps

    def _gain(self, ended: Iterable[_Lack]) -> str:
        gains = {
            _LOSS: f"the pods also survive {self._loss or 'a loss of nodes'}",
            "preempts": "no pod is preempted",
            "rollout-stuck": "a rollout has room",
            "unschedulable": "no pod waits",
        }
        return " and ".join(sorted({gains.get(each.rule, f"{each.rule} passes, too") for each in ended}))

    def _lacks_of(self, result: GateResult) -> frozenset[_Lack]:
        findings = filter(self._lacks_room, result.findings)
        return frozenset(_Lack(each.object, each.rule, each.is_blocking) for each in findings)


def _scope(resolved: frozenset[_Lack]) -> str:
    workloads = len({each.subject for each in resolved})
    return f" for the {workloads} workloads that lack room" if workloads > 1 else ""


def _fewest(counts: Counts, index: int, is_enough: Callable[[Counts], bool]) -> Counts:
    """Return the counts with the lowest sufficient one at the index."""
    too_few, start = -1, counts
    while counts[index] - too_few > 1:
        count = counts[index] - 1 if counts is start else (counts[index] + too_few) // 2  # The estimate is often right.
        fewer = (*counts[:index], count, *counts[index + 1 :])
        if is_enough(fewer):
            counts = fewer
        else:
            too_few = count
    return counts


def _with_nodes(request: Request, models: NodeModels, counts: Mapping[Model, int]) -> Request:
    objects = [
        each
        for index, (model, count) in enumerate(counts.items())
        for each in models.copies(model, (f"added-{index}-{number}" for number in range(count)))
    ]
    return with_cluster_objects(request, objects)
