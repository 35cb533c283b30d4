# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the state of the uploads to the backup repository on a control plane node."""

from __future__ import annotations

import json
from typing import Optional

from ..._base.errors import Problem
from ..._etcd.backup import GRACE_SECONDS
from ..._etcd.host.backup import next_elapse
from ..._linux.host import Host
from ..._linux.installation import STATE_DIR
from ..repository import UploadHealth, UploadState

SETTINGS = "/etc/quorum.kube/backup.json"
STATE = f"{STATE_DIR}/backup-uploads.json"
SPREAD_SECONDS = 1800


def read_state(host: Host) -> UploadState:
    """Return the state; that of a host without uploads if the file is missing or damaged."""
    try:
        return UploadState(**json.loads(host.read(STATE)))
    except (TypeError, ValueError):
        return UploadState()


def write_state(host: Host, state: UploadState) -> None:
    """Replace the state."""
    host.write(STATE, json.dumps(state._asdict()), 0o600)


def schedule_problems(host: Host, schedule: str) -> list[Problem]:
    """Return a problem if systemd rejects the calendar of the timer."""
    if host.run(["systemd-analyze", "calendar", schedule]).rc:
        expected = "a calendar event of systemd.time(7), such as daily"
        return [Problem("backup_repository_schedule", repr(schedule), expected)]
    return []


def upload_health(host: Host) -> Optional[UploadHealth]:
    """Return None if the host has no repository."""
    if not host.exists(SETTINGS):
        return None
    (last_good, error), now = read_state(host), host.clock.time()
    if last_good is None:
        return UploadHealth(None, error or "there is no backup yet")
    age = max(0, int(now - last_good))
    try:
        elapse = next_elapse(host, json.loads(host.read(SETTINGS))["schedule"], last_good)
    except (LookupError, TypeError, ValueError):
        return UploadHealth(age, f"{SETTINGS} is damaged")
    is_overdue = elapse is not None and now > elapse + SPREAD_SECONDS + GRACE_SECONDS
    return UploadHealth(age, error or ("a scheduled backup is missing" if is_overdue else ""))
