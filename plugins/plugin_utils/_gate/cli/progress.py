# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""One line on a terminal that says what a slow command is doing."""

from __future__ import annotations

import os
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import TextIO

QUIET_SECONDS, PAUSE_SECONDS = 2.0, 0.1
_CLEAR = "\r\x1b[K"


@contextmanager
def progress_line(
    stream: TextIO | None, clock: Callable[[], float] = time.monotonic
) -> Iterator[Callable[[str], None]]:
    """Yield a function that shows the current step once the block is slow. The line is erased afterward."""
    is_terminal = stream is not None and stream.isatty() and os.environ.get("TERM") != "dumb"
    start, process = clock(), os.getpid()
    due, is_shown = start + QUIET_SECONDS, False

    def show(step: str) -> None:
        nonlocal due, is_shown
        # A forked process checks one of several releases, and could not erase its line.
        if is_terminal and os.getpid() == process and (now := clock()) >= due:
            print(f"{_CLEAR}{step} ({now - start:.0f} s)", end="", file=stream, flush=True)
            due, is_shown = now + PAUSE_SECONDS, True

    try:
        yield show
    finally:
        if is_shown:
            print(_CLEAR, end="", file=stream, flush=True)
