# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The CPU time of the gate through the command, the info modules and `manifest`, on clusters of `mixed_cluster`.

Each case is compared with a play that only pings, or with the command's check of the same release. In the latter
comparison, the time of an empty play is subtracted from a module's, because the command does not start Ansible.
`QUORUM_BENCH_NODES=5,50` selects sizes, `QUORUM_BENCH_CASES` cases by a regular expression, and `QUORUM_BENCH_SEED`
other workloads.
"""

from __future__ import annotations

import json
import os
import re
import sys
from collections.abc import Iterator
from contextlib import chdir
from functools import cache
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any, NamedTuple

import yaml
from ansible_collections.quorum.kube.tests.bench.large_cluster import node
from ansible_collections.quorum.kube.tests.bench.mixed_cluster import MixedCluster, deployment
from ansible_collections.quorum.kube.tests.bench.process_cost import Cost, cost_of

SIZES = [int(each) for each in os.environ.get("QUORUM_BENCH_NODES", "5,50,250,500").split(",")]
SELECTED = re.compile(os.environ.get("QUORUM_BENCH_CASES", ""))
SEED = int(os.environ.get("QUORUM_BENCH_SEED", "1"))
EMPTY, PING, CHECK, FEW, MANY = "an empty play", "ping", "check", "replicas: 300", "replicas: 30000"
MOST_RATIO = {
    ("affinity_info", 50): 1.8,
    ("schedule_info, each", 50): 1.8,
    ("schedule_info, sequence", 250): 4.2,
    ("manifest, gated", 250): 2.5,
    ("drain of all nodes", 250): 3,
    ("drain of all nodes", 500): 3,
    ("a rejected release", 5): 3,
    ("a rejected release", 50): 3,
    ("a rejected release", 250): 3.5,
    (MANY, 2): 16,
}
MOST_MEGABYTES = {("schedule_info, sequence", 250): 5, ("manifest, gated", 250): 5}
GATE = (sys.executable, "-m", "ansible_collections.quorum.kube.plugins.plugin_utils._gate.cli")
SNAPSHOT = "--snapshot=cluster.json"
RESULT = Path("result.json")


class Case(NamedTuple):
    """A command, the case with which it is compared, and its exit codes. A module has a `task`."""

    command: tuple[str, ...]
    base: str = ""
    codes: tuple[int, ...] = (0,)
    task: dict[str, Any] | None = None


def play(base: str, module: str, **options: Any) -> Case:
    return Case(("ansible-playbook", "play.yml"), base, task={module: options, "register": "result"})


def cases_of(size: int) -> dict[str, Case]:
    """Write the files of a cluster, and return its cases."""
    cluster = MixedCluster(size, SEED)
    cluster.write_snapshot(Path("cluster.json"))
    too_large = [deployment(f"large-{each}", 3, {"nodeSelector": {"disk": "ssd"}}, "30") for each in range(2)]
    Path("release.yml").write_text(yaml.safe_dump_all(cluster.release), encoding="utf-8")
    Path("large.yml").write_text(yaml.safe_dump_all(too_large), encoding="utf-8")
    Path("empty.yml").write_text("[{hosts: localhost, gather_facts: false}]", encoding="utf-8")
    pods = [each for each in cluster.objects if each["kind"] == "Pod" and each["spec"]["nodeName"] == "node-0"]
    usage = [{"pod": pod, "usage": {"memory": "300Mi"}} for pod in pods]
    check, drains = (*GATE, "-f", "release.yml", SNAPSHOT), [f"--drain=node-{each}" for each in range(size)]
    release = {"src": ["release.yml"]}
    on_cluster = {**release, "snapshot": ["cluster.json"]}
    return {
        EMPTY: Case(("ansible-playbook", "empty.yml")),
        PING: play("", "ansible.builtin.ping"),
        CHECK: Case(check),
        "affinity_info": play(PING, "quorum.kube.affinity_info", **release),
        "pod_qos_info": play(PING, "quorum.kube.pod_qos_info", **release),
        "eviction_info": play(PING, "quorum.kube.eviction_info", pods=usage, signal="memory.available"),
        "schedule_info, each": play(PING, "quorum.kube.schedule_info", **on_cluster),
        "schedule_info, sequence": play(PING, "quorum.kube.schedule_info", mode="sequence", **on_cluster),
        "manifest, gated": play(CHECK, "quorum.kube.manifest", state="gated", **on_cluster),
        "a rejected release": Case((*check, "-f", "large.yml"), CHECK, (1,)),
        "--survive 1": Case((*check, "--survive=1"), CHECK, (0, 1)),
        "drain of all nodes": Case(
            (*GATE, SNAPSHOT, *drains), CHECK, (0,) if size > 5 else (0, 1)
        ),  # A zone may have one node.
        "why, a Pending pod": Case((*GATE, "why", "deployment/pending", "-A", SNAPSHOT), CHECK, (1,)),
    }


def cases_of_two_nodes() -> dict[str, Case]:
    Path("cluster.json").write_text(json.dumps({"kind": "List", "items": [node(0), node(1)]}), encoding="utf-8")
    for count in (300, 30_000):
        Path(f"{count}.json").write_text(json.dumps(deployment("web", count, {}, "2")), encoding="utf-8")
    return {
        FEW: Case((*GATE, "-f", "300.json", SNAPSHOT), "", (1,)),
        MANY: Case((*GATE, "-f", "30000.json", SNAPSHOT), FEW, (1,)),
    }


def measure(case: Case, *further_tasks: dict[str, Any]) -> Cost:
    if case.task:
        tasks = [case.task, *further_tasks]
        Path("play.yml").write_text(
            json.dumps([{"hosts": "localhost", "gather_facts": False, "tasks": tasks}]), "utf-8"
        )
    cost = cost_of(case.command)
    if cost.code not in case.codes or "Traceback" in cost.errors:
        raise SystemExit(f"{' '.join(case.command[:8])}: exit code {cost.code}\n{cost.output[-2000:]}{cost.errors}")
    return cost


def megabytes(case: Case) -> float:
    """Return the size of a module's result, from a run of its own."""
    measure(case, {"ansible.builtin.copy": {"content": "{{ result | to_json }}", "dest": str(RESULT)}})
    return RESULT.stat().st_size / 1e6


def compare(size: int, cases: dict[str, Case]) -> Iterator[bool]:
    """Print a line for each case, and yield whether each bound holds. A short case counts with the best of two runs."""

    @cache
    def cost(name: str) -> Cost:
        first = measure(cases[name])
        return first if first.cpu > 3 else min(first, measure(cases[name]), key=lambda each: each.cpu)

    print(f"{size} nodes, seed {SEED}", flush=True)
    for name, case in cases.items():
        if not SELECTED.search(name):
            continue
        figures = []
        if case.base:
            seconds, unit = cost(name).cpu, f"times {case.base}"
            if case.task and case.base == CHECK:
                seconds, unit = seconds - cost(EMPTY).cpu, f"{unit}, without {EMPTY}"
            figures.append((seconds / cost(case.base).cpu, unit, MOST_RATIO.get((name, size))))
        if (name, size) in MOST_MEGABYTES:
            figures.append((megabytes(case), "MB", MOST_MEGABYTES[name, size]))
        line = f"  {name:<24}{cost(name)}"
        for value, unit, most in figures:
            line += f"  {value:.1f} {unit}"
            if most:
                line += f" (at most {most}: {'ok' if value <= most else 'TOO MUCH'})"
                yield value <= most
        print(line, flush=True)


def main() -> int:
    with TemporaryDirectory() as directory, chdir(directory):
        good = [each for size in SIZES for each in compare(size, cases_of(size))]
        good += compare(2, cases_of_two_nodes())
    return 0 if all(good) else 1


if __name__ == "__main__":
    sys.exit(main())
