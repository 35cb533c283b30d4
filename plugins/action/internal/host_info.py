# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The action of `host_info` and similar modules, which adds the controller's time to reveal clock skew."""

from __future__ import annotations

import time
from typing import Any

from ansible.errors import AnsibleConnectionFailure, AnsibleError

from ...plugin_utils._run.host_action import HostAction
from ...plugin_utils._run.output import escapes_message


class ActionModule(HostAction):
    """Turns errors such as a wrong sudo password into task failures, which `failed_when` can override."""

    @escapes_message
    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        result: dict[str, Any] = {}
        started = time.time()
        try:
            result.update(super().run(tmp, task_vars))
        except AnsibleConnectionFailure:
            raise
        except AnsibleError as error:
            result.update(failed=True, msg=str(error))
        result["controller_clock"] = {"started": started, "ended": time.time()}
        result["pipelining"] = bool(self._is_pipelining_enabled("new"))
        return result
