# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The shell around every module, and the only user of AnsibleModule."""

from __future__ import annotations

import os
from collections.abc import Collection, Mapping
from contextlib import suppress
from functools import partial
from importlib import import_module
from typing import Any, Callable, Optional

from ansible.module_utils.basic import AnsibleModule
from ansible.module_utils.common.arg_spec import ArgumentSpecValidator

from ._base.data import Params, Result
from ._base.host.execution import execute, printable
from ._base.host.waits import PROGRESS, Progress
from ._base.log_text import escaped
from ._linux.host import Host

Work = Callable[[Host, Params], Result]


def run(
    work: Work,
    argument_spec: Mapping[str, Any],
    *,
    secrets: Optional[Callable[[Params], set[str]]] = None,
    hidden: Collection[str] = (),
    **constraints: Any,
) -> None:
    """Validate the options, call `work` and exit with its result. A result with `failed: true` fails the task.

    `secrets` returns values to mask in addition to the `no_log` options. `constraints` are `required_if` and the like.
    The `hidden` options stay out of the host's log and out of `invocation` as a whole.
    """
    names = {alias for name in hidden for alias in (name, *argument_spec[name].get("aliases", ()))}
    shell: Callable[..., AnsibleModule] = partial(_DiscreetModule, names) if secrets or hidden else AnsibleModule
    module = shell(argument_spec=dict(argument_spec), supports_check_mode=True, **constraints)
    if secrets:
        _mask(module, secrets(module.params))
    host = _host(module, lambda text: module.warn(escaped(text)), check_mode=module.check_mode, diff_mode=module._diff)
    host.progress = Progress.from_json(os.environ.get(PROGRESS, ""))
    result = execute(work, host, module.params)
    for warning in result.pop("warnings", ()):
        host.warn(warning)
    if result.pop("failed", False):
        module.fail_json(**printable(result))
    # Ansible shows the options only with -vvv. They can list all hosts, which the controller would parse for each.
    module.exit_json(**result, **({} if module._verbosity >= 3 else {"invocation": {}}))


def _mask(module: AnsibleModule, values: set[str]) -> None:
    """From 2.22 on, ansible-core ignores `no_log_values`, and masks what a validator has seen in a `no_log` option."""
    module.no_log_values |= values
    ArgumentSpecValidator({"values": {"type": "list", "no_log": True}}).validate({"values": sorted(values)})


class _UnloggedModule(AnsibleModule):
    """Writes nothing to the host's log. The argument `no_log` would not do: the task's keyword replaces it."""

    def log(self, msg: str, log_args: Optional[Mapping[str, Any]] = None) -> None:
        pass


class _DiscreetModule(_UnloggedModule):
    """Leaves some options out of `invocation`. The constructor already logs the options, and can fail the task."""

    def __init__(self, hidden: Collection[str], **settings: Any) -> None:
        self.hidden = hidden
        super().__init__(**settings)

    def exit_json(self, **result: Any) -> Any:
        super().exit_json(**self._with_invocation(result))

    def fail_json(self, msg: str, **result: Any) -> Any:
        super().fail_json(msg, **self._with_invocation(result))

    def _with_invocation(self, result: Result) -> Result:
        shown = {name: value for name, value in self.params.items() if name not in self.hidden}
        return {"invocation": {"module_args": shown}, **result}


def run_in_check_mode(files: Mapping[str, str], argument_spec: Mapping[str, Any]) -> None:
    """Run each entry of the option `calls` as its module would in check mode, and exit with the `results`.

    `files` has the file in module_utils with the `work` of each module, such as `_linux.services`.
    """
    # The options of the calls can be secret, so neither the host's log nor the result gets them.
    module = _UnloggedModule(argument_spec=dict(argument_spec), supports_check_mode=True)
    results = [_check(module, files[call["module"]], call) for call in module.params["calls"]]
    module.exit_json(changed=False, results=results, invocation={})


def _check(module: AnsibleModule, file: str, call: Mapping[str, Any]) -> Result:
    work = import_module(f".{file}", __package__).work
    validated = ArgumentSpecValidator(call["spec"]).validate(call["options"])
    if validated.error_messages:
        return {"failed": True}
    warnings: list[str] = []
    try:
        result = execute(work, _host(module, warnings.append, check_mode=True), validated.validated_parameters)
    except Exception:  # An earlier task may guard this one. If not, the task itself shows the error.
        return {"failed": True}
    return {**result, "warnings": warnings} if warnings else result


def _host(module: AnsibleModule, warn: Callable[[str], None], **modes: Any) -> Host:
    return Host(warn=warn, tmpdir=lambda: _tmpdir(module), atomic_move=module.atomic_move, **modes)


def _tmpdir(module: AnsibleModule) -> str:
    """Return Ansible's temporary directory. It warns if it has to create the parent, as on each new host with sudo."""
    if module._remote_tmp:
        with suppress(OSError):  # Ansible then uses the system's directory.
            os.makedirs(os.path.expanduser(os.path.expandvars(module._remote_tmp)), mode=0o700, exist_ok=True)
    return str(module.tmpdir)
