# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The gate's answers on releases, losses and removals, and what the real controllers and scheduler do after a past."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import closing
from typing import NamedTuple

import pytest
from ansible_collections.quorum.kube.tests.kubernetes import totals
from ansible_collections.quorum.kube.tests.kubernetes.binaries import Binaries
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import must
from ansible_collections.quorum.kube.tests.kubernetes.past_clusters import AT_ONCE, Clusters, Past
from ansible_collections.quorum.kube.tests.kubernetes.past_events import (
    CLASSES,
    YES,
    Answer,
    Event,
    Loss,
    Outcome,
    Release,
    Removal,
)
from ansible_collections.quorum.kube.tests.kubernetes.past_kubelets import is_endless
from ansible_collections.quorum.kube.tests.kubernetes.shared_plane import blank_plane

PODS_PER_RELEASE, PODS_PER_LOSS, PODS_PER_REMOVAL = 33, 66, 166
"""`--pods` divided by these is the number of clusters: 303, 151 and 60 in `make fidelity`."""
REPETITIONS, PER_ROUND = 15, 4
RIGHT, RACE, WRONG_YES, WRONG_NO, TIGHT, ENDLESS = "right", "race", "wrong yes", "wrong no", "tight", "endless"


class Trial(NamedTuple):
    """One answer of the gate, and what has happened in its world and then in copies of it."""

    past: Past
    answer: Answer
    outcomes: list[Outcome]

    @property
    def verdict(self) -> str:
        """A "yes" is wrong if it fails in most repetitions, and a "no" if it never comes true. Empty if still open."""
        first, *repeated = self.outcomes
        if first.is_endless or is_endless(self.past.state):
            return ENDLESS
        if self.answer.is_tight:
            return TIGHT
        if first.grade == self.answer.grade and not first.missed:
            return RIGHT
        if first.grade > self.answer.grade and not first.missed:
            if any(each.grade <= self.answer.grade for each in repeated):
                return RACE
            return WRONG_NO if len(repeated) >= REPETITIONS else ""
        failures = sum(each.grade < self.answer.grade or bool(each.missed) for each in repeated)
        if failures > REPETITIONS // 2:
            return WRONG_YES
        return RACE if len(repeated) - failures > REPETITIONS // 2 else ""

    def __repr__(self) -> str:
        grades = "".join(str(each.grade) for each in self.outcomes)
        return f"seed {self.past.world.seed}: {self.answer[:3]}, but {self.outcomes[0]}; all grades: {grades}"


@pytest.fixture(scope="module")
def clusters(binaries: Binaries) -> Iterator[Clusters]:
    with blank_plane(binaries, scheduler=False) as plane:
        for priority_class in CLASSES:
            must(plane.client.create(priority_class))
        with closing(Clusters(plane)) as running:
            yield running


def try_once(event: Event, seeds: Sequence[int]) -> list[Trial]:
    pasts = event.live(seeds)
    answers = list(map(event.predict, pasts))
    return [
        Trial(*each, [outcome]) for *each, outcome in zip(pasts, answers, event.happen(pasts, answers), strict=True)
    ]


def repeat(event: Event, trials: Sequence[Trial]) -> None:
    """The scheduler breaks ties at random, and controllers race. So repeat each difference from the same state."""
    while batch := [trial for trial in trials if not trial.verdict][: AT_ONCE // PER_ROUND] * PER_ROUND:
        (copies,) = event.clusters.copies([trial.past for trial in batch])
        for trial, outcome in zip(batch, event.happen(copies, [trial.answer for trial in batch]), strict=True):
            trial.outcomes.append(outcome)


def compare(event: Event, seeds: range, category: str) -> list[Trial]:
    """Assert the bounds that hold for each kind of event."""
    trials = [
        each for start in range(0, len(seeds), AT_ONCE) for each in try_once(event, seeds[start : start + AT_ONCE])
    ]
    repeat(event, trials)
    found = {name: having(trials, name) for name in (RIGHT, RACE, WRONG_YES, WRONG_NO, TIGHT, ENDLESS)}
    refusals = [each for each in trials if each.answer.grade != YES and each.verdict not in (TIGHT, ENDLESS)]
    counts = {name: len(own) for name, own in found.items()}
    print(f"\n{category}, seeds {seeds[0]} to {seeds[-1]}: {counts}; the gate says no to {len(refusals)}")
    print(*(f"{each.verdict}: {each}" for each in trials if each.verdict not in (RIGHT, TIGHT)), sep="\n")
    totals.count(category, len(trials), counts[WRONG_YES] + counts[WRONG_NO])
    for name, total in ((RACE, totals.RACES), (TIGHT, totals.TIGHT), (ENDLESS, totals.ENDLESS)):
        totals.count(total, counts[name], 0)

    assert [] == found[WRONG_YES]
    assert counts[WRONG_NO] <= len(refusals) // 20, found[WRONG_NO]
    assert counts[RACE] <= max(1, len(trials) // 50), found[RACE]
    assert counts[ENDLESS] <= max(1, len(trials) // 50), found[ENDLESS]
    assert counts[TIGHT] <= max(2, len(trials) // 5), found[TIGHT]
    return trials


def having(trials: Sequence[Trial], verdict: str) -> list[Trial]:
    return [each for each in trials if each.verdict == verdict]


def test_releases_on_generated_clusters(clusters: Clusters, seed: int, count: int) -> None:
    seeds = range(seed, seed + max(10, count // PODS_PER_RELEASE))

    trials = compare(Release(clusters), seeds, totals.RELEASES)

    warned = [each for each in trials if each.answer.is_warning]
    totals.count(totals.UNCHANGED, sum(each.outcomes[0].unchanged for each in trials), 0)
    totals.count(totals.WARNED, len(warned), 0)
    assert len(having(trials, WRONG_NO)) <= max(1, len(trials) // 100)
    assert len(warned) <= max(1, len(trials) // 20), warned


def test_lost_nodes_of_generated_clusters(clusters: Clusters, seed: int, count: int) -> None:
    first = seed + 10**6
    compare(Loss(clusters), range(first, first + max(10, count // PODS_PER_LOSS)), totals.LOSSES)


def test_removed_nodes_of_generated_clusters(clusters: Clusters, seed: int, count: int) -> None:
    first = seed + 2 * 10**6
    compare(Removal(clusters), range(first, first + max(4, count // PODS_PER_REMOVAL)), totals.REMOVALS)
