# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The action `upgrade_plan`."""

from __future__ import annotations

import json
from typing import Any

from ansible import constants
from ansible.plugins.action import ActionBase

from ...module_utils._nodes.drain import has_managed_cordon
from ...module_utils._upgrade.state import NodeState
from ...plugin_utils.inventory.findings import ERROR
from ...plugin_utils.plain import plain
from ...plugin_utils.preflight.table import summary, table
from ...plugin_utils.topology_fact import topology
from ...plugin_utils.upgrade.checks import check_upgrade
from ...plugin_utils.upgrade.context import UpgradeContext
from ...plugin_utils.upgrade.plan import describe


class ActionModule(ActionBase):
    """Shows the plan and the findings, from the results that the hosts have registered."""

    _supports_check_mode = True
    _requires_connection = False

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        result: dict[str, Any] = super().run(tmp, task_vars)
        dummy, options = self.validate_argument_spec(
            {name: {"type": "str", "required": True} for name in ("info", "etcd")}
        )
        context = _read_context(task_vars or {}, options)
        hops, findings = check_upgrade(context)
        failed = any(finding.severity == ERROR for finding in findings)
        if hops:
            self._display.display(describe(context, hops) + "\n\n")
        color = constants.COLOR_ERROR if failed else constants.COLOR_WARN if findings else constants.COLOR_OK
        self._display.display(table(findings), color=color)
        if failed:
            return {**result, "failed": True, "msg": summary(findings)}
        cordoned = {node["metadata"]["name"] for node in context.of_kind("Node") if has_managed_cordon(node)}
        return {
            **result,
            "changed": self._task.check_mode and any(hop.hosts for hop in hops),
            "hops": [hop.as_dict(context) for hop in hops],
            "cordoned": [name for name in context.node_names.values() if name in cordoned],
            "cluster_configuration": context.cluster_configuration,
        }


def _read_context(variables: dict[str, Any], options: dict[str, str]) -> UpgradeContext:
    hostvars, hosts = variables["hostvars"], variables["ansible_play_hosts_all"]
    infos, views = ({host: plain(hostvars[host].get(options[name], {})) for host in hosts} for name in ("info", "etcd"))
    cluster = topology(hostvars, variables["groups"])
    # A worker could forge kubeadm-config, which selects the images of the control plane.
    objects = (info.get("objects", "[]") for host, info in infos.items() if host in cluster["control_plane"])
    return UpgradeContext(
        topology=cluster,
        nodes={host: NodeState(**info["node"]) for host, info in infos.items() if "node" in info},
        failures={host: info["msg"] for host, info in infos.items() if "msg" in info and not info.get("skipped")},
        objects=[item for text in objects for item in json.loads(text)],
        etcd=next((view for view in views.values() if "members" in view), {}),
    )
