"""Subprocesses, progress messages, and locks between concurrent lab commands."""

from __future__ import annotations

import fcntl
import subprocess
import sys
import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path

from quorum_lab.errors import LabError


def say(text: str) -> None:
    """Print one line of progress."""
    print(f"{time.strftime('%H:%M:%S')}  {text}", file=sys.stderr, flush=True)


def run(
    command: Sequence[str],
    *,
    stdin: str | None = None,
    check: bool = True,
    timeout: float | None = None,
    env: dict[str, str] | None = None,
) -> subprocess.CompletedProcess[str]:
    """Run a command and return its result. With `check`, a failure raises an error with the end of the output."""
    try:
        done = subprocess.run(
            command,
            input=stdin,
            capture_output=True,
            text=True,
            errors="replace",
            timeout=timeout,
            env=env,
            check=False,
        )
    except FileNotFoundError:
        raise LabError(f"{command[0]} is not installed") from None
    except subprocess.TimeoutExpired:
        raise LabError(f"no end after {timeout:.0f} s: {' '.join(command)}") from None
    if check and done.returncode:
        said = (done.stderr.strip() or done.stdout.strip()).splitlines()[-12:]
        raise LabError("\n  ".join([f"{' '.join(command)} ended with {done.returncode}:", *said]))
    return done


def run_verbose(command: Sequence[str], *, stdin: str = "", env: dict[str, str] | None = None) -> None:
    """Run a long command with its output on standard error, where it serves as progress."""
    try:
        subprocess.run(command, input=stdin, text=True, stdout=sys.stderr, env=env, check=True, timeout=1800)
    except subprocess.CalledProcessError as error:
        raise LabError(f"{' '.join(command)} failed with exit code {error.returncode}") from None
    except subprocess.TimeoutExpired as error:
        raise LabError(f"{' '.join(command)} timed out after {error.timeout:.0f} s") from None


@contextmanager
def locked(path: Path, waiting_for: str) -> Iterator[None]:
    """Hold the lock file. A second command reports that it waits for the first."""
    path.parent.mkdir(parents=True, exist_ok=True)
    with path.open("a") as handle:
        try:
            fcntl.flock(handle, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            say(f"waiting: {waiting_for}")
            fcntl.flock(handle, fcntl.LOCK_EX)
        yield


def write_file(path: Path, text: str, mode: int = 0o644) -> None:
    """Write the file atomically."""
    path.parent.mkdir(parents=True, exist_ok=True)
    temporary = path.with_name(f".{path.name}.new")
    temporary.write_text(text)
    temporary.chmod(mode)
    temporary.replace(path)
