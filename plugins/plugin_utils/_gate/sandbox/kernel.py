# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Take rights away from the calling thread, and from all programs that it starts. This needs no privileges.

Sources: Linux 6.12, `Documentation/userspace-api/landlock.rst` and `seccomp_filter.rst`.
"""

from __future__ import annotations

import ctypes
import errno
import os
import struct
import sys
from collections.abc import Iterable, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from functools import cache
from typing import NamedTuple

_CREATE_RULESET, _ADD_RULE, _RESTRICT_SELF = 444, 445, 446  # on all architectures
_RULE_PATH_BENEATH, _RULE_NET_PORT = 1, 2
_EXECUTE, _WRITE_FILE, _READ_FILE, _READ_DIR, _REMOVE_DIR, _MAKE_DIR = (1 << bit for bit in (0, 1, 2, 3, 4, 7))
_CONNECT_TCP = 1 << 1
_FIRST_VERSION_WITH_PORTS = 4  # Linux 6.7
_PR_SET_SECCOMP, _PR_SET_NO_NEW_PRIVS, _SECCOMP_MODE_FILTER = 22, 38, 2
_IO_URING_SETUP = 425  # A ring can open sockets, too.
# For each machine: its constant AUDIT_ARCH_*, and the number of the system call `socket`.
_MACHINES = {"aarch64": (0xC00000B7, 198), "x86_64": (0xC000003E, 41)}


class Access(NamedTuple):
    """The files that a program may use. A directory includes everything below it, and a missing path is ignored.

    No program may write a file. In `scratch`, it may create and remove directories.
    """

    read: Sequence[str] = ()
    scratch: Sequence[str] = ()
    execute: Sequence[str] = ()


@cache
def landlock_version() -> int:
    """Return the version of Landlock's interface, or 0 if this machine cannot confine a program."""
    if sys.platform != "linux" or os.uname().machine not in _MACHINES or sys.maxsize < 1 << 32:
        return 0
    try:
        return _call("syscall", _CREATE_RULESET, 0, 0, 1)
    except OSError:  # The kernel is older than 5.13, has not enabled it, or a container runtime blocks the call.
        return 0


@cache
def can_deny_sockets() -> bool:
    """Return whether seccomp accepts a filter. Some container runtimes deny that, although they offer Landlock."""

    def try_filter() -> None:
        _call("prctl", _PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0)
        _deny_sockets()

    with ThreadPoolExecutor(1) as thread:  # The filter ends with this thread.
        return thread.submit(try_filter).exception() is None


def confine(access: Access) -> None:
    """Deny all other files, and every socket. Raise `OSError` if the kernel refuses."""
    everything = (1 << min(12 + landlock_version(), 15)) - 1  # The versions 2 and 3 have each added a right.
    ruleset = _call("syscall", _CREATE_RULESET, struct.pack("=Q", everything), 8, 0)
    try:
        _allow(ruleset, access.read, _READ_FILE | _READ_DIR)
        _allow(ruleset, access.scratch, _READ_DIR | _MAKE_DIR | _REMOVE_DIR)
        _allow(ruleset, [os.devnull], _READ_FILE | _WRITE_FILE)
        _allow(ruleset, access.execute, _READ_FILE | _EXECUTE)
        _allow(ruleset, ["/proc"], _READ_DIR)  # Python lists /proc/self/fd to close the files of its child.
        _restrict(ruleset)
    finally:
        os.close(ruleset)
    _deny_sockets()


def limit_ports(ports: Iterable[int]) -> None:
    """Deny TCP connections to all other ports. An older kernel cannot do this, and then nothing happens."""
    if landlock_version() < _FIRST_VERSION_WITH_PORTS or not can_deny_sockets():
        return
    ruleset = _call("syscall", _CREATE_RULESET, struct.pack("=QQ", 0, _CONNECT_TCP), 16, 0)
    try:
        for port in ports:
            _call("syscall", _ADD_RULE, ruleset, _RULE_NET_PORT, struct.pack("=QQ", _CONNECT_TCP, port), 0)
        _restrict(ruleset)
    finally:
        os.close(ruleset)


def _allow(ruleset: int, paths: Iterable[str], rights: int) -> None:
    rights_of_file = rights & (_EXECUTE | _WRITE_FILE | _READ_FILE)
    for path in paths:
        with suppress(FileNotFoundError, NotADirectoryError, PermissionError):
            descriptor = os.open(path, os.O_PATH)
            try:
                rule = struct.pack("=Qi", rights if os.path.isdir(path) else rights_of_file, descriptor)
                _call("syscall", _ADD_RULE, ruleset, _RULE_PATH_BENEATH, rule, 0)
            finally:
                os.close(descriptor)


def _restrict(ruleset: int) -> None:
    _call("prctl", _PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0)
    _call("syscall", _RESTRICT_SELF, ruleset, 0)


def _deny_sockets() -> None:
    """Landlock knows only TCP, and only since Linux 6.7. This filter also stops DNS, and sockets such as Docker's."""
    architecture, socket = _MACHINES[os.uname().machine]
    load, if_equal, if_at_least, finish = 0x20, 0x15, 0x35, 0x06
    # Each instruction has an operation, how many instructions to skip if it is true and if it is false, and a value.
    instructions = [
        (load, 0, 0, 4),  # seccomp_data.arch
        (if_equal, 0, 5, architecture),
        (load, 0, 0, 0),  # seccomp_data.nr
        (if_at_least, 3, 0, 0x40000000),  # the same calls in the x32 interface
        (if_equal, 2, 0, socket),
        (if_equal, 1, 0, _IO_URING_SETUP),
        (finish, 0, 0, 0x7FFF0000),  # SECCOMP_RET_ALLOW
        (finish, 0, 0, 0x00050000 | errno.EACCES),  # SECCOMP_RET_ERRNO
    ]
    code = ctypes.create_string_buffer(b"".join(struct.pack("=HBBI", *instruction) for instruction in instructions))
    _call("prctl", _PR_SET_SECCOMP, _SECCOMP_MODE_FILTER, struct.pack("HP", len(instructions), ctypes.addressof(code)))


def _call(function: str, *arguments: int | bytes) -> int:
    words = [ctypes.c_long(argument) if isinstance(argument, int) else argument for argument in arguments]
    result: int = getattr(_libc(), function)(*words)
    if result < 0:
        raise OSError(ctypes.get_errno(), f"cannot confine it: {os.strerror(ctypes.get_errno())}")
    return result


@cache
def _libc() -> ctypes.CDLL:
    return ctypes.CDLL(None, use_errno=True)
