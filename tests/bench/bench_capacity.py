# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""CPU time of `kubectl gate --survive 1`, against a check of one workload with the same cluster.

The clusters of `mixed_cluster` have spread constraints and anti-affinity. Each size runs with much and with little free
CPU, because a full cluster needs more simulations. The large cluster is that of `bench_why`.
"""

from __future__ import annotations

import json
import sys
import tempfile
from pathlib import Path

from ansible_collections.quorum.kube.tests.bench.bench_why import NODES, PLUGINS, best_of_two, write_snapshot
from ansible_collections.quorum.kube.tests.bench.mixed_cluster import MixedCluster

SIZES, CPUS_OF_A_NODE = (5, 10, 20, 50), (32, 14)
MOST_RATIO, LEAST_CHECKED = 10, 10
MOST_RATIO_OF_LARGE, LEAST_CHECKED_OF_LARGE = 5, 20
MANIFEST = Path(__file__).parents[2] / "examples/gate/anti-affinity.yml"


def compare(path: Path, size: int, most_ratio: int, least_checked: int) -> bool:
    """Print one line, and return whether the table is fast and complete enough."""
    gate = ("-m", f"{PLUGINS}.plugin_utils._gate.cli", f"--snapshot={path}", "--output=json")
    check, cost = best_of_two(*gate, "-f", MANIFEST), best_of_two(*gate, "--survive=1")
    table = json.loads(cost.output)["capacity"]
    losses, removals = (sum(row[key] != "not checked" for row in table["nodes"]) for key in ("survives", "can_go"))
    is_good = cost.cpu <= most_ratio * check.cpu and losses == size and removals >= min(size, least_checked)
    print(
        f"{size:3} nodes, {table['cpu_percent']}% of the CPU: {cost}  {cost.cpu / check.cpu:4.1f} of at most "
        f"{most_ratio} times the check; {removals} removals checked  {'ok' if is_good else 'NOT ENOUGH'}",
        flush=True,
    )
    return is_good


def main() -> int:
    results = []
    with tempfile.TemporaryDirectory() as directory:
        path = Path(directory, "cluster.json")
        for size in SIZES:
            for cpus in CPUS_OF_A_NODE:
                MixedCluster(size, seed=1, cpus=cpus).write_snapshot(path)
                results.append(compare(path, size, MOST_RATIO, LEAST_CHECKED))
        write_snapshot(path)
        results.append(compare(path, NODES, MOST_RATIO_OF_LARGE, LEAST_CHECKED_OF_LARGE))
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
