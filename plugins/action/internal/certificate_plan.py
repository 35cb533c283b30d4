# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The action `certificate_plan`."""

from __future__ import annotations

import time
from typing import Any

from ansible.plugins.action import ActionBase

from ...module_utils._base.data import as_data
from ...plugin_utils.certificates.plan import plan_renewal, problems, render
from ...plugin_utils.plain import plain

ARGUMENT_SPEC = {
    "states": {"type": "dict", "required": True},
    "topology": {"type": "dict", "required": True},
    "quiet": {"type": "bool", "default": False},
}


class ActionModule(ActionBase):
    """Reports a change in check mode if the plan has a step, because the playbook stops there."""

    _supports_check_mode = True
    _requires_connection = False

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        result: dict[str, Any] = super().run(tmp, task_vars)
        options = plain(self.validate_argument_spec(ARGUMENT_SPEC)[1])
        states, topology = options["states"], options["topology"]
        plan = plan_renewal(states, topology)
        if plan.steps or not options["quiet"]:
            self._display.display(render(states, topology, plan, time.time()))
        if lines := [str(problem) for problem in problems(states, topology, plan)]:
            return {**result, "failed": True, "msg": "\n".join(lines)}
        return {**result, **as_data(plan), "changed": self._task.check_mode and any(plan)}
