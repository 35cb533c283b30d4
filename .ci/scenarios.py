"""Run a molecule scenario on blank hosts, and record its result in molecule/results.md.

After a failure the hosts stay. With RESUME=yes, the next run goes on at the failed step.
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
from importlib import metadata
from pathlib import Path

from quorum_ci.layout import ROOT, scenario_names
from quorum_ci.output import ESCAPE_SEQUENCE
from quorum_ci.results import RESULTS, clean_commit, record
from quorum_ci.runner import duration
from quorum_ci.sequence import Progress, partial_config, selected_steps

LAB = ROOT / "molecule/lab/lab"
# Molecule's summary repeats these lines without the level.
END_OF_A_STEP = re.compile(r"(?:INFO|WARNING|ERROR|CRITICAL) .* Executed: (.+)")
# With one of these, a scenario tests something else than its row stands for.
VARIANTS = ("QUORUM_LAB_DISTRO", "QUORUM_LAB_IPV6", "QUORUM_LAB_USER")


def say(text: str) -> None:
    print(f"{time.strftime('%H:%M:%S')}  {text}", file=sys.stderr, flush=True)


def parse_arguments() -> tuple[argparse.Namespace, list[str]]:
    """Return the options, and the steps to run."""
    parser = argparse.ArgumentParser(prog=".ci/scenarios", description=__doc__)
    parser.add_argument("name", metavar="NAME", choices=scenario_names(), help=", ".join(scenario_names()))
    parser.add_argument("--steps", default="", help='set up the hosts, and run only these steps: "drift upgrade"')
    parser.add_argument("--remove-hosts", action="store_true", help="also after a failure")
    options = parser.parse_args()
    if os.environ.get("RESUME", "") not in ("", "yes"):
        parser.error(f"RESUME: {os.environ['RESUME']} (expected yes)")
    if os.geteuid():
        parser.error("the lab needs root (`make test` does not)")
    try:
        return options, selected_steps(options.name, options.steps.split())
    except ValueError as error:
        parser.error(str(error))


def run_steps(steps: Sequence[str], progress: Progress, state: Path) -> bool:
    """Run the steps that have not passed yet in one molecule process, and save each. Return whether all passed."""
    name, waiting, runs = progress.scenario, list(steps[len(progress.passed) :]), state / "runs"
    if not waiting:
        return True
    say(f"starting the scenario {name} at its step {waiting[0]}")
    runs.write_text("")
    started = time.monotonic()
    with partial_config(name, waiting, state.name) as config:
        command = ["molecule", "--base-config", "molecule/config.yml", "test", "--scenario-name", name]
        env = {
            **os.environ,
            "MOLECULE_GLOB": config,
            "MOLECULE_EPHEMERAL_DIRECTORY": str(state / name),
            "ANSIBLE_CALLBACK_PLUGINS": str(LAB.parent / "controller/callbacks"),
            "QUORUM_RUNS": str(runs),
        }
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
                step, count, seconds = waiting.pop(0), len(runs.read_text().splitlines()), time.monotonic() - started
                runs.write_text("")
                started = time.monotonic()
                progress.add(step, count, seconds, versions())
                progress.save(state / "progress.json")
                say(f"note: {step} has passed in {duration(seconds)}; runs: {count}")
    if waiting:
        say(f"note: the scenario {name} failed in its step {waiting[0]}")
    return not waiting


def versions() -> dict[str, str]:
    """Return the version of ansible-core, and of each program that master-1 has now. A dead host has none."""
    script = 'for name in containerd etcd kubelet; do echo "$name" $("$name" --version); done'
    command = [LAB, "exec", "master-1", "--", "sh", "-c", script]
    output = subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False).stdout
    found = dict(re.findall(r"^(\w+) .*?(\d+\.\d+\.\d+)", output, re.MULTILINE))
    return {"ansible-core": metadata.version("ansible-core"), **found}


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


def starting_point(name: str, steps: Sequence[str], state: Path) -> Progress:
    """Return the progress of the last run if RESUME is set and its hosts are still there. Otherwise remove them."""
    if os.environ.get("RESUME"):
        has_hosts = subprocess.run([LAB, "connection"], capture_output=True, check=False).returncode == 0
        progress = Progress.load(state / "progress.json")
        if has_hosts and progress and progress.is_start_of(name, steps):
            return progress
        say("note: there is no failed run of these steps to resume, so this one starts on blank hosts")
    remove_lab(state)
    state.mkdir(parents=True)
    return Progress(name)


def main() -> int:
    (options, steps), lab, started = parse_arguments(), os.environ["QUORUM_LAB_NAME"], time.monotonic()
    state = Path(os.environ["QUORUM_KUBE_CACHE"], "scenarios", lab)
    with Path(f"/run/lock/quorum.kube.{lab}").open("w") as lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            say(f"waiting for another run that uses the lab {lab}")
            fcntl.flock(lock, fcntl.LOCK_EX)
        progress, commit, passed = starting_point(options.name, steps, state), clean_commit(ROOT), False
        is_resumed = bool(progress.passed)
        try:
            passed = run_steps(steps, progress, state)
        finally:
            if passed or options.remove_hosts:
                remove_lab(state)
            else:
                stop_background_tasks(state)
                removal = f"QUORUM_LAB_NAME={lab} make lab-down"
                say(f"note: the hosts stay. Add RESUME=yes to go on at this step, or remove them: {removal}")
    result = ("passed" if passed else "failed") + (", resumed" if is_resumed else "")
    say(f"note: {options.name} {result}, after {duration(progress.seconds)} minutes; runs: {progress.runs}")
    if options.steps or any(map(os.environ.get, VARIANTS)):
        say(f"note: {RESULTS} records only a whole scenario with its own settings")
    elif commit is None or commit != clean_commit(ROOT):
        say(f"note: {RESULTS} records only a run on committed files")
    else:
        record(ROOT, progress, result, commit)
    print(f"===== {int(not passed)} failed, {int(passed)} passed in {time.monotonic() - started:.2f}s =====")
    return 0 if passed else 1


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    try:
        sys.exit(main())
    except KeyboardInterrupt:
        sys.exit(130)
