# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The output of the callback `changes`."""

from __future__ import annotations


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
        lines = [f"{task:{width}}  {', '.join(sorted(hosts))}" for task, hosts in self._hosts.items()]
        return "\n".join(lines) or "nothing"
