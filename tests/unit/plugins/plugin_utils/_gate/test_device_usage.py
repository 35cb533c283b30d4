# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Devices in the capacity table, on its page and in the audit."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.snapshot_fields import prune_object, snapshot_header
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.cli import command
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.training import GPU, gpu_node, running

NODES = [gpu_node("c1", 0, cpus=2), gpu_node("g1"), gpu_node("g2", healthy=7), gpu_node("small", 2)]
WEB = running("web", "c1", "ReplicaSet/web", gpus=0)
CHAT = running("chat", "g1", "ReplicaSet/chat", gpus=3)


@pytest.fixture
def gate(tmp_path, monkeypatch, capsys):
    monkeypatch.setenv("COLUMNS", "200")
    monkeypatch.chdir(tmp_path)

    def run(objects, *arguments, **header):
        documents = [*map(prune_object, objects), snapshot_header(["Node", "Pod"], "1.34.3", **header)]
        (tmp_path / "cluster.json").write_text("\n".join(map(json.dumps, documents)))
        command.run([*(arguments or ["--survive=1"]), "--snapshot", "cluster.json"])
        return capsys.readouterr().out

    return run


def test_a_requested_device_gets_a_column_and_each_kind_of_node_its_sums(gate):
    lines = gate([*NODES, WEB, CHAT]).splitlines()
    start = lines[0].index(GPU)

    assert ["-", "3 of 8", "0 of 7, 1 failed", "0 of 2"] == [line[start : start + 16].strip() for line in lines[1:5]]
    assert [
        "On 1 node without devices, pods request 50% of the CPU and 0% of the memory.",
        (
            f"On 2 nodes like g1, pods request 3 of 15 {GPU}, 0% of the CPU and 0% of the memory. "
            f"Free: 12 {GPU}, at most 7 on one node."
        ),
        f"On small, pods request 0 of 2 {GPU}, 0% of the CPU and 0% of the memory. Free: 2 {GPU}.",
    ] == [line for line in lines if line.startswith("On ")]


def test_idle_devices_get_no_column_and_do_not_dilute_the_other_nodes(gate):
    output = gate([*NODES, WEB])

    assert GPU not in output
    assert "On 1 node without devices, pods request 50% of the CPU" in output


def test_a_pending_pod_requests_devices_too(gate):
    assert GPU in gate([*NODES, running("large", "", "Job/large", gpus=16, phase="Pending")]).splitlines()[0]


def test_the_devices_of_a_cordoned_node_are_not_free(gate):
    cordoned = {**gpu_node("g2"), "spec": {"unschedulable": True}}
    (kind,) = json.loads(gate([gpu_node("g1"), cordoned, CHAT], "--survive=1", "-o", "json"))["capacity"]["kinds"]

    assert {GPU: {"requested": 3, "allocatable": 16, "failed": 0, "free": 5, "most_free": 5}} == kind["devices"]


@pytest.mark.parametrize(
    ("header", "origin"),
    [
        ({"context": "prod", "time": "2026-06-01T03:00:07+00:00"}, "prod, 2026-06-01 03:00 UTC"),
        ({}, "cluster.json, time unknown"),
    ],
)
def test_the_page_names_the_cluster_and_the_time(gate, header, origin):
    assert f'"origin":"{origin}"' in gate([*NODES, CHAT], "--survive=1", "-o", "html", **header)


@pytest.mark.parametrize("target", [[], ["node/g2"]])
def test_why_reports_a_failed_device(gate, target):
    assert f"it offers only 7 of its 8 {GPU}" in gate([*NODES, CHAT], "why", *target)
    assert "offers only" not in gate([gpu_node("g1"), gpu_node("g2"), CHAT], "why", *target)
