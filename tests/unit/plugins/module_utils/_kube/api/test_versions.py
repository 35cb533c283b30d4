# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import re
from pathlib import Path

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.versions import (
    CHANGES,
    NEWEST,
    NEWEST_MINOR,
    Version,
    parse_feature_gates,
)

STATES = [
    ("1.28", "SidecarContainers", False),
    ("1.29", "SidecarContainers", True),
    ("1.37", "SidecarContainers", True),
    ("1.31", "PodLevelResources", False),
    ("1.33", "PodLevelResources", False),
    ("1.34", "PodLevelResources", True),
    ("1.36", "PodLevelResourcesFixDefaulting", False),
    ("1.37", "PodLevelResourcesFixDefaulting", True),
    ("1.32", "InPlacePodVerticalScaling", False),
    ("1.33", "InPlacePodVerticalScaling", True),
    ("1.35", "InPlacePodLevelResourcesVerticalScaling", False),
    ("1.36", "InPlacePodLevelResourcesVerticalScaling", True),
    ("1.30", "MatchLabelKeysInPodAffinity", False),
    ("1.31", "MatchLabelKeysInPodAffinity", True),
    ("1.33", "MatchLabelKeysInPodTopologySpreadSelectorMerge", False),
    ("1.34", "MatchLabelKeysInPodTopologySpreadSelectorMerge", True),
    ("1.33", "DynamicResourceAllocation", False),
    ("1.34", "DynamicResourceAllocation", True),
    ("1.35", "DRAExtendedResource", False),
    ("1.36", "DRAExtendedResource", True),
    ("1.37", "TaintTolerationComparisonOperators", False),
    ("1.35", "NodeDeclaredFeatures", False),
    ("1.36", "NodeDeclaredFeatures", True),
    ("1.36", "VolumeLimitScaling", False),
    ("1.37", "VolumeLimitScaling", True),
    ("1.36", "StorageCapacityScoring", False),
    ("1.37", "StorageCapacityScoring", True),
    ("1.37", "GenericWorkload", False),
    ("1.36", "MemoryQoS", False),
    ("1.37", "MemoryQoS", True),
    ("1.37", "HugepageAwareEviction", True),
    ("1.38", "PodCertificateMLDSA", False),
]


@pytest.mark.parametrize("version, gate, on", STATES)
def test_a_gate_has_the_state_of_its_version(version, gate, on):
    assert on is parse_feature_gates(version, None).enabled(gate)


@pytest.mark.parametrize(
    "version, release",
    [
        (None, NEWEST),
        ("1.37", Version(37)),
        ("1.37.2", Version(37, 2)),
        ("v1.30.14", Version(30, 14)),
        ("v1.38.0-rc.0", Version(38, 0)),
        (1.34, Version(34)),
    ],
)
def test_versions_are_parsed(version, release):
    assert release == parse_feature_gates(version, None).version


@pytest.mark.parametrize(
    "version", ["1.27", f"1.{NEWEST_MINOR + 1}", "1.37.2-rc", "2.0", "latest", "", "1.37.x", "1.3"]
)
def test_other_versions_are_rejected_with_the_supported_range(version):
    with pytest.raises(InputError) as raised:
        parse_feature_gates(version, None)

    assert f'kubernetes_version: "{version}" is not a supported version' in str(raised.value)
    assert f"a version from 1.28 to {NEWEST}" in str(raised.value)


def test_an_unquoted_yaml_version_is_explained():
    with pytest.raises(InputError, match=r"1\.30 needs quotes in YAML"):
        parse_feature_gates("1.3", None)


def test_all_problems_are_reported_at_once_with_similar_names():
    settings = {
        "PodLevelResorces": True,
        "SidecarContainers": True,
        "InPlacePodVerticalScaling": False,
        "MemoryQoS": "on",
    }

    with pytest.raises(InputError) as raised:
        parse_feature_gates("1.36", settings)

    near = "one of its feature gates; similar names: PodLevelResources, PodLevelResourceManagers"
    assert (
        f"feature_gates.PodLevelResorces: Kubernetes 1.36 has no such feature gate (expected {near})",
        "feature_gates.InPlacePodVerticalScaling: locked to true in Kubernetes 1.36 (expected no override)",
        'feature_gates.MemoryQoS: "on" is not a boolean (expected true or false)',
    ) == tuple(map(str, raised.value.problems))


def test_the_code_queries_exactly_the_listed_changes():
    source = "".join(path.read_text(encoding="utf-8") for path in Path(__file__).parents[6].glob("plugins/**/*.py"))

    assert set(CHANGES) == set(re.findall(r'\bhas\(\s*"(\w+ [^"]+)"', source))


def test_a_removed_gate_cannot_be_set_but_keeps_its_state():
    assert parse_feature_gates("1.37", None).enabled("SidecarContainers")
    with pytest.raises(InputError, match=r"Kubernetes 1\.37 has no such feature gate"):
        parse_feature_gates("1.37", {"SidecarContainers": True})


def test_a_gate_is_off_while_a_dependency_is_off():
    gates = parse_feature_gates("1.37", {"PodLevelResources": False})

    assert [False, False, False] == [
        gates.enabled(name)
        for name in ("PodLevelResources", "PodLevelResourcesFixDefaulting", "InPlacePodLevelResourcesVerticalScaling")
    ]


def test_changes_without_a_gate_begin_with_their_version():
    assert [False, True] == [
        parse_feature_gates(version, None).has("lengths of labels in bytes") for version in ("1.34", "1.35")
    ]


def test_a_change_that_a_patch_version_brought_begins_with_it():
    asked = ("1.33.13", "1.34.0", "1.34.1", "1.34.2", "1.34", "1.35.0")
    found = [
        parse_feature_gates(version, None).has("taint failures are counted without the taint") for version in asked
    ]

    assert [False, False, False, True, True, True] == found
