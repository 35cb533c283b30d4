# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""How long each step of `make demo` and `make test` takes, and the longest time without output.

Runs against a lab of its own, which it removes afterward. The limits are for a new machine with two cores.
Each command gets a clone of the last commit and an empty cache, and unused host images are removed. Debian packages
and the virtual environments of ansible-test stay. QUORUM_BENCH_TARGETS=demo selects a command.
QUORUM_BENCH_SECOND_RUN=yes repeats each on blank hosts, with what its first run has cached.
"""

from __future__ import annotations

import json
import os
import re
import subprocess
import sys
import tempfile
import time
from pathlib import Path

CHECKOUT = Path(__file__).resolve().parents[2]
LAB = CHECKOUT / "molecule" / "lab" / "lab"
RUNS = ("first", "second") if os.environ.get("QUORUM_BENCH_SECOND_RUN") == "yes" else ("first",)
LIMIT_MINUTES = {"demo": 7, "test": 10}
LIMIT_SILENCE_SECONDS = 10
CHART_COLUMNS = 50


def measure(target: str, run: str, clone: Path, env: dict[str, str]) -> tuple[list[str], bool]:
    """Run `make TARGET`. Return the lines of its report, and whether it stayed within the limits."""
    started = last = time.monotonic()
    silence, logs = 0.0, Path()
    with subprocess.Popen(
        ["make", "--silent", target], cwd=clone, env=env, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True
    ) as make:
        for line in make.stdout or ():
            silence, last = max(silence, time.monotonic() - last), time.monotonic()
            print(line, end="", flush=True)
            if match := re.match(rf"{target}: \d+ steps, logs in (.+)", line):
                logs = Path(match[1])
    if make.returncode:
        return [f"make {target}, {run} run: failed"], False
    total, limit = last - started, LIMIT_MINUTES[target] * 60
    figures = f"{total:.0f} s (limit {limit}), silence {silence:.1f} s (limit {LIMIT_SILENCE_SECONDS})"
    report = [f"make {target}, {run} run: {figures}"]
    for name, step in json.loads((logs / "times.json").read_text()).items():
        offset, length = (round(step[key] / total * CHART_COLUMNS) for key in ("start", "seconds"))
        report.append(f"  {name:16} {step['seconds']:4.0f} s  {' ' * offset}{'#' * max(length, 1)}")
    return report, total <= limit and silence <= LIMIT_SILENCE_SECONDS


def measure_and_clean_up(target: str, run: str, clone: Path, env: dict[str, str]) -> tuple[list[str], bool]:
    try:
        return measure(target, run, clone, env)
    finally:
        subprocess.run([LAB, "down"], env=env, check=False)


def main() -> int:
    results = []
    targets = os.environ.get("QUORUM_BENCH_TARGETS", "").split() or list(LIMIT_MINUTES)
    if unknown := [target for target in targets if target not in LIMIT_MINUTES]:
        sys.exit(f"QUORUM_BENCH_TARGETS: {', '.join(unknown)} (expected {' or '.join(LIMIT_MINUTES)})")
    for target in targets:
        with tempfile.TemporaryDirectory(dir=os.environ["QUORUM_KUBE_CACHE"]) as empty:
            env = {**os.environ, "QUORUM_LAB_NAME": "bench", "QUORUM_LAB_SUBNET": "172.19.199.0/24"}
            env["QUORUM_KUBE_CACHE"], clone = empty, Path(empty, "clone")
            subprocess.run(["git", "clone", "--quiet", CHECKOUT, clone], check=True)
            subprocess.run([LAB, "prune"], env=env, check=False)
            results += [measure_and_clean_up(target, run, clone, env) for run in RUNS]
    for report, _within_limits in results:
        print("", *report, sep="\n")
    return 0 if all(within_limits for _report, within_limits in results) else 1


if __name__ == "__main__":
    sys.exit(main())
