# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run the conformance, NetworkPolicy and dual-stack tests of Kubernetes on the demo's cluster. See README.md."""

from __future__ import annotations

import argparse
import json
import os
import re
import shutil
import signal
import subprocess
import sys
import time
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Any, NamedTuple

SUITE = "Kubernetes e2e suite"
DUAL_STACK = "[Feature:IPv6DualStack]"
# The groups in the order in which they run, with a pattern for the names of their tests.
GROUPS = {
    "conformance, parallel": r"^(?!.*\[Serial\]).*\[Conformance\]",
    "conformance, serial": r"^(?=.*\[Serial\]).*\[Conformance\]",
    "NetworkPolicy": r"^\[sig-network\] Netpol ",
    "dual stack": re.escape(DUAL_STACK),
}
STATES = ("passed", "failed", "excluded", "not run")
EXCLUDED = Path(__file__).with_name("excluded.txt")
PROGRESS_SECONDS = 30
ROW = "{:<22} {:>6} {:>6} {:>8} {:>8}"


class Result(NamedTuple):
    state: str
    message: str = ""


def read_report(path: Path) -> dict[str, Result]:
    """Return the tests that have finished in a JSON report of ginkgo, by their names."""
    results = {}
    for spec in json.loads(path.read_text())[0]["SpecReports"] or []:
        if spec["LeafNodeType"] == "It" and spec["State"] in ("passed", "failed", "panicked", "timedout"):
            name = " ".join(filter(None, [*(spec["ContainerHierarchyTexts"] or []), spec["LeafNodeText"]]))
            message = " ".join(spec.get("Failure", {}).get("Message", "").split())
            results[name] = Result("passed" if spec["State"] == "passed" else "failed", message)
    return results


def current_results(names: Sequence[str], reports: Iterable[Path], exclusions: str) -> dict[str, Result]:
    """Return the result of each test in the last report that has it. `exclusions` is the text of excluded.txt."""
    found = {name: result for path in reports for name, result in read_report(path).items()}
    rules = [line.split("  =>  ") for line in exclusions.splitlines() if line and not line.startswith("#")]
    found |= {name: Result("excluded", reason) for name in names for part, reason in rules if part in name}
    return {name: found.get(name, Result("not run")) for name in names}


def summary(results: Mapping[str, Result]) -> str:
    """Return the failed and excluded tests, and a table with the counts of each group."""
    lines = [f"{state}: {name}\n    {message[:300]}" for name, (state, message) in results.items() if message]
    lines += ["", ROW.format("tests", *STATES)]
    for group, pattern in GROUPS.items():
        counts = Counter(result.state for name, result in results.items() if re.search(pattern, name))
        if counts:
            lines.append(ROW.format(group, *(counts[state] for state in STATES)))
    return "\n".join(lines)


def exactly(names: Iterable[str]) -> str:
    """Return a pattern for --focus that matches only these tests. Go needs no escape for a space."""
    return f"^{SUITE} (?:{'|'.join(map(re.escape, names))})$".replace("\\ ", " ")


def get(kubectl: Path, kubeconfig: Path, name: str) -> Any:
    """Return an object or a list of the cluster."""
    command = [kubectl, f"--kubeconfig={kubeconfig}", "get", name, "--output=json"]
    result = subprocess.run(command, capture_output=True, text=True, check=False)
    if result.returncode:
        sys.exit(f"cannot get {name} of the cluster: {result.stderr.strip()}")
    return json.loads(result.stdout)


def is_dual_stack(kubectl: Path, kubeconfig: Path) -> bool:
    """Return whether the cluster has Service subnets of both families. The dual-stack tests do not check that."""
    return len(get(kubectl, kubeconfig, "servicecidr/kubernetes")["spec"]["cidrs"]) == 2


class Ginkgo:
    """Runs e2e.test. Each run leaves a log and a report in the directory `reports`."""

    def __init__(self, programs: Path, kubectl: Path, kubeconfig: Path, reports: Path) -> None:
        self._programs, self._reports = programs, reports
        self._suite = [programs / "e2e.test", "--", f"--kubeconfig={kubeconfig}", f"--kubectl-path={kubectl}"]
        # Only the first process counts the nodes itself. The others would skip each test that needs two.
        untainted = [node for node in get(kubectl, kubeconfig, "nodes")["items"] if not node["spec"].get("taints")]
        self._suite.append(f"--num-nodes={len(untainted)}")

    def names(self) -> list[str]:
        """Return the names of the tests in all groups."""
        report = self._run("list", "listing the tests", ["--dry-run", r"--focus=\[Conformance\]|Netpol|IPv6DualStack"])
        return sorted(name for name in read_report(report) if any(re.search(each, name) for each in GROUPS.values()))

    def test(self, group: str, names: Sequence[str], processes: int) -> None:
        """Run these tests. ginkgo itself runs those with [Serial] one at a time."""
        options = [f"--procs={processes}", "--timeout=6h", "-v", f"--focus={exactly(names)}"]
        self._run(time.strftime("run-%Y%m%d-%H%M%S"), f"{group}: {len(names)} tests", options)

    def _run(self, stem: str, title: str, options: Sequence[str]) -> Path:
        log, report = self._reports / f"{stem}.log", self._reports / f"{stem}.json"
        output = ["--no-color", "--silence-skips", f"--output-dir={self._reports}", f"--json-report={report.name}"]
        command = [self._programs / "ginkgo", *output, *options, *self._suite, "--disable-log-dump"]
        print(f"{time.strftime('%H:%M:%S')}  {title} (log: {log})")
        with log.open("w") as file:
            # In a session of its own, ginkgo gets exactly one SIGINT. After a second one, it skips the cleanup.
            process = subprocess.Popen(command, stdout=file, stderr=file, start_new_session=True)
        try:
            while process.poll() is None:
                with suppress(subprocess.TimeoutExpired):
                    process.wait(PROGRESS_SECONDS)
                if "--dry-run" not in options:
                    marks = re.findall(r"^• (\[[A-Z]+\])?", log.read_text(errors="replace"), re.MULTILINE)
                    print(f"{time.strftime('%H:%M:%S')}  {title}, {len(marks)} done, {sum(map(bool, marks))} failed")
        except KeyboardInterrupt:
            print("Interrupted. Waiting for the running tests to clean up.")
            os.killpg(process.pid, signal.SIGINT)
            process.wait()
            raise
        if not report.exists() or (process.returncode and not read_report(report)):
            sys.exit(f"ginkgo ran no test (log: {log}):\n{log.read_text(errors='replace')[-2000:]}")
        return report


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="make conformance", description=__doc__)
    parser.add_argument("--focus", default="", help="regular expression for the names of the tests")
    parser.add_argument("--resume", action="store_true", help="keep earlier results, and skip the tests that passed")
    parser.add_argument("--processes", type=int, default=8, help="number of tests that run at the same time")
    parser.add_argument("programs", type=Path, help="directory with e2e.test and ginkgo")
    parser.add_argument("kubectl", type=Path)
    parser.add_argument("state", type=Path, help="directory with admin.conf")
    options = parser.parse_args()
    try:
        re.compile(options.focus)
    except re.error as error:
        parser.error(f"FOCUS is {options.focus}: {error} (expected a regular expression)")
    if options.processes < 1:
        parser.error(f"PROCESSES is {options.processes} (expected at least 1)")
    return options


def main() -> int:
    options = parse_arguments()
    reports = options.state / "conformance"
    if not options.resume:
        shutil.rmtree(reports, ignore_errors=True)
    reports.mkdir(exist_ok=True)
    kubeconfig = options.state / "admin.conf"
    ginkgo = Ginkgo(options.programs, options.kubectl, kubeconfig, reports)
    names = ginkgo.names()
    if not is_dual_stack(options.kubectl, kubeconfig):
        print("note: the cluster has one IP family, so the dual-stack tests do not apply")
        names = [name for name in names if DUAL_STACK not in name]
    selected = [name for name in names if re.search(options.focus, name)]
    if not selected:
        sys.exit(f"FOCUS is {options.focus} (expected a match in the name of one of the {len(names)} tests)")

    def results() -> dict[str, Result]:
        return current_results(names, sorted(reports.glob("run-*.json")), EXCLUDED.read_text())

    def remaining() -> list[str]:
        return [name for name, result in results().items() if name in selected and result[0] in ("failed", "not run")]

    with suppress(KeyboardInterrupt):
        for group, pattern in GROUPS.items():
            if tests := [name for name in remaining() if re.search(pattern, name)]:
                ginkgo.test(group, tests, 1 if "serial" in group else min(options.processes, len(tests)))
    print(summary(results()))
    if remaining():
        print("To repeat the tests that have not passed, add RESUME=yes.")
        return 1
    return 0


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    try:
        sys.exit(main())
    except KeyboardInterrupt:
        sys.exit(130)
