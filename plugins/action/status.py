# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The action `status`."""

from __future__ import annotations

from typing import Any

from ansible import constants
from ansible.plugins.action import ActionBase

from ..plugin_utils.plain import plain
from ..plugin_utils.status.cluster import problems, render
from ..plugin_utils.status.context import StatusContext, host_status
from ..plugin_utils.topology_fact import topology

OPTIONS = ("host", "haproxy", "endpoint", "logins", "etcd", "backup")


class ActionModule(ActionBase):
    """Shows the results that the hosts of this run have registered."""

    _supports_check_mode = True
    _requires_connection = False

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        result: dict[str, Any] = super().run(tmp, task_vars)
        string_list = {"type": "list", "elements": "str", "default": []}
        dummy, options = self.validate_argument_spec(dict.fromkeys(OPTIONS, string_list))
        variables = task_vars or {}
        hostvars = variables["hostvars"]
        cluster = topology(hostvars, variables["groups"])
        names = [host["name"] for host in cluster["hosts"]]
        failed = set(variables["ansible_play_hosts_all"]) - set(variables["ansible_play_hosts"])
        results = {name: self._results(hostvars[name], options) for name in names}
        context = StatusContext(cluster, [host_status(name, results[name], name in failed) for name in names])
        lines = problems(context)
        self._display.display(render(context), color=constants.COLOR_WARN if lines else constants.COLOR_OK)
        return {**result, "changed": False, "problems": lines}

    @staticmethod
    def _results(variables: Any, options: dict[str, list[str]]) -> dict[str, Any]:
        """Return, for each option, the host's first registered result that was not skipped."""
        registered: dict[str, Any] = {}
        for option, names in options.items():
            values = (plain(variables[name]) for name in names if name in variables)
            value = next((value for value in values if not value.get("skipped")), None)
            if value is not None:
                registered[option] = value
        return registered
