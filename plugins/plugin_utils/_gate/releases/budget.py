# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a whole run may use. Each build and each CEL expression has its own limits, but many of them add up."""

from __future__ import annotations

import os
import resource
import signal
import time
from collections.abc import Iterable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from threading import Lock, current_thread, main_thread

from ....module_utils._base.errors import InputError, Problem

MAX_SECONDS = 1800  # A cluster with 100 releases takes most of a minute of CPU time, and a repository may have 16.
MAX_BUILT_MIB = 128
MAX_INPUT_MIB = 128
MAX_OWN_MEMORY_MIB = 4096
_GRACE_SECONDS = 60  # for a step that starts just before the deadline


class Budget:
    """The time since the start, the size of the input, and the output of all builds."""

    def __init__(self) -> None:
        self._deadline = time.monotonic() + MAX_SECONDS
        self._sizes: list[int] = []  # Threads can append without a lock.
        self._inputs: set[str] = set()
        self._input_bytes = 0
        self._lock = Lock()

    def count_input(self, name: str, size: int) -> None:
        """Count each input once. Raise `InputError` if the run is over its budget."""
        with self._lock:
            self._input_bytes += 0 if name in self._inputs else size
            self._inputs.add(name)
        self.spend()

    def count_files(self, paths: Iterable[str]) -> None:
        """Count files before they are read. Each link to a file counts, because each is parsed."""
        for file in filter(os.path.isfile, paths):
            self.count_input(os.path.abspath(file), os.path.getsize(file))

    def read(self, file: str) -> bytes:
        """Count a file, and return its content."""
        self.count_files([file])
        return Path(file).read_bytes()

    def spend(self, built_bytes: int = 0) -> None:
        """Count the output of a build, if any. Raise `InputError` if the run is over its budget."""
        if built_bytes:
            self._sizes.append(built_bytes)
            if sum(self._sizes) > MAX_BUILT_MIB << 20:
                raise _exceeded(f"the builds write more than {MAX_BUILT_MIB} MiB")
        if self._input_bytes > MAX_INPUT_MIB << 20:
            raise _exceeded(f"the input has more than {MAX_INPUT_MIB} MiB")
        if time.monotonic() >= self._deadline:
            raise _exceeded(f"the builds and checks take more than {MAX_SECONDS} seconds")


@contextmanager
def own_limits() -> Iterator[None]:
    """Let the kernel limit the memory and the CPU time of this process and its forks. Raise `InputError` beyond them.

    A limit for the input cannot do this: 85 bytes of a template can become a million objects. A limit that the user
    has set with `ulimit` stays, even if it is higher.
    """

    def stop(_signal: int, _frame: object) -> None:
        raise _OutOfTime

    wanted = {resource.RLIMIT_DATA: _data_bytes() + (MAX_OWN_MEMORY_MIB << 20)}
    with ExitStack() as restore:
        if current_thread() is main_thread():  # No other thread can handle a signal.
            restore.callback(signal.signal, signal.SIGXCPU, signal.signal(signal.SIGXCPU, stop))
            wanted[resource.RLIMIT_CPU] = int(time.process_time()) + MAX_SECONDS + _GRACE_SECONDS
        for kind, limit in wanted.items():
            soft, hard = resource.getrlimit(kind)
            if soft == resource.RLIM_INFINITY:
                with suppress(OSError, ValueError):  # macOS has no limit for memory.
                    resource.setrlimit(kind, (limit, hard))
                    restore.callback(resource.setrlimit, kind, (soft, hard))
        try:
            yield
        except MemoryError:
            found = f"the gate needs more than {MAX_OWN_MEMORY_MIB} MiB of memory, or than `ulimit -d` allows"
        except _OutOfTime:
            found = f"the builds and checks take more than {MAX_SECONDS} seconds"
        else:
            return
    raise _exceeded(found)


class _OutOfTime(BaseException):
    """It passes the handlers that turn an error into a finding."""


def _data_bytes() -> int:
    """Return the memory that already counts toward the limit, which in Ansible includes the inventory."""
    with suppress(OSError):
        return int(Path("/proc/self/statm").read_text(encoding="ascii").split()[5]) * resource.getpagesize()
    return 0


def _exceeded(found: str) -> InputError:
    return InputError([Problem("src", found, "a smaller input; check or exclude a part")])
