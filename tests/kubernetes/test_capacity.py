# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Give back the nodes that the capacity table names, lose another one, and watch the real scheduler and controllers."""

from __future__ import annotations

import json
import random
import shlex
from collections.abc import Iterator
from typing import Any

import pytest
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.cli import command
from ansible_collections.quorum.kube.tests.kubernetes.binaries import Binaries
from ansible_collections.quorum.kube.tests.kubernetes.client import object_path
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import ControlPlane, must
from ansible_collections.quorum.kube.tests.kubernetes.crowded import (
    HOSTNAME,
    MERGE,
    REQUIRED,
    ZONE,
    Cluster,
    ready_pods,
    running_plane,
    wait_for,
)
from ansible_collections.quorum.kube.tests.kubernetes.test_plans import paste

PODS_PER_CLUSTER = 500
"""`--pods` divided by this is the number of clusters: 20 in `make fidelity`."""


@pytest.fixture(scope="module")
def plane(binaries: Binaries) -> Iterator[ControlPlane]:
    with running_plane(binaries) as running:
        yield running


def fill(cluster: Cluster, rng: random.Random) -> None:
    """Request a third of eight nodes, with the rules that people use."""
    for number in range(8):
        cluster.add_node(
            f"n{number}", rng.choice((3, 4)), **{ZONE: "ab"[number % 2], "disk": "ssd" if number < 3 else "hdd"}
        )
    for number in range(8):
        app = "w" * (number + 1)
        selector = {"matchLabels": {"app": app}}
        spread = {"maxSkew": 1, "topologyKey": ZONE, "whenUnsatisfiable": "DoNotSchedule", "labelSelector": selector}
        rules: tuple[dict[str, Any], ...] = (
            {},
            {"affinity": {"podAntiAffinity": {REQUIRED: [{"topologyKey": HOSTNAME, "labelSelector": selector}]}}},
            {"topologySpreadConstraints": [spread]},
            {"nodeSelector": {"disk": "ssd"}},
        )
        kind = rng.choice(("Deployment", "Deployment", "StatefulSet"))
        cluster.add_workload(app, rng.randint(1, 4), rng.choice((200, 400, 700)), kind, **rules[number % len(rules)])
        if rng.random() < 0.3:
            cluster.create("policy/v1", "PodDisruptionBudget", app, spec={"maxUnavailable": 1, "selector": selector})
    cluster.add_workload("agent", 0, 100, "DaemonSet")


def capacity(capsys: pytest.CaptureFixture[str], *arguments: str) -> Any:
    code = command.run([*arguments, "-o", "json"])
    output, errors = capsys.readouterr()

    assert 0 == code, errors + output

    return json.loads(output)["capacity"]


def lose(cluster: Cluster, name: str) -> None:
    """Let the node stop responding, and release its pods. test_pasts.py compares the time before that."""
    path, status = f"/api/v1/nodes/{name}", {"conditions": [{"type": "Ready", "status": "Unknown"}]}
    must(cluster.client.request("PATCH", f"{path}/status", {"status": status}, MERGE))
    wait_for(lambda: "unreachable" in str(cluster.client.request("GET", path).body["spec"]), "the taint")
    delete_pods(cluster, [name])


def delete_pods(cluster: Cluster, nodes: list[str]) -> None:
    for pod in cluster.pods():
        if pod["spec"].get("nodeName") in nodes:
            cluster.client.request("DELETE", object_path(pod), {"gracePeriodSeconds": 0})


def running(cluster: Cluster) -> dict[str, int]:
    """Return the number of ready pods of each workload, without the DaemonSet."""
    return {app: count for app, count in ready_pods(cluster.settle(1.5)).items() if app != "agent"}


def test_the_named_nodes_can_go_and_another_one_can_fail(
    plane: ControlPlane, capsys: pytest.CaptureFixture[str], seed: int, count: int
) -> None:
    flags = [f"--kubeconfig={plane.kubeconfig}", "--survive=1"]
    for own_seed in range(seed, seed + max(2, count // PODS_PER_CLUSTER)):
        with Cluster(plane) as cluster:
            fill(cluster, random.Random(own_seed))
            before, table = running(cluster), capacity(capsys, *flags)
            names = table["removable"]
            predicted = capacity(capsys, *shlex.split(table["command"])[2:])

            drain = f"kubectl --kubeconfig={plane.kubeconfig} drain --ignore-daemonsets --timeout=10m"
            assert "" == paste(cluster, [f"{drain} {name} 2>&1 &&" for name in names] + ["true"]), own_seed
            for name in names:
                must(cluster.client.request("DELETE", f"/api/v1/nodes/{name}"))
            delete_pods(cluster, names)
            assert before == running(cluster), own_seed

            rows = capacity(capsys, *flags)["nodes"]
            assert [row["name"] for row in predicted["nodes"]] == [row["name"] for row in rows], own_seed
            safe = [row for row in rows if row["survives"] == "yes" and not row["tight"]]
            lose(cluster, max(safe, key=lambda row: row["cpu_percent"])["name"])
            assert before == running(cluster), own_seed
            with capsys.disabled():
                print(f"seed {own_seed}: without {names}, {len(safe)} of {len(rows)} nodes can fail")
