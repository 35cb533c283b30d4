# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The accessors for API objects."""

from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.objects import int_or_default, integer
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.workloads import replica_count
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.simulation.rollout_limits import scaled_value
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.schema.scalar_types import CHECKS

NUMBERS = [
    (5, 5),
    (0, 0),
    (-1, -1),
    (5.0, 5),
    (-0.0, 0),
    (5.5, None),
    (float("nan"), None),
    (float("inf"), None),
    (True, None),
    ("5", None),
    (None, None),
    ([5], None),
]


@pytest.mark.parametrize(("value", "expected"), NUMBERS, ids=[repr(value) for value, _expected in NUMBERS])
def test_a_number_without_fraction(value: Any, expected: int | None) -> None:
    default = 7 if expected is None else expected

    assert expected == integer(value)
    assert (expected is not None) is CHECKS["i"](value, [])
    assert default == int_or_default(value, 7)
    assert (1 if expected is None else expected) == replica_count({"kind": "Deployment", "spec": {"replicas": value}})
    assert expected is None or expected == scaled_value(10, value, up=True)
