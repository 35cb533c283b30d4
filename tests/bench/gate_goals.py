# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The three speed goals of the gate, measured as a user gets it: installed with pip, and one process per run."""

from __future__ import annotations

import os
import shutil
import statistics
import subprocess
import sys
from collections.abc import Sequence
from pathlib import Path

from ansible_collections.quorum.kube.tests.bench.bench_validation import ROUNDS, files_of, ratio
from ansible_collections.quorum.kube.tests.bench.process_cost import Cost, cost_of
from ansible_collections.quorum.kube.tests.kubernetes.corpus import CORPUS

ROOT = Path(__file__).resolve().parents[2]
KOPS = Path(os.environ.get("QUORUM_KUBE_KOPS") or Path.home() / "go/pkg/mod/k8s.io/kops@v1.37.0")
BARE_PARSE = """
import contextlib, sys, yaml
for path in sys.argv[1:]:
    with open(path, "rb") as file, contextlib.suppress(yaml.YAMLError, UnicodeDecodeError):
        list(yaml.load_all(file, yaml.CSafeLoader))
"""
PLAY = "[{hosts: localhost, gather_facts: false, tasks: [%s]}]"


def check_goals(scratch: Path) -> bool:
    """Print the ratios, and return whether all that were measured meet their goals."""
    os.sched_setaffinity(0, sorted(os.sched_getaffinity(0))[:2])
    subprocess.run([sys.executable, "-m", "venv", scratch], check=True)
    subprocess.run([scratch / "bin/pip", "install", "--quiet", "--disable-pip-version-check", ROOT], check=True)
    baseline = [scratch / "bin/python", "-c", "import yaml"]
    command = [scratch / "bin/kubectl-gate", "-f", ROOT / "examples/gate/release/web.yml"]
    pairs = [(_run(baseline).wall, _run(command, "gate: accepted").wall) for _round in range(5 * ROUNDS)]
    print("one manifest, against `import yaml`")
    good = _show("kubectl-gate, wall", pairs, 6)

    for file in KOPS.glob("tests/integration/update_cluster/*/data/*-addons-*_content"):
        if not file.name.endswith("bootstrap_content"):  # An index of the add-ons, not a manifest.
            directory = scratch / "add-ons" / file.parents[1].name
            directory.mkdir(parents=True, exist_ok=True)
            shutil.copyfile(file, directory / f"{file.name}.yaml")
    if (scratch / "add-ons").is_dir():
        good &= _measure_large(scratch, scratch / "add-ons", 1.2, 2)
    else:
        print(f"add-ons: two goals are NOT MEASURED, because {KOPS} has no manifests (set QUORUM_KUBE_KOPS)")
    if CORPUS.is_dir():  # Less text and more workloads, so that the start and the checks weigh more.
        _measure_large(scratch, CORPUS, None, None)
    return good


def _measure_large(scratch: Path, directory: Path, command_goal: float | None, playbook_goal: float | None) -> bool:
    files, command = files_of(directory), [scratch / "bin/kubectl-gate", "-R", "-f", directory]
    (scratch / "start.yml").write_text(PLAY % "{assert: {that: true}}")
    (scratch / "task.yml").write_text(PLAY % f"{{quorum.kube.manifest: {{src: '{directory}'}}, failed_when: false}}")
    playbook = ["ansible-playbook", "quorum.kube.gate", "-e", f"kube_gate_src={directory}"]
    brief, sarif, played, task = [], [], [], []
    for _round in range(ROUNDS):
        parse = _run([scratch / "bin/python", "-c", BARE_PARSE, *files])
        brief.append((parse.wall, _run(command, "pod templates").wall))
        sarif.append((parse.wall, _run([*command, "-o", "sarif"], '"results"').wall))
        start = _run(["ansible-playbook", scratch / "start.yml"]).cpu
        played.append((parse.cpu, _run(playbook, "pod templates").cpu - start))
        task.append((parse.cpu, _run(["ansible-playbook", scratch / "task.yml"], "pod templates").cpu - start))
    megabytes = sum(file.stat().st_size for file in files) / 1e6
    print(f"{directory.name}: {len(files)} files, {megabytes:.1f} MB, on two cores, against a bare parse")
    rows = [
        _show("kubectl-gate, wall", brief, command_goal),
        _show("  with -o sarif", sarif, None),
        _show("playbook without Ansible's start, CPU", played, playbook_goal),
        _show("  a task with all return values", task, None),
    ]
    return all(rows)


def _run(command: Sequence[object], expected: str = "") -> Cost:
    """Fail unless the command did its work: a crash is fast, too."""
    cost = cost_of(list(map(str, command)), {"PYTHONPATH": ""})
    assert expected in cost.output if expected else cost.code == 0, cost.output + cost.errors
    return cost


def _show(title: str, pairs: list[tuple[float, float]], goal: float | None) -> bool:
    base, measured = map(list, zip(*pairs, strict=True))
    found = ratio(measured, base)
    good = goal is None or found <= goal
    limit = f"  of {goal:.1f} x  {'ok' if good else 'TOO LONG'}" if goal else ""
    print(f"    {title:<38}{statistics.median(measured):6.2f} s {found:5.2f} x{limit}", flush=True)
    return good
