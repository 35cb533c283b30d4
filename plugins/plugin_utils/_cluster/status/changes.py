# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The output of the callback."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from ..inventory.findings import abbreviate

MAX_LISTED_HOSTS = 20
PLANNED_HOSTS = "planned_hosts"
"""In the result of a plan: the hosts that it would change."""


class Changes:
    """The changed tasks and their hosts, in the order of the run."""

    def __init__(self) -> None:
        self._hosts: dict[str, dict[str, None]] = {}

    def add(self, task: str, host: str) -> None:
        """Record that a task changed a host."""
        self._hosts.setdefault(task.removeprefix("quorum.kube."), {})[host] = None

    def text(self) -> str:
        """Return one aligned line for each task."""
        width = max(map(len, self._hosts), default=0)
        lines = [f"{task:{width}}  {_listed(sorted(hosts))}" for task, hosts in self._hosts.items()]
        return "\n".join(lines)


def _listed(hosts: list[str]) -> str:
    return abbreviate(hosts) if len(hosts) > MAX_LISTED_HOSTS else ", ".join(hosts)


def affected_host(result: Any) -> str:
    """Return the host that the result of a task or a loop item is about.

    To stop at the first failure, one host of a play runs a step for all the others, delegated to each in turn.
    """
    task = result.task
    runs_for_others = (task.run_once or task.loop) and task.delegate_to not in (None, "localhost")
    return str(task.delegate_to if runs_for_others else result.host.get_name())


def stops_the_run(result: Any) -> bool:
    """Return whether a failed task only ends the run. Ansible gives such a task to the first host that is left."""
    task = result.task
    only_reports = task.action.rpartition(".")[2] in ("assert", "fail", "result")
    return bool(task.run_once and not task.delegate_to and only_reports)


def creates_cluster(result: Any) -> bool:
    """Return whether a result is the plan of a `site` that finds no running cluster."""
    return result.task.action.rpartition(".")[2] == "plan" and bool(result.result.get("creates_cluster"))


def changed_hosts(result: Any) -> list[str]:
    """Return the hosts of a change. Only the action `plan`, which runs on the controller, can name others."""
    planned = result.result.get(PLANNED_HOSTS) if result.task.action.rpartition(".")[2] == "plan" else None
    return [*map(str, planned or [affected_host(result)])]


def change_name(result: Any) -> str:
    """Return the name of the task. For a step of a plan, its description replaces that, and the role's name stays.

    A name can end with its hosts, as in `(on node-1)`. The summary has a column for these.
    """
    name, item = re.sub(r" \(on [^()]*\)$", "", str(result.task.get_name())), result.result.get("item")
    is_from_loop = result.task.loop and result.task.loop_control.loop_var == "item"  # Otherwise the host has sent it.
    if is_from_loop and isinstance(item, Mapping) and "description" in item:
        return name.removesuffix(result.task.name) + str(item["description"])
    return name


def is_loop_summary(result: Any) -> bool:
    """Return whether the result only repeats those of its items."""
    return bool(result.task.loop) and "results" in result.result
