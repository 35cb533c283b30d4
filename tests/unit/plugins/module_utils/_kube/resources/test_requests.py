# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.versions import parse_feature_gates
from ansible_collections.quorum.kube.plugins.module_utils._kube.resources.defaulting import default_pod_spec
from ansible_collections.quorum.kube.plugins.module_utils._kube.resources.requests import (
    effective_requests,
    pod_limits,
    pod_requests,
)
from ansible_collections.quorum.kube.tests.unit.plugins.module_utils._kube.pods import (
    amounts,
    container,
    resource_lists,
    sidecar,
    specs,
)
from hypothesis import given

GATES = {version: parse_feature_gates(version, None) for version in ("1.28", "1.32", "1.33", "1.36", "1.37")}
NEWEST = parse_feature_gates(None, None)

TOTALS = [
    ("one container", {"containers": [container(requests="1/1Gi")]}, (1000, 2**30)),
    ("containers add up", {"containers": [container("a", "1/1Gi"), container("b", "250m/-")]}, (1250, 2**30)),
    (
        "A.4: a sidecar before an init container adds to it",
        {
            "containers": [container("a", "1500m/1Gi"), container("b", "250m/-")],
            "initContainers": [sidecar("s", "500m/-"), container("i", "2/3Gi")],
        },
        (2500, 3 * 2**30),
    ),
    (
        "a sidecar after an init container does not",
        {
            "containers": [container("a", "1500m/1Gi"), container("b", "250m/-")],
            "initContainers": [container("i", "2/3Gi"), sidecar("s", "500m/-")],
        },
        (2250, 3 * 2**30),
    ),
    (
        "the highest moment of the start counts for each resource",
        {"containers": [container("a", "1/1Gi")], "initContainers": [container("i", "3/-"), container("j", "-/4Gi")]},
        (3000, 4 * 2**30),
    ),
    (
        "overhead comes on top",
        {"containers": [container("a", "1/1Gi")], "overhead": amounts("250m/120Mi")},
        (1250, 2**30 + 120 * 2**20),
    ),
    (
        "the pod level replaces the containers and overhead is added to it",
        {
            "containers": [container("a", "1/1Gi")],
            "resources": {"requests": amounts("2/-")},
            "overhead": amounts("100m/-"),
        },
        (2100, 2**30),
    ),
    (
        "fractions of a byte are added before they are rounded",
        {"containers": [container("a", "-/1500m"), container("b", "-/1500m")]},
        (0, 3),
    ),
]


@pytest.mark.parametrize("spec, expected", [row[1:] for row in TOTALS], ids=[row[0] for row in TOTALS])
def test_a_pod_requests_its_peak(spec, expected):
    found = effective_requests(default_pod_spec(spec, NEWEST), None, NEWEST)

    assert expected == (found.get("cpu", 0), found.get("memory", 0))


def test_before_sidecars_a_restart_policy_of_init_containers_is_dropped():
    spec = {"containers": [container("a", "1/-")], "initContainers": [sidecar("s", "500m/-")]}

    assert [1000, 1500] == [
        effective_requests(default_pod_spec(spec, GATES[version]), None, GATES[version])["cpu"]
        for version in ("1.28", "1.33")
    ]


def test_overhead_is_added_to_existing_limits():
    spec = {"containers": [container(limits="1/-")], "overhead": amounts("250m/120Mi")}

    assert {"cpu": "1250m"} == {name: amount.canonical() for name, amount in pod_limits(spec, NEWEST).items()}


def test_unsupported_resources_of_the_pod_level_are_ignored():
    spec = {"containers": [container("a", "1/-")], "resources": {"requests": {"example.com/gpu": "1"}}}

    assert {"cpu": "1"} == {name: amount.canonical() for name, amount in pod_requests(spec, NEWEST).items()}


def test_missing_requests_get_defaults():
    spec = {"containers": [container("a", "0/-"), container("b")]}

    assert {"cpu": 100, "memory": 400} == effective_requests(spec, None, NEWEST, missing={"cpu": 100, "memory": 200})


def status(*statuses, reason=None, **fields):
    conditions = [{"type": "PodResizePending", "reason": reason}] if reason else []
    return {"containerStatuses": list(statuses), "conditions": conditions, **fields}


def container_status(name, allocated=None, actuated=None):
    found = {"name": name}
    if allocated is not None:
        found["allocatedResources"] = amounts(allocated)
    if actuated is not None:
        found["resources"] = {"requests": amounts(actuated)}
    return found


TWO = {"containers": [container("a", "1/-"), container("b", "2/-")]}

RESIZED = [
    (
        "no resources in the status",
        status(container_status("a"), container_status("b")),
        {"1.32": 3000, "1.36": 3000, "1.37": 3000},
    ),
    (
        "one grows while the other shrinks",
        status(container_status("a", "2/-", "2/-"), container_status("b", "1/-", "1/-")),
        {"1.32": 3000, "1.36": 4000, "1.37": 3000},
    ),
    (
        "all of the node's still larger numbers",
        status(container_status("a", "2/-", "3/-"), container_status("b", "2/-", "2/-")),
        {"1.32": 3000, "1.36": 5000, "1.37": 5000},
    ),
    (
        "an impossible resize does not count",
        status(container_status("a", "500m/-", "500m/-"), container_status("b", "1/-", "1/-"), reason="Infeasible"),
        {"1.32": 3000, "1.36": 1500, "1.37": 1500},
    ),
    (
        "an impossible resize and a container without status",
        status(container_status("a", "500m/-", "500m/-"), reason="Infeasible"),
        {"1.32": 3000, "1.36": 2500, "1.37": 500},
    ),
    (
        "a deferred resize counts",
        status(container_status("a", "500m/-", "500m/-"), container_status("b", "1/-", "1/-"), reason="Deferred"),
        {"1.32": 3000, "1.36": 3000, "1.37": 3000},
    ),
    (
        "totals of the pod level replace the containers'",
        status(
            container_status("a", "9/-", "9/-"),
            container_status("b", "9/-", "9/-"),
            allocatedResources=amounts("4/-"),
            resources={"requests": amounts("5/-")},
        ),
        {"1.32": 3000, "1.36": 18000, "1.37": 5000},
    ),
]


@pytest.mark.parametrize("pod_status, expected", [row[1:] for row in RESIZED], ids=[row[0] for row in RESIZED])
@pytest.mark.parametrize("version", ["1.32", "1.36", "1.37"])
def test_a_running_pod_counts_the_resources_in_its_status(pod_status, expected, version):
    assert expected[version] == effective_requests(TWO, pod_status, GATES[version])["cpu"]


@pytest.mark.parametrize("version, expected", [("1.36", {"cpu": 3000}), ("1.37", {"cpu": 3000, "memory": 2**30})])
def test_the_status_of_the_pod_level_counts_where_it_is_larger(version, expected):
    spec = {"containers": [container("a")], "resources": {"requests": amounts("2/-")}}
    pod_status = {"resources": {"requests": amounts("3/1Gi")}, "allocatedResources": amounts("1/-")}

    found = effective_requests(spec, pod_status, GATES[version])
    assert expected["cpu"] == found["cpu"]
    assert version == "1.36" or expected == found


@given(specs, resource_lists)
def test_another_request_never_makes_a_pod_smaller(spec, added):
    more = {**spec, "containers": [*spec["containers"], container("z", requests=added)]}
    before, after = (effective_requests(each, None, GATES["1.33"]) for each in (spec, more))

    assert all(after[name] >= amount for name, amount in before.items())


@given(specs)
def test_quantities_and_integers_agree(spec):
    stored = default_pod_spec(spec, NEWEST)
    exact = pod_requests(stored, NEWEST)

    assert effective_requests(stored, None, NEWEST) == {
        name: amount.milli_value() if name == "cpu" else amount.value() for name, amount in exact.items()
    }


@pytest.mark.parametrize(("version", "expected"), [("1.37", {"cpu": "2", "memory": "1Gi"}), ("1.38", {"cpu": "2"})])
def test_a_limit_that_one_container_lacks_has_no_total_from_1_38_on(version, expected):
    spec = {"containers": [container("a", limits="1/1Gi"), container("b", limits="1/-")]}

    limits = pod_limits(spec, parse_feature_gates(version, None))
    assert expected == {name: str(amount) for name, amount in limits.items()}


REPORTED = {"allocatedResources": {"cpu": "1100m"}, "resources": {"requests": {"cpu": "1100m"}}}
EXTRA = [{"containerName": "a", "requests": {"cpu": "1"}}, {"containerName": "", "requests": {"cpu": "2"}}]


@pytest.mark.parametrize(
    ("spec", "status", "expected"),
    [
        pytest.param({}, REPORTED, [1200, 1100], id="the status includes the overhead"),
        pytest.param({"resources": {"requests": {"cpu": "1"}}}, REPORTED, [1200, 1100], id="also at the pod level"),
        pytest.param({}, {"extraNodeAllocatableResources": EXTRA}, [1100, 3100], id="devices take cpu"),
    ],
)
def test_the_status_of_a_pod_in_1_37_and_1_38(spec, status, expected):
    spec = {"containers": [container(requests="1/-")], "overhead": {"cpu": "100m"}, **spec}
    gates = [parse_feature_gates(each, {"DRANodeAllocatableResources": True}) for each in ("1.37", "1.38")]

    assert expected == [effective_requests(spec, status, each)["cpu"] for each in gates]
