# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The action `nodes_plan`."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible import constants
from ansible.plugins.action import ActionBase

from ...module_utils._base.errors import InputError, Problem
from ...plugin_utils.inventory.hostvars import REMOVED_GROUP, read_inventory
from ...plugin_utils.inventory.topology import Topology, parse_topology
from ...plugin_utils.nodes.context import failure
from ...plugin_utils.nodes.maintenance import HostUpdates, MaintenancePlan, plan_maintenance
from ...plugin_utils.nodes.removal import RemovalPlan, plan_removal
from ...plugin_utils.plain import plain

ARGUMENT_SPEC = {
    "playbook": {"type": "str", "choices": ["maintenance", "remove_node"], "required": True},
    "probes": {"type": "list", "elements": "dict", "required": True},
}


class ActionModule(ActionBase):
    """Plans on the controller and shows the plan."""

    _supports_check_mode = True
    _requires_connection = False

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        result: dict[str, Any] = super().run(tmp, task_vars)
        dummy, options = self.validate_argument_spec(ARGUMENT_SPEC)
        variables, probes = task_vars or {}, plain(options["probes"])
        topology = parse_topology(read_inventory(variables["hostvars"], variables["groups"]))[0]
        plan: RemovalPlan | MaintenancePlan
        try:
            if options["playbook"] == "remove_node":
                plan = _removal(topology, probes, variables)
            else:
                plan = _maintenance(topology, probes, variables)
        except InputError as error:
            return {**result, "failed": True, "msg": str(error)}
        self._display.display("\n".join(plan.lines), color=constants.COLOR_CHANGED)
        settings = {name: topology.settings[f"kube_{name}"] for name in ("drain_force", "drain_timeout_seconds")}
        return {**result, "changed": False, **plan._asdict(), **settings}


def _removal(before: Topology, probes: list[Any], variables: Mapping[str, Any]) -> RemovalPlan:
    if len(variables["ansible_play_hosts_all"]) < len(before.hosts):
        raise InputError([Problem("--limit", "it excludes hosts", "none, because every host knows the removed ones")])
    groups = {**before.inventory.groups, REMOVED_GROUP: before.settings["kube_remove_node"]}
    return plan_removal(before, parse_topology(read_inventory(variables["hostvars"], groups))[0], probes)


def _maintenance(topology: Topology, probes: list[Any], variables: Mapping[str, Any]) -> MaintenancePlan:
    updates = {str(name): _updates(variables["hostvars"][name]) for name in variables["ansible_play_hosts_all"]}
    return plan_maintenance(topology, probes, updates)


def _updates(variables: Mapping[str, Any]) -> HostUpdates:
    result = plain(variables.get("__updates", {"msg": "unreachable, or a task has failed"}))
    if "packages" not in result:
        return HostUpdates(error=failure(result))
    return HostUpdates(result["packages"], result["reboot_required"], bool(variables.get("container_runtime_pending")))
