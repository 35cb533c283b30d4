# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Supported versions and version skew."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.minors import DEFAULT, MINORS
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.versions import (
    Version,
    parse_version,
    skew_problems,
    supported,
)

SKEW = "kube_version: 1.37.2, but the cluster runs"


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("1.37.2", Version(1, 37, 2)),
        ("v1.34.0", Version(1, 34, 0)),
        ("v1.36.1+vendor.2", Version(1, 36, 1)),
        ("v1.38.0-rc.0+vendor", Version(1, 38, 0, ("rc", 0))),
        ("v1.36.1-eks-4f4795d", Version(1, 36, 1)),
        ("3.7.0-0", Version(3, 7, 0)),
        ("1.37", None),
        ("latest", None),
        ("", None),
    ],
)
def test_a_version_needs_a_patch_number(text, expected):
    assert expected == parse_version(text)


def test_prereleases_keep_their_names_and_precede_their_release():
    ordered = ["1.37.2", "1.38.0-alpha.3", "1.38.0-beta.0", "1.38.0-rc.2", "1.38.0-rc.10", "1.38.0", "1.38.1"]

    assert ordered == [str(version) for version in sorted(map(parse_version, reversed(ordered)))]


def test_the_default_is_a_final_release_of_the_table():
    version = parse_version(DEFAULT)

    assert Version(*version[:3]) == version <= parse_version(MINORS[version[:2]].kubernetes)


@pytest.mark.parametrize(
    ("text", "expected"), [("1.32.9", False), ("1.33.0", True), ("1.37.9", True), ("1.99.0", False), ("2.35.0", False)]
)
def test_the_minor_versions_of_the_table_are_supported(text, expected):
    assert expected is supported(parse_version(text))


@pytest.mark.parametrize(
    ("installed", "running", "control_plane", "expected"),
    [
        pytest.param("", "", True, [], id="a clean host and no cluster"),
        pytest.param("1.37.2", "v1.37.2", True, [], id="all alike"),
        pytest.param("", "v1.37.3", False, [], id="a worker of an older patch"),
        pytest.param("", "v1.38.0", False, [], id="a worker of the minor version before"),
        pytest.param(
            "",
            "v1.39.0",
            False,
            [f"{SKEW} 1.39.0 (expected 1.39.0, or at most one minor version older)"],
            id="a worker two minor versions older",
        ),
        pytest.param(
            "",
            "v1.37.1",
            False,
            [f"{SKEW} 1.37.1 (expected 1.37.1, or at most one minor version older)"],
            id="a worker newer than the API servers",
        ),
        pytest.param(
            "",
            "v1.37.3",
            True,
            ["kube_version: 1.37.2, but the cluster runs 1.37.3 (expected 1.37.3)"],
            id="a control plane of another patch",
        ),
        pytest.param(
            "1.36.5",
            "v1.36.5",
            True,
            [
                "kube_version: 1.37.2, but kubelet 1.36.5 is installed (expected 1.36.5)",
                "kube_version: 1.37.2, but the cluster runs 1.36.5 (expected 1.36.5)",
            ],
            id="a node of another version",
        ),
    ],
)
def test_version_skew_is_reported(installed, running, control_plane, expected):
    found = skew_problems(Version(1, 37, 2), installed, running, control_plane)

    assert expected == [str(problem) for problem in found]
