"""Progress messages, and long commands that report their progress."""

from __future__ import annotations

import subprocess
import sys
import time
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path
from typing import IO

PROGRESS_SECONDS = 2


class AssetError(Exception):
    """Why a program is not available, in one sentence for the user."""


def say(text: str) -> None:
    """Print one line of progress."""
    sys.stderr.write(f"{time.strftime('%H:%M:%S')}  {text}\n")


def watch(
    command: Sequence[str],
    log: Path,
    progress: Callable[[], str],
    *,
    cwd: Path,
    env: Mapping[str, str] | None = None,
    answer: IO[str] | None = None,
) -> None:
    """Run a command with its output in `log`, and print `progress()` every few seconds.

    With `answer`, its standard output goes to that file instead.

    Raises:
        AssetError: The command failed; the message contains the end of the log.
    """
    printed = time.monotonic()
    with log.open("w") as output:
        process = subprocess.Popen(
            command, cwd=cwd, env=env, stdout=answer or output, stderr=output, stdin=subprocess.DEVNULL
        )
        try:
            while process.poll() is None:
                time.sleep(0.1)
                if time.monotonic() - printed > PROGRESS_SECONDS:
                    printed = time.monotonic()
                    say(progress())
        finally:
            if process.poll() is None:
                process.terminate()
                process.wait()
    if process.returncode:
        last = "\n  ".join(log.read_text(errors="replace").splitlines()[-12:])
        raise AssetError(f"{' '.join(command[:3])} failed (log: {log}):\n  {last}")
