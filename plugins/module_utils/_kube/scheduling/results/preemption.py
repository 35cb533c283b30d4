# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the nodes on which a pod fits without some pods of lower priority (plugins/defaultpreemption)."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Callable, Iterator, Mapping, Sequence
from itertools import groupby
from typing import NamedTuple

from ...api.objects import int_or_default, mapping, text
from ...api.selectors import Selector, selects
from ..cluster.node_set import node_numbers
from ..cluster.pod import Pod
from ..cluster.snapshot import Document, namespaced_name
from ..cluster.terms import pod_selector
from ..filtering import FitResult, filter_node
from ..framework import CycleState

REASON_NO_VICTIMS = "No preemption victims found for incoming pod"
REASON_NOT_HELPFUL = "Preemption is not helpful for scheduling"
MIN_CANDIDATES, MIN_CANDIDATES_PERCENT = 100, 10
NOT_STARTED = "~"  # sorts after every timestamp


class DisruptionBudget(NamedTuple):
    """A PodDisruptionBudget with its status."""

    namespace: str
    selector: Selector
    disruptions_allowed: int
    disrupted_pods: frozenset[str]

    def covers(self, pod: Pod) -> bool:
        """Return whether evicting the pod counts against the budget. Up to 1.37, an empty selector matches nothing."""
        is_empty = not self.selector or not pod.pod_info.labels
        if is_empty and not pod.pod_info.gates.has("budgets cover victims without labels"):
            return False
        return (
            self.namespace == pod.namespace
            and pod.name not in self.disrupted_pods
            and selects(self.selector, pod.pod_info.labels)
        )


class Candidate(NamedTuple):
    """A node with its victims, the most important first, and the number of victims that violate a budget."""

    number: int
    victims: list[Pod]
    violations: int


class PreemptionResult(NamedTuple):
    """The best candidates, which are equally good, and the number of nodes that fail for each reason."""

    candidates: list[Candidate]
    reasons: Mapping[str, int]


def parse_budget(document: Document) -> DisruptionBudget:
    """Parse a PodDisruptionBudget."""
    spec, status = mapping(document.get("spec")), mapping(document.get("status"))
    allowed = int_or_default(status.get("disruptionsAllowed"))
    disrupted = frozenset(map(text, mapping(status.get("disruptedPods"))))
    return DisruptionBudget(namespaced_name(document)[0], pod_selector(spec.get("selector")), allowed, disrupted)


def preempt(cycle: CycleState, fit: FitResult, budgets: Sequence[DisruptionBudget]) -> PreemptionResult:
    """Try the resolvable nodes until there are enough candidates (DryRunPreemption). The cluster keeps its pods."""
    numbers = list(node_numbers(fit.resolvable))
    enough = max(len(numbers) * MIN_CANDIDATES_PERCENT // 100, MIN_CANDIDATES)
    candidates: list[Candidate] = []
    reasons = [REASON_NOT_HELPFUL] * (cycle.cluster.size - len(numbers))
    for number in numbers:
        outcome = _select_victims(cycle, number, budgets)
        if isinstance(outcome, Candidate):
            candidates.append(outcome)
            if len(candidates) >= enough and any(not candidate.violations for candidate in candidates):
                break
        else:
            reasons += outcome
    return PreemptionResult(_best(candidates) if candidates else [], Counter(reasons))


def possible_candidates(
    cycle: CycleState, fit: FitResult, budgets: Sequence[DisruptionBudget], spend: Callable[[], None]
) -> list[Candidate]:
    """Return each node and set of victims that the real scheduler may select. `spend` may raise to end the search.

    It sorts pods of the same priority and start time, which has whole seconds, in no fixed order. With more candidates
    than it needs, it compares only those after a random node. Then all are possible.
    """
    numbers = list(node_numbers(fit.resolvable))
    by_node = [found for number in numbers if (found := _possible_victims(cycle, number, budgets, spend))]
    candidates = [candidate for found in by_node for candidate in found]
    if len(by_node) > max(len(numbers) * MIN_CANDIDATES_PERCENT // 100, MIN_CANDIDATES):
        return candidates
    if not candidates:
        return []
    # A candidate can win if it is as good as the worst case of every node.
    worst = [max(sorted(found, key=lambda own: _importance(own.victims[0])), key=_cost) for found in by_node]
    limit = _best(worst)[0]
    return [candidate for candidate in candidates if candidate in _best([candidate, limit])]


def _possible_victims(
    cycle: CycleState, number: int, budgets: Sequence[DisruptionBudget], spend: Callable[[], None]
) -> list[Candidate]:
    spend()
    usual = _select_victims(cycle, number, budgets)
    if not isinstance(usual, Candidate):
        return []
    cluster, found = cycle.cluster, {frozenset(usual.victims): usual}
    pods = [pod for pod in cluster.pods.by_node[number] if pod.pod_info.priority < cycle.pod_info.priority]
    pods.sort(key=_importance)
    if len(set(map(_importance, pods))) == len(pods):
        return [usual]
    covering = _covering(pods, budgets)
    # A budget's slack goes to the first of its pods, and the others are reprieved before all pods without a budget.
    orders = (sorted(pods, key=lambda pod: (_importance(pod), pod is not first)) for first in pods)
    for violating in dict.fromkeys(frozenset(_violating_pods(cycle, order, budgets, covering)) for order in orders):
        ranks = {pod: (pod not in violating, _importance(pod)) for pod in pods}
        ties = [list(tied) for _rank, tied in groupby(sorted(pods, key=ranks.__getitem__), ranks.__getitem__)]
        try:
            for pod in pods:
                _remove(cycle, pod, number)
            for victims in _reprieves(cycle, number, ties, spend):
                candidate = Candidate(number, sorted(victims, key=_importance), len(violating.intersection(victims)))
                found.setdefault(frozenset(victims), candidate)
        finally:
            for pod in list(cycle.victims):
                cluster.place(pod, cycle.victims.pop(pod))
    return list(found.values())


def _reprieves(
    cycle: CycleState, number: int, ties: Sequence[list[Pod]], spend: Callable[[], None], lost: Sequence[Pod] = ()
) -> Iterator[list[Pod]]:
    """Yield the victims for each order within each tie. `lost` are the victims so far among the first tie."""

    def leaves_room(pods: Sequence[Pod]) -> bool:
        for pod in pods:
            cycle.cluster.place(pod, cycle.victims.pop(pod))
        has_room = not filter_node(cycle, number)
        for pod in pods:
            _remove(cycle, pod, number)
        return has_room

    def after(pods: Sequence[Pod], rest: Sequence[list[Pod]]) -> Iterator[list[Pod]]:
        for pod in pods:
            cycle.cluster.place(pod, cycle.victims.pop(pod))
        yield from _reprieves(cycle, number, rest, spend, lost)
        for pod in pods:
            _remove(cycle, pod, number)

    if not ties:
        yield list(cycle.victims)
    elif not ties[0]:
        if not any(leaves_room([pod]) for pod in lost):  # No order loses a pod that has room.
            yield from _reprieves(cycle, number, ties[1:], spend)
    elif leaves_room(ties[0]):
        yield from after(ties[0], [[], *ties[1:]])
    else:
        spend()
        first, *others = ties[0]
        if leaves_room([first]):
            yield from after([first], [others, *ties[1:]])
        yield from _reprieves(cycle, number, [others, *ties[1:]], spend, [*lost, first])


def _select_victims(cycle: CycleState, number: int, budgets: Sequence[DisruptionBudget]) -> Candidate | list[str]:
    """Remove all pods of lower priority, then reprieve as many as possible. Return the reasons if that fails."""
    if cycle.pod_info.priority <= cycle.cluster.lowest_priority:
        return [REASON_NO_VICTIMS]
    pods = [pod for pod in cycle.cluster.pods.by_node[number] if pod.pod_info.priority < cycle.pod_info.priority]
    if not pods:
        return [REASON_NO_VICTIMS]
    try:
        for pod in pods:
            _remove(cycle, pod, number)
        reasons = filter_node(cycle, number)
        if reasons:
            return reasons
        pods.sort(key=_importance)
        violating = _violating_pods(cycle, pods, budgets, _covering(pods, budgets))
        for pod in sorted(pods, key=lambda pod: pod not in violating):
            cycle.cluster.place(pod, cycle.victims.pop(pod))
            if filter_node(cycle, number):
                _remove(cycle, pod, number)
        return Candidate(number, sorted(cycle.victims, key=_importance), len(violating.intersection(cycle.victims)))
    finally:
        for pod in list(cycle.victims):
            cycle.cluster.place(pod, cycle.victims.pop(pod))


def _remove(cycle: CycleState, pod: Pod, number: int) -> None:
    cycle.cluster.remove(pod, number)
    cycle.victims[pod] = number


def _importance(pod: Pod) -> tuple[int, str]:
    return -pod.pod_info.priority, pod.start_time or NOT_STARTED


def _covering(pods: Sequence[Pod], budgets: Sequence[DisruptionBudget]) -> dict[Pod, list[int]]:
    """Return the indexes of the budgets that cover each pod."""
    by_namespace = defaultdict(list)
    for index, budget in enumerate(budgets):
        by_namespace[budget.namespace].append(index)
    return {pod: [index for index in by_namespace[pod.namespace] if budgets[index].covers(pod)] for pod in pods}


def _violating_pods(
    cycle: CycleState, pods: list[Pod], budgets: Sequence[DisruptionBudget], covering: Mapping[Pod, Sequence[int]]
) -> set[Pod]:
    """Return the pods whose eviction violates a budget. Up to 1.36, a pod counts against all its budgets."""
    charged: dict[int, int] = defaultdict(int)
    stop_at_violation = cycle.gates.has("budgets are charged until one is exhausted")
    violating = set()
    for pod in pods:
        for index in covering[pod]:
            charged[index] += 1
            if charged[index] > budgets[index].disruptions_allowed:
                violating.add(pod)
                if stop_at_violation:
                    break
    return violating


def _best(candidates: list[Candidate]) -> list[Candidate]:
    """Return the cheapest candidates whose most important victim started last (pickOneNodeForPreemption)."""
    lowest = min(map(_cost, candidates))
    cheapest = [candidate for candidate in candidates if _cost(candidate) == lowest]
    latest = max(_importance(candidate.victims[0]) for candidate in cheapest)
    return [candidate for candidate in cheapest if _importance(candidate.victims[0]) == latest]


def _cost(candidate: Candidate) -> tuple[int, int, int, int]:
    priorities = [pod.pod_info.priority for pod in candidate.victims]
    return candidate.violations, priorities[0], sum(priorities) + (1 << 31) * len(priorities), len(priorities)
