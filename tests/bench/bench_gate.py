# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the whole gate costs beside a bare parse of the same files with PyYAML's C loader, and how much memory it takes.

The goals of `gate_goals` come first.

The whole gate is loading, validity, classes, relations, the policy without rules, and the text report. CPU time of
one process, parse and gate in turns; the ratio is the median of those of each round. The same against nodes, with every
replica placed in turn, runs once and is not bounded, since it grows with the nodes. Inputs: the real manifests that
QUORUM_KUBE_CORPUS names, where there are any, and a thousand generated pods in as many files.

Then the gate and other tools in a process each, which starts with nothing in memory: CPU time, largest resident size,
and how many times that of the tool the gate needs. None of them asks a cluster. A tool that is not in PATH is skipped
with the reason.
"""

from __future__ import annotations

import gc
import resource
import sys
import tempfile
from collections.abc import Mapping, Sequence
from datetime import date
from pathlib import Path
from typing import Any

from ansible_collections.quorum.kube.plugins.plugin_utils._gate.checks.checks import run_checks
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.reports import text
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.request.options import GATE_ARGUMENT_SPEC, GateOptions
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.request.request import read_request
from ansible_collections.quorum.kube.tests.bench.bench_validation import (
    ROUNDS,
    cpu_seconds,
    files_of,
    generate,
    parse,
    ratio,
)
from ansible_collections.quorum.kube.tests.bench.gate_goals import BARE_PARSE, check_goals
from ansible_collections.quorum.kube.tests.bench.other_tools import LeftOut, Tool, tools
from ansible_collections.quorum.kube.tests.bench.process_cost import Cost, cost_of
from ansible_collections.quorum.kube.tests.bench.progress import rounds, say
from ansible_collections.quorum.kube.tests.kubernetes.corpus import CORPUS

COMMAND = "ansible_collections.quorum.kube.plugins.plugin_utils._gate.cli"
NODES = 20
MOST_MEMORY_MIB = 500
# The random pods have thousands of findings, so the gate uses all its trials of fixes, and each repeats the checks.
GENERATED_PODS_LIMIT, REAL_MANIFESTS_LIMIT = 70.0, 4.5
TODAY = date(2026, 1, 1)
DEFAULTS = {name: option.get("default") for name, option in GATE_ARGUMENT_SPEC.items()}


def gate(directory: Path, **more: Any) -> dict[str, Any]:
    """Run the checks, render the text report, and return the serialized result."""
    thresholds = gc.get_threshold()
    gc.set_threshold(2_000_000)  # as in kubectl-gate and in the action
    try:
        result = run_checks(read_request(GateOptions.from_params({**DEFAULTS, "src": [str(directory)], **more})), TODAY)
        text.render(result)
        return result.as_dict()
    finally:
        gc.set_threshold(*thresholds)


def nodes() -> list[dict[str, Any]]:
    amounts = {"cpu": "64", "memory": "256Gi", "pods": "110", "ephemeral-storage": "1Ti"}
    return [
        {
            "apiVersion": "v1",
            "kind": "Node",
            "metadata": {"name": f"node-{number}", "labels": {"kubernetes.io/hostname": f"node-{number}"}},
            "status": {"allocatable": amounts, "capacity": amounts},
        }
        for number in range(NODES)
    ]


def measure(name: str, directory: Path, bound: float) -> bool:
    """Print the ratios for a directory, and return whether the gate is within its bound."""
    cluster = nodes()
    result = gate(directory)
    parsed, checked = [], []
    for _round in rounds(name, ROUNDS):
        parsed.append(cpu_seconds(lambda: parse(directory)))
        checked.append(cpu_seconds(lambda: gate(directory)))
    say(f"{name}: against {NODES} nodes")
    placed = cpu_seconds(lambda: gate(directory, cluster_objects=cluster))
    base, found = sorted(parsed)[len(parsed) // 2], len(result["findings"])
    print(f"{name}: {len(files_of(directory))} files, {len(result['objects'])} objects checked, {found} findings")
    print(f"    bare parse             {base:5.2f} s of CPU")
    good = ratio(checked, parsed) <= bound
    print(
        f"    whole gate             {ratio(checked, parsed):5.2f} x  of {bound:.1f} x  {'ok' if good else 'TOO LONG'}"
    )
    print(f"    against {NODES} nodes       {placed / base:5.2f} x")
    return good


def compare(name: str, directory: Path, others: Mapping[str, Tool | LeftOut]) -> None:
    """Prints what the gate, a bare parse and each of the others cost with the same files."""
    files = files_of(directory)
    print(f"{name}, a process each:")
    whole = typical([sys.executable, "-m", COMMAND, "-R", "-f", str(directory), "-v"])
    print(f"    whole gate             {format_cost(whole)}")
    parsed = typical([sys.executable, "-c", BARE_PARSE, *map(str, files)])
    print(f"    bare parse             {format_cost(parsed)}  gate {beside(whole, parsed)}")
    for title, tool in others.items():
        if isinstance(tool, LeftOut):
            continue
        say(f"running {title}")
        given = tool.readable(files)
        cost = typical(tool.command(given))
        print(f"    {tool.name:<22} {format_cost(cost)}  gate {beside(whole, cost)}")
        fewer = f"; with the {len(given)} of {len(files)} files that do not stop it" if len(given) < len(files) else ""
        print(f"        {tool.note}{fewer}")


def typical(command: Sequence[str]) -> Cost:
    """The cost of the round in the middle, by CPU time."""
    costs = sorted((cost_of(command) for dummy in range(ROUNDS)), key=lambda cost: cost.cpu)
    return costs[len(costs) // 2]


def format_cost(cost: Cost) -> str:
    return f"{cost.cpu:6.2f} s of CPU {cost.mebibytes:5} MiB"


def beside(whole: Cost, other: Cost) -> str:
    return f"{whole.cpu / other.cpu:5.2f} x the time, {whole.mebibytes / other.mebibytes:4.2f} x the memory"


def main() -> int:
    with tempfile.TemporaryDirectory(prefix="quorum-kube-bench-") as directory:
        good = check_goals(Path(directory))
    with tempfile.TemporaryDirectory(prefix="quorum-kube-bench-") as directory:
        generate(Path(directory))
        directories = {"generated pods": Path(directory)}
        good = measure("generated pods", Path(directory), GENERATED_PODS_LIMIT) and good
        if CORPUS.is_dir():
            directories["real manifests"] = CORPUS
            good = measure("real manifests", CORPUS, REAL_MANIFESTS_LIMIT) and good
        else:
            print(f"real manifests: left out, {CORPUS} is no directory (QUORUM_KUBE_CORPUS names another)")
        used = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss // 1024
        small = used <= MOST_MEMORY_MIB
        print(f"memory at most           {used} MiB of {MOST_MEMORY_MIB} MiB  {'ok' if small else 'TOO MUCH'}")
        with tools() as others:
            for title, tool in others.items():
                if isinstance(tool, LeftOut):
                    say(f"skipped: the comparison with {title}, because {tool}")
            for name, each in directories.items():
                compare(name, each, others)
    return 0 if good and small else 1


if __name__ == "__main__":
    sys.exit(main())
