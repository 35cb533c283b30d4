# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Columns and plurals for messages."""

from __future__ import annotations

from collections.abc import Sequence


def table(headings: Sequence[str], rows: Sequence[Sequence[str]]) -> list[str]:
    """Return aligned lines, indented by two spaces. The last cell of a short row spans the remaining columns."""
    full = [row for row in [headings, *rows] if len(row) == len(headings)]
    widths = [max(len(row[column]) for row in full) for column in range(len(headings))]
    widths[0] = max(len(row[0]) for row in [headings, *rows])
    return [f"  {align(row, widths)}" for row in [headings, *rows]]


def align(cells: Sequence[str], widths: Sequence[int]) -> str:
    """Return one line of a table."""
    return "  ".join(cell.ljust(width) for cell, width in zip(cells, widths)).rstrip()


def plural(count: int, noun: str) -> str:
    """Return "1 pod" or "2 pods"."""
    return f"{count} {noun}" if count == 1 else f"{count} {noun}s"
