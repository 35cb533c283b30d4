# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The action `result`."""

from __future__ import annotations

from typing import Any

from ansible.plugins.action import ActionBase

from ...plugin_utils._run.output import escapes_message
from ...plugin_utils._run.result import RunResult

ARGUMENT_SPEC = {
    "text": {"type": "str", "default": ""},
    "needs_attention": {"type": "bool", "default": False},
    "failure": {"type": "str", "default": ""},
    "next_step": {"type": "str", "default": ""},
}


class ActionModule(ActionBase):
    """Runs on the controller, whatever the task's host is."""

    _supports_check_mode = True
    _requires_connection = False

    @escapes_message
    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        result: dict[str, Any] = super().run(tmp, task_vars)
        dummy, options = self.validate_argument_spec(ARGUMENT_SPEC)
        return {**result, "changed": False, **RunResult(**options).deliver()}
