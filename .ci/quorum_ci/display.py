"""Shows progress: one updating line per running step on a terminal, plain lines in CI and in files."""

from __future__ import annotations

import os
import time
from collections.abc import Sequence

from rich.console import Console, Group
from rich.live import Live
from rich.text import Text

from quorum_ci.runner import Job, State, duration

HEARTBEAT_SECONDS = 8
LOG_TAIL_LINES = 60


class ConsoleDisplay:
    """A context manager. Each line has the name of a step, its run time so far, and its status."""

    def __init__(self, jobs: Sequence[Job]) -> None:
        self._console = Console(force_terminal=False if os.environ.get("CI") else None, highlight=False)
        self._live = Live(console=self._console, auto_refresh=False, transient=True)
        self._jobs = jobs
        self._width = max(len(job.step.name) for job in jobs)
        self._shown = time.monotonic()

    def __enter__(self) -> ConsoleDisplay:
        if self._console.is_interactive:
            self._live.start()
        return self

    def __exit__(self, *_exception: object) -> None:
        self._live.stop()

    def message(self, job: Job, text: str, style: str = "") -> None:
        self._console.print(self._line(job, text, style), soft_wrap=True)

    def output(self, line: str) -> None:
        self._console.print(Text.from_ansi(line), soft_wrap=True)
        self._shown = time.monotonic()

    def finished(self, job: Job) -> None:
        if job.state is State.PASSED:
            ended = sum(each.state not in (State.WAITING, State.RUNNING) for each in self._jobs)
            self.message(job, f"done ({ended} of {len(self._jobs)} steps)" if len(self._jobs) > 1 else "done", "green")
            return
        self.message(job, f"FAILED, see {job.log}", "bold red")
        if not job.step.verbose:
            for line in job.log.read_text(errors="replace").splitlines()[-LOG_TAIL_LINES:]:
                self.output(f"  | {line}")

    def refresh(self, jobs: Sequence[Job]) -> None:
        running = [job for job in jobs if job.state is State.RUNNING]
        if self._console.is_interactive:
            self._live.update(Group(*(self._line(job, job.output.status, "cyan") for job in running)), refresh=True)
        elif time.monotonic() - self._shown >= HEARTBEAT_SECONDS:
            self._shown = time.monotonic()
            for job in running:
                self.message(job, job.output.status[:120])

    def _line(self, job: Job, text: str, style: str) -> Text:
        name = (job.step.name.ljust(self._width), style)
        return Text.assemble(name, f" {duration(job.seconds):>5}  {text}", no_wrap=True, overflow="ellipsis")
