# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide whether the scheduled backups of a member work."""

from __future__ import annotations

from typing import NamedTuple, Optional

GRACE_SECONDS = 3600  # for the backup itself


class BackupState(NamedTuple):
    """The scheduled backups of a host. Times are seconds since the epoch."""

    configured: float  # the last change of the settings
    last_good: Optional[float]
    next_start: Optional[float]  # when the backup after the last good one starts at the latest
    timer_active: bool
    failure: str  # why the last attempt failed, or ""

    def problems(self, now: float) -> list[str]:
        """Return one message for each problem."""
        problems = [] if self.timer_active else ["etcd-backup.timer is stopped or disabled"]
        if self.failure:
            problems.append(f"the last attempt failed: {self.failure}")
        elif self.last_good is None:
            problems.append("there is no snapshot")
        elif self.next_start is not None and now > self.next_start + GRACE_SECONDS:
            problems.append("a scheduled snapshot is missing")
        return problems

    def is_due(self, now: float) -> bool:
        """Return whether to save a snapshot now. One that is older than the settings may be of a previous cluster."""
        return bool(self.problems(now)) or (self.last_good or 0) < int(self.configured)
