# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module etcd_service: restart an etcd member without loss of quorum."""

from __future__ import annotations

import signal
from typing import Any

from ..._base.data import Params, Result
from ..._linux.host import Host
from ..._linux.processes import read_process
from ..._linux.services import RECOVERY_SECONDS, require_no_overrides
from ..._linux.unit_state import Unit, required_verbs
from ..flags import quota_error, unit_flags
from ..members import health_error
from ..membership import rebuild_command
from ..paths import UNIT
from ..urls import client_url
from .client import EtcdClient
from .restart import LocalMember, RequestError, RestartError, check_restart, transfer_leadership

START_VERBS = ("start", "restart")


def plan_verbs(local: LocalMember, unit: Unit, unit_changes: bool) -> list[str]:
    """Return the verbs that are required once the staged unit is installed. Only the last one can start etcd."""
    on_disk = "staged" if unit_changes or has_other_flags(local.host, unit) else local.fingerprint()
    unit = unit._replace(need_daemon_reload=unit.need_daemon_reload or unit_changes)
    verbs = required_verbs(unit, on_disk, local.service.loaded_fingerprint(), "restart", [UNIT])
    return [verb for verb in verbs if not (verb == "start" and "restart" in verbs)]


def has_other_flags(host: Host, unit: Unit) -> bool:
    """Return whether the process lacks a flag of its unit, as after the removal of a drop-in."""
    process = read_process(host, unit.pid) if unit.active == "active" else None
    return process is not None and not set(unit_flags(host.read(UNIT))) <= set(process.argv)


def roll_back(local: LocalMember, previous_unit: str) -> str:
    """Restart the member with its previous unit, and return the outcome as a line of the message."""
    client = local.client
    try:
        # Another member may have failed meanwhile, so that the quorum needs this one.
        if not health_error(*client.status(client_url(client.addresses[client.member_name]))):
            check_restart(client.read_cluster(), client.peer_url, len(client.addresses))
        local.host.write(UNIT, previous_unit, 0o600)
        apply_verbs(local, ["daemon-reload", "restart"])
    except RestartError as error:
        return f"rollback: {error}"
    return "new settings: rolled back on this node"


def apply_verbs(local: LocalMember, verbs: list[str]) -> list[str]:
    """Run the verbs and wait until the member is healthy. Return the peers that it lacks for a quorum."""
    local.systemctl(verb for verb in verbs if verb not in START_VERBS)
    if verbs[-1] not in START_VERBS:
        return []
    local.service.save_fingerprint("")  # if this run is interrupted, the next one restarts again
    missing = local.start(verbs[-1])
    if "restart" in verbs and not missing:
        local.wait_until_in_sync()
    local.service.save_fingerprint(local.fingerprint())
    return missing


def work(host: Host, params: Params) -> Result:
    client = EtcdClient.from_options(params)
    local = LocalMember(host, client, params["bin_dir"], params["timeout"])
    unit, staged = local.service.observe(check=not host.check_mode), host.read(params["staged_unit"])
    previous = host.read(UNIT)
    if previous and unit.active == "active":  # Nothing may keep a restore from starting a member.
        require_no_overrides(host, "etcd", {})
    unit_changes = staged not in ("", previous)
    verbs = plan_verbs(local, unit, unit_changes)
    result = {"changed": bool(verbs), "steps": verbs, "new_leader": "", "waiting_for": []}
    if host.check_mode or not verbs:
        return result
    place = f"{client.member_name}: etcd {verbs[-1]}"
    # With a new binary, the previous unit could be invalid, and the previous binary could reject the data.
    can_roll_back = unit_changes and unit.healthy and local.fingerprint() == local.service.loaded_fingerprint()
    if "restart" in verbs and unit.active == "active":
        cluster = client.read_cluster()
        size = max((entry.status.size for entry in cluster.statuses if entry.status), default=0)
        if unit_changes and (refusal := quota_error(previous, staged, size)):
            return {**result, "changed": False, "failed": True, "msg": f"{place}: not attempted: {refusal}"}
        try:
            member = check_restart(cluster, client.peer_url, len(client.addresses))
            result["new_leader"] = transfer_leadership(host, client, cluster, member)
        except RestartError as error:
            result.update(changed=False, steps=[])
            if params["postpone"] and local.fingerprint() == local.service.loaded_fingerprint():
                host.warn(f"{place}: postponed until the next run: {error}")
                return result
            return {**result, "failed": True, "msg": f"{place}: not attempted: {error}"}
    serving = [url for url, error in local.request_errors().items() if not error] if can_roll_back else []
    signal.signal(signal.SIGHUP, signal.SIG_IGN)  # A lost connection must not prevent the rollback.
    if unit_changes:
        host.write(UNIT, staged, 0o600)
    try:
        missing = apply_verbs(local, verbs)
        local.require_requests(serving)
        if unit.crashing and local.service.watch(local.service.show(), RECOVERY_SECONDS).crashing:
            raise RestartError("the process exited again")
    except RestartError as error:
        message = f"{place}: {error}"
        failure: dict[str, Any] = (
            {"failed": True, "msg": message} if isinstance(error, RequestError) else local.failure(message)
        )
        if len(client.addresses) > 1 and (unit.exited or unit.crashing):  # So this run has not broken it.
            failure["msg"] += f"\nIf its data is lost or damaged, run {rebuild_command(client.member_name)}"
        if can_roll_back:
            failure["msg"] += f"\n{roll_back(local, previous)}"
        return {**result, **failure}
    return {**result, "waiting_for": missing}
