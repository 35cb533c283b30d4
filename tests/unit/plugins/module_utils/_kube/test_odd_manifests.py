# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Odd values at any path of a workload never cause a traceback."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.tests.unit.plugins.module_utils._kube.odd import count_rejected
from ansible_collections.quorum.kube.tests.unit.plugins.module_utils._kube.odd_manifests import (
    fuzz_eviction,
    fuzz_qos,
)


@pytest.mark.parametrize("target, count", [(fuzz_qos, 1500), (fuzz_eviction, 300)])
def test_odd_values_are_accepted_or_rejected(target, count):
    rejected = count_rejected(target, range(count))

    assert 0 < rejected < count
