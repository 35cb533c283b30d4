# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the line of a log that explains why a process has exited, or why a kubelet is silent."""

from __future__ import annotations

import json
import re
from collections.abc import Sequence
from typing import NamedTuple

MAX_LENGTH = 400
_NOISE, _WARNING, _ERROR, _FATAL = range(4)
_JSON_LEVELS = {"warn": _WARNING, "error": _ERROR, "fatal": _FATAL, "panic": _FATAL, "dpanic": _FATAL}
# etcd v3.6 exits after these warnings (server/etcdserver/server.go, run; server/etcdmain/etcd.go).
_FATAL_WARNINGS = ("server error", "failed to verify flags")
_KLOG_HEADER = r"\d{4} \S+ +\d+ \S+\] "
# The group of each pattern is the message. The first pattern that matches decides.
_TEXT_LEVELS = (
    (re.compile(rf'E{_KLOG_HEADER}"command failed" err="(.*)"$'), _FATAL),  # k8s.io/component-base/cli
    (re.compile(rf"F{_KLOG_HEADER}(.*)"), _FATAL),
    (re.compile(r"((?:panic|fatal error|Error|containerd): .*)"), _FATAL),  # Go, cobra, containerd
    (re.compile(r"\[(?:ALERT|FATAL)\] +(?:\(\d+\) : )?(.*)"), _FATAL),  # haproxy, CoreDNS
    (re.compile(r"time=\S+ level=fatal (.*)"), _FATAL),  # logrus
    (re.compile(rf"E{_KLOG_HEADER}(.*)"), _ERROR),
    (re.compile(r"time=\S+ level=error (.*)"), _ERROR),
)
# The messages of systemd about a unit (src/core/unit.c and job.c, 252).
_SYSTEMD = re.compile(r"\S+\.service: |(Start(ing|ed)|Stopp(ing|ed)|Failed to start) \S+\.service")
_NEXT_RUN = re.compile(r"\S+\.service: Scheduled restart job|Stopped \S+\.service")
_EXIT = re.compile(r"\S+\.service: ((?:Main|Control) process exited, .*|Failed .*)")
# The most specific one first (pkg/kubelet/kubelet_node_status.go; apimachinery/lease in component-helpers, 1.34).
_FAILED_REPORTS = (
    '"Unable to register node',
    '"Error updating node status',
    '"Failed to ensure lease exists',
    '"Failed to update lease',
)


class _Entry(NamedTuple):
    level: int
    message: str


def failure_cause(lines: Sequence[str]) -> str:
    """Return the most severe message of one process, or "" if it has logged no error.

    The first fatal message causes the later ones. A process survives its other errors, so of these the last counts.
    """
    entries = [_parse(line) for line in lines]
    worst = max((entry.level for entry in entries), default=_NOISE)
    messages = [entry.message for entry in entries if entry.level == worst]
    if worst == _NOISE:
        return ""
    return (messages[0] if worst == _FATAL else messages[-1])[:MAX_LENGTH]


def fatal_message(lines: Sequence[str]) -> str:
    """Return the first message after which a process exits, or ""."""
    return next((entry.message[:MAX_LENGTH] for entry in map(_parse, lines) if entry.level == _FATAL), "")


def exit_cause(lines: Sequence[str]) -> str:
    """Return the line that explains the exit of one process. In a log of an unknown format, that is the last one."""
    return failure_cause(lines) or next((line.strip()[:MAX_LENGTH] for line in reversed(lines) if line.strip()), "")


def unit_exit_cause(journal: Sequence[str]) -> str:
    """Return the line that explains the last failed run in the journal of a unit, or "" if none has failed."""
    runs: list[list[str]] = [[]]
    for line in journal:
        if _NEXT_RUN.match(line):
            runs.append([])
        runs[-1].append(line)
    for run in reversed(runs):
        if exits := [match[1][:MAX_LENGTH] for match in map(_EXIT.match, run) if match]:
            own = [line for line in run if not _SYSTEMD.match(line)]
            if "code=killed" in exits[0]:  # The errors that it had survived explain nothing.
                return fatal_message(own) or exits[0]
            return exit_cause(own) or exits[0]
    return ""


def report_failure(lines: Sequence[str]) -> str:
    """Return the last error of a kubelet about its Node, or "". Most of its errors are about pods instead."""
    messages = [_parse(line).message for line in reversed(lines)]
    for start in _FAILED_REPORTS:
        for message in messages:
            if message.startswith(start):
                return message[:MAX_LENGTH]
    return ""


def _parse(line: str) -> _Entry:
    for pattern, level in _TEXT_LEVELS:
        if match := pattern.match(line):
            return _Entry(level, match[1].replace('\\"', '"'))
    try:
        fields = dict(json.loads(line))
    except (TypeError, ValueError, RecursionError):
        return _Entry(_NOISE, "")
    level = _FATAL if fields.get("msg") in _FATAL_WARNINGS else _JSON_LEVELS.get(str(fields.get("level")), _NOISE)
    if level == _WARNING and "error" not in fields:
        return _Entry(_NOISE, "")
    return _Entry(level, ": ".join(str(fields[key]) for key in ("msg", "error") if key in fields))
