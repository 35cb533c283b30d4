# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""How a module waits before a step: it returns, and the controller starts it again.

Ctrl-C ends the playbook, but not a module on a host. A module that went on after a long wait would begin its step
although no playbook runs.
"""

from __future__ import annotations

import json
from collections.abc import Callable, Mapping, Sequence
from typing import Any, NamedTuple, Optional

from ..data import Result

PROGRESS = "QUORUM_KUBE_PROGRESS"
"""The environment variable in which a repeated module gets its `Progress`."""
REPEAT = "repeat"
"""The key of a result that asks for the next start. It has the lines of the wait, by their heading."""
_MEMORY = "repeat_memory"
_MAX_LINES = 10


class Progress(NamedTuple):
    """What the earlier starts of a module have left: the seconds of each wait by its heading, and the last `memory`."""

    waited: Mapping[str, float]
    memory: Sequence[str] = ()

    @classmethod
    def from_json(cls, text: str) -> Progress:
        """Return the progress in the environment variable, which the first start lacks."""
        return cls(*json.loads(text)) if text else cls({})


class Waiting(Exception):  # noqa: N818
    """Ends a module that the controller must start again.

    Args:
        heading: Names the wait, and must be the same in each start.
        lines: What the operator sees below the heading. Without lines, nothing is shown.
        result: What the module has done so far.
        memory: What the later starts must know, until another one replaces it. It becomes part of a command line.
    """

    def __init__(
        self, heading: str, lines: Sequence[str], result: Optional[Result] = None, memory: Sequence[str] = ()
    ) -> None:
        super().__init__(heading)
        if len(lines) > _MAX_LINES:
            lines = [*lines[: _MAX_LINES - 1], f"and {len(lines) - _MAX_LINES + 1} more"]
        # The heading is a key, because Ansible masks each value that contains a secret, however short that is.
        self.result = {"changed": False, **(result or {}), REPEAT: {heading: list(lines)}, _MEMORY: list(memory)}


def run_to_end(
    start: Callable[[Progress], Result], now: Callable[[], float], show: Callable[[str], None]
) -> dict[str, Any]:
    """Start a module until it no longer waits, show what it waits for, and return the result of all its starts."""
    progress, shown = Progress({}), ""
    earlier: dict[str, Any] = {}
    while True:
        began = now()
        result = _merged(earlier, start(progress))
        waits, memory = result.pop(REPEAT, None), result.pop(_MEMORY, ())
        if not waits or result.get("failed"):
            return result
        ((heading, lines),) = waits.items()
        # The first start has spent its time on other work.
        seconds = progress.waited[heading] + now() - began if heading in progress.waited else 0
        progress, earlier = Progress({**progress.waited, heading: seconds}, memory or progress.memory), result
        text = "\n  ".join([f"{heading}:", *lines])
        if lines and text != shown:
            show(text)
            shown = text


def _merged(earlier: Result, later: Result) -> dict[str, Any]:
    """Keep a change, and the entries of lists such as `warnings`."""
    result = {**earlier, **later}
    for key, value in earlier.items():
        if isinstance(value, list):
            result[key] = [*value, *(item for item in later.get(key, ()) if item not in value)]
    if earlier.get("changed"):
        result["changed"] = True
    return result
