# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A certificate on a host, and how long it lasts."""

from __future__ import annotations

from typing import NamedTuple

DAY = 86400
YEAR = 365 * DAY


class Certificate(NamedTuple):
    """A certificate file, or the client certificate of a kubeconfig. `seconds_left` is negative after it expires."""

    path: str
    seconds_left: float
    lifetime_seconds: float
    next_validity_seconds: float = YEAR  # of the certificate that replaces it

    @property
    def valid(self) -> bool:
        """Whether its validity has begun and has not ended."""
        return 0 < self.seconds_left <= self.lifetime_seconds
