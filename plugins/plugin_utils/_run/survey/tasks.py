# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the task files of the roles into one flat list."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any, NamedTuple

from ..._values.collection import COLLECTION_DIR

ASSERT = "ansible.builtin.assert"
DEBUG = "ansible.builtin.debug"
IMPORT_TASKS = "ansible.builtin.import_tasks"
INCLUDE_ROLE = "ansible.builtin.include_role"
SET_FACT = "ansible.builtin.set_fact"

Load = Callable[[Path], Any]
"""Returns the content of a YAML file, with its templates trusted."""


class Task(NamedTuple):
    """A task with everything that it inherits from its blocks, imports and role.

    Attributes:
        name: For messages only, and never empty.
        role_defaults: The inventory outranks these.
        variables: Those of the role, the blocks and the task. They outrank the inventory, and facts outrank them.
        parameters: Those of an include. Only `-e` outranks them.
        directory: That of the role, or of the playbooks.
        includes: The `include_role` tasks that must run for this one to exist, outermost first.
    """

    name: str
    action: str
    args: Any
    keywords: Mapping[str, Any]
    conditions: tuple[Any, ...]
    role_defaults: Mapping[str, Any]
    variables: Mapping[str, Any]
    parameters: Mapping[str, Any]
    module_defaults: Mapping[str, Any]
    directory: Path
    includes: tuple[Task, ...]

    @property
    def assigned_names(self) -> list[str]:
        """The variables that the task sets or registers."""
        if self.action == SET_FACT:
            return list(self.args)
        return [self.keywords["register"]] if "register" in self.keywords else []


_ROOT = Task("", "", None, {}, (), {}, {}, {}, {}, COLLECTION_DIR / "playbooks", ())
_NOT_KEYWORDS = ("name", "when", "vars", "module_defaults", "block", "rescue", "always")


def read_tasks(role: str, tasks_from: str, load: Load) -> Iterator[Task]:
    """Yield the tasks of a file in their order. Without a role, the file is in playbooks/tasks.

    An `include_role` is followed by the role's tasks. An `include_tasks` stays one task: the roles keep their rare
    work behind it. A `rescue` is left out, because a failure already counts as work.
    """
    if role:
        return _role_tasks(role, tasks_from, load, _ROOT)
    return _flatten(load(_ROOT.directory / f"tasks/{tasks_from}.yml"), load, _ROOT)


def as_list(conditions: Any) -> list[Any]:
    """Return the value of a keyword such as `when`, which takes one condition or a list, as a list."""
    return conditions if isinstance(conditions, list) else [conditions]


def _flatten(entries: Sequence[Mapping[str, Any]], load: Load, parent: Task) -> Iterator[Task]:
    for entry in entries:
        action = next((key for key in entry if "." in key), "")
        own = {key: value for key, value in entry.items() if key != action and key not in _NOT_KEYWORDS}
        task = parent._replace(
            name=str(entry.get("name") or action or "a task without a name"),
            action=str(action),
            args=entry.get(action) or {},
            keywords={**parent.keywords, **own},
            conditions=(*parent.conditions, *as_list(entry.get("when", []))),
            variables={**parent.variables, **entry.get("vars", {})},
            module_defaults={**parent.module_defaults, **entry.get("module_defaults", {})},
        )
        if "block" in entry:
            yield from _flatten([*entry["block"], *entry.get("always", ())], load, task)
        elif action == IMPORT_TASKS and isinstance(task.args, str):
            yield from _flatten(load(task.directory / "tasks" / task.args), load, task)
        elif action == INCLUDE_ROLE:
            include = task._replace(
                variables=parent.variables, parameters={**parent.parameters, **entry.get("vars", {})}
            )
            yield include
            # The role's tasks get the variables of the include, but neither its conditions nor its keywords.
            inside = parent._replace(parameters=include.parameters, includes=(*parent.includes, include))
            yield from _role_tasks(task.args["name"], task.args.get("tasks_from", "main"), load, inside)
        else:
            yield task


def _role_tasks(name: str, tasks_from: str, load: Load, parent: Task) -> Iterator[Task]:
    """`name` is that of a role of the collection, or an absolute path."""
    directory = COLLECTION_DIR / "roles" / name.removeprefix("quorum.kube.")
    own = load(directory / "vars/main.yml") if (directory / "vars/main.yml").exists() else {}
    role = parent._replace(
        directory=directory,
        role_defaults=load(directory / "defaults/main.yml"),
        variables={**own, **parent.variables},
        parameters={**parent.parameters, "role_path": str(directory), "ansible_search_path": [str(directory)]},
    )
    return _flatten(load(directory / f"tasks/{tasks_from}.yml"), load, role)
