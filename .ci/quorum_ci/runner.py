"""Runs steps in parallel, each as soon as the steps that it needs have passed and its pool has room."""

from __future__ import annotations

import contextlib
import os
import re
import resource
import signal
import subprocess
import time
from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from enum import Enum
from pathlib import Path
from typing import Protocol

from quorum_ci.output import OUTCOMES, Output

POLL_SECONDS = 0.25
STOP_SECONDS = 30
MAX_FAILURES, MAX_FAILURE_LENGTH = 5, 300


@dataclass(frozen=True)
class Pool:
    """At most `size` steps of a pool run at the same time, with this niceness."""

    name: str
    size: int
    niceness: int = 0


@dataclass(frozen=True)
class Step:
    """A shell command.

    Attributes:
        needs: Names of earlier steps that must pass first.
        verbose: Whether the output goes to the console as well as to the log.
    """

    name: str
    command: str
    needs: Sequence[str] = ()
    pool: Pool | None = None
    verbose: bool = False
    env: Mapping[str, str] = field(default_factory=dict)


class State(Enum):
    WAITING = "waiting"
    RUNNING = "running"
    PASSED = "done"
    FAILED = "FAILED"
    NOT_RUN = "not run"


class Display(Protocol):
    def message(self, job: Job, text: str) -> None: ...

    def output(self, line: str) -> None: ...

    def finished(self, job: Job) -> None: ...

    def refresh(self, jobs: Sequence[Job]) -> None: ...


class Job:
    """One run of a step. `started` is a time of the monotonic clock.

    `cpu_seconds` counts the step's processes that have ended, but not the hosts of a lab.
    """

    def __init__(self, step: Step, logs: Path) -> None:
        self.step = step
        self.log = logs / (re.sub(r"[^\w.]+", "-", step.name) + ".log")
        self.state = State.WAITING
        self.output = Output()
        self.started = self.seconds = self.cpu_seconds = 0.0
        self._offset = 0

    def start(self) -> None:
        niceness = self.step.pool.niceness if self.step.pool else 0
        command = ["nice", f"-n{niceness}", "bash", "-euc", self.step.command]
        with self.log.open("ab") as log:
            self._process = subprocess.Popen(
                command,
                env={**os.environ, "PYTHONUNBUFFERED": "1", **self.step.env},
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
                start_new_session=True,
            )
        self.state, self.started = State.RUNNING, time.monotonic()
        # With autogroup scheduling, nice applies only among the processes of one group (sched(7)).
        with contextlib.suppress(OSError):
            Path(f"/proc/{self._process.pid}/autogroup").write_text(str(niceness))

    def poll(self, display: Display) -> None:
        """Read the new output, and update the state."""
        before = _cpu_seconds_of_children()
        code = self._process.poll()
        self.cpu_seconds += _cpu_seconds_of_children() - before
        self.seconds = time.monotonic() - self.started
        with self.log.open("rb") as log:
            log.seek(self._offset)
            data = log.read()
        if code is None:
            data = data[: data.rfind(b"\n") + 1]
        self._offset += len(data)
        for line in data.decode(errors="replace").splitlines():
            note = self.output.read(line)
            if note:
                display.message(self, note)
            elif self.step.verbose:
                display.output(line)
        if code is not None:
            self.state = State.FAILED if code else State.PASSED
            display.finished(self)

    def send(self, number: int) -> bool:
        """Send a signal to the processes of the step. Return False if none is left."""
        self._process.poll()
        try:
            os.killpg(self._process.pid, number)
        except ProcessLookupError:
            return False
        return True


def select(steps: Sequence[Step], names: Sequence[str]) -> list[Step]:
    """Return the named steps and those that they need."""
    wanted = set(names)
    for step in reversed(steps):
        if step.name in wanted:
            wanted.update(step.needs)
    return [step for step in steps if step.name in wanted]


def run(jobs: Sequence[Job], display: Display, *, keep_going: bool) -> None:
    """Run the jobs. With `keep_going`, a failure stops only the jobs that need the failed one."""
    by_name = {job.step.name: job for job in jobs}
    try:
        while _in_state(jobs, State.WAITING, State.RUNNING):
            for job in _in_state(jobs, State.RUNNING):
                job.poll(display)
            if _in_state(jobs, State.FAILED) and not keep_going:
                return
            for job in _in_state(jobs, State.WAITING):
                needed = [by_name[name] for name in job.step.needs]
                if broken := _in_state(needed, State.FAILED, State.NOT_RUN):
                    job.state = State.NOT_RUN
                    display.message(job, f"not run, because it needs the step {broken[0].step.name}")
                elif needed == _in_state(needed, State.PASSED) and _has_room(job.step, jobs):
                    job.start()
            display.refresh(jobs)
            time.sleep(POLL_SECONDS)
    finally:
        _stop(_in_state(jobs, State.RUNNING), display)


def skipped_lines(jobs: Sequence[Job]) -> list[str]:
    """Return one line for each check that could not run."""
    return [f"Skipped in {job.step.name}: {text}" for job in jobs for text in dict.fromkeys(job.output.skipped)]


def failed_lines(jobs: Sequence[Job]) -> list[str]:
    """Return one line for each of the first tests that have failed in each step."""
    lines = []
    for job in _in_state(jobs, State.FAILED):
        first = job.output.failed[:MAX_FAILURES]
        lines += [f"Failed in {job.step.name}: {text[:MAX_FAILURE_LENGTH]}" for text in first]
    return lines


def minutes_line(jobs: Sequence[Job]) -> str:
    """Return how long each step has run."""
    return "Minutes: " + ", ".join(f"{job.step.name} {duration(job.seconds)}" for job in jobs if job.started)


def cpu_line(jobs: Sequence[Job]) -> str:
    """Return the CPU time of each step, the largest first."""
    ran = sorted((job for job in jobs if job.started), key=lambda job: -job.cpu_seconds)
    return "CPU seconds: " + ", ".join(f"{job.step.name} {job.cpu_seconds:.0f}" for job in ran)


def closing_line(jobs: Sequence[Job], seconds: float) -> str:
    """Return the sum of all tests in pytest's format. A step that does not pass counts as at least one failure."""
    total: Counter[str] = Counter()
    for job in jobs:
        total += job.output.counts | Counter(failed=job.state is not State.PASSED)
    counts = [f"{total[outcome]:d} {outcome}" for outcome in OUTCOMES if total[outcome]]
    steps = f"{sum(job.state is State.PASSED for job in jobs)} of {len(jobs)} steps"
    return f"===== {', '.join([*counts, steps])} in {seconds:.2f}s ({duration(seconds)}) ====="


def duration(seconds: float) -> str:
    """Return minutes and seconds, such as 3:07."""
    return f"{int(seconds) // 60}:{int(seconds) % 60:02}"


def _cpu_seconds_of_children() -> float:
    """Return the CPU time of all descendants that have been waited for."""
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def _in_state(jobs: Sequence[Job], *states: State) -> list[Job]:
    return [job for job in jobs if job.state in states]


def _has_room(step: Step, jobs: Sequence[Job]) -> bool:
    others = [job for job in _in_state(jobs, State.RUNNING) if job.step.pool == step.pool]
    return step.pool is None or len(others) < step.pool.size


def _stop(jobs: Sequence[Job], display: Display) -> None:
    """Give the jobs time to clean up, then kill what is left."""
    for job in jobs:
        job.output.status = "stopping"
        job.send(signal.SIGTERM)
    deadline = time.monotonic() + STOP_SECONDS
    try:
        while time.monotonic() < deadline and (left := [job for job in jobs if job.send(0)]):
            display.refresh(left)
            time.sleep(POLL_SECONDS)
    finally:
        for job in jobs:
            job.send(signal.SIGKILL)
            job.state = State.NOT_RUN
