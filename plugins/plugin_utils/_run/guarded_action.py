# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The base class of each action that runs a module on a host. docs/threat_model.md has the guarantees."""

from __future__ import annotations

import json
import multiprocessing
import os
import time
from collections.abc import Mapping
from typing import Any

from ansible.plugins.action import ActionBase

from ...module_utils._base.host.waits import PROGRESS, Progress, run_to_end
from .._cluster.identity import Expected, as_line, parse_identity
from .._cluster.inventory.findings import ERROR, downgrade_ignored
from .._values.plain import plain
from .connections import delegate_error
from .limit import parse_limit
from .output import show

_IDENTITY = "quorum.kube.internal.cluster_identity"
# Ansible adds this fact, and never accepts it from a module. Without it, each task would search for Python again.
_INTERPRETER = "discovered_interpreter_python"
_RESERVED_KEYS = ("ansible_index_var", "ansible_loop", "ansible_loop_var", "ansible_stats")


class GuardedAction(ActionBase):
    """Runs a module only on a host that `--limit` and the cluster's identity allow, and lets it set no variable.

    It also starts a module again that has returned during a wait.
    """

    def _execute_module(
        self,
        module_name: str | None = None,
        module_args: dict[str, Any] | None = None,
        task_vars: dict[str, Any] | None = None,
        **others: Any,
    ) -> dict[str, Any]:
        variables = task_vars or {}
        host = str(self._task.delegate_to or variables.get("inventory_hostname"))
        module = module_name or self._task.resolved_action
        options = self._task.args if module_args is None else module_args

        if self._task.delegate_to and (objection := parse_limit(variables).objection(host, module, options)):
            return {"failed": True, "msg": objection}
        # The playbooks refuse such an inventory at their start, but a role can run without them.
        if self._task.delegate_to and self._task.loop:
            default = self._task.get_play().connection
            own = variables["ansible_delegated_vars"][host]
            if error := delegate_error(host, own, self._connection, default):
                return {"failed": True, "msg": error}
        # A host that was down or excluded when the run began can respond to any later task.
        is_the_check = module == _IDENTITY and not options
        if not is_the_check and host in variables.get("__run", {}).get("unchecked", ()):
            identity = super()._execute_module(module_name=_IDENTITY, module_args={}, task_vars=variables)
            if error := _identity_error(host, plain(identity), plain(variables["__run"]), variables["groups"]):
                return {"failed": True, "msg": error}

        def start(progress: Progress) -> Mapping[str, Any]:
            if _run_has_ended():
                return {"failed": True, "msg": "ansible-playbook has ended"}
            environment = self._task.environment
            if progress.waited:
                self._task.environment = [*(environment or ()), {PROGRESS: json.dumps(progress)}]
            try:
                return dict(execute(module_name=module_name, module_args=module_args, task_vars=task_vars, **others))
            finally:
                self._task.environment = environment

        execute = super()._execute_module
        # One host can run a step for all the others, delegated to each in turn.
        label = host if self._task.run_once or self._task.loop else variables.get("inventory_hostname")
        return self._without_variables(run_to_end(start, time.monotonic, lambda text: show(f"{label}: {text}")))

    def _without_variables(self, result: Mapping[str, Any]) -> dict[str, Any]:
        """Return the result without the keys from which Ansible would set variables."""
        # In ansible-core 2.21 and 2.22, a result replaces the item of its loop, which names the delegate.
        loop = self._task.loop_control
        dropped = ("ansible_facts", *_RESERVED_KEYS, loop.loop_var, loop.index_var)
        cleaned = {key: value for key, value in result.items() if key not in dropped}
        # With run_once, all hosts would get the Python that this one has named.
        facts = result.get("ansible_facts")
        if isinstance(facts, Mapping) and _INTERPRETER in facts and not self._task.run_once:
            cleaned["ansible_facts"] = {_INTERPRETER: facts[_INTERPRETER]}
        return cleaned


def _run_has_ended() -> bool:
    """Return whether this worker has outlived ansible-playbook, as it does after SIGKILL or a closed terminal."""
    parent = multiprocessing.parent_process()
    return parent is not None and parent.pid != os.getppid()


def _identity_error(host: str, result: Mapping[str, Any], run: Mapping[str, Any], groups: Mapping[str, Any]) -> str:
    if "identity" not in result:
        return f"{host}: cannot get the cluster of the host: {result.get('msg')}"
    identities = {host: parse_identity(result["identity"])}
    control_plane, workers = groups.get("kube_control_plane", ()), groups.get("kube_node", ())
    findings = Expected(**run["expected"]).findings(identities, control_plane, workers)
    errors = [finding for finding in downgrade_ignored(run["ignored"], findings) if finding.severity == ERROR]
    return "\n".join(map(as_line, errors))
