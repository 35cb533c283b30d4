# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The action `ansible_settings`."""

from __future__ import annotations

from typing import Any

from ansible import constants, context
from ansible.plugins.action import ActionBase

from ...plugin_utils._cluster.inventory.hostvars import cluster_hosts
from ...plugin_utils._run.connections import connection_errors
from ...plugin_utils._run.core_versions import TESTED, untested_core
from ...plugin_utils._run.imports import importing_playbooks
from ...plugin_utils._run.limit import limit_errors
from ...plugin_utils._run.misplaced import directory_errors, play_errors
from ...plugin_utils._run.output import escapes_message, warn
from ...plugin_utils._run.settings import Settings, settings_errors


class ActionModule(ActionBase):
    """Reads Ansible's settings on the controller. It contacts no host."""

    _supports_check_mode = True
    _requires_connection = False

    @escapes_message
    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        result: dict[str, Any] = super().run(tmp, task_vars)
        self.validate_argument_spec({})
        task_vars = task_vars or {}
        if version := untested_core():
            warn(
                f"quorum.kube is not tested with ansible-core {version} (expected {TESTED[0]} to {TESTED[-1]})."
                " The protection against a compromised host may be incomplete; see docs/security.md"
            )
        settings = Settings(
            config_file=constants.CONFIG_FILE,
            injects_facts=constants.config.get_config_value_and_origin("INJECT_FACTS_AS_VARS"),
            strategy=constants.config.get_config_value_and_origin("DEFAULT_STRATEGY"),
            transfer_method=str(self._templar.template(task_vars.get("ansible_ssh_transfer_method"))),
        )
        lines = [*_inventory_errors(task_vars), *limit_errors(task_vars), *settings_errors(settings)]
        lines += connection_errors(task_vars, self._task.get_play().connection)
        lines += play_errors(self._task.get_play().vars, task_vars, self._templar.template)
        playbooks = importing_playbooks(context.CLIARGS.get("args", ()), self._loader, self._templar)
        lines += directory_errors(playbooks, task_vars, self._loader)
        if lines:
            return {**result, "failed": True, "msg": "\n".join([*lines, "No host was contacted."])}
        return {**result, "changed": False}


def _inventory_errors(task_vars: dict[str, Any]) -> list[str]:
    if cluster_hosts(task_vars["groups"]):
        return []
    sources = ", ".join(task_vars.get("ansible_inventory_sources") or ["none"])
    return [
        f"The inventory ({sources}) has no host of a cluster (expected hosts in the group kube_control_plane).",
        "Correct the path after -i, or the setting inventory in ansible.cfg.",
    ]
