# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compute the downtime of an endpoint from the times of its responses."""

from __future__ import annotations

from collections.abc import Sequence


def longest_downtime(start: float, responses: Sequence[float], end: float) -> tuple[float, float]:
    """Return the longest time without a response, and when it began, in seconds after `start`. The first wins a tie."""
    times = [start, *responses, end]
    before, after = max(zip(times, times[1:]), key=lambda pair: pair[1] - pair[0])
    return after - before, before - start
