# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The last lines of the logs that explain an answer. They are quoted, and never interpreted or saved."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from typing import Any
from urllib.parse import quote

from ....module_utils._base.errors import InputError
from ....module_utils._base.log_text import excerpt
from .answers import Answer, Log

READ_LOG = "read its log"
LINES, READ_LINES, MAX_LINE, MAX_LOGS = 10, 300, 300, 3
MAX_CHARACTERS = 250_000
"""A longer response may lack its end, because the connection reads only 1 MiB."""
_FRAMES = (
    r"[ \t]+at .*(\(|:\d).*",  # Java, .NET, Node.js
    r"[ \t]+\.\.\. \d+ (more|common frames omitted)",  # Java
    r'  File ".*", line \d.*(\n    .*)*',  # Python, with the source code
    r".*\n\t\S+\.(go|s):\d.*",  # Go has the function, and then its file.
)
_FRAME = re.compile(f"^({'|'.join(_FRAMES)})$", re.MULTILINE)


def with_logs(answer: Answer, get_text: Callable[[str, Mapping[str, Any]], str], status_error: Any) -> Answer:
    """Return the answer about one object with the lines of its first logs. An audit stays as it is.

    `get_text(path, query)` asks the API server, and raises `status_error` or InputError.
    """
    if answer.scope:
        return answer
    entries, not_read = list(answer.entries), list(answer.not_read)
    wanted = [(index, entry.log) for index, entry in enumerate(entries) if entry.log]
    for index, log in wanted[:MAX_LOGS]:
        try:
            read = _read(get_text, log)
        except (status_error, InputError) as error:
            cause = "no response" if isinstance(error, InputError) else f"{error.status} {error.reason}"
            not_read.append(f"cannot read the log of {log.pod}: {cause}")
            break  # The next one would most likely fail in the same way, perhaps after a timeout.
        entries[index] = entries[index]._replace(log=read)
        if read.lines and entries[index].fix == READ_LOG:
            entries[index] = entries[index]._replace(fix="correct what the log reports; this command shows all of it")
    return answer._replace(entries=entries, not_read=not_read)


def _read(get_text: Callable[[str, Mapping[str, Any]], str], log: Log) -> Log:
    path = f"/api/v1/namespaces/{quote(log.namespace, safe='')}/pods/{quote(log.pod, safe='')}/log"
    query = {"container": log.container, "previous": str(log.is_previous).lower(), "tailLines": READ_LINES}
    text = get_text(path, query)
    if len(text) > MAX_CHARACTERS:
        text = get_text(path, {**query, "tailLines": LINES})
    lines = [line.rstrip() for line in text.split("\n") if line.strip()]
    shown = (_without_noise(lines) if len(lines) > LINES else []) or lines
    quoted = [excerpt(line.expandtabs(4), MAX_LINE) for line in shown[-LINES:]]
    return log._replace(lines=quoted, has_gaps=shown[-LINES:] != lines[-LINES:])


def _without_noise(lines: list[str]) -> list[str]:
    """Drop the stack frames. Of lines that differ only in numbers, such as the time or an attempt, keep the last."""
    last: dict[str, str] = {}
    for line in reversed(_FRAME.sub("", "\n".join(lines)).split("\n")):
        last.setdefault(re.sub(r"\d+", "0", line), line)
    return [line for line in reversed(last.values()) if line]
