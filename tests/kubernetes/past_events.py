# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A release, a loss and a removal in the worlds of pasts.py: what the gate answers, and what really happens."""

from __future__ import annotations

import random
import re
from collections import Counter
from collections.abc import Sequence
from typing import Any, NamedTuple

from ansible_collections.quorum.kube.plugins.module_utils._kube.api.snapshot_fields import prune_object
from ansible_collections.quorum.kube.plugins.module_utils._kube.results.gate import GateResult
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.apply.rollout_status import rollout_status
from ansible_collections.quorum.kube.tests.kubernetes.past_clusters import MANAGER, Clusters, Past
from ansible_collections.quorum.kube.tests.kubernetes.past_kubelets import (
    State,
    app_of,
    dead_nodes,
    has_ended,
    is_active,
    is_endless,
    is_ready,
    node_of,
    owner_kind,
    short_name,
)
from ansible_collections.quorum.kube.tests.kubernetes.pasts import KINDS, PRIORITIES, WORKLOAD_KINDS, Manifest
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.gated import run_default

CLASSES = [
    {"apiVersion": "scheduling.k8s.io/v1", "kind": "PriorityClass", "metadata": {"name": name}, "value": value}
    for name, value in PRIORITIES.items()
]
NO, LATER, YES = range(3)
"""Whether all goes well. After a loss, `LATER` is: once somebody has released the pods of the dead node."""


class Answer(NamedTuple):
    """What the gate says. Names are those within a world, so the answer also holds for its copies."""

    grade: int
    details: Any
    node: str = ""  # that is lost or removed
    is_tight: bool = False
    is_warning: bool = False
    waiting: frozenset[str] = frozenset()  # the workloads that do not return by themselves
    places: dict[str, Counter[str]] = {}  # the nodes of each workload after a release
    later_losses: Sequence[str] = ()  # that decide about a removal


class Outcome(NamedTuple):
    """What has happened."""

    grade: int
    details: Any
    is_endless: bool  # differences.md describes it.
    unchanged: int = 0  # the workloads whose nodes were compared
    missed: Sequence[str] = ()  # the workloads that are on other nodes, or wait, without a word of the gate


def snapshot(past: Past) -> list[Manifest]:
    """Return what a snapshot keeps, so no dry run helps."""
    stored = (each for kind in KINDS if kind != "ControllerRevision" for each in past.state[kind])
    namespace = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": past.world.name}}
    return [*map(prune_object, stored), *CLASSES, namespace]


def running(state: State) -> list[Manifest]:
    """Return the pods that have a node which responds."""
    dead = dead_nodes(state)
    return [pod for pod in state["Pod"] if is_active(pod) and node_of(pod) and node_of(pod) not in dead]


def shortfall(before: State, after: State, node: str) -> Counter[str]:
    """Return how many pods each workload has lost with a node. A DaemonSet needs none there."""
    needed = (pod for pod in running(before) if (owner_kind(pod), node_of(pod)) != ("DaemonSet", node))
    return Counter(map(app_of, needed)) - Counter(app_of(pod) for pod in running(after) if node_of(pod) != node)


def choose(past: Past, good: list[str], bad: list[str]) -> str:
    """Return a node. A wrong "yes" does the most harm, so prefer those that get one."""
    rng = random.Random(past.world.seed)
    return rng.choice(sorted((good or bad) if rng.random() < 0.7 else (bad or good)))


class Event:
    spare_nodes = 0

    def __init__(self, clusters: Clusters) -> None:
        self.clusters = clusters

    def live(self, seeds: Sequence[int]) -> list[Past]:
        return self.clusters.live(seeds, self.spare_nodes)

    def predict(self, past: Past) -> Answer:
        raise NotImplementedError

    def happen(self, pasts: Sequence[Past], answers: Sequence[Answer]) -> list[Outcome]:
        """Let it happen in worlds that are running."""
        raise NotImplementedError

    def _gate(self, past: Past, manifests: list[Manifest], **options: Any) -> GateResult:
        return run_default(
            definition=manifests or None,
            cluster_objects=snapshot(past),
            snapshot_complete=True,
            kubernetes_version=self.clusters.plane.version,
            server_side_apply={"field_manager": MANAGER, "force_conflicts": True},
            **options,
        )


class Release(Event):
    """It goes well if each of its workloads rolls out, no other service loses a pod, and no Job fails."""

    def live(self, seeds: Sequence[int]) -> list[Past]:
        pasts = super().live(seeds)
        dead = [(past, past.world.dead_at_release) for past in pasts if past.world.dead_at_release]
        self.clusters.lose(dead)
        return self.clusters.settled([past.world for past in pasts], rest=0)

    def predict(self, past: Past) -> Answer:
        result = self._gate(past, past.world.release)
        errors = [f"{each.object.name} {each.rule}: {each.message}" for each in result.findings if each.is_blocking]
        # This is only a warning, because the apply has to come before the deletion of these pods.
        waits = [f"{each.template.name} waits for {each.unready_pods}" for each in result.rollouts if each.unready_pods]
        places = {each.subject.name: Counter(map(short_name, each.forecast.nodes)) for each in result.workloads}
        # These are warnings, too. In these worlds, no Job ends and no dead node returns, so the workloads hang.
        hangs = [f"{each.object.name}: {each.message}" for each in result.findings if each.rule == "waits-for-job"]
        hangs += [f"{each.template.name} is on {each.dead_nodes}" for each in result.rollouts if each.dead_nodes]
        hangs += [f"{pod} is unreachable" for each in result.workloads for pod in each.forecast.unreachable]
        grade, is_warning = NO if errors or hangs or waits else YES, bool(waits and not (errors or hangs))
        return Answer(grade, errors + hangs + waits, is_warning=is_warning, places=places)

    def happen(self, pasts: Sequence[Past], answers: Sequence[Answer]) -> list[Outcome]:
        self.clusters.apply(each for past in pasts for each in past.world.release)
        after = self.clusters.settled([past.world for past in pasts])
        return list(map(self._outcome, pasts, after, answers))

    def _outcome(self, before: Past, after: Past, answer: Answer) -> Outcome:
        def pods(past: Past, name: str) -> set[str]:
            return {pod["metadata"]["uid"] for pod in past.state["Pod"] if app_of(pod) == name}

        def is_right(name: str) -> bool:
            """A pod that was Pending gets its node in a race with the new ones."""
            kept = Counter(node_of(pod) for pod in running(before.state) if app_of(pod) == name)
            return (
                kept == answer.places[name] if kept.total() == len(pods(before, name)) else kept <= answer.places[name]
            )

        world = before.world
        stored = {each["metadata"]["name"]: each for kind in WORKLOAD_KINDS for each in after.state[kind]}
        names = [each["metadata"]["name"] for each in world.release]
        hanging = [name for name in names if not self._is_done(stored[name], after.state)]
        unchanged = [each["metadata"]["name"] for each in world.release if each in world.scaled]
        unchanged = [name for name in unchanged if pods(before, name) == pods(after, name) and name not in hanging]
        misplaced = [name for name in unchanged if not is_right(name)]
        harm = hanging + self._victims(before, after, names)
        return Outcome(NO if harm else YES, harm, is_endless(after.state), len(unchanged), misplaced)

    @staticmethod
    def _victims(before: Past, after: Past, released: Sequence[str]) -> list[str]:
        """A pod with a negative priority is meant to be preempted, and a Job may wait."""
        pods = [pod for pod in running(before.state) if pod["spec"]["priority"] >= 0 and app_of(pod) not in released]
        services = {app_of(pod) for pod in pods if owner_kind(pod) != "Job"}
        failed = {job["metadata"]["name"] for job in after.state["Job"] if has_ended(job)}
        return sorted(services & shortfall(before.state, after.state, "").keys() | failed & set(map(app_of, pods)))

    @staticmethod
    def _is_done(workload: Manifest, state: State) -> bool:
        """A pod that was unready before, and needs no update, is no fault, unless it keeps a surplus pod alive."""
        name = workload["metadata"]["name"]
        unready = sum(app_of(pod) == name and not is_ready(pod) for pod in running(state))
        active = sum(app_of(pod) == name and is_active(pod) for pod in state["Pod"])
        if unready and workload["kind"] == "StatefulSet" and active > workload["spec"]["replicas"]:
            return False
        counts = {key: workload["status"].get(key, 0) + unready for key in ("availableReplicas", "readyReplicas")}
        return rollout_status({**workload, "status": {**workload["status"], **counts}}).done


class Loss(Event):
    """It goes well if each workload has as many pods as before."""

    spare_nodes = 1

    def predict(self, past: Past) -> Answer:
        report = self._gate(past, past.world.checked, survive=1).as_dict()
        losses = {short_name(each["lost"][0]): each for each in report["survival"]}
        good = [name for name, each in losses.items() if each["survives"]]
        node = choose(past, good, [name for name in losses if name not in good])
        loss = losses[node]
        waiting = frozenset(each["name"] for each in loss["fates"] if each["reason"].startswith("waits-"))
        grade = NO if not loss["survives"] else LATER if waiting else YES
        details = [
            f"{each['pod']} {each.get('reason', '')}: {each['message']}" for each in loss["fates"] or loss["unplaced"]
        ]
        return Answer(grade, details, node, loss["tight"], waiting=waiting)

    def happen(self, pasts: Sequence[Past], answers: Sequence[Answer]) -> list[Outcome]:
        outcomes = []
        for answer, (waiting, stranded, endless) in zip(
            answers, lose(self.clusters, pasts, [each.node for each in answers])
        ):
            grade = NO if stranded else LATER if waiting else YES
            missed = sorted(waiting.keys() - answer.waiting) if grade == answer.grade == LATER else []
            outcomes.append(Outcome(grade, {"waiting": waiting, "stranded": stranded}, endless, missed=missed))
        return outcomes


class Aftermath(NamedTuple):
    """The pods that each workload lacks while a dead node holds its pods, and afterward."""

    waiting: Counter[str]
    stranded: Counter[str]
    is_endless: bool


def lose(clusters: Clusters, pasts: Sequence[Past], nodes: Sequence[str]) -> list[Aftermath]:
    first = clusters.lose(list(zip(pasts, nodes, strict=True)))
    last = clusters.release_pods(list(zip(first, nodes, strict=True)))
    return [
        Aftermath(
            shortfall(past.state, dead.state, node), shortfall(past.state, end.state, node), is_endless(end.state)
        )
        for past, dead, end, node in zip(pasts, first, last, nodes, strict=True)
    ]


class Removal(Event):
    """It goes well if the drain finishes, no workload loses a pod, and no later loss strands more than before."""

    spare_nodes = 2

    def predict(self, past: Past) -> Answer:
        """A "no" for a node with data needs no trial, unless there is no other answer."""
        rows = {short_name(row["name"]): row for row in self._gate(past, [], survive=1).as_dict()["capacity"]["nodes"]}
        offered = [name for name, row in rows.items() if row["can_go"] == "yes"]
        refused = [name for name in rows if name not in offered and not self._has_data(past, name)]
        node = choose(past, offered, refused if offered or refused else list(rows))
        reason = rows[node]["reason"]
        later = re.findall(r"would depend on \w+-(n\d+),", reason) or [name for name in rows if name != node]
        return Answer(YES if node in offered else NO, reason, node, reason.startswith("tight:"), later_losses=later)

    def happen(self, pasts: Sequence[Past], answers: Sequence[Answer]) -> list[Outcome]:
        after = self.clusters.remove([(past, answer.node) for past, answer in zip(pasts, answers, strict=True)])
        harm = list(map(self._harm, pasts, after, answers))
        endless = [is_endless(past.state) for past in after]
        trials = [
            (number, node)
            for number, answer in enumerate(answers)
            if not (harm[number] or endless[number] or answer.is_tight)
            for node in answer.later_losses
            if any(owner_kind(pod) != "DaemonSet" for pod in after[number].pods_on(node))
        ]
        later = {trial: loss for trial, loss in self._losses(after, trials).items() if loss.stranded or loss.is_endless}
        for (number, node), earlier in self._losses(pasts, list(later)).items():
            if earlier.is_endless or later[number, node].is_endless:
                endless[number] = True
            elif more := later[number, node].stranded - earlier.stranded:
                harm[number].append(f"the loss of {node} strands {dict(more)} more than {dict(earlier.stranded)}")
        return [
            Outcome(NO if own else YES, own, is_own_endless) for own, is_own_endless in zip(harm, endless, strict=True)
        ]

    def _losses(self, pasts: Sequence[Past], trials: list[tuple[int, str]]) -> dict[tuple[int, str], Aftermath]:
        """Lose each node in a copy of its world."""
        results: list[Aftermath] = []
        for copies in self.clusters.copies([pasts[number] for number, _node in trials]):
            results += lose(self.clusters, copies, [node for _number, node in trials[len(results) :][: len(copies)]])
        return dict(zip(trials, results, strict=True))

    def _harm(self, before: Past, after: Past, answer: Answer) -> list[str]:
        harm = ["its data is lost"] if self._has_data(before, answer.node) else []
        if len(after.state["Node"]) == len(before.state["Node"]):
            harm.append(f"the drain hangs at {[pod['metadata']['name'] for pod in after.pods_on(answer.node)]}")
        elif missing := shortfall(before.state, after.state, answer.node):
            harm.append(f"{dict(missing)} are missing")
        if sum(map(has_ended, after.state["Job"])) > sum(map(has_ended, before.state["Job"])):
            harm.append("a Job has failed")
        return harm

    @staticmethod
    def _has_data(past: Past, node: str) -> bool:
        bound = (each["metadata"]["name"] for each in past.state["PersistentVolume"] if "claimRef" in each["spec"])
        return any(f"-{node}-" in name for name in bound)
