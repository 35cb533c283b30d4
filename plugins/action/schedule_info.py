# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The action of the gate's info modules. To pack and compile one takes several times longer than its work."""

from __future__ import annotations

import json
import sys
from contextlib import chdir
from importlib import import_module
from typing import Any

from ansible import constants
from ansible.module_utils.common.arg_spec import ArgumentSpecValidator
from ansible.module_utils.common.json import Direction, get_module_encoder
from ansible.plugins.action import ActionBase

from ..module_utils._base.host.execution import execute, printable
from ..module_utils._kube_api.access import ClusterAccess
from ..plugin_utils._run.host_action import HostAction
from ..plugin_utils._run.output import warn
from ..plugin_utils._run.task_access import task_environment


class _InProcess(ActionBase):
    """Calls the module's function if the module would run on the controller, as the same user and with its Python."""

    def _execute_module(
        self,
        module_name: str | None = None,
        module_args: dict[str, Any] | None = None,
        task_vars: dict[str, Any] | None = None,
        **others: Any,
    ) -> dict[str, Any]:
        if module_name is None and self._runs_here(task_vars or {}):
            with task_environment(self), chdir(self._loader.get_basedir()):
                if result := self._call():
                    return result
        return dict(
            super()._execute_module(module_name=module_name, module_args=module_args, task_vars=task_vars, **others)
        )

    def _runs_here(self, variables: dict[str, Any]) -> bool:
        if self._connection.transport != "local" or self._connection.become or self._task.async_val:
            return False
        if self._task.delegate_to:
            variables = variables["ansible_delegated_vars"][self._task.delegate_to]
        python = self._templar.template(constants.config.get_config_value("INTERPRETER_PYTHON", variables=variables))
        return python in (sys.executable, "auto", "auto_silent")

    def _call(self) -> dict[str, Any] | None:
        """Return nothing where the module itself must run: Ansible words wrong options, and masks credentials."""
        module = import_module(f"..modules.{self._task.resolved_action.rpartition('.')[2]}", __package__)
        options = json.dumps(self._task.args, cls=get_module_encoder("legacy", Direction.CONTROLLER_TO_MODULE))
        validated = ArgumentSpecValidator(**module.SPECIFICATION).validate(json.loads(options))
        params = validated.validated_parameters
        if validated.error_messages or params.get("live") or ClusterAccess.from_params(params).is_set:
            return None
        result: dict[str, Any] = json.loads(json.dumps(execute(module.work, None, params)))
        for warning in result.pop("warnings", ()):
            warn(warning)
        return printable(result) if result.get("failed") else result


class ActionModule(HostAction, _InProcess):
    """The guards of `HostAction` come first."""
