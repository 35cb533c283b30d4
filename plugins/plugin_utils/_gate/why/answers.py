# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The answer of `kubectl gate why`, as text and as JSON. All of its strings come from a cluster, and are hostile."""

from __future__ import annotations

import json
import textwrap
from collections import Counter
from collections.abc import Iterator, Sequence
from typing import Any, NamedTuple

from ....module_utils._base.log_text import one_line, safe_json
from ....module_utils._kube.api.workloads import WorkloadKey
from ....module_utils._kube.scheduling.plans.moves import Move
from ....module_utils._kube.scheduling.plans.obstacles import listed

SCREEN_LINES = 32
MIN_WIDTH = 60
MAX_AFFECTED = 8
PENDING = "pending"


class Advice(NamedTuple):
    """A plan that the simulation has confirmed. `nodes` are those on which the Pending pod may then be scheduled."""

    kind: str
    text: str
    nodes: Sequence[str] = ()
    commands: Sequence[str] = ()  # the lines of a shell script
    notes: Sequence[str] = ()
    moves: Sequence[Move] = ()

    def as_dict(self) -> dict[str, Any]:
        moves = [
            {
                "namespace": move.pod.namespace,
                "name": move.pod.name,
                "from": move.pod.node_name,
                "to": move.targets,
                "cordons": move.cordons,
            }
            for move in self.moves
        ]
        return {**self._asdict(), "moves": moves}


class Entry(NamedTuple):
    """One statement about an object. `topic` is a stable name for scripts, such as `pending` or `node-failure`."""

    topic: str
    subject: WorkloadKey
    summary: str
    details: Sequence[str] = ()
    fix: str = ""
    commands: Sequence[str] = ()  # of the fix; they only read
    plans: Sequence[Advice] = ()
    is_problem: bool = True
    broken_node: str = ""  # the node whose own problem causes this one
    affected: Sequence[str] = ()  # the pods whose problem this node causes

    def as_dict(self) -> dict[str, Any]:
        return {
            "topic": self.topic,
            **dict(zip(("kind", "namespace", "name"), self.subject, strict=True)),
            "problem": self.is_problem,
            "summary": self.summary,
            "details": self.details,
            "affected": self.affected,
            "fix": self.fix,
            "commands": self.commands,
            "plans": [plan.as_dict() for plan in self.plans],
        }


class Answer(NamedTuple):
    """The entries, the worst first, and what could not be read. Only an audit has a `scope`, such as "3 nodes"."""

    entries: Sequence[Entry]
    not_read: Sequence[str] = ()
    scope: str = ""

    @property
    def has_problems(self) -> bool:
        return any(entry.is_problem for entry in self.entries)


def title(subject: WorkloadKey) -> str:
    """Return a name such as `Deployment shop/web` or `Node n1`."""
    kind, namespace, name = subject
    return f"{kind} {namespace}/{name}" if namespace else f"{kind} {name}"


def as_json(answer: Answer) -> str:
    """Return the complete answer."""
    entries = [entry.as_dict() for entry in answer.entries]
    document = {"ok": not answer.has_problems, "entries": entries, "not_read": answer.not_read}
    return safe_json(json.dumps(document, indent=2, ensure_ascii=False)) + "\n"


def as_text(answer: Answer, width: int = 100, verbose: bool = False) -> str:
    """Return the answer for a terminal. Unless `verbose`, an audit fits on one screen. Commands are never wrapped."""
    width = max(width, MIN_WIDTH)
    if answer.scope:
        return "\n".join(_audit(answer, width, verbose)) + "\n"
    lines: list[str] = []
    for index, entry in enumerate(answer.entries):
        is_new = not index or answer.entries[index - 1].subject != entry.subject or entry.topic == "pods"
        heading = f"{title(entry.subject)}: " if is_new else ""
        if index:
            lines.append("")
        lines += _wrap(heading + entry.summary, width, "", "  ") + list(_body(entry, width, verbose))
    if answer.not_read:
        lines += ["", *_not_read(answer, width)]
    return "\n".join(lines) + "\n"


def _body(entry: Entry, width: int, verbose: bool) -> Iterator[str]:
    for detail in entry.details:
        yield from _wrap(detail, width, "  ", "    ")
    yield from _affected_and_fix(entry, width, "  ", verbose)
    if entry.plans:
        yield from (
            "",
            f"Confirmed by simulation to give the pod a node{', the best first' if entry.plans[1:] else ''}:",
        )
    for number, plan in enumerate(entry.plans, start=1):
        yield from _wrap(plan.text, width, f"  {number}. ", "     ")
        for note in plan.notes:
            yield from _wrap(note, width, "     ", "     ")
        yield from (f"       {one_line(command)}" for command in plan.commands)


def _affected_and_fix(entry: Entry, width: int, indent: str, verbose: bool) -> Iterator[str]:
    if entry.affected:
        pods = listed(entry.affected, len(entry.affected) if verbose else MAX_AFFECTED)
        yield from _wrap(pods, width, f"{indent}pods: ", f"{indent}      ")
    if entry.fix:
        yield from _wrap(entry.fix, width, f"{indent}fix: ", f"{indent}     ")
    yield from (f"{indent}     {one_line(command)}" for command in entry.commands)


def _audit(answer: Answer, width: int, verbose: bool) -> list[str]:
    problems = answer.entries
    if not problems:
        unread = f" (not checked: {'; '.join(answer.not_read)})" if answer.not_read else ""
        return [one_line(f"Nothing is wrong in {answer.scope}{unread}.")]
    count = f"{len(problems)} problem{'' if len(problems) == 1 else 's'} in {answer.scope}."
    footer = [*_not_read(answer, width), *_wrap(f"{count} For details: kubectl gate why KIND/NAME -n NAMESPACE", width)]
    indent = max(len(entry.topic) for entry in problems) + 2
    lines: list[str] = []
    for index, entry in enumerate(problems):
        own = _wrap(f"{title(entry.subject)}: {entry.summary}", width, entry.topic.ljust(indent), " " * indent)
        own += _affected_and_fix(entry, width, " " * indent, verbose)
        if not verbose and index and len(lines) + len(own) + len(footer) + 3 > SCREEN_LINES:
            others = Counter(other.topic for other in problems[index:])
            rest = ", ".join(f"{number} {topic}" for topic, number in others.items())
            return [*lines, *_wrap(f"Not shown: {rest}. Add -v for all.", width), "", *footer]
        lines += own
    return [*lines, "", *footer]


def _not_read(answer: Answer, width: int) -> list[str]:
    return _wrap("; ".join(answer.not_read), width, "Not checked: ", "  ") if answer.not_read else []


def _wrap(text: str, width: int, first: str = "", others: str = "") -> list[str]:
    wrapper = textwrap.TextWrapper(width, first, others, break_long_words=False, break_on_hyphens=False)
    return wrapper.wrap(one_line(text))
