# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run the gate on the controller, which has the manifests, snapshots and reports."""

from __future__ import annotations

import gc
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from typing import Any

from ansible.module_utils.common.validation import check_type_list
from ansible.plugins.action import ActionBase
from ansible.utils.color import ANSIBLE_COLOR

from ..module_utils._base.errors import InputError, Problem
from ..module_utils._base.log_text import escaped, one_line, without_commands
from ..module_utils._kube.results.gate import GATED, PRESENT
from ..plugin_utils._gate.apply.diffs import ansible_diff
from ..plugin_utils._gate.releases.files import escaping_links
from ..plugin_utils._gate.reports import text
from ..plugin_utils._gate.request.k8s_options import k8s_problems
from ..plugin_utils._gate.request.options import DETAILS, GATE_ARGUMENT_SPEC, GateOptions
from ..plugin_utils._gate.run import Detail, GateRun, run_gate
from ..plugin_utils._run.output import escapes_message, mask_secrets, show, warn
from ..plugin_utils._run.task_access import ambiguous_cluster, task_cluster, task_environment, task_means_a_cluster
from ..plugin_utils._run.task_paths import TaskPaths
from ..plugin_utils._run.task_templates import render_templates
from ..plugin_utils._values.option_values import type_problems
from ..plugin_utils._values.plain import plain

NOT_LOCAL = (
    "the gate changes the cluster from the controller, but this host has the connection {!r} (expected hosts: "
    "localhost, connection: local or delegate_to: localhost; also set kubeconfig, to a file on the controller)"
)
NO_STATE = Problem("state", "not set", "present to check and apply, gated to only check, or absent")
IN_A_LOOP = (
    "the gate checks each item of this loop alone. The items may not fit into one cluster together, and a report file "
    "keeps only the last item. Pass the manifests of all items to one task without a loop."
)
TWO_DEFINITIONS = Problem("resource_definition", "set together with its other name, definition", "one of them")


@contextmanager
def _rare_garbage_collection() -> Iterator[None]:
    """Nearly all objects live until the task ends, so the usual rate would only scan them again and again."""
    thresholds = gc.get_threshold()
    gc.set_threshold(2_000_000)
    try:
        yield
    finally:
        gc.set_threshold(*thresholds)


class ActionModule(ActionBase):
    _supports_check_mode = True

    @_rare_garbage_collection()
    @escapes_message
    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        result: dict[str, Any] = super().run(tmp, task_vars)
        try:
            params, problems = self._params()
            if (params["state"] != GATED or params["dry_run"] == "server") and self._connection.transport != "local":
                return {**result, "failed": True, "msg": NOT_LOCAL.format(self._connection.transport)}
            returned = set(params["return_values"] or ())
            detail = Detail.LINES if "findings" in returned or self._display.verbosity else Detail.BRIEF
            run = self._run_gate(params, problems, detail, task_vars or {})
        except InputError as error:
            message = "\n".join(one_line(str(each)) for each in error.problems)
            self._show(f"{message}\n\ngate: stopped before the checks")
            listed = without_commands([each._asdict() for each in error.problems])
            return dict(result, failed=True, passed=False, msg=message, problems=listed)
        for warning in run.warnings:
            warn(warning)
        only_checks = params["state"] == GATED or (params["state"] == PRESENT and self._task.check_mode)
        if self._task.loop is not None and only_checks and (run.result.nodes or params["report"]):
            warn(IN_A_LOOP)  # Ansible shows equal warnings once.
        render = text.render if self._display.verbosity else text.render_brief
        self._show(render(run.result, color=bool(ANSIBLE_COLOR), width=self._display.columns))
        result["_ansible_verbose_override"] = True  # With -v, the return values would bury the report.
        values = run.result.as_dict()
        values["placements"] = values.pop("results")  # Ansible would take that for the items of a loop.
        if not run.passed and "return_values" not in self._task.args:  # Ansible prints all values of a failed task.
            returned = {"findings"}
        result.update((name, value) for name, value in values.items() if name in returned or name not in DETAILS)
        result.update(failed=not run.passed, passed=run.passed, changed=bool(run.changes), msg=one_line(run.message))
        # Ansible prints the diff, and all return values of a failed task.
        if self._task.diff:
            result["diff"] = escaped([ansible_diff(each) for each in run.changes])
        return result if run.passed else dict(without_commands(result))

    def _params(self) -> tuple[dict[str, Any], list[Problem]]:
        """Return the options and their problems. Raise InputError for a task that was written for kubernetes.core."""
        arguments = plain(self._task.args)
        problems = [] if "state" in arguments else [NO_STATE]
        problems += type_problems(GATE_ARGUMENT_SPEC, arguments)
        problems += self._paths().content_problems(arguments)
        if "definition" in arguments and "resource_definition" in arguments:
            problems.append(TWO_DEFINITIONS)
        if foreign := list(k8s_problems(arguments)):
            explained = {problem.place for problem in foreign}
            raise InputError([*foreign, *(problem for problem in problems if problem.place not in explained)])
        # Ansible stops at a mistyped option. Continue with its default, to report all problems at once.
        places, specs, defaults = {problem.place for problem in problems}, dict(GATE_ARGUMENT_SPEC), {}
        for name, spec in GATE_ARGUMENT_SPEC.items():
            if places.intersection([name, *spec.get("aliases", ())]):
                specs[name], defaults[name] = {"type": "raw", "aliases": spec.get("aliases", [])}, spec.get("default")
        dummy, params = self.validate_argument_spec(
            specs,
            required_one_of=[("src", "definition", "template", "chart", "drain", "survive")],
            required_by={"node_swap": "node_memory"},
        )
        params = {**plain(params), **defaults}
        values = [] if params["values"] is None else params["values"]
        params["values"] = check_type_list(values) if isinstance(values, (list, str)) else [values]
        return params, problems

    def _run_gate(
        self, params: dict[str, Any], problems: list[Problem], detail: Detail, task_vars: dict[str, Any]
    ) -> GateRun:
        params = self._paths().resolve(params)
        if links := list(escaping_links(params)):
            raise InputError([*problems, *links])
        try:
            templates = [] if params["template"] is None else render_templates(self, params["template"])
        except InputError as error:
            raise InputError([*problems, *error.problems]) from None
        with task_environment(self) as variables:
            is_open = params["live"] is None and not (params["snapshot"] or params["cluster_objects"])
            if params["state"] == GATED and is_open and task_means_a_cluster(self, variables):
                params["live"] = True
            options = GateOptions.from_params(params)
            options = options._replace(
                manifests=options.manifests._replace(templates=templates),
                infers_namespace="namespace" not in self._task.args,
                mask=mask_secrets,
            )
            if not options.cluster.live and options.state == GATED:
                return run_gate(options, problems=problems, detail=detail)
            from ..plugin_utils._gate.apply.writes import send  # An offline check saves this slow import.

            problems = [*problems, *ambiguous_cluster(self, params, variables)]
            with task_cluster(self, task_vars, params, variables) as (client, access, _proxy):
                sender = partial(send, client)
                return run_gate(options.with_access(access), sender, bool(self._task.check_mode), problems, detail)

    def _paths(self) -> TaskPaths:
        return TaskPaths(self._task.get_search_path(), self._loader.get_basedir())

    def _show(self, report: str) -> None:
        if not self._task.no_log:
            show(report, has_colors=True)
