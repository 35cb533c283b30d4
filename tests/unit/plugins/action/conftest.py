# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs an action in the test's process. tests/playbooks runs the same actions in their playbooks."""

from __future__ import annotations

import pytest
from ansible.parsing.dataloader import DataLoader
from ansible.playbook.play_context import PlayContext
from ansible.playbook.task import Task
from ansible.plugins import loader as plugin_loaders
from ansible.plugins.action import ActionBase
from ansible.template import Templar
from ansible.utils.display import Display


class Controller:
    """Records what an action sends and shows.

    Attributes:
        replies: The results of the next modules, in turn. An exception is raised. After the last one, they are empty.
        sent: The options of each module that has reached the host.
    """

    def __init__(self):
        self.replies, self.sent, self.lines, self.warnings = [], [], [], []

    def run(self, plugin, variables=(), /, *, check_mode=False, **options):
        task, context, loader = Task.load({"action": "ping"}), PlayContext(), DataLoader()
        task.args, task.check_mode = options, check_mode
        connection = plugin_loaders.connection_loader.get("local", context)
        task_vars = {"inventory_hostname": "m1", **dict(variables)}
        action = plugin.ActionModule(task, connection, context, loader, Templar(loader, task_vars), plugin_loaders)
        return action.run(task_vars=task_vars)

    def send(self, module_name=None, module_args=None, **_others):
        self.sent.append(module_args)
        reply = self.replies.pop(0) if self.replies else {}
        if isinstance(reply, Exception):
            raise reply
        return reply


@pytest.fixture
def controller(monkeypatch):
    recorder = Controller()
    monkeypatch.setattr(ActionBase, "_execute_module", recorder.send)
    monkeypatch.setattr(Display, "display", lambda _self, text, **_options: recorder.lines.extend(text.splitlines()))
    monkeypatch.setattr(Display, "warning", lambda _self, text, **_options: recorder.warnings.append(text))
    return recorder
