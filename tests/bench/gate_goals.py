# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The speed goals of the gate, measured as a user gets it: installed with pip, and one process per run."""

from __future__ import annotations

import json
import os
import shlex
import shutil
import statistics
import subprocess
import sys
from collections.abc import Sequence
from pathlib import Path

from ansible_collections.quorum.kube.plugins.plugin_utils._gate.releases.discovery.environments import (
    MAX_BUILDS_AT_ONCE,
)
from ansible_collections.quorum.kube.tests.bench.bench_validation import ROUNDS, files_of, ratio
from ansible_collections.quorum.kube.tests.bench.process_cost import Cost, cost_of
from ansible_collections.quorum.kube.tests.bench.progress import rounds, say
from ansible_collections.quorum.kube.tests.kubernetes.corpus import CORPUS

ROOT = Path(__file__).resolve().parents[2]
KOPS = Path(os.environ.get("QUORUM_KUBE_KOPS") or Path.home() / "go/pkg/mod/k8s.io/kops@v1.37.0")
BARE_PARSE = """
import contextlib, sys, yaml
for path in sys.argv[1:]:
    with open(path, "rb") as file, contextlib.suppress(yaml.YAMLError, UnicodeDecodeError):
        list(yaml.load_all(file, yaml.CSafeLoader))
"""
APPLICATIONS = 15
FLUX = """---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: %s}
spec: {interval: 1h, prune: true, path: %s, sourceRef: {kind: GitRepository, name: flux-system}}
"""
HELM_RELEASE = """---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: %s}
spec: {interval: 1h, chart: {spec: {chart: %s, sourceRef: {kind: GitRepository, name: flux-system}}}}
"""
PLAY = "[{hosts: localhost, gather_facts: false, tasks: [%s]}]"


def check_goals(scratch: Path) -> bool:
    """Print the ratios, and return whether all that were measured meet their goals."""
    os.sched_setaffinity(0, sorted(os.sched_getaffinity(0))[:2])
    say("installing kubectl-gate")
    subprocess.run([sys.executable, "-m", "venv", scratch], check=True)
    subprocess.run([scratch / "bin/pip", "install", "--quiet", "--disable-pip-version-check", ROOT], check=True)
    baseline = [scratch / "bin/python", "-c", "import yaml"]
    command = [scratch / "bin/kubectl-gate", "-f", ROOT / "examples/gate/release/web.yml"]
    pairs = [(_run(baseline).wall, _run(command, "gate: accepted").wall) for _round in range(5 * ROUNDS)]
    print("one manifest, against `import yaml`")
    good = _show("kubectl-gate, wall", pairs, 8.5)
    good &= _measure_repository(scratch)

    for file in KOPS.glob("tests/integration/update_cluster/*/data/*-addons-*_content"):
        if not file.name.endswith("bootstrap_content"):  # An index of the add-ons, not a manifest.
            directory = scratch / "add-ons" / file.parents[1].name
            directory.mkdir(parents=True, exist_ok=True)
            shutil.copyfile(file, directory / f"{file.name}.yaml")
    if (scratch / "add-ons").is_dir():
        good &= _measure_large(scratch, scratch / "add-ons", 2.7, 5)
    else:
        say(f"skipped: two goals for the add-ons, because {KOPS} has no manifests (set QUORUM_KUBE_KOPS)")
    if CORPUS.is_dir():  # Less text and more workloads, so that the start and the checks weigh more.
        _measure_large(scratch, CORPUS, None, None)
    return good


def _measure_repository(scratch: Path) -> bool:
    """Compare a repository of charts, overlays and Flux Kustomizations with its builds, one after another."""
    programs = subprocess.check_output([ROOT / "tests/assets/fetch", "helm", "kustomize"], text=True).splitlines()
    os.environ["PATH"] = os.pathsep.join([*programs, os.environ["PATH"]])
    builds = _write_repository(scratch / "repository")
    expected = f"{len(builds) + 1} releases: {len(builds) + 1} accepted"
    command = [scratch / "bin/kubectl-gate", "-R", "-f", scratch / "repository"]
    costs = [
        (_run(["sh", "-ec", ";".join(builds)]), _run(command, expected)) for _round in rounds("a repository", ROUNDS)
    ]
    print(f"a repository, against its {len(builds)} calls of helm and kustomize")
    good = _show("kubectl-gate, wall", [(alone.wall, gate.wall) for alone, gate in costs], 2.5)
    _show("kubectl-gate, CPU", [(alone.cpu, gate.cpu) for alone, gate in costs], None)
    # The gate and its builds run at the same time, and none of these processes is larger than the largest.
    megabytes = max(gate.mebibytes for _alone, gate in costs) * (1 + MAX_BUILDS_AT_ONCE) * 2**20 // 10**6
    status = "ok" if megabytes <= 500 else "TOO MUCH"
    print(f"    {'memory of all processes, at most':<38}{megabytes:6} MB  of 500 MB  {status}")
    return good and megabytes <= 500


def _write_repository(root: Path) -> list[str]:
    """Write the files, and return the commands that build the releases."""
    builds, declarations = [], []
    for name in (f"app-{number}" for number in range(APPLICATIONS)):
        base = shutil.copytree(ROOT / "examples/gate/release", root / "apps" / name / "base")
        (base / "kustomization.yaml").write_text(json.dumps({"resources": sorted(os.listdir(base))}))
        for stage in ("staging", "production"):
            (overlay := base.with_name(stage)).mkdir()
            (overlay / "kustomization.yaml").write_text(f"{{resources: [../base], namespace: {name}-{stage}}}")
            declarations.append(FLUX % (f"{name}-{stage}", overlay.relative_to(root)))
            builds.append(shlex.join(["kustomize", "build", str(overlay)]))
        subprocess.run(["helm", "create", name], cwd=base.parent, check=True, capture_output=True)
        declarations.append(HELM_RELEASE % (name, base.with_name(name).relative_to(root)))
        builds.append(shlex.join(["helm", "template", str(base.with_name(name))]))
    (root / "flux.yaml").write_text("".join(declarations))
    return builds


def _measure_large(scratch: Path, directory: Path, command_goal: float | None, playbook_goal: float | None) -> bool:
    files, command = files_of(directory), [scratch / "bin/kubectl-gate", "-R", "-f", directory]
    (scratch / "start.yml").write_text(PLAY % "{assert: {that: true}}")
    task = f"{{quorum.kube.manifest: {{src: '{directory}', state: gated}}, failed_when: false}}"
    (scratch / "task.yml").write_text(PLAY % task)
    playbook = ["ansible-playbook", "quorum.kube.gate", "-e", f"kube_gate_src={directory}"]
    brief, sarif, played, task = [], [], [], []
    for _round in rounds(directory.name, ROUNDS):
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
