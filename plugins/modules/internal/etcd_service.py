#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: etcd_service
short_description: "Internal: restart an etcd member without loss of quorum"
description:
  - Enables and starts etcd, and restarts it if its unit, binary or CA bundle has changed.
  - Restarts only while all other members are healthy, transfers leadership first, and waits until it is in sync.
    Run it on one host at a time, so that a bad change stops at the first member.
  - Run the first start of a cluster on all hosts at once, because a member becomes ready only with a quorum.
options:
  staged_unit:
    description: Unit to install just before the restart. Until then, a reboot cannot activate a bad change.
    type: path
    default: /etc/etcd/etcd.service
  postpone:
    description: Whether a new unit stays staged, with a warning, while another member is unhealthy. A new binary
      or CA bundle fails regardless, because the next steps of an upgrade or rotation depend on it.
    type: bool
    default: false
  bin_dir: {type: path, default: /usr/local/bin, description: Directory of the etcd binary.}
  timeout: {type: int, default: 120, description: Seconds to wait until the member is healthy.}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.attributes.internal
  - quorum.kube.etcd
attributes:
  diff_mode:
    support: none
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Restart the members one at a time
  quorum.kube.internal.etcd_service:
    members: "{{ etcd_members }}"
    member_name: "{{ inventory_hostname }}"
  throttle: 1
"""

RETURN = r"""
steps: {type: list, elements: str, returned: always, description: Required systemctl verbs.}
new_leader: {type: str, returned: always, description: Name of the new leader after a leadership transfer.}
waiting_for: {type: list, elements: str, returned: always, description: Members that are missing for a quorum.}
log: {type: list, elements: str, returned: failure to start, description: Last lines of the unit's journal.}
"""

from ...module_utils._etcd.host.client import CLIENT_OPTIONS, EtcdClient
from ...module_utils._etcd.host.restart import LocalMember, RestartError, check_restart, transfer_leadership
from ...module_utils._etcd.paths import UNIT
from ...module_utils._linux.host import Host
from ...module_utils._linux.unit_state import Unit, required_verbs
from ...module_utils._module import Params, Result, run

ARGUMENT_SPEC = {
    **CLIENT_OPTIONS,
    "staged_unit": {"type": "path", "default": "/etc/etcd/etcd.service"},
    "postpone": {"type": "bool", "default": False},
    "bin_dir": {"type": "path", "default": "/usr/local/bin"},
    "timeout": {"type": "int", "default": 120},
}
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
    unit, staged = local.service.show(), host.read(params["staged_unit"])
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
        return {**result, "waiting_for": apply_verbs(local, verbs)}
    except RestartError as error:
        return {**result, **local.failure(f"{place}: {error}")}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
