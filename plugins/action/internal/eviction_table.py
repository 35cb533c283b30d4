# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Show the eviction order of each node."""

from __future__ import annotations

from typing import Any

from ansible.plugins.action import ActionBase

from ...plugin_utils._cluster.status.eviction_table import eviction_table
from ...plugin_utils._run.output import escapes_message, show
from ...plugin_utils._values.plain import plain


class ActionModule(ActionBase):
    _supports_check_mode = True
    _requires_connection = False

    @escapes_message
    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        result: dict[str, Any] = super().run(tmp, task_vars)
        dummy, options = self.validate_argument_spec({"eviction": {"type": "dict", "required": True}})
        text = eviction_table(plain(options["eviction"]))
        show(text)
        return {**result, "changed": False, "text": text}
