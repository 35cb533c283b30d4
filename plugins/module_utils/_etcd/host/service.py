# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module etcd_service: restart an etcd member without loss of quorum."""

from __future__ import annotations

from ..._base.data import Params, Result
from ..._linux.host import Host
from ..._linux.services import RECOVERY_SECONDS
from ..._linux.unit_state import Unit, required_verbs
from ..membership import rebuild_command
from ..paths import UNIT
from .client import EtcdClient
from .restart import LocalMember, RestartError, check_restart, transfer_leadership

START_VERBS = ("start", "restart")


def plan_verbs(local: LocalMember, unit: Unit, unit_changes: bool) -> list[str]:
    """Return the verbs that are required once the staged unit is installed. Only the last one can start etcd."""
    on_disk = "staged" if unit_changes else local.fingerprint()
    unit = unit._replace(need_daemon_reload=unit.need_daemon_reload or unit_changes)
    verbs = required_verbs(unit, on_disk, local.service.loaded_fingerprint(), "restart", [UNIT])
    return [verb for verb in verbs if not (verb == "start" and "restart" in verbs)]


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
    unit_changes = staged not in ("", host.read(UNIT))
    verbs = plan_verbs(local, unit, unit_changes)
    result = {"changed": bool(verbs), "steps": verbs, "new_leader": "", "waiting_for": []}
    if host.check_mode or not verbs:
        return result
    place = f"{client.member_name}: etcd {verbs[-1]}"
    if "restart" in verbs and unit.active == "active":
        cluster = client.read_cluster()
        try:
            member = check_restart(cluster, client.peer_url, len(client.addresses))
            result["new_leader"] = transfer_leadership(host, client, cluster, member)
        except RestartError as error:
            result.update(changed=False, steps=[])
            if params["postpone"] and local.fingerprint() == local.service.loaded_fingerprint():
                host.warn(f"{place}: postponed until the next run: {error}")
                return result
            return {**result, "failed": True, "msg": f"{place}: not attempted: {error}"}
    if unit_changes:
        host.write(UNIT, staged, 0o600)
    try:
        missing = apply_verbs(local, verbs)
        if unit.crashing and local.service.watch(local.service.show(), RECOVERY_SECONDS).crashing:
            raise RestartError("the process exited again")
    except RestartError as error:
        failure = local.failure(f"{place}: {error}")
        if len(client.addresses) > 1 and (unit.exited or unit.crashing):  # So this run has not broken it.
            failure["msg"] += f"\nIf its data is lost or damaged, run {rebuild_command(client.member_name)}"
        return {**result, **failure}
    return {**result, "waiting_for": missing}
