"""Run molecule scenarios on the same hosts, one after the other, and remove the hosts if all have passed.

After a failure the hosts stay, except in CI. With RESUME=yes, the next run goes on at the failed step.
"""

from __future__ import annotations

import argparse
import contextlib
import fcntl
import os
import re
import shutil
import signal
import subprocess
import sys
import time
from collections.abc import Sequence
from pathlib import Path

from quorum_ci.affected import ROOT, fingerprint
from quorum_ci.output import ESCAPE_SEQUENCE
from quorum_ci.runner import duration
from quorum_ci.sequence import Progress, partial_config, scenario_names, selected_steps

LAB = ROOT / "molecule/lab/lab"
# Molecule's summary repeats these lines without the level.
END_OF_A_STEP = re.compile(r"(?:INFO|WARNING|ERROR|CRITICAL) .* Executed: (.+)")


def say(text: str) -> None:
    print(f"{time.strftime('%H:%M:%S')}  {text}", file=sys.stderr, flush=True)


def parse_arguments() -> dict[str, list[str]]:
    """Return the steps to run, by scenario."""
    parser = argparse.ArgumentParser(prog=".ci/scenarios", description=__doc__)
    parser.add_argument("names", nargs="+", metavar="NAME")
    parser.add_argument("--steps", default="", help='set up the hosts, and run only these steps: "upgrade restore"')
    options = parser.parse_args()
    if unknown := [name for name in options.names if name not in scenario_names()]:
        parser.error(f"no such scenario: {', '.join(unknown)} (expected some of {', '.join(scenario_names())})")
    if os.environ.get("RESUME", "") not in ("", "yes"):
        parser.error(f"RESUME: {os.environ['RESUME']} (expected yes)")
    if os.geteuid():
        parser.error("the lab needs root (`make test` does not)")
    try:
        return {name: selected_steps(name, options.steps.split()) for name in options.names}
    except ValueError as error:
        parser.error(str(error))


def run_steps(name: str, steps: Sequence[str], progress: Progress, state: Path) -> bool:
    """Run the steps that have not passed yet in one molecule process, and record each. Return whether all passed."""
    waiting = list(steps[progress.count(name) :])
    if not waiting:
        return True
    say(f"starting the scenario {name} at its step {waiting[0]}")
    started = time.monotonic()
    with partial_config(name, waiting, state.name) as config:
        command = ["molecule", "--base-config", "molecule/config.yml", "test", "--scenario-name", name]
        env = {**os.environ, "MOLECULE_GLOB": config, "MOLECULE_EPHEMERAL_DIRECTORY": str(state / name)}
        with subprocess.Popen(
            [*command, "--destroy=never", "--no-command-borders"],
            env=env,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            errors="replace",
        ) as molecule:
            for line in molecule.stdout or ():
                print(line, end="", flush=True)
                if not (ended := END_OF_A_STEP.match(ESCAPE_SEQUENCE.sub("", line))):
                    continue
                # Molecule only warns about a step whose playbook is missing, and goes on.
                if not ended[1].startswith(("Successful", "Skipped")):
                    molecule.terminate()
                    break
                progress.add(name, waiting[0])
                say(f"{name}: {waiting.pop(0)} has passed in {duration(time.monotonic() - started)}")
                started = time.monotonic()
    if waiting:
        say(f"note: the scenario {name} failed in its step {waiting[0]}")
    return not waiting


def stop_background_tasks(state: Path) -> None:
    """Kill the async tasks and clients that outlive a playbook, or they keep connecting to hosts that are gone."""
    marker = f"MOLECULE_EPHEMERAL_DIRECTORY={state}/".encode()
    for process in Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError):
            is_ours = any(entry.startswith(marker) for entry in (process / "environ").read_bytes().split(b"\0"))
            if is_ours and (process / "comm").read_text().strip() != "conmon":
                os.kill(int(process.name), signal.SIGKILL)


def remove_lab(state: Path) -> None:
    stop_background_tasks(state)
    subprocess.run([LAB, "down"], check=True)
    shutil.rmtree(state, ignore_errors=True)


def starting_point(wanted: dict[str, list[str]], state: Path) -> Progress:
    """Return the progress of the last run if RESUME is set and its hosts are still there. Otherwise remove them."""
    files = fingerprint(list(wanted))
    if os.environ.get("RESUME"):
        has_hosts = subprocess.run([LAB, "connection"], capture_output=True, check=False).returncode == 0
        progress = Progress.load(state / "progress.json", files)
        if has_hosts and progress.is_start_of(wanted):
            return progress
        say("note: there is no failed run of these steps to resume, so this one starts on blank hosts")
    remove_lab(state)
    state.mkdir(parents=True)
    return Progress(state / "progress.json", files)


def main() -> int:
    wanted, lab, started = parse_arguments(), os.environ["QUORUM_LAB_NAME"], time.monotonic()
    state = Path(os.environ["QUORUM_KUBE_CACHE"], "scenarios", lab)
    with Path(f"/run/lock/quorum.kube.{lab}").open("w") as lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            say(f"waiting for another run that uses the lab {lab}")
            fcntl.flock(lock, fcntl.LOCK_EX)
        progress, passed = starting_point(wanted, state), 0
        try:
            for name, steps in wanted.items():
                if not run_steps(name, steps, progress, state):
                    break
                passed += 1
        finally:
            if passed == len(wanted) or os.environ.get("CI"):
                remove_lab(state)
            else:
                stop_background_tasks(state)
                removal = f"QUORUM_LAB_NAME={lab} make lab-down"
                say(f"note: the hosts stay. Add RESUME=yes to go on at this step, or remove them: {removal}")
    if progress.outdated:
        say(f"partial: {progress.outdated} of its steps ran before its files changed")
    failed = len(wanted) - passed
    print(f"===== {failed} failed, {passed} passed in {time.monotonic() - started:.2f}s =====")
    return 1 if failed else 0


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    try:
        sys.exit(main())
    except KeyboardInterrupt:
        sys.exit(130)
