# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The action `survey`."""

from __future__ import annotations

import base64
import importlib
import time
from collections.abc import Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Any

from ansible.errors import AnsibleActionFail, AnsibleConnectionFailure, AnsibleError

from ...plugin_utils._cluster.inventory.hostvars import vaulted_texts
from ...plugin_utils._cluster.preflight.role_options import role_options
from ...plugin_utils._run.core_versions import untested_core
from ...plugin_utils._run.host_action import HostAction, read_setting
from ...plugin_utils._run.output import escapes_message
from ...plugin_utils._run.survey.differences import MALFORMED, differences, refusals
from ...plugin_utils._run.survey.parts import Part
from ...plugin_utils._run.survey.walk import Call, Variables, Walk, walk_together
from ...plugin_utils._values.plain import plain

_MODULES = "ansible_collections.quorum.kube.plugins.modules"
# Ansible sends only module_utils to a host, so the specifications go with the calls.
_SPECS = {
    f"quorum.kube.{name}": importlib.import_module(f"{_MODULES}.{name}").ARGUMENT_SPEC
    for name in importlib.import_module(f"{_MODULES}.internal.survey").WORK
}
_CERTIFICATES = "quorum.kube.internal.etcd_certificates"
_CANNOT_RUN = {"failed": True}


class ActionModule(HostAction):
    """Walks the parts on the controller, and sends their module calls to the host in a few batches."""

    _supports_check_mode = True

    @escapes_message
    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        self._variables = task_vars or {}
        if not read_setting(self, self._variables, "kube_survey"):
            return {"changed": False, "why_off": "kube_survey is false"}
        if version := untested_core():
            return {"changed": False, "why_off": f"it is not tested with ansible-core {version}"}
        self._pass_timeout_factor(self._variables)
        parts = [Part(**row) for row in plain(self._task.args["parts"])]
        try:
            walks = self._walks(parts)
            walk_together(walks.values(), self._execute)
        except AnsibleConnectionFailure:
            raise
        except AnsibleError as error:  # such as a wrong sudo password, which `failed_when` must be able to override
            return {"failed": True, "msg": str(error)}
        registered = {
            name: result
            for part in parts
            for name, result in walks[part.name].registered.items()
            if name in part.hands_on
        }
        outcomes = [outcome for walk in walks.values() for outcome in walk.outcomes]
        return {
            "changed": False,
            "work": {name: walk.work for name, walk in walks.items()},
            "differences": self._differences(walks),
            "is_harmless": not self._differences({part.name: walks[part.name] for part in parts if not part.harmless}),
            "refusals": refusals(outcomes, self._security, self._variables["inventory_hostname"]),
            "registered": registered,
        }

    @property
    def _security(self) -> Mapping[str, Any]:
        return dict(plain(self._variables.get("__topology", {}).get("security", {})))

    def _differences(self, walks: Mapping[str, Walk]) -> list[list[str]]:
        """Return the host's lines of the plan. Only a part that knows no difference names the task that has work."""
        lines = []
        for name, walk in walks.items():
            if found := differences(walk.outcomes, self._security):
                lines += [list(difference) for difference in found]
            elif walk.work:
                lines.append([f"{name} has work: {walk.work}", ""])
        if not lines:
            return lines
        own = self._variables["hostvars"][self._variables["inventory_hostname"]]
        for secret in filter(None, vaulted_texts(own, role_options())):
            lines = [[text.replace(secret, "(a vaulted value)"), *rest] for text, *rest in lines]
        return lines

    def _walks(self, parts: Sequence[Part]) -> dict[str, Walk]:
        variables = Variables(
            # The tasks must take the course of a real run. `vars` would double what each template lookup copies.
            values={**self._variables, "ansible_check_mode": False, "vars": {}},
            extra_names=list(self._task.get_variable_manager().extra_vars),
            host_names=list(self._variables["hostvars"][self._variables["inventory_hostname"]]),
        )
        return {
            part.name: Walk(part.tasks(self._load) if part.applies else (), self._templar, variables) for part in parts
        }

    def _load(self, path: Path) -> Any:
        return self._loader.load_from_file(str(path), cache="all", unsafe=True, trusted_as_template=True)

    def _execute(self, calls: Sequence[Call]) -> list[Mapping[str, Any]]:
        host_calls = [self._host_call(call) for call in calls]
        batch = [call for call in host_calls if call]
        replies = iter(self._run_on_host(batch) if batch else ())
        return [
            self._complete(call, next(replies)) if host_call else self._run_on_controller(call)
            for call, host_call in zip(calls, host_calls, strict=True)
        ]

    def _host_call(self, call: Call) -> Call | None:
        """Return the module that the call needs on the host, if the survey can run it."""
        if call.delegate:
            return None
        if call.action == _CERTIFICATES:
            with suppress(AnsibleActionFail):  # The task itself reports invalid options.
                return Call("quorum.kube.internal.etcd_key_files", self._action(call).key_options())
        return call if call.action in _SPECS else None

    def _complete(self, call: Call, reply: Mapping[str, Any]) -> Mapping[str, Any]:
        """Return the result of a call, given that of its module."""
        if call.action != _CERTIFICATES or reply.get("failed"):
            return reply
        try:
            return dict(self._action(call).issue(self._variables, reply))
        except (AnsibleActionFail, *MALFORMED):
            return _CANNOT_RUN

    def _run_on_host(self, calls: Sequence[Call]) -> list[Mapping[str, Any]]:
        requests = [
            {
                "module": call.action.removeprefix("quorum.kube."),
                "options": self._with_downloads(call.action, call.options, self._variables),
                "spec": _SPECS[call.action],
            }
            for call in calls
        ]
        started = time.time()
        reply = self._execute_module(module_args={"calls": requests}, task_vars=self._variables)
        clock, results = {"started": started, "ended": time.time()}, reply.get("results")
        if not isinstance(results, list):
            results = []
        if len(results) != len(calls) or not all(isinstance(result, dict) for result in results):
            raise AnsibleActionFail(str(reply.get("msg", "the host has not returned one result for each call")))
        return [{**result, "controller_clock": clock} for result in results]

    def _run_on_controller(self, call: Call) -> Mapping[str, Any]:
        try:
            if (call.action, call.delegate) == ("ansible.builtin.slurp", "localhost"):
                return {"content": base64.b64encode(Path(call.options["src"]).expanduser().read_bytes()).decode()}
            if call.action == "quorum.kube.internal.git_ignore" and not call.delegate:
                return dict(self._action(call).run(task_vars=self._variables))
        except (AnsibleActionFail, OSError):
            return _CANNOT_RUN
        return _CANNOT_RUN

    def _action(self, call: Call) -> Any:
        task = self._task.copy()
        task.args, task.check_mode = dict(call.options), True
        return self._shared_loader_obj.action_loader.get(
            call.action,
            task=task,
            connection=self._connection,
            play_context=self._play_context,
            loader=self._loader,
            templar=self._templar,
            shared_loader_obj=self._shared_loader_obj,
        )
