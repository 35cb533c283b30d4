# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Odd values anywhere in manifests and clusters: the report answers or rejects in words, never with a traceback."""

from __future__ import annotations

from ansible_collections.quorum.kube.tests.unit.plugins.module_utils._kube.odd import count_rejected
from ansible_collections.quorum.kube.tests.unit.plugins.module_utils._kube.scheduling.odd_schedules import (
    check_random_schedule,
)


def test_odd_clusters_and_workloads_are_answered_or_rejected():
    rejected = count_rejected(check_random_schedule, range(1500))

    assert 0 < rejected < 1500 * 3 // 4
