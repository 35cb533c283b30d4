# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The action `cluster_lock`."""

from __future__ import annotations

import math
from typing import Any

from ansible.errors import AnsibleConnectionFailure, AnsibleError
from ansible.module_utils.parsing.convert_bool import boolean

from ...plugin_utils._run.guarded_action import GuardedAction
from ...plugin_utils._run.lock.holder import describe, has_ended
from ...plugin_utils._run.output import escapes_message, warn
from ...plugin_utils._values.plain import plain


class ActionModule(GuardedAction):
    """Runs the module, and once more if the run that has the lock has ended or must give way."""

    _supports_check_mode = True

    @escapes_message
    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        result: dict[str, Any] = super().run(tmp, task_vars)
        options = plain(self._task.args)
        result.update(self._run_module(options, task_vars))
        if lease := result.get("lease"):
            other = plain(lease["holder"])
            ended = has_ended(other, options["holder"])
            if ended or boolean(options.get("force", False)):
                result = self._run_module({**options, "replaces": other}, task_vars)
                if not ended:
                    warn(f"kube_break_lock takes the lock from {describe(other)}")
        if lease := result.get("lease"):
            result["conflict"] = (
                f"the cluster is locked by {describe(lease['holder'])} (expected one run at a time). Wait for that run."
                f" If it has ended, its lock expires in {math.ceil(lease['seconds_left'] / 60)} min;"
                " to take it now, add -e kube_break_lock=true"
            )
        return result

    def _run_module(self, options: dict[str, Any], task_vars: dict[str, Any] | None) -> dict[str, Any]:
        try:
            return dict(self._execute_module(module_args=options, task_vars=task_vars))
        except AnsibleConnectionFailure:
            raise
        except AnsibleError as error:  # such as a wrong sudo password on one node
            return {"failed": True, "msg": str(error)}
