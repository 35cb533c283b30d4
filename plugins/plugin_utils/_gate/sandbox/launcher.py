# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Start the programs that render or evaluate a stranger's files: the only place in the gate that does.

The gate does not predict what such a program opens. It takes away everything that the program must not open.
"""

from __future__ import annotations

import os
import re
import struct
import subprocess
from collections.abc import Callable, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from functools import cache, partial
from typing import IO, Any

from ....module_utils._input.processes import limit_memory
from . import kernel
from .kernel import Access

Streams = tuple[IO[bytes] | int | None, IO[bytes] | int | None, IO[bytes] | int | None]
"""Standard input, output and error, as for `subprocess.Popen`. None is the null device."""

_DEAD_PROXY = "http://127.0.0.1:0"  # Port 0 accepts no connection.
# These are the tools' own restrictions. Programs in Go send all requests but those for loopback to the proxies.
_ENVIRONMENT = {
    **dict.fromkeys(("HTTP_PROXY", "HTTPS_PROXY"), _DEAD_PROXY),
    "GIT_ALLOW_PROTOCOL": "none",
    **dict.fromkeys(("HELM_PLUGINS", "HOME", "KUBECONFIG", "PATH"), "/nonexistent"),  # No plugin, credentials or git.
}
_PT_INTERP = 3


def why_no_sandbox() -> str:
    """Return why this system cannot confine any program, or "" if it can."""
    if not kernel.landlock_version():
        return "this system has no Landlock"
    return "" if kernel.can_deny_sockets() else "this system denies seccomp"


def why_unconfined(program: str) -> str:
    """Return why the kernel cannot confine a program, which is a path, or "" if it can."""
    if reason := why_no_sandbox():
        return reason
    if _is_shim(program):
        return f"{program} is a shim that starts another program"
    return ""


def launch(
    command: Sequence[str], access: Access, streams: Streams, memory_mib: int, variables: Mapping[str, str]
) -> subprocess.Popen[bytes]:
    """Start a program, which is an absolute path, with none of the caller's environment and with `variables`.

    Unless `why_unconfined` has a reason, it gets no network and no file but those of `access`. It starts in the root
    directory, because Python imports from the current one, and a version manager runs what `.tool-versions` names.
    One that may execute others leads a new session, so that the caller can end them all.
    Raise `OSError` or `ValueError` if it cannot start.
    """
    environment, restrict = {**_ENVIRONMENT, **variables}, None
    if _is_shim(command[0]):
        environment.update({name: os.environ.get(name, "") for name in ("HOME", "PATH")})
    if not why_unconfined(command[0]):
        programs = [file for program in (command[0], *access.execute) for file in (program, *_libraries(program))]
        restrict = partial(kernel.confine, access._replace(execute=programs))
    return start(
        command, streams, memory_mib, restrict, env=environment, cwd=os.sep, start_new_session=bool(access.execute)
    )


def start(
    command: Sequence[str], streams: Streams, memory_mib: int, restrict: Callable[[], None] | None, **settings: Any
) -> subprocess.Popen[bytes]:
    """Start a program from a thread that calls `restrict` and then ends. `settings` are those of `Popen`.

    The kernel restricts threads, not processes. So the gate keeps its own rights, and needs no helper program.
    """

    def start_restricted() -> subprocess.Popen[bytes]:
        with open(os.devnull, "r+b", buffering=0) as null:
            stdin, stdout, stderr = (null if stream is None else stream for stream in streams)
            if restrict:
                restrict()
            return subprocess.Popen(command, stdin=stdin, stdout=stdout, stderr=stderr, **settings)  # noqa: S603

    with ThreadPoolExecutor(1) as thread:
        process = thread.submit(start_restricted).result()
    limit_memory(process.pid, memory_mib)
    return process


@cache
def _is_shim(program: str) -> bool:
    """The shim of a version manager, such as asdf or mise, needs HOME, PATH and any file to find the program."""
    with open(program, "rb") as file:
        return file.read(2) == b"#!" or os.path.basename(os.path.realpath(program)) in ("mise", "snap")


@cache
def _libraries(program: str) -> list[str]:
    """Return the files that the dynamic loader opens for a program. A static program has none."""
    loader = _loader(program)
    if not loader:
        return []
    listed = subprocess.run([loader, "--list", os.path.realpath(program)], capture_output=True, check=False)  # noqa: S603
    return [loader, "/etc/ld.so.cache", *re.findall(r"=> (/.*) \(0x", os.fsdecode(listed.stdout))]


def _loader(program: str) -> str:
    """Return the interpreter that a 64-bit ELF file names, or ""."""
    with open(program, "rb") as file:
        header = file.read(64)
        if not header.startswith(b"\x7fELF\x02") or len(header) < 64:
            return ""
        table, entry_size, entries = struct.unpack_from("<Q14xHH", header, 32)
        for index in range(entries):
            file.seek(table + index * entry_size)
            kind, offset, size = struct.unpack("<I4xQ16xQ", file.read(40))
            if kind == _PT_INTERP:
                file.seek(offset)
                return os.fsdecode(file.read(size).rstrip(b"\0"))
    return ""
