# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Format the results of SSH logins."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from .._base.text import align

OK = "ok"
MAX_COLUMNS = 20


def login_matrix(results: Sequence[Mapping[str, Any]]) -> list[str]:
    """Return a table with a row per source and a column per target, or a count instead; then the errors."""
    logins = {str(result["name"]): result["logins"] for result in results if result["logins"]}
    targets = dict.fromkeys(target for row in logins.values() for target in row)
    columns = [name for name in dict.fromkeys([*logins, *targets]) if name in targets]
    failed = [(source, target, text) for source, row in logins.items() for target, text in row.items() if text != OK]
    errors = [f"{source} -> {target}: {text}" for source, target, text in failed]
    if len(columns) > MAX_COLUMNS:
        count = sum(map(len, logins.values()))
        return [f"{count - len(failed)} of {count} logins succeed", *errors]
    widths = [max(map(len, ("from / to", *logins))), *map(len, columns)]
    lines = [align(("from / to", *columns), widths)] if columns else []
    for source, row in logins.items():
        cells = [_cell(row.get(target)) for target in columns]
        lines.append(align((source, *cells), widths))
    return [*lines, *errors]


def _cell(text: object) -> str:
    if text is None:
        return "-"
    return OK if text == OK else "FAIL"
