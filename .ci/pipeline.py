"""Run the steps of the demo or the tests in parallel, and show their progress."""

from __future__ import annotations

import argparse
import json
import os
import shlex
import signal
import subprocess
import sys
import time
from collections.abc import Sequence
from pathlib import Path

from quorum_ci.affected import affecting, changed_files
from quorum_ci.display import ConsoleDisplay
from quorum_ci.ledger import Ledger
from quorum_ci.plans import PLANS, RECORDED, RESUMING, SCENARIO_GROUPS, step_name
from quorum_ci.runner import Job, State, Step, closing_line, duration, run, select, skipped_lines, without_setup


def parse_arguments() -> tuple[str, Sequence[Step], float]:
    """Return the name of the pipeline, its selected steps, and the seconds that the wrapper script has used."""
    parser = argparse.ArgumentParser(prog=".ci/pipeline", description=__doc__)
    parser.add_argument("--setup-seconds", type=float, default=0, help=argparse.SUPPRESS)
    parser.add_argument("--base", default="origin/main", help="`scenarios` runs those that changes since then affect")
    parser.add_argument("--table", action="store_true", help="run nothing, and show what has passed with these files")
    parser.add_argument("name", choices=[*PLANS, "exec"], help="exec runs one command with its output and progress")
    parser.add_argument("words", nargs=argparse.REMAINDER, metavar="STEP", help="steps to run, or the exec command")
    options = parser.parse_args()
    if options.name == "exec":
        if not options.words:
            parser.error("exec needs a command")
        return "exec", [Step(Path(options.words[0]).name, shlex.join(options.words), verbose=True)], 0
    if options.table:
        ledger = open_ledger(options.name) or parser.error(f"{options.name} records no results here")
        print(*ledger.table(), sep="\n")
        parser.exit()
    names = [step.name for step in PLANS[options.name]]
    unknown = [word for word in options.words if word not in names]
    if unknown:
        parser.error(f"no such step: {', '.join(unknown)} (expected some of {', '.join(names)})")
    if options.name == "scenarios" and not options.words:
        try:
            names = affected_steps(options.base)
        except subprocess.CalledProcessError as error:
            parser.error(f"cannot compare with {options.base}: {error.stderr.strip()} (expected a commit in BASE)")
    return options.name, select(PLANS[options.name], options.words or names), options.setup_seconds


def affected_steps(base: str) -> list[str]:
    """Return the steps whose scenarios use a file that has changed since `base`, and print why."""
    changed, names = changed_files(base), []
    print(f"Changed files since {base}: {len(changed)}")
    for group in SCENARIO_GROUPS:
        reasons = {scenario: files for scenario in group if (files := affecting(scenario, changed))}
        for scenario in group if reasons else ():
            first, *more = reasons.get(scenario, [""])
            reason = f"uses {first}" if first else f"shares its hosts with {next(iter(reasons))}"
            print(f"  {scenario} {reason}" + (f", and {len(more)} more of them" if more else ""))
        if reasons:
            names.append(step_name(group))
    return names


def open_ledger(name: str) -> Ledger | None:
    """Return the ledger of a pipeline that tests, unless the files are not a Git checkout."""
    if name not in RECORDED or not Path(".git").exists():
        return None
    return Ledger(Path(os.environ["QUORUM_KUBE_CACHE"], "ledger"), without_setup(PLANS[name]))


def skip_what_has_passed(jobs: Sequence[Job], ledger: Ledger) -> list[Job]:
    """Mark the jobs that have passed with the same files, and drop the setup that only those need."""
    tests = {step.name for step in without_setup([job.step for job in jobs])}
    for job in jobs:
        ledger.restore(job)
    waiting = [job.step.name for job in jobs if job.step.name in tests and job.state is State.WAITING]
    needed = select([job.step for job in jobs], waiting)
    return [job for job in jobs if job.step.name in tests or job.step in needed]


def main() -> int:
    name, steps, setup_seconds = parse_arguments()
    if not steps:
        print("No scenario uses a changed file. `make test-all` runs all of them.")
        return 0
    started = time.monotonic() - setup_seconds
    logs = Path(os.environ["QUORUM_KUBE_CACHE"], "log", f"{name}-{time.strftime('%Y%m%d-%H%M%S')}-{os.getpid()}")
    logs.mkdir(parents=True)
    jobs = [Job(step, logs) for step in steps]
    ledger = open_ledger(name)
    if ledger and name in RESUMING:
        jobs = skip_what_has_passed(jobs, ledger)
    if name != "exec":
        print(f"{name}: {len(jobs)} steps, logs in {logs}", flush=True)
    if passed := [job.step.name for job in jobs if job.state is State.PASSED]:
        print(f"These have passed with the same files, and do not run again: {', '.join(passed)}", flush=True)
    with ConsoleDisplay(jobs) as display:
        run(jobs, display, keep_going=name != "demo", record=ledger.record if ledger else None)

    seconds = time.monotonic() - started
    times = {job.step.name: {"start": job.started - started, "seconds": job.seconds} for job in jobs if job.started}
    (logs / "times.json").write_text(json.dumps(times, indent=2))
    failed = " ".join(job.step.name for job in jobs if job.state is State.FAILED)
    if name == "demo":
        print(f"demo: {f'the step {failed} failed after' if failed else 'done in'} {duration(seconds)}")
    elif name != "exec":
        for line in skipped_lines(jobs):
            print(line)
        if ledger and name in RESUMING:
            print(*ledger.table(), sep="\n")
        if failed:
            print(f'To repeat the failed steps: make {name} STEPS="{failed}"')
        print(closing_line(jobs, seconds))
    return 1 if failed else 0


if __name__ == "__main__":
    for number in (signal.SIGTERM, signal.SIGHUP):
        if signal.getsignal(number) is not signal.SIG_IGN:
            signal.signal(number, signal.default_int_handler)
    try:
        sys.exit(main())
    except KeyboardInterrupt:
        print("Interrupted. Finished downloads and builds stay in the cache.", file=sys.stderr)
        sys.exit(130)
