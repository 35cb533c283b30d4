# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module backup_upload: run the service of a backup timer now, and wait for its end."""

from __future__ import annotations

import json

from ..._base.data import Params, Result
from ..._linux.host import Host
from ..._linux.services import Service
from .upload_state import CLUSTER, VOLUMES, Job, read_state

JOBS = {"cluster": CLUSTER, "volumes": VOLUMES}
_SET_UP = "run quorum.kube.site --tags backup_repository"


def _timer_problem(host: Host, job: Job, url: str) -> str:
    """Return why the timer would not send to the repository of the inventory, or ""."""
    if not host.exists(job.settings):
        return f"the node has no timer for its repository; {_SET_UP}"
    try:
        if json.loads(host.read(job.settings))["repository"]["url"] != url:
            return f"the node's timer has another repository than the inventory; {_SET_UP}"
    except (LookupError, TypeError, ValueError):
        return f"{job.settings} is damaged; {_SET_UP}"
    return ""


def work(host: Host, params: Params) -> Result:
    job = JOBS[params["job"]]
    if problem := _timer_problem(host, job, params["url"]):
        return {"changed": False, "is_sent": False, "error": problem}
    if host.check_mode:
        return {"changed": True, "is_sent": False, "error": ""}
    service = Service(host, f"{job.unit}.service")
    # systemd only joins an upload that is running, and that upload lacks the newest data. The unit limits both waits.
    if service.show().active == "activating":
        service.systemctl(["start"])
    before = read_state(host, job)
    failure = service.systemctl(["start"])
    state = read_state(host, job)
    is_sent = state.last_good is not None and state.last_good != before.last_good
    error = ""
    if failure or not is_sent:
        error = state.error or f"see journalctl --unit={service.name}"
    result = {"changed": is_sent, "is_sent": is_sent, "error": error}
    if state.last_good is None:
        return result
    age = max(0, int(host.clock.time() - state.last_good))
    return {**result, "age_seconds": age, "saved": list(state.saved), "left_out": list(state.left_out)}
