#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: etcd_backup_info
short_description: "Internal: get the age of the last good etcd backup and the state of its timer"
description: Reads the snapshots of this host, and compares the newest one with the schedule.
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.info_module
  - quorum.kube.attributes.internal
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Get the state of the backups
  quorum.kube.internal.etcd_backup_info:
  register: backup
"""

RETURN = r"""
age_seconds: {type: int, returned: if there is a snapshot, description: Age of the newest verified snapshot.}
problems: {type: list, elements: str, returned: success, description: One message per problem.}
due: {type: bool, returned: success, description: Whether a scheduled backup should run now.}
"""

import json
import os
import re
from datetime import datetime
from typing import Any, Optional

from ...module_utils._etcd.backup import BackupState
from ...module_utils._etcd.paths import BACKUP_SETTINGS
from ...module_utils._linux.host import Host
from ...module_utils._linux.services import Service
from ...module_utils._module import Params, Result, run

ARGUMENT_SPEC: dict[str, Any] = {}
ERROR_PREFIX = "etcd-backup: "  # of the script's error message


def last_good(host: Host, directory: str, cluster: str) -> Optional[float]:
    """Return the time of the newest snapshot. A file gets its name only after its verification."""
    name = re.compile(rf"/etcd-{re.escape(cluster)}-(\d{{8}}T\d{{6}}Z)-r\d+\.db\Z")
    times = [match[1] for match in map(name.search, host.glob(f"{directory}/*.db")) if match]
    return datetime.strptime(max(times), "%Y%m%dT%H%M%S%z").timestamp() if times else None


def next_elapse(host: Host, schedule: str, after: float) -> Optional[float]:
    """Return the first time of a systemd calendar after the given one, or None."""
    output = host.run(["systemd-analyze", "calendar", f"--base-time=@{after:.0f}", schedule]).stdout
    times = re.findall(r"(\d{4}-\d\d-\d\d \d\d:\d\d:\d\d) UTC", output)
    return datetime.fromisoformat(f"{times[-1]}+00:00").timestamp() if times else None


def failure(service: Service) -> str:
    """Return why the last run of the service failed, or ""."""
    if service.show().active != "failed":
        return ""
    errors = [line.removeprefix(ERROR_PREFIX) for line in service.last_run() if line.startswith(ERROR_PREFIX)]
    return errors[-1] if errors else f"see journalctl -u {service.name}"


def work(host: Host, _params: Params) -> Result:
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


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
