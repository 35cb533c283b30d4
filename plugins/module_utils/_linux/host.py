# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The host on which a module runs: its commands, files and clock."""

from __future__ import annotations

import glob
import os
import pwd
import subprocess
import sys
import tempfile
import threading
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from typing import IO, Any, NamedTuple, Optional, Protocol, TypeVar

from .._base.data import Result
from .._base.host.timeouts import duration, scaled
from .._base.host.waits import Progress, Waiting

Value = TypeVar("Value")

# The exit codes of timeout(1) and sh(1).
TIMED_OUT = 124
NOT_FOUND = 127
TEMP_PREFIX = ".quorum-kube-"
SEARCH_PATH = ("/usr/local/sbin", "/usr/local/bin", "/usr/sbin", "/usr/bin", "/sbin", "/bin")
_ROUND_SECONDS = 5  # how long one start of a module waits before a step
_MAX_TIMEOUT = 24 * 86400  # poll(2) takes milliseconds in 31 bits, and subprocess raises OverflowError beyond that.


class Clock(Protocol):
    """The part of the module `time` that tests replace."""

    def time(self) -> float:
        """Return the seconds since the epoch."""

    def monotonic(self) -> float:
        """Return the seconds of a clock that never goes back."""

    def sleep(self, seconds: float, /) -> None:
        """Wait for that many seconds."""


class CommandResult(NamedTuple):
    """The exit code and the output of a command."""

    rc: int
    stdout: str
    stderr: str

    @property
    def error(self) -> str:
        """The message of a failed command; empty only if it succeeded."""
        return (self.stderr.strip() or self.stdout.strip() or f"exit code {self.rc}") if self.rc else ""


def _own_python() -> str:
    """Return the Python that runs this code. In a virtual environment, return its base, which outlives it."""
    base = f"{sys.base_prefix}/bin/python{sys.version_info.major}.{sys.version_info.minor}"
    return base if os.path.exists(base) else os.path.realpath(sys.executable)


class Host:
    """The effects of a module. No method looks at `check_mode`: the caller decides what to skip.

    Commands get nothing of the login's environment: kubeadm would copy a proxy, with its password, into the manifests.
    Each `timeout` is in seconds, and is multiplied by `kube_timeout_factor`.

    Args:
        warn: Adds a warning to the result of the task.
        tmpdir: Returns a private directory that is deleted when the module exits.
        atomic_move: Ansible's rename, which preserves the owner, mode and SELinux context of the destination.
        progress: What the earlier starts of the module have left. It is None where no controller starts it again.
        root: The prefix of all paths, including those of binaries. Only tests set it.
    """

    watch_interval = 2.0
    search_path: Sequence[str] = SEARCH_PATH
    python = _own_python()

    def __init__(
        self,
        *,
        warn: Callable[[str], None],
        tmpdir: Callable[[], str],
        atomic_move: Callable[..., None],
        check_mode: bool = False,
        diff_mode: bool = False,
        progress: Optional[Progress] = None,
        clock: Clock = time,
        root: str = "",
    ) -> None:
        self.warn = warn
        self.tmpdir = tmpdir
        self.atomic_move = atomic_move
        self.check_mode = check_mode
        self.diff_mode = diff_mode
        self.progress = progress
        self.clock = clock
        self.root = root

    def path(self, path: str) -> str:
        """Return the path to pass to `open`, `os`, `atomic_move` or a command."""
        return self.root + path if os.path.isabs(path) else path

    def exists(self, path: str) -> bool:
        """Return whether the path exists; a dangling link does not."""
        return os.path.exists(self.path(path))

    def glob(self, pattern: str) -> list[str]:
        """Return the matching paths, sorted."""
        return sorted(path.removeprefix(self.root) for path in glob.glob(self.path(pattern)))

    def read(self, path: str) -> str:
        """Return the text of a file, or "" if it is missing or unreadable. To edit it, use `files.read_exact`."""
        try:
            with open(self.path(path), encoding="utf-8", errors="replace") as file:
                return file.read()
        except OSError:
            return ""

    def write(self, path: str, text: str, mode: int = 0o644) -> None:
        """Replace a managed file atomically. For a file that others edit too, use `files.FileChanges`."""
        with self.open_atomic(path, mode) as file:
            file.write(text.encode("utf-8"))

    @contextmanager
    def open_atomic(self, path: str, mode: int = 0o644) -> Iterator[IO[bytes]]:
        """Open a new file that replaces `path` if the block succeeds. Create missing directories."""
        directory = os.path.dirname(self.path(path))
        os.makedirs(directory, mode=0o755, exist_ok=True)
        with tempfile.NamedTemporaryFile(dir=directory, prefix=TEMP_PREFIX, delete=False) as file:
            try:
                os.fchmod(file.fileno(), mode)
                yield file
                file.flush()
                os.fsync(file.fileno())
                os.replace(file.name, self.path(path))
            finally:
                with suppress(FileNotFoundError):
                    os.unlink(file.name)

    def remove(self, path: str) -> None:
        """Remove a file if it exists."""
        with suppress(FileNotFoundError):
            os.unlink(self.path(path))

    def which(self, binary: str, prefer: Sequence[str] = ()) -> Optional[str]:
        """Return the path of an executable. Search a bare name in `prefer` and `search_path`."""
        directories = filter(None, [*prefer, *self.search_path])
        for path in [binary] if "/" in binary else (os.path.join(directory, binary) for directory in directories):
            if os.path.isfile(self.path(path)) and os.access(self.path(path), os.X_OK):
                return path
        return None

    def run(
        self,
        argv: Sequence[str],
        *,
        stdin: str = "",
        timeout: Optional[float] = None,
        env: Optional[Mapping[str, str]] = None,
        user: Optional[pwd.struct_passwd] = None,
        cwd: str = "",
        check: bool = False,
    ) -> CommandResult:
        """Run a command without a shell; `env` adds to its environment.

        The exit code is NOT_FOUND if it cannot start, and TIMED_OUT if it is killed after `timeout` seconds.
        With `check`, every failure raises OSError.
        """
        try:
            # Ansible's run_command has no timeout and cannot switch the user.
            process = subprocess.run(  # noqa: S603  # pylint: disable=ansible-bad-function
                self._resolve(argv),
                input=stdin,
                timeout=timeout and min(scaled(timeout), _MAX_TIMEOUT),
                cwd=self.path(cwd) if cwd else "/" if user else None,
                env={**_environment(user), **(env or {})},
                capture_output=True,
                check=False,
                encoding="utf-8",
                errors="replace",
                **(_login_options(user) if user else {}),
            )
            result = CommandResult(process.returncode, process.stdout, process.stderr)
        except subprocess.TimeoutExpired as error:
            last = (error.stderr or error.stdout or b"").decode(errors="replace").strip().splitlines()[-1:]
            message = f"{argv[0]}: timed out after {duration(timeout or 0)}"
            result = CommandResult(TIMED_OUT, "", "; its last line: ".join([message, *last]))
        except OSError as error:
            result = CommandResult(NOT_FOUND, "", f"{argv[0]}: {error.strerror}")
        if check and result.rc:
            raise OSError(None, result.error.removeprefix(f"{argv[0]}: "), argv[0])
        return result

    def watch(self, argv: Sequence[str], should_stop: Callable[[list[str]], bool], timeout: float) -> CommandResult:
        """Run a long command; kill it after `timeout` seconds, or when `should_stop` is true for its lines so far.

        stderr is merged into stdout. Raise OSError if the command cannot start.
        """
        deadline = time.monotonic() + scaled(timeout)
        lines: list[str] = []
        with subprocess.Popen(  # noqa: S603  # pylint: disable=ansible-bad-function
            self._resolve(argv),
            env=_environment(None),
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            encoding="utf-8",
            errors="replace",
        ) as process:
            reader = threading.Thread(target=lines.extend, args=(process.stdout,), daemon=True)
            reader.start()
            while process.returncode is None:
                with suppress(subprocess.TimeoutExpired):
                    process.wait(self.watch_interval)
                if process.returncode is None and (should_stop(list(lines)) or time.monotonic() > deadline):
                    process.kill()
                    process.wait()
            reader.join(timeout=5)
        return CommandResult(process.returncode, "".join(lines), "")

    def poll(self, read: Callable[[], Value], until: Callable[[Value], bool], timeout: float, interval: float) -> Value:
        """Call `read` until its value satisfies `until` or `timeout` seconds have passed. Return the last value."""
        deadline = self.clock.monotonic() + scaled(timeout)
        while not until(value := read()) and self.clock.monotonic() < deadline:
            self.clock.sleep(interval)
        return value

    def wait_before_step(
        self,
        subject: str,
        attempt: Callable[[], list[str]],
        timeout: float,
        *,
        interval: float,
        watch: Optional[Callable[[], list[str]]] = None,
        result: Optional[Result] = None,
        memory: Sequence[str] = (),
    ) -> list[str]:
        """Wait for something outside the run, until `attempt` returns no obstacles. Return those at the timeout.

        The caller goes on only if this start has not waited. Otherwise Waiting ends the module, with `result` and
        `memory`, and the controller starts it again. So all that the module does before must be repeatable.
        If `attempt` can change something, `watch` must return the obstacles without that.
        """
        if self.progress is None:
            return self.poll(attempt, lambda found: not found, timeout, interval)
        heading = f"waiting up to {duration(timeout)} for {subject}"
        obstacles = attempt()
        if not obstacles or self.progress.waited.get(heading, 0) >= scaled(timeout):
            return obstacles
        if heading in self.progress.waited:  # The first start returns at once, so that the operator sees the wait.
            self.clock.sleep(interval)
            seconds = min(timeout, _ROUND_SECONDS) - interval
            obstacles = self.poll(watch or attempt, lambda found: not found, seconds, interval)
        raise Waiting(heading, obstacles, result, memory)

    def _resolve(self, argv: Sequence[str]) -> list[str]:
        binary = self.which(argv[0])
        if binary is None:
            raise FileNotFoundError(None, "command not found", argv[0])
        return [self.path(binary), *argv[1:]]


def copy_flushed(source: IO[bytes], dest: IO[bytes]) -> None:
    """Copy a large file. etcd's writes would wait for one flush of the whole file, so flush it in small parts."""
    while part := source.read(4 * 2**20):
        dest.write(part)
        dest.flush()
        os.fsync(dest.fileno())


def _environment(user: Optional[pwd.struct_passwd]) -> dict[str, str]:
    variables = {"PATH": ":".join(SEARCH_PATH), "LC_ALL": "C"}
    with suppress(KeyError):  # The user of a container may have no name.
        user = user or pwd.getpwuid(os.geteuid())
        variables.update(HOME=user.pw_dir, USER=user.pw_name)
    return variables


def _login_options(user: pwd.struct_passwd) -> dict[str, Any]:
    groups = os.getgrouplist(user.pw_name, user.pw_gid)
    return {"user": user.pw_uid, "group": user.pw_gid, "extra_groups": groups}
