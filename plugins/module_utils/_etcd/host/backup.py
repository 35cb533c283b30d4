# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module etcd_backup_info: get the age of the last good etcd backup and the state of its timer."""

from __future__ import annotations

import json
import os
import re
from datetime import datetime
from typing import Optional

from ..._base.data import Params, Result
from ..._base.errors import InputError, Problem
from ..._linux.host import Host
from ..._linux.installation import STATE_DIR
from ..._linux.interpreter import python
from ..._linux.services import Service
from ..backup import BackupState
from ..paths import BACKUP_SETTINGS

ERROR_PREFIX = "etcd-backup: "  # of the script's error message
# Guides use the same names. Each unit of the role has this line.
_UNITS = {
    "/etc/systemd/system/etcd-backup.service": "Description=Save and verify an etcd snapshot",
    "/etc/systemd/system/etcd-backup.timer": "Description=Snapshots of etcd",
}


def last_good(host: Host, directory: str, cluster: str) -> Optional[float]:
    """Return the time of the newest snapshot. A file gets its name only after its verification."""
    name = re.compile(rf"/etcd-{re.escape(cluster)}-(\d{{8}}T\d{{6}}Z)-r\d+\.db\Z")
    times = [match[1] for match in map(name.search, host.glob(f"{directory}/*.db")) if match]
    return datetime.strptime(max(times), "%Y%m%dT%H%M%S%z").timestamp() if times else None


def next_elapse(host: Host, schedule: str, after: float) -> Optional[float]:
    """Return the first time of a systemd calendar after the given one, or None. That needs systemd 244."""
    output = host.run(["systemd-analyze", "calendar", f"--base-time=@{after:.0f}", schedule]).stdout
    times = re.findall(r"(\d{4}-\d\d-\d\d \d\d:\d\d:\d\d) UTC", output)
    return datetime.fromisoformat(f"{times[-1]}+00:00").timestamp() if times else None


def failure(service: Service) -> str:
    """Return why the last run of the service failed, or ""."""
    if service.show().active != "failed":
        return ""
    errors = [line.removeprefix(ERROR_PREFIX) for line in service.last_run() if line.startswith(ERROR_PREFIX)]
    return errors[-1] if errors else f"see journalctl -u {service.name}"


def unmanaged_units(host: Host) -> list[str]:
    """Return the paths of another tool's units that have the names of the role's."""
    if host.exists(f"{STATE_DIR}/etcd-backup.timer.taken"):  # The role repairs an edit of its own units.
        return []
    return [path for path, line in _UNITS.items() if host.read(path) and line not in host.read(path)]


def check_units(host: Host) -> None:
    """Raise InputError if the role would replace or remove the backup timer of another tool."""
    if others := unmanaged_units(host):
        expected = "no such file, because the role has a unit of this name; rename it, or empty etcd_backup_schedule"
        raise InputError([Problem(path, "an unmanaged unit", expected) for path in others])


def work(host: Host, params: Params) -> Result:
    if params["check_units"]:
        check_units(host)
    return {**backup_state(host), "python": python(host), "unmanaged_units": unmanaged_units(host)}


def backup_state(host: Host) -> Result:
    """Return `problems`, whether a backup is `due`, and `age_seconds` if there is a snapshot."""
    try:
        settings = json.loads(host.read(BACKUP_SETTINGS))
        schedule, spread = settings["schedule"], settings["spread_seconds"]
    except (KeyError, ValueError):
        return {"problems": [f"{BACKUP_SETTINGS} is missing or outdated"], "due": False}
    now, newest = host.clock.time(), last_good(host, settings["directory"], settings["cluster"])
    age = {} if newest is None else {"age_seconds": max(0, int(now - newest))}
    if not schedule:
        return {**age, "problems": [], "due": False}
    timer = Service(host, "etcd-backup.timer").show()
    elapse = next_elapse(host, schedule, newest) if newest else None
    state = BackupState(
        configured=os.path.getmtime(host.path(BACKUP_SETTINGS)),
        last_good=newest,
        next_start=elapse + spread if elapse else None,
        timer_active=timer.healthy and timer.enabled,
        failure=failure(Service(host, "etcd-backup.service")),
    )
    return {**age, "problems": state.problems(now), "due": state.is_due(now)}
