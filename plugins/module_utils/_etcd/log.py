# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the cause of a failure in the log of etcd."""

from __future__ import annotations

import json
from collections.abc import Sequence

_RANKS = {"warn": 1, "error": 2, "fatal": 3, "panic": 3}
# etcd v3.6 exits after these warnings (server/etcdserver/server.go, run; server/etcdmain/etcd.go).
_FATAL_WARNINGS = ("server error", "failed to verify flags")


def failure_cause(lines: Sequence[str]) -> str:
    """Return the most severe message of one process, or "". Among equals, the first is the cause of the others."""
    return max(map(_ranked, lines), key=lambda entry: entry[0], default=(0, ""))[1]


def _ranked(line: str) -> tuple[int, str]:
    try:
        entry = dict(json.loads(line))
    except (TypeError, ValueError):
        return (_RANKS["panic"], line) if line.startswith(("panic: ", "fatal error: ")) else (0, "")
    rank = _RANKS["fatal"] if entry.get("msg") in _FATAL_WARNINGS else _RANKS.get(str(entry.get("level")), 0)
    if not rank or (rank == _RANKS["warn"] and "error" not in entry):
        return 0, ""
    return rank, ": ".join(str(entry[key]) for key in ("msg", "error") if key in entry)
