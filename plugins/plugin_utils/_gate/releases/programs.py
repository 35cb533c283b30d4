# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run `helm`, `kustomize` and the other programs to their end, within limits, and explain their failures."""

from __future__ import annotations

import os
import re
import shutil
import signal
import subprocess
import time
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from functools import partial
from tempfile import TemporaryFile
from threading import Event, Thread

from ....module_utils._input.processes import limit_files
from ..sandbox import kernel, launcher
from ..sandbox.kernel import Access
from .model import AssumptionError, BuildError

BUILD_SECONDS = 120
MAX_MEMORY_MIB = 1024
MAX_OUTPUT_MIB = 64
MAX_DISK_MIB = 1024
MAX_PROCESSES = 4
NEEDS_SANDBOX = "put the program itself into PATH, not the shim of a version manager"
NEEDS_TRUST = "if the repository is your own, run kubectl-gate with --trust-repository"
# The stacks of threads count as memory, and Go has to collect its garbage before it reaches the limit.
_GO_LIMITS = {"GOMAXPROCS": "4", "GOMEMLIMIT": f"{MAX_MEMORY_MIB * 3 // 4}MiB"}
_MAX_ERROR_BYTES = 64 * 1024
_BLOCK_BYTES = 4096
_WATCH_SECONDS = 0.25
_OUT_OF_MEMORY = re.compile(r"^(fatal error|runtime)\b.*(out of memory|cannot allocate|pthread_create)", re.MULTILINE)


def is_confined(name: str) -> bool:
    """Return whether the kernel confines a program from PATH. Raise `AssumptionError` if it is not installed."""
    return not launcher.why_unconfined(require_program(name))


def why_unconfined(name: str) -> str:
    """Return why the kernel cannot confine a program from PATH, or "" if it can or the program is not installed."""
    path = shutil.which(name)
    return launcher.why_unconfined(os.path.abspath(path)) if path else ""


def require_program(name: str) -> str:
    """Return the absolute path of a program that a release needs. Raise `AssumptionError` if it is not installed."""
    try:
        return _find_program(name)
    except BuildError as error:
        raise AssumptionError(str(error), error.fix) from None


def _find_program(name: str) -> str:
    if not (path := shutil.which(name)):
        raise BuildError(f"{name} is not in PATH", f"install {name}")
    return os.path.abspath(path)


def run_confined(command: Sequence[str], access: Access, variables: Mapping[str, str] | None = None) -> bytes:
    """Return the output of a program that reads a stranger's files. Raise `BuildError` if it fails."""

    def start(arguments: Sequence[str], streams: launcher.Streams) -> subprocess.Popen[bytes]:
        process = launcher.launch(arguments, access, streams, MAX_MEMORY_MIB, {**_GO_LIMITS, **(variables or {})})
        limit_files(process.pid, MAX_OUTPUT_MIB + 1)
        return process

    return _run(command, start, BUILD_SECONDS, access.scratch, has_children=bool(access.execute))


def run_online(
    command: Sequence[str],
    seconds: int | None = None,
    environment: Mapping[str, str] | None = None,
    ports: Sequence[int] = (),
    scratch: Sequence[str] = (),
    directory: str | None = None,
) -> bytes:
    """Return the output of a program that has the user's credentials, and so must never render a stranger's files.

    If there are `ports`, it can connect to no others. The directories of `scratch` count toward the limit for the
    disk. It starts in `directory`, or in the current one. Raise `BuildError` if it fails.
    """

    def start(arguments: Sequence[str], streams: launcher.Streams) -> subprocess.Popen[bytes]:
        restrict = partial(kernel.limit_ports, ports) if ports else None
        variables = {**(os.environ if environment is None else environment), **_GO_LIMITS}
        return launcher.start(arguments, streams, MAX_MEMORY_MIB, restrict, env=variables, cwd=directory)

    return _run(command, start, seconds or BUILD_SECONDS, scratch)


def _run(
    command: Sequence[str],
    start: Callable[[Sequence[str], launcher.Streams], subprocess.Popen[bytes]],
    seconds: int,
    scratch: Sequence[str],
    has_children: bool = False,
) -> bytes:
    name, *arguments = command
    with TemporaryFile() as output, TemporaryFile() as errors:
        try:
            process = start([_find_program(name), *arguments], (None, output, errors))
        except (OSError, ValueError) as error:
            raise BuildError(f"{name} cannot start: {error}") from None
        if exceeded := _wait(process, seconds, scratch, has_children):
            raise BuildError(f"{name} {exceeded}")
        if max(stream.seek(0, os.SEEK_END) for stream in (output, errors)) > MAX_OUTPUT_MIB << 20:
            raise BuildError(f"{name} writes more than {MAX_OUTPUT_MIB} MiB")
        if process.returncode:
            errors.seek(0)
            raise BuildError(_reason(name, errors.read(_MAX_ERROR_BYTES).decode(errors="replace"), process.returncode))
        output.seek(0)
        return output.read()


def _wait(process: subprocess.Popen[bytes], seconds: int, scratch: Sequence[str], has_children: bool) -> str:
    """Wait for the end of a process, or end it. Return the limit that it has exceeded, or ""."""
    deadline, has_ended = time.monotonic() + seconds, Event()

    def wait() -> None:  # With a timeout, `wait` would poll, and notice the end up to 50 ms late.
        process.wait()
        has_ended.set()

    waiter = Thread(target=wait)
    try:
        waiter.start()
        while True:
            is_over = has_ended.wait(_WATCH_SECONDS)
            if sum(map(disk_usage, scratch)) > MAX_DISK_MIB << 20:
                return f"needs more than {MAX_DISK_MIB} MiB of disk space"
            if is_over:
                return ""
            if has_children and _session_size(process.pid) > MAX_PROCESSES:  # helmfile can start itself.
                return f"starts more than {MAX_PROCESSES} processes"
            if time.monotonic() > deadline:
                return f"does not finish within {seconds} seconds"
    finally:
        if has_children:
            with suppress(ProcessLookupError, PermissionError):  # macOS has the latter for a group that has ended.
                os.killpg(process.pid, signal.SIGKILL)
        process.kill()
        waiter.join()


def _session_size(leader: int) -> int:
    count = 0
    for name in filter(str.isdigit, os.listdir("/proc") if os.path.isdir("/proc") else ()):
        with suppress(OSError):
            count += os.getsid(int(name)) == leader
    return count


def disk_usage(directory: str) -> int:
    """Return the bytes below a directory, but stop counting at the limit."""
    total = 0
    for parent, directories, names in os.walk(directory):
        for name in (*directories, *names):
            with suppress(OSError):  # The program is still running.
                total += _BLOCK_BYTES + os.lstat(os.path.join(parent, name)).st_size
        if total > MAX_DISK_MIB << 20:
            break
    return total


def _reason(name: str, errors: str, code: int) -> str:
    if _OUT_OF_MEMORY.search(errors):
        return f"{name} needs more than {MAX_MEMORY_MIB} MiB of memory"
    start = errors.find("RUNTIME ERROR: " if name == "jsonnet" else "Error: ")  # after warnings and traces
    reason = errors[max(start, 0) :].removeprefix("Error: ").partition("\nUse --debug")[0]
    return " ".join(reason.split()) or f"{name} fails with exit code {code}"
