# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module backup_repository: install or remove the timers that send backups to restic repositories."""

from __future__ import annotations

import json
import shutil
from contextlib import suppress
from typing import Any, NamedTuple

from ..._base.data import Params, Result
from ..._base.errors import InputError, Problem
from ..._linux.host import TIMED_OUT, Host
from ..._linux.interpreter import python
from ..._linux.managed_units import remove_units, run_unit, write_units
from ..._linux.zip_application import write_application
from ..repository import Repository
from ..volumes import claim_of, is_excluded
from .upload import SCRATCH, Restic, attempt
from .upload_state import CLUSTER, SPREAD_SECONDS, VOLUMES, Job, read_state, schedule_problems, upload_health
from .volume_upload import CACHE

_WAIT_SECONDS = 300
_VOLUME_WAIT_SECONDS = 20  # Enough for an error or for small volumes. Large ones must not hold up a run.
_TIMER = """# Ansible managed
[Unit]
Description=Backups of {subject} in its restic repository

[Timer]
OnCalendar={schedule}
RandomizedDelaySec={spread}
Persistent=true

[Install]
WantedBy=timers.target
"""
_SERVICE = """# Ansible managed
[Unit]
Description=Send a backup of {subject} to its restic repository
Wants=network-online.target
After=network-online.target kubelet.service time-sync.target

[Service]
Type=oneshot
ExecStart={python} -I {path}
{options}
RuntimeDirectory=%N
RuntimeDirectoryMode=0700
UMask=0077
NoNewPrivileges=yes
IOSchedulingClass=idle
Nice=10
OOMScoreAdjust=1000
"""


class Program(NamedTuple):
    """What the service of a job runs. `directory` has its temporary files."""

    subject: str
    module: str
    path: str
    directory: str
    options: str


PROGRAMS = {
    CLUSTER: Program(
        "the cluster",
        "_backup.host.upload",
        "/usr/local/lib/quorum.kube/backup.pyz",
        SCRATCH,
        f"ExecStopPost=rm -rf {SCRATCH}\nTimeoutStartSec=12h",
    ),
    VOLUMES: Program(
        "the node's volumes",
        "_backup.host.volume_upload",
        "/usr/local/lib/quorum.kube/backup-volumes.pyz",
        CACHE,
        "TimeoutStartSec=2d",  # The program has a shorter limit, which follows from their size.
    ),
}


def install(host: Host, job: Job, settings: Params) -> Result:
    """Return the result of the files, and whether a backup is `due`."""
    program, timer = PROGRAMS[job], f"{job.unit}.timer"
    text = json.dumps(settings, indent=2, sort_keys=True) + "\n"
    is_outdated = text != host.read(job.settings)
    if is_outdated and not host.check_mode:  # A success with other settings proves nothing about these.
        host.remove(job.state)
    values = {**program._asdict(), "python": python(host), "schedule": settings["schedule"], "spread": SPREAD_SECONDS}
    units = {timer: _TIMER.format(**values), f"{job.unit}.service": _SERVICE.format(**values)}
    programs = [program.path] if write_application(host, program.path, program.module) else []
    result = write_units(host, units, job.settings, text)
    steps = run_unit(host, timer)
    health = upload_health(host, job)
    # A backup that has begun before a change of the settings has ended with the old ones.
    is_incomplete = any(not is_excluded(claim_of(path), settings["exclude"]) for path in read_state(host, job).left_out)
    is_due = is_outdated or is_incomplete or health is None or bool(health.problem)
    changed = result["changed"] or bool(programs or steps)
    return {**result, "changed": changed, "due": is_due, "programs": programs, "units": {timer: steps}}


def upload_now(host: Host, job: Job, settings: Params, waits: bool) -> Result:
    """A repository that fails must not stop the setup of the cluster. The playbook status reports it."""
    if host.check_mode:
        return {"changed": True}
    seconds = _WAIT_SECONDS if waits or job == CLUSTER else _VOLUME_WAIT_SECONDS
    error = attempt(host, Restic(host, Repository(**settings["repository"])).create, job)
    if not error and (started := host.run(["systemctl", "start", f"{job.unit}.service"], timeout=seconds)).rc:
        is_running = started.rc == TIMED_OUT
        error = "it still runs" if is_running else read_state(host, job).error
        error = error or f"see journalctl --unit={job.unit}.service"
    if error:
        variable = "kube_backup_repository" if job == CLUSTER else "the repository of the volumes"
        host.warn(f"the backup to {variable} is incomplete: {error}")
    return {"changed": True}


def remove(host: Host, job: Job) -> Result:
    program = PROGRAMS[job]
    changed = remove_units(host, [f"{job.unit}.timer", f"{job.unit}.service"], [job.settings, job.state, program.path])
    if changed and not host.check_mode:
        with suppress(FileNotFoundError):
            shutil.rmtree(host.path(program.directory))
    return {"changed": changed}


def _jobs(params: Params) -> dict[Job, dict[str, Any]]:
    """Return the settings of each job that the host has."""
    common = {name: params[name] for name in ("append_only", "keep", "schedule")}
    name, jobs = params["cluster"].get("cluster_name"), {}
    if params["url"]:
        repository = Repository(params["url"], params["password"], params["env"])
        jobs[CLUSTER] = {**common, "cluster": params["cluster"], "repository": repository._asdict()}
    if params["volumes"]:
        jobs[VOLUMES] = {**common, **params["volumes"], "cluster_name": name, "repository": params["volume_repository"]}
    if not all(settings["repository"].get("password") and params["keep"] and name for settings in jobs.values()):
        raise InputError([Problem("url", "set", "also a password, a retention and the name of the cluster")])
    return jobs


def work(host: Host, params: Params) -> Result:
    jobs = _jobs(params)
    if params["upload"] or params["upload_volumes"]:
        job = CLUSTER if params["upload"] else VOLUMES
        return upload_now(host, job, jobs[job], params["wait"])
    if jobs and (problems := schedule_problems(host, params["schedule"])):
        raise InputError(problems)
    results = {job: install(host, job, jobs[job]) if job in jobs else remove(host, job) for job in PROGRAMS}
    changed = any(result["changed"] for result in results.values())
    if not jobs:
        return {"changed": changed, "has_packages": bool(params["record"]) and host.exists(params["record"])}
    return {
        "changed": changed,
        "written": [path for job in jobs for path in results[job]["written"]],
        "programs": [path for job in jobs for path in results[job]["programs"]],
        "units": {name: steps for job in jobs for name, steps in results[job]["units"].items()},
        "diff": [entry for job in jobs for entry in results[job]["diff"]],
        "due": results[CLUSTER].get("due", False),
        "volumes_due": results[VOLUMES].get("due", False),
        "has_restic": host.which("restic") is not None,
    }
