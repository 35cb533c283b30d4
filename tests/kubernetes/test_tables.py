# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Verify the tables of the unit tests with the real kube-apiserver."""

from __future__ import annotations

from collections import Counter

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.versions import NEWEST_MINOR, parse_feature_gates
from ansible_collections.quorum.kube.tests.kubernetes.comparison import server_lines
from ansible_collections.quorum.kube.tests.kubernetes.discovery import Discovery
from ansible_collections.quorum.kube.tests.unit.plugins.module_utils._kube.validation.table_cases import (
    Case,
    cases,
    lines,
)


@pytest.mark.parametrize("case", cases(), ids=lambda case: case.name)
def test_the_real_server_returns_the_same_errors(discovery: Discovery, kubernetes_version: str, case: Case) -> None:
    """Errors from maps have no order. For an older server, expect the gate's errors for its version."""
    if (case.value["apiVersion"], case.value["kind"]) not in discovery.resources:
        pytest.skip(f"{kubernetes_version} does not serve this kind")
    gates = parse_feature_gates(kubernetes_version, None)
    expected = case.errors if gates.version.minor == NEWEST_MINOR else lines(case.value, gates)
    response = discovery.dry_run(case.value)
    if case.admission:
        assert 403 == response.status
        return

    assert response.accepted == (not expected)
    assert Counter(expected) == Counter(server_lines(response))
