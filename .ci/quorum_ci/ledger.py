"""Remembers the result of each step for the files that it has tested, so that `make test-all` can resume."""

from __future__ import annotations

import hashlib
import json
import os
from collections import Counter
from collections.abc import Sequence
from dataclasses import asdict, dataclass
from pathlib import Path

from quorum_ci.affected import commit, fingerprint
from quorum_ci.runner import Job, State, Step, duration

# The variables that select what a step tests.
SETTINGS = (
    *("KUBERNETES_ASSETS", "QUORUM_KUBE_CORE", "QUORUM_KUBE_PREBUILT", "QUORUM_KUBE_VERSION"),
    *("QUORUM_LAB_DISTRO", "QUORUM_LAB_ENGINE", "QUORUM_LAB_IPV6", "QUORUM_LAB_USER", "QUORUM_KILLS", "QUORUM_SEED"),
    *("CORES", "N", "PYTEST_ADDOPTS", "SEED"),
)


@dataclass(frozen=True)
class Result:
    """One finished run of a step. `commit` is the one that was checked out; `counts` and `skipped` are Output's."""

    passed: bool
    seconds: float
    commit: str
    counts: dict[str, int]
    skipped: list[str]


class Ledger:
    """One file for each result, named after the step's command, settings and files. All clones share the directory.

    A scenario depends on the files that it uses, and every other step on all files of the checkout.
    """

    def __init__(self, directory: Path, steps: Sequence[Step]) -> None:
        directory.mkdir(exist_ok=True)
        self._directory = directory
        self._steps = steps
        self._paths = {step.name: self._path(step) for step in steps}

    def result(self, step: Step) -> Result | None:
        path = self._paths.get(step.name)
        return Result(**json.loads(path.read_text())) if path and path.exists() else None

    def record(self, job: Job) -> str | None:
        """Save the result of a finished job. Return the reason if it says nothing about today's files."""
        path = self._paths.get(job.step.name)
        if path is None:
            return None
        if self._path(job.step) != path:
            return "its files have changed while it ran"
        if job.state is State.PASSED and job.output.partial:
            return job.output.partial
        result = Result(job.state is State.PASSED, job.seconds, commit(), dict(job.output.counts), job.output.skipped)
        draft = path.with_suffix(f".{os.getpid()}")
        draft.write_text(json.dumps(asdict(result)))
        draft.replace(path)
        return None

    def restore(self, job: Job) -> None:
        """Mark a job as passed, with the counts of its earlier run, if the ledger says so."""
        if (result := self.result(job.step)) and result.passed:
            job.state, job.seconds = State.PASSED, result.seconds
            job.output.counts, job.output.skipped = Counter(result.counts), result.skipped

    def table(self) -> list[str]:
        """Return one line for each step, and one with the totals."""
        width = max(len(step.name) for step in self._steps)
        lines, totals = [f"{'step':{width}}  result   minutes  ran on"], Counter[str]()
        for step in self._steps:
            result = self.result(step)
            if result is None:
                word, details = "not run", ""
            else:
                word, details = (
                    "passed" if result.passed else "failed",
                    f"{duration(result.seconds):>7}  {result.commit}",
                )
                if result.skipped:
                    details += f"  (skipped checks: {len(set(result.skipped))})"
            totals[word] += 1
            lines.append(f"{step.name:{width}}  {word:7}  {details}".rstrip())
        counted = ", ".join(f"{word}: {totals[word]}" for word in ("passed", "failed", "not run"))
        return [*lines, f"Steps for the files of {commit()}: {counted}"]

    def _path(self, step: Step) -> Path:
        env = {**os.environ, **step.env}
        # Without root, some tests are skipped.
        key = [step.command, [env.get(name, "") for name in SETTINGS], os.geteuid() == 0, fingerprint(step.scenarios)]
        return self._directory / f"{hashlib.sha256(json.dumps(key).encode()).hexdigest()[:24]}.json"
