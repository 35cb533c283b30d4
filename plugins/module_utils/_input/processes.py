# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run a function in several processes. Unlike with `multiprocessing`, only its results are copied."""

from __future__ import annotations

import os
from collections.abc import Callable, Sequence
from contextlib import suppress
from typing import Any, Optional, TypeVar

Item = TypeVar("Item")
Result = TypeVar("Result")


def usable_cores() -> int:
    """Return the number of cores on which this process may run."""
    return len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count() or 1


def parallel_map(function: Callable[[Item], Result], items: Sequence[Item], processes: int) -> list[Result]:
    """Return `list(map(function, items))`. This process takes one share, and must have no other threads.

    It also takes the share of a child that fails for any reason, so errors surface as they do without processes.
    """
    count = max(1, min(processes, len(items)))
    results: list[Any] = [None] * len(items)
    children = {}
    for index in range(1, count):
        with suppress(OSError):
            children[index] = _start(function, items[index::count])
    try:
        results[::count] = map(function, items[::count])
    finally:
        shares = {index: _finish(*child) for index, child in children.items()}
    for index in range(1, count):
        results[index::count] = shares.get(index) or map(function, items[index::count])
    return results


def limit_memory(pid: int, mebibytes: int) -> None:
    """Make the allocations of a child fail above a limit. Only Linux can do this, and a lower limit stays."""
    import resource

    with suppress(AttributeError, OSError, ValueError):
        resource.prlimit(pid, resource.RLIMIT_DATA, (mebibytes << 20,) * 2)


def limit_files(pid: int, mebibytes: int) -> None:
    """Make the writes of a child fail above a size of the file. Only Linux can do this, and a lower limit stays."""
    import resource

    with suppress(AttributeError, OSError, ValueError):
        resource.prlimit(pid, resource.RLIMIT_FSIZE, (mebibytes << 20,) * 2)


def _start(function: Callable[[Item], Result], items: Sequence[Item]) -> tuple[int, int]:
    """Return the ID of a child, and the pipe for its results."""
    import pickle

    reader, writer = os.pipe()
    with open(writer, "wb") as pipe:
        if pid := os.fork():
            return pid, reader
        try:
            os.close(reader)
            pipe.write(pickle.dumps(list(map(function, items))))
            pipe.flush()
            os._exit(0)
        finally:
            os._exit(1)


def _finish(pid: int, reader: int) -> Optional[list[Any]]:
    import pickle

    with open(reader, "rb") as pipe:
        data = pipe.read()
    return None if os.waitpid(pid, 0)[1] else pickle.loads(data)  # noqa: S301 - written by this program
