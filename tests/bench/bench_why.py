# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Time and memory of `kubectl gate why` for 500 nodes and 15,000 pods, against only loading that snapshot.

Loading is what every use of the snapshot needs: starting Python, reading the file, and indexing its nodes and pods.
Each workload has a budget and a Service. One in 50 has a Pending pod, a killed pod, or a budget without slack.
The Pending pods compete for any room, so the search for moves runs until its limit.
"""

from __future__ import annotations

import json
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from ansible_collections.quorum.kube.plugins.module_utils._kube.api.snapshot_fields import prune_object, snapshot_header
from ansible_collections.quorum.kube.plugins.module_utils._kube_api.api_reader import KINDS
from ansible_collections.quorum.kube.tests.bench import large_cluster
from ansible_collections.quorum.kube.tests.bench.large_cluster import PODS_OF_A_WORKLOAD, Size
from ansible_collections.quorum.kube.tests.bench.process_cost import Cost, cost_of

NODES, PODS = 500, 15_000
MOST_RATIO, MOST_MIB = 5, 1024
PLUGINS = "ansible_collections.quorum.kube.plugins"
LOAD = f"""
import gc, os, sys
gc.set_threshold(2_000_000)
from {PLUGINS}.module_utils._input.manifests import load_interned
from {PLUGINS}.module_utils._kube.api.versions import parse_feature_gates
from {PLUGINS}.module_utils._kube.scheduling.cluster.loader import load_cluster
from {PLUGINS}.module_utils._kube.scheduling.cluster.snapshot import Snapshot
snapshot = Snapshot(document.value for document in load_interned(sys.argv[1:]).documents)
load_cluster(snapshot, parse_feature_gates(None, None))
os._exit(0)
"""


def objects() -> Iterator[dict[str, Any]]:
    yield from map(large_cluster.node, range(NODES))
    for item in large_cluster.around(Size(PODS // large_cluster.PODS_OF_A_NODE)):
        if item["kind"] == "PodDisruptionBudget" and int(item["metadata"]["name"].partition("-")[2]) % 50 == 3:
            item["spec"]["maxUnavailable"] = 0
        if item["kind"] not in ("ConfigMap", "Secret"):
            yield item
    for number in range(PODS):
        pod, (workload, index) = large_cluster.pod(number, Size(NODES)), divmod(number, PODS_OF_A_WORKLOAD)
        name = {key: pod["metadata"][key] for key in ("name", "namespace")}
        del pod["spec"]["volumes"][0]  # An emptyDir would spare the search for moves.
        if index == 0:
            yield deployment(pod)
        if (workload % 50, index) == (1, workload // 50 % PODS_OF_A_WORKLOAD):  # so that no node stays empty
            pod["spec"].update(nodeName="", containers=[{"name": "main", "resources": {"requests": {"cpu": "9"}}}])
            pod["status"] = {"phase": "Pending"}
        elif (workload % 50, index) == (2, 0):
            pod["status"]["containerStatuses"][0]["lastState"] = {
                "terminated": {"reason": "OOMKilled", "exitCode": 137}
            }
        yield pod
        yield {"kind": "PodMetrics", "metadata": name, "containers": [{"usage": {"memory": f"{100 + number % 400}Mi"}}]}


def deployment(pod: dict[str, Any]) -> dict[str, Any]:
    labels = {"app.kubernetes.io/name": pod["metadata"]["labels"]["app.kubernetes.io/name"]}
    template = {"metadata": {"labels": labels}, "spec": {**pod["spec"], "nodeName": None}}
    spec = {"replicas": PODS_OF_A_WORKLOAD, "selector": {"matchLabels": labels}, "template": template}
    metadata = {"name": labels["app.kubernetes.io/name"], "namespace": pod["metadata"]["namespace"]}
    return {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": metadata, "spec": spec}


def write_snapshot(path: Path) -> None:
    by_kind: dict[str, list[dict[str, Any]]] = {}
    for item in objects():
        by_kind.setdefault(item["kind"], []).append(prune_object(item))
    pages = [
        {"kind": f"{kind}List", "items": items[start : start + 500]}
        for kind, items in by_kind.items()
        for start in range(0, len(items), 500)
    ]
    header = snapshot_header([kind for _version, kind in KINDS], "")
    path.write_text("".join(json.dumps(page, separators=(",", ":")) + "\n" for page in (*pages, header)))


def best_of_two(*arguments: str | Path) -> Cost:
    costs = [cost_of([sys.executable, *map(str, arguments)]) for _run in range(2)]
    if costs[0].errors:
        raise SystemExit(costs[0].errors)
    return min(costs, key=lambda cost: cost.cpu)


def main() -> int:
    with tempfile.TemporaryDirectory() as directory:
        path = Path(directory, "cluster.json")
        write_snapshot(path)
        load = best_of_two("-c", LOAD, path)
        print(f"{NODES} nodes and {PODS} pods\n{'load':<24}{load}", flush=True)
        good = []
        for target in ([], ["deployment/app-1", "-A"], ["deployment/app-4", "-A"], ["node/node-1"]):
            cost = best_of_two("-m", f"{PLUGINS}.plugin_utils._gate.cli", "why", *target, f"--snapshot={path}")
            good.append(cost.cpu <= MOST_RATIO * load.cpu and cost.mebibytes <= MOST_MIB)
            if target[:1] == ["deployment/app-1"] and "Pending; " not in cost.output:
                raise SystemExit(f"the Pending pod needs no plan:\n{cost.output}")
            verdict = (
                f"{cost.cpu / load.cpu:.1f} of at most {MOST_RATIO} times the load  {'ok' if good[-1] else 'TOO MUCH'}"
            )
            print(f"{' '.join(['why', *target[:1]]):<24}{cost}  {verdict}", flush=True)
    return 0 if all(good) else 1


if __name__ == "__main__":
    sys.exit(main())
