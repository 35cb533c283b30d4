# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare the clocks of hosts, so that a slow connection never counts as skew."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

FIX = "synchronize the clock with chrony or systemd-timesyncd"
MAX_SKEW_SECONDS = 2


class Offset(NamedTuple):
    """The bounds, in seconds, of how far a host's clock is ahead of the controller's."""

    low: float
    high: float


def offset(result: Mapping[str, Any]) -> Offset:
    """Return the offset from the `clock` and `controller_clock` of a module's result.

    If the module ran from S to E on the controller's clock and from s to e on the host's, the offset is between
    e - E and s - S.
    """
    return Offset(*sorted(result["clock"][event] - result["controller_clock"][event] for event in ("started", "ended")))


def skewed(offsets: Mapping[str, Offset]) -> Iterator[tuple[str, str]]:
    """Yield each host whose clock certainly differs too much, with the difference as text.

    The reference is the median host, so one wrong clock, even the controller's, blames no other host.
    """
    ranked = sorted(offsets, key=lambda name: sum(offsets[name]))
    for name, (low, high) in offsets.items():
        median = ranked[(len(ranked) - 1) // 2]
        ahead, behind = low - offsets[median].high, offsets[median].low - high
        if max(ahead, behind) > MAX_SKEW_SECONDS:
            yield name, f"at least {max(ahead, behind):.0f} s {'ahead of' if ahead > behind else 'behind'} {median}"
