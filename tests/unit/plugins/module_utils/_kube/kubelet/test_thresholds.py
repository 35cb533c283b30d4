# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Eviction thresholds, and admission under node pressure."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.versions import (
    default_feature_gates,
    parse_feature_gates,
)
from ansible_collections.quorum.kube.plugins.module_utils._kube.kubelet.admission import rejection_message
from ansible_collections.quorum.kube.plugins.module_utils._kube.kubelet.eviction import SIGNALS, DiskLayout, RunningPod
from ansible_collections.quorum.kube.plugins.module_utils._kube.kubelet.thresholds import (
    observation_from_summary,
    parse_observation,
    parse_threshold,
)
from ansible_collections.quorum.kube.plugins.module_utils._kube.results.eviction import NodePods

NEWEST = default_feature_gates()
GIB, MIB = 2**30, 2**20

SUMMARY = {
    "node": {
        "memory": {"availableBytes": 3 * GIB, "workingSetBytes": 5 * GIB},
        "systemContainers": [
            {"name": "kubelet", "memory": {"availableBytes": 1, "workingSetBytes": 1}},
            {"name": "pods", "memory": {"availableBytes": 2 * GIB, "workingSetBytes": 4 * GIB}},
        ],
        "fs": {"availableBytes": 10 * GIB, "capacityBytes": 40 * GIB, "inodesFree": 1000, "inodes": 4096},
        "runtime": {"imageFs": {"availableBytes": 5 * GIB, "capacityBytes": 20 * GIB}},
        "rlimit": {"maxpid": 32768, "curproc": 768},
    }
}


@pytest.mark.parametrize(
    ("signal", "expected"),
    [
        ("memory.available", ("3Gi", "8Gi")),
        ("allocatableMemory.available", ("2Gi", "6Gi")),
        ("nodefs.available", ("10Gi", "40Gi")),
        ("nodefs.inodesFree", ("1k", "4096")),
        ("imagefs.available", ("5Gi", "20Gi")),
        ("imagefs.inodesFree", None),
        ("containerfs.available", None),
        ("containerfs.inodesFree", None),
        ("pid.available", ("32k", "32768")),
    ],
)
def test_signals_are_observed_in_the_summary(signal, expected):
    found = observation_from_summary(SUMMARY, signal)

    assert expected == (found and tuple(amount.canonical() for amount in found))
    assert signal in SIGNALS


@pytest.mark.parametrize("summary", [None, {}, {"node": []}, {"node": {"memory": {"availableBytes": "3Gi"}}}])
def test_an_empty_summary_has_no_observation(summary):
    assert [None] * len(SIGNALS) == [observation_from_summary(summary, signal) for signal in SIGNALS]


@pytest.mark.parametrize(
    ("text", "observed", "expected"),
    [
        ("100Mi", {"available": "90Mi"}, {"quantity": "100Mi", "available": "90Mi", "met": True}),
        ("100Mi", {"available": "100Mi"}, {"quantity": "100Mi", "available": "100Mi", "met": False}),
        ("0.5Gi", {"available": "1Gi"}, {"quantity": "512Mi", "available": "1Gi", "met": False}),
        (
            "10%",
            {"available": "3Gi", "capacity": "40Gi"},
            {"quantity": "4294967360", "available": "3Gi", "met": True},
        ),
        ("50%", {"available": "3Gi", "capacity": "8Gi"}, {"quantity": "4Gi", "available": "3Gi", "met": True}),
    ],
)
def test_a_threshold_is_a_quantity_or_a_percentage_of_32_bits(text, observed, expected):
    problems = []
    found = parse_threshold(text, parse_observation(observed, problems), problems)

    assert [] == problems
    assert expected == found.as_dict()


@pytest.mark.parametrize(
    ("text", "observed", "places"),
    [
        ("lots", {"available": "1Gi"}, ["threshold"]),
        ("-1%", {"available": "1Gi", "capacity": "2Gi"}, ["threshold"]),
        ("x%", {"available": "1Gi", "capacity": "2Gi"}, ["threshold"]),
        ("nan%", {"available": "1Gi", "capacity": "2Gi"}, ["threshold"]),
        ("1e99%", {"available": "1Gi", "capacity": "2Gi"}, ["threshold"]),
        ("10%", {"available": "1Gi"}, ["observed.capacity"]),
        ("10%", None, ["threshold"]),
        ("100Mi", {"available": "x", "capacity": "y"}, ["observed.available", "observed.capacity", "threshold"]),
    ],
)
def test_problems_are_named(text, observed, places):
    problems = []

    assert None is parse_threshold(text, parse_observation(observed, problems), problems)
    assert places == [problem.place for problem in problems]


def test_huge_pages_are_not_available_memory():
    without = observation_from_summary(SUMMARY, "memory.available").without_hugepages(2 * GIB)
    with_none_left = observation_from_summary(SUMMARY, "memory.available").without_hugepages(4 * GIB)

    assert ("1Gi", "6Gi") == tuple(amount.canonical() for amount in without)
    assert "0" == with_none_left.available.canonical()


def test_the_threshold_appears_in_the_message():
    node = NodePods(NEWEST)
    node.add_with_usage([{"pod": {"metadata": {"name": "web"}, "spec": {"containers": [{"name": "a"}]}}}])
    threshold = parse_threshold("100Mi", parse_observation({"available": "90Mi"}, []), [])

    result = node.predict("memory.available", [], DiskLayout(), None, threshold).as_dict()

    assert ["The node was low on resource: memory. Threshold quantity: 100Mi, available: 90Mi. "] == [
        entry["message"] for entry in result["order"]
    ]
    assert {"quantity": "100Mi", "available": "90Mi", "met": True} == result["threshold"]


def candidate(priority=None, annotations=None, tolerations=()):
    return RunningPod(
        "default", "p", {"priority": priority, "tolerations": list(tolerations)}, {"annotations": annotations}, None
    )


MEMORY = {"key": "node.kubernetes.io/memory-pressure", "operator": "Exists", "effect": "NoSchedule"}
REJECTED = "The node had condition: [MemoryPressure]. "


@pytest.mark.parametrize(
    ("pod", "qos", "conditions", "expected"),
    [
        pytest.param(candidate(), "BestEffort", [], "", id="no pressure"),
        pytest.param(candidate(), "BestEffort", ["MemoryPressure"], REJECTED, id="requests nothing"),
        pytest.param(candidate(), "Burstable", ["MemoryPressure"], "", id="requests something"),
        pytest.param(candidate(), "Guaranteed", ["MemoryPressure"], "", id="requests all of it"),
        pytest.param(candidate(tolerations=[MEMORY]), "BestEffort", ["MemoryPressure"], "", id="tolerates it"),
        pytest.param(
            candidate(tolerations=[{"operator": "Exists"}]),
            "BestEffort",
            ["MemoryPressure"],
            "",
            id="tolerates everything",
        ),
        pytest.param(
            candidate(tolerations=[{**MEMORY, "effect": "NoExecute"}]),
            "BestEffort",
            ["MemoryPressure"],
            REJECTED,
            id="another effect is not tolerated",
        ),
        pytest.param(
            candidate(tolerations=[MEMORY]),
            "Guaranteed",
            ["DiskPressure"],
            "The node had condition: [DiskPressure]. ",
            id="disk pressure rejects all classes",
        ),
        pytest.param(
            candidate(),
            "Guaranteed",
            ["MemoryPressure", "PIDPressure"],
            "The node had condition: [MemoryPressure PIDPressure]. ",
            id="two conditions reject all classes",
        ),
        pytest.param(candidate(2_000_000_000), "BestEffort", ["DiskPressure"], "", id="critical pods are admitted"),
        pytest.param(
            candidate(annotations={"kubernetes.io/config.source": "file"}),
            "BestEffort",
            ["DiskPressure"],
            "",
            id="static pods are admitted",
        ),
    ],
)
def test_admission_under_pressure(pod, qos, conditions, expected):
    assert expected == rejection_message(pod._replace(qos_class=qos), conditions, NEWEST)


def test_admission_is_returned_for_every_pod():
    node = NodePods(parse_feature_gates("1.30", None))
    pods = [
        {"metadata": {"name": "a"}, "spec": {"containers": [{"name": "c"}]}},
        {
            "metadata": {"name": "b"},
            "spec": {"containers": [{"name": "c", "resources": {"requests": {"cpu": "1"}}}]},
        },
    ]
    node.add_with_usage([{"pod": pod} for pod in pods])

    assert [
        {"namespace": "default", "name": "a", "admitted": False, "message": REJECTED},
        {"namespace": "default", "name": "b", "admitted": True, "message": ""},
    ] == node.predict(None, [], DiskLayout(), None, conditions=["MemoryPressure"]).as_dict()["admission"]
    with pytest.raises(InputError) as raised:
        node.predict(None, [], DiskLayout(), None, conditions=["Ready"]).as_dict()
    assert ["conditions[0]"] == [problem.place for problem in raised.value.problems]
