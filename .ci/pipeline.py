"""Run the steps of the demo or the tests in parallel, and show their progress."""

from __future__ import annotations

import argparse
import json
import os
import shlex
import signal
import sys
import time
from collections.abc import Sequence
from pathlib import Path

from quorum_ci.display import ConsoleDisplay
from quorum_ci.plans import PLANS
from quorum_ci.runner import (
    Job,
    State,
    Step,
    closing_line,
    cpu_line,
    duration,
    failed_lines,
    minutes_line,
    run,
    select,
    skipped_lines,
)


def parse_arguments() -> tuple[str, Sequence[Step], float]:
    """Return the name of the pipeline, its selected steps, and the seconds that the wrapper script has used."""
    parser = argparse.ArgumentParser(prog=".ci/pipeline", description=__doc__)
    parser.add_argument("--setup-seconds", type=float, default=0, help=argparse.SUPPRESS)
    parser.add_argument("name", choices=[*PLANS, "exec"], help="exec runs one command with its output and progress")
    parser.add_argument("words", nargs=argparse.REMAINDER, metavar="STEP", help="steps to run, or the exec command")
    options = parser.parse_args()
    if options.name == "exec":
        if not options.words:
            parser.error("exec needs a command")
        return "exec", [Step(Path(options.words[0]).name, shlex.join(options.words), verbose=True)], 0
    names = [step.name for step in PLANS[options.name]]
    unknown = [word for word in options.words if word not in names]
    if unknown:
        parser.error(f"no such step: {', '.join(unknown)} (expected some of {', '.join(names)})")
    return options.name, select(PLANS[options.name], options.words or names), options.setup_seconds


def main() -> int:
    name, steps, setup_seconds = parse_arguments()
    started = time.monotonic() - setup_seconds
    logs = Path(os.environ["QUORUM_KUBE_CACHE"], "log", f"{name}-{time.strftime('%Y%m%d-%H%M%S')}-{os.getpid()}")
    logs.mkdir(parents=True)
    jobs = [Job(step, logs) for step in steps]
    if name != "exec":
        print(f"{name}: {len(jobs)} steps, logs in {logs}", flush=True)
    with ConsoleDisplay(jobs) as display:
        run(jobs, display, keep_going=name != "demo")

    seconds = time.monotonic() - started
    times = {job.step.name: {"start": job.started - started, "seconds": job.seconds} for job in jobs if job.started}
    (logs / "times.json").write_text(json.dumps(times, indent=2))
    failed = " ".join(job.step.name for job in jobs if job.state is State.FAILED)
    if name == "demo":
        print(f"demo: {f'the step {failed} failed after' if failed else 'done in'} {duration(seconds)}")
    elif name != "exec":
        print(*skipped_lines(jobs), *failed_lines(jobs), minutes_line(jobs), cpu_line(jobs), sep="\n")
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
