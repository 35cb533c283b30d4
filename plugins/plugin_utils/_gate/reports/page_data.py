# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Pack a result for the HTML report, compactly enough for thousands of pods. `page/model.js` unpacks it.

Strings and objects are referenced by index, equal rows and columns are stored once, and rows are run-length encoded.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import groupby
from typing import Any

from ....module_utils._kube.api.findings import SEVERITIES, Finding
from ....module_utils._kube.results.gate import GateResult, ReleaseResult
from ....module_utils._kube.results.qos import QosResult
from ....module_utils._kube.results.schedule import UNKNOWN
from ....module_utils._kube.results.workload import EvictionEntry, pods_by_node, predict_eviction
from ....module_utils._kube.scheduling.simulation.rollouts import RolloutResult
from ....module_utils._kube.scheduling.simulation.survival import Survival
from .capacity import page_entry
from .groups import ranked_groups, statement
from .limits import limits, unchecked_template_lines
from .placement import Cell, PodRow, pod_rows
from .releases import by_source_line, proposal, repeats_workloads
from .wording import gap_texts, policy_test_counts, shown_place, unchecked_count

CLASSES = ("BestEffort", "Burstable", "Guaranteed")
OUTCOMES = ("yes", "no", "unknown", "waiting", "")
MAX_UNGROUPED_NODES = 40
MAX_COLUMNS = 400
MAX_ROWS = 5_000
MAX_FINDINGS = 5_000
MAX_LOSSES = 200
MAX_UNPLACED_PODS = 50
MAX_EXCERPT_CHARACTERS = 500_000
_UNKNOWN_CELL = ("unknown", "depends on objects that are missing")
_EMPTY_CELL = ("none", "no details")  # In very large clusters, feasible nodes are only counted.


def page_data(result: GateResult) -> dict[str, Any]:
    """Return the data of the page as JSON values."""
    pack, shared = _Packer(), by_source_line(result.findings)
    all_rows = list(pod_rows(result.workloads))
    rows, order = all_rows[:MAX_ROWS], predict_eviction(result.workloads)[:MAX_ROWS]
    has_clusters = repeats_workloads(result.workloads)
    ranks = {id(entry): rank for rank, entry in enumerate(order)}
    columns, statuses = _columns(rows, result.nodes), result.release_statuses()
    return {
        "version": 1,
        "release": result.version,
        "summary": result.summary()._asdict(),
        "origin": result.origin,
        "cases": policy_test_counts(result),
        "nodes": [pack.texts(*names) for names in columns],
        "known_nodes": len(result.nodes),
        "matrix": pack.matrix(rows, columns),
        "pods": [pack.pod(row) for row in rows],
        "standings": [pack.eviction(entry) for entry in order],
        "environments": pack.texts(*(entry.workload.environment for entry in order if has_clusters)),
        "placed": [
            [pack.text[node], [[ranks[id(entry)], pack.text[pod]] for pod, entry in pods]]
            for node, pods in pods_by_node(order).items()
        ],
        "findings": list(pack.findings(result, shared)),
        "survival": [pack.loss(loss) for loss in sorted(result.survival, key=lambda loss: loss.survives)[:MAX_LOSSES]],
        "capacity": page_entry(result.capacity) if result.capacity else None,
        "losses": len(result.survival),
        "rollouts": [pack.rollout(rollout) for rollout in result.rollouts],
        "releases": [pack.release(release, statuses[release.name]) for release in result.releases],
        "unchecked": unchecked_count(result),
        "gaps": [*gap_texts(result), *unchecked_template_lines(result), *limits(result)],
        "proposal": proposal(result.unchecked),
        "skipped_files": [pack.texts(file, reason) for file, reason in list(result.skipped_files.items())[:MAX_ROWS]],
        "skipped": [[pack.text[kind], count] for kind, count in result.skipped_kinds.items()],
        "left_out": {"pods": len(all_rows) - len(rows), "findings": max(0, len(shared) - MAX_FINDINGS)},
        "texts": list(pack.text),  # Last, because the entries above fill it.
    }


class _Index(dict[Any, int]):
    """Numbers its keys in the order of their first use."""

    def __missing__(self, key: Any) -> int:
        return self.setdefault(key, len(self))


class _Packer:
    def __init__(self) -> None:
        self.text = _Index()
        self._subject = _Index()

    def texts(self, *texts: str) -> list[int]:
        return [self.text[text] for text in texts]

    def matrix(self, rows: Iterable[PodRow], columns: Sequence[Sequence[str]]) -> dict[str, Any]:
        cells, patterns, numbers = _Index(), _Index(), []
        for row in rows:
            default = _UNKNOWN_CELL if row.cells or (row.worst and row.worst.outcome == UNKNOWN) else _EMPTY_CELL
            numbers.append(patterns[tuple(cells[row.cells.get(names[0], default)] for names in columns)])
        runs = [[value for cell, run in groupby(pattern) for value in (cell, len(list(run)))] for pattern in patterns]
        return {"cells": [self.texts(*cell) for cell in cells], "patterns": runs, "rows": numbers}

    def pod(self, row: PodRow) -> list[int]:
        qos, subject = row.qos, row.qos.subject
        outcome = message = missing = suggestion = ""
        if worst := row.worst:
            outcome, message, missing = worst.outcome, worst.message or worst.waiting, ", ".join(worst.missing)
            suggestion = worst.suggestions[0].text if worst.suggestions else ""
        names = self.texts(subject.kind, subject.namespace, row.name, qos.reason)
        details = self.texts(_amounts(qos, "cpu"), _amounts(qos, "memory"), message, missing, suggestion)
        numbers = CLASSES.index(qos.qos_class), OUTCOMES.index(outcome), row.replicas, row.feasible
        return [self._subject[subject], *names, *details, *numbers]

    def eviction(self, entry: EvictionEntry) -> list[int | None]:
        qos, subject = entry.qos, entry.qos.subject
        texts = self.texts(subject.kind, subject.namespace, subject.name, qos.reason, entry.claim.reason)
        memory = entry.claim.request, -1 if entry.claim.limit is None else entry.claim.limit
        score = max(
            (container.oom_score_adj for container in qos.containers if container.oom_score_adj is not None),
            default=None,
        )
        return [
            self._subject[subject],
            *texts,
            CLASSES.index(qos.qos_class),
            *memory,
            score,
            int(entry.claim.is_critical),
        ]

    def findings(self, result: GateResult, shared: Mapping[Finding, Sequence[str]]) -> Iterator[list[Any]]:
        characters = 0
        groups = {finding: number for number, group in enumerate(ranked_groups(shared)) for finding in group}
        for finding, releases in list(shared.items())[:MAX_FINDINGS]:
            subject, waiver, excerpt = finding.object, finding.waived, result.excerpts.get(finding)
            file, line = shown_place(result, finding)
            template = finding.template
            excerpt = excerpt if template or (file, line) == (subject.file, result.line_of(finding)) else None
            lines = excerpt.text if excerpt and characters <= MAX_EXCERPT_CHARACTERS else []
            characters += sum(map(len, lines))
            yield [
                self._subject[subject],
                SEVERITIES.index(finding.severity),
                *self.texts(finding.rule, subject.kind, subject.namespace, subject.name),
                *self.texts(finding.field, statement(finding), finding.fix, finding.certainty, file),
                line or 0,
                excerpt.first if excerpt and lines else 0,
                self.texts(*lines),
                [self.text[waiver.reason], waiver.until, int(finding.is_waived)] if waiver else [],
                groups[finding],
                self.texts(*filter(None, releases)),
                [self.text[template.file], template.line or 0] if template else [],
            ]

    def release(self, release: ReleaseResult, status: str) -> list[int]:
        texts = self.texts(release.name, status, release.environment, release.not_checked, release.fix)
        return [*texts, release.objects, int(release.is_optional)]

    def loss(self, loss: Survival) -> list[Any]:
        lost, shown = self.text[", ".join(loss.lost)], loss.unplaced[:MAX_UNPLACED_PODS]
        pods = [self.texts(pod.kind, pod.namespace, pod.name, pod.pod, pod.message) for pod in shown]
        return [lost, loss.displaced, pods, len(loss.unplaced)]

    def rollout(self, rollout: RolloutResult) -> list[int]:
        owner = rollout.template
        texts = self.texts(owner.kind, owner.namespace, owner.name, rollout.message, rollout.stuck)
        return [*texts, int(rollout.finishes), rollout.updated, rollout.desired, *rollout.limits]


def _columns(rows: Iterable[PodRow], nodes: Sequence[str]) -> list[list[str]]:
    """Return the nodes of each column. In large clusters, nodes with the same result for every pod share one."""
    if len(nodes) <= MAX_UNGROUPED_NODES:
        return [[node] for node in nodes]
    distinct = {id(row.cells): row.cells for row in rows}.values()
    columns: dict[tuple[Cell | None, ...], list[str]] = {}
    for node in nodes:
        columns.setdefault(tuple(cells.get(node) for cells in distinct), []).append(node)
    return list(columns.values())[:MAX_COLUMNS]


def _amounts(qos: QosResult, resource: str) -> str:
    return " / ".join(
        amounts[resource].canonical() if resource in amounts else "-" for amounts in (qos.requests, qos.limits)
    )
