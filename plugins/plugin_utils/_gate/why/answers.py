# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The answer of `kubectl gate why`, as text and as JSON. All of its strings come from a cluster, and are hostile."""

from __future__ import annotations

import json
import textwrap
from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Sequence
from itertools import zip_longest
from typing import Any, NamedTuple

from ....module_utils._base.log_text import one_line, safe_json
from ....module_utils._base.text import plural
from ....module_utils._kube.api.workloads import WorkloadKey
from ....module_utils._kube.scheduling.plans.moves import Move
from ....module_utils._kube.scheduling.plans.obstacles import listed

SCREEN_LINES = 32
MIN_WIDTH = 60
MAX_AFFECTED = 8
PENDING, HINT = "pending", "hint"
_NOT_SHOWN_LINES = 2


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


class Log(NamedTuple):
    """The log of a container that explains an entry. It has `lines` only after `logs.with_logs` has read them."""

    namespace: str
    pod: str
    container: str
    is_previous: bool = False
    lines: Sequence[str] | None = None
    has_gaps: bool = False  # stack frames or repetitions are omitted


class Entry(NamedTuple):
    """One statement about an object. `topic` is a stable name for scripts, such as `pending` or `node-failure`."""

    topic: str
    subject: WorkloadKey
    summary: str
    details: Sequence[str] = ()
    fix: str = ""
    commands: Sequence[str] = ()  # of the fix; they delete nothing
    plans: Sequence[Advice] = ()
    is_problem: bool = True
    broken_node: str = ""  # the node whose own problem causes this one
    affected: Sequence[str] = ()  # the pods whose problem this node causes
    log: Log | None = None
    more: str = ""  # what -v would add

    def with_details(self, details: Iterable[str]) -> Entry:
        """Return the entry with more details."""
        return self._replace(details=[*self.details, *details])

    def as_hint(self) -> Entry:
        """Return the entry as one that changes no exit code."""
        return self._replace(topic=HINT, summary=f"{HINT}: {self.summary}", is_problem=False)

    def as_dict(self) -> dict[str, Any]:
        return {
            "topic": self.topic,
            **dict(zip(("kind", "namespace", "name"), self.subject, strict=True)),
            "problem": self.is_problem,
            "summary": self.summary,
            "details": self.details,
            "affected": self.affected,
            "log": self.log.lines if self.log else None,
            "fix": self.fix,
            "commands": self.commands,
            "plans": [plan.as_dict() for plan in self.plans],
        }


class Answer(NamedTuple):
    """The entries, the worst first, and what could not be read. Only an audit has a `scope`, such as "3 nodes"."""

    entries: Sequence[Entry]
    not_read: Sequence[str] = ()
    scope: str = ""
    kinds: Collection[str] = ()  # of the objects that the chain has looked for
    commands: Sequence[str] = ()  # They check what the chain has not checked.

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
    document = {
        "ok": not answer.has_problems,
        "entries": entries,
        "not_read": answer.not_read,
        "commands": answer.commands,
    }
    return safe_json(json.dumps(document, indent=2, ensure_ascii=False)) + "\n"


def as_text(answer: Answer, width: int = 100, verbose: bool = False) -> str:
    """Return the answer for a terminal. Unless `verbose`, an audit fits on one screen. Commands are never wrapped."""
    width = max(width, MIN_WIDTH)
    if answer.scope:
        return "\n".join(_audit(answer, width, verbose)) + "\n"
    lines: list[str] = []
    for index, entry in enumerate(answer.entries):
        is_new = not index or answer.entries[index - 1].subject != entry.subject or entry.topic in ("links", "pods")
        heading = f"{title(entry.subject)}: " if is_new else ""
        if index:
            lines.append("")
        lines += _wrap(heading + entry.summary, width, "", "  ") + list(_body(entry, width, verbose))
    if answer.not_read:
        lines += ["", *_not_read(answer, width), *(f"    {one_line(command)}" for command in answer.commands)]
    return "\n".join(lines) + "\n"


def _body(entry: Entry, width: int, verbose: bool) -> Iterator[str]:
    for detail in entry.details:
        yield from _wrap(detail, width, "  ", "    ")
    if entry.log and entry.log.lines is not None:
        gaps = ", without stack frames and repetitions," if entry.log.has_gaps else ""
        yield f"  The log of {one_line(entry.log.container)}{gaps} {'ends with:' if entry.log.lines else 'is empty.'}"
        yield from (f"  | {one_line(line)}" for line in entry.log.lines)
    yield from _affected_and_fix(entry, width, "  ", verbose)
    if entry.more:
        yield from _wrap(f"Add -v for {entry.more}.", width, "  ", "    ")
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
    hints = sum(entry.topic == HINT for entry in problems)
    count = plural(len(problems) - hints, "problem") + (f" and {plural(hints, 'hint')}" if hints else "")
    count += f" in {answer.scope}."
    footer = [*_not_read(answer, width), *_wrap(f"{count} For details: kubectl gate why KIND/NAME -n NAMESPACE", width)]
    indent = max(len(entry.topic) for entry in problems) + 2
    blocks = []
    for entry in problems if verbose else _of_each_topic(problems)[:SCREEN_LINES]:
        summary = entry.summary.removeprefix(f"{HINT}: ")
        block = _wrap(f"{title(entry.subject)}: {summary}", width, entry.topic.ljust(indent), " " * indent)
        blocks.append((entry, [*block, *_affected_and_fix(entry, width, " " * indent, verbose)]))
    if not verbose and sum(len(block) for _entry, block in blocks) + len(footer) >= SCREEN_LINES:
        blocks = _shortened(blocks, SCREEN_LINES - len(footer) - 1 - _NOT_SHOWN_LINES, width)
    shown = {id(entry): block for entry, block in blocks}
    lines = [line for entry in problems for line in shown.get(id(entry), ())]
    if others := Counter(entry.topic for entry in problems if id(entry) not in shown):
        rest = ", ".join(f"{number} {topic}" for topic, number in others.items())
        lines += _wrap(f"Not shown: {rest}. Add -v for all.", width)
    return [*lines, "", *footer]


def _of_each_topic(problems: Sequence[Entry]) -> list[Entry]:
    """Return the first entry of each topic, then the second of each, and so on."""
    by_topic: dict[str, list[Entry]] = {}
    for entry in problems:
        by_topic.setdefault(entry.topic, []).append(entry)
    return [entry for turn in zip_longest(*by_topic.values()) for entry in turn if entry]


def _shortened(blocks: list[tuple[Entry, list[str]]], room: int, width: int) -> list[tuple[Entry, list[str]]]:
    """Return the first blocks that fit into `room` lines. Cut them as far as it takes to have one of each topic."""
    firsts = [block for _entry, block in blocks[: len({entry.topic for entry, _block in blocks})]]
    limit = max(map(len, firsts))
    while limit > 1 and sum(min(len(block), limit) for block in firsts) > room:
        limit -= 1
    kept = []
    for index, (entry, block) in enumerate(blocks):
        lines = block if len(block) <= limit else [*block[: limit - 1], f"{block[limit - 1][: width - 4]} ..."]
        room -= len(lines)
        if room < 0 and index >= len(firsts):
            break
        kept.append((entry, lines))
    return kept


def _not_read(answer: Answer, width: int) -> list[str]:
    return _wrap("; ".join(answer.not_read), width, "Not checked: ", "  ") if answer.not_read else []


def _wrap(text: str, width: int, first: str = "", others: str = "") -> list[str]:
    wrapper = textwrap.TextWrapper(width, first, others, break_long_words=False, break_on_hyphens=False)
    return wrapper.wrap(one_line(text))
