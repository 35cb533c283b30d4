# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The longest time without a response."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._load_balancer.downtime import longest_downtime


@pytest.mark.parametrize(
    ("responses", "expected"),
    [
        pytest.param([11, 12, 15, 16], (4, 6), id="the end counts like a response"),
        pytest.param([11, 12, 17, 18], (5, 2), id="between two responses"),
        pytest.param([16, 17, 18], (6, 0), id="before the first response"),
        pytest.param([], (10, 0), id="no response at all"),
        pytest.param([15], (5, 0), id="of two equal downtimes the first"),
    ],
)
def test_the_longest_downtime_and_when_it_began(responses, expected):
    assert expected == longest_downtime(10, responses, 20)
