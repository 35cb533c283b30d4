# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""One row of the table `__parts` in playbooks/plays/survey.yml."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from .tasks import SET_FACT, Load, Task, read_tasks


class Part(NamedTuple):
    """A task file that `site` can skip on a host. The option `parts` of the module `survey` describes the fields."""

    name: str
    role: str = ""
    tasks_from: str = "main"
    applies: bool = True
    together: bool = False
    follows: str = ""
    given: Sequence[str] = ()
    hands_on: Sequence[str] = ()
    harmless: bool = False
    without: str = ""

    def tasks(self, load: Load) -> list[Task]:
        """Return the tasks to evaluate: all but those of `without`, and those that only set the `given` facts."""
        tasks = list(read_tasks(self.role, self.tasks_from, load))
        if self.without:
            left_out = [(task.name, task.args) for task in read_tasks(self.role, self.without, load)]
            tasks = [task for task in tasks if (task.name, task.args) not in left_out]
        return [task for task in tasks if task.action != SET_FACT or not set(task.args) <= set(self.given)]
