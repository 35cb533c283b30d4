# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A part that the survey cannot run runs once, and shows its differences."""

from __future__ import annotations

from types import SimpleNamespace

import pytest
from ansible.parsing.dataloader import DataLoader
from ansible.playbook.task import Task
from ansible.plugins.action.normal import ActionModule as NormalAction
from ansible.template import Templar
from ansible.utils.display import Display
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError, Problem
from ansible_collections.quorum.kube.plugins.plugin_utils._run.host_action import HostAction
from ansible_collections.quorum.kube.plugins.plugin_utils._run.tunnel import route

CHANGED = {"changed": True, "differences": [["a differs", "applies in place"]]}
SURVEYED = {"inventory_hostname": "m1", "__survey": {"work": {}}}
NEW_HOST = {**SURVEYED, "__site": {"new_hosts": ["m1"], "creates_cluster": False}}
NEW_CLUSTER = {**SURVEYED, "__site": {"new_hosts": ["m1"], "creates_cluster": True}}


@pytest.mark.parametrize(
    ("module", "variables", "check_mode", "result", "is_shown"),
    [
        pytest.param("kubeadm_objects", SURVEYED, False, CHANGED, True, id="work"),
        pytest.param("kubeadm_objects", SURVEYED, True, CHANGED, True, id="check mode"),
        pytest.param("kubeadm_objects", SURVEYED, False, {**CHANGED, "changed": False}, False, id="no work"),
        pytest.param("kubeadm_objects", SURVEYED, False, {**CHANGED, "failed": True}, False, id="fails"),
        pytest.param("kubeadm_objects", {}, False, CHANGED, False, id="no survey"),
        pytest.param("kubeadm_objects", NEW_CLUSTER, False, CHANGED, False, id="a new cluster"),
        pytest.param("kubeadm_objects", NEW_HOST, False, CHANGED, True, id="objects, from a new host"),
        pytest.param("network_policy_service", NEW_HOST, False, CHANGED, False, id="a new host"),
        pytest.param("network_policy_service", SURVEYED, False, CHANGED, True, id="a running host"),
        pytest.param("kubeadm", SURVEYED, False, CHANGED, False, id="another module"),
    ],
)
def test_a_later_part_runs_once_and_shows_its_changes(monkeypatch, module, variables, check_mode, result, is_shown):
    runs, shown, task, loader = [], [], Task.load({"action": "ping"}), DataLoader()
    task.check_mode, task.args = check_mode, {"enabled": True}
    monkeypatch.setattr(Task, "resolved_action", f"quorum.kube.internal.{module}", raising=False)
    monkeypatch.setattr(NormalAction, "run", lambda *_args: runs.append(task.check_mode) or result)
    monkeypatch.setattr(Display, "display", lambda _self, text, **_options: shown.append(text))
    action = HostAction(task, SimpleNamespace(transport="local"), None, loader, Templar(loader=loader), None)

    assert result == action.run(task_vars=variables)
    assert [check_mode] == runs
    assert is_shown == (bool(shown))


@pytest.mark.parametrize("diff", [False, True])
def test_a_later_part_returns_its_diff_only_on_request(monkeypatch, diff):
    task, loader = Task.load({"action": "ping", "diff": diff}), DataLoader()
    monkeypatch.setattr(Task, "resolved_action", "quorum.kube.node_labels", raising=False)
    monkeypatch.setattr(NormalAction, "run", lambda *_args: {"diff": []})
    action = HostAction(task, SimpleNamespace(transport="ssh"), None, loader, Templar(loader=loader), None)

    assert diff == ("diff" in action.run(task_vars=SURVEYED))


def test_an_unreachable_api_is_a_result_that_until_and_failed_when_see(monkeypatch):
    def no_route(*_args):
        raise InputError([Problem("the API endpoint", "no connection", "a route")])

    loader = DataLoader()
    monkeypatch.setattr(Task, "resolved_action", "quorum.kube.snapshot", raising=False)
    monkeypatch.setattr(route, "api_proxy", no_route)
    task, connection = Task.load({"action": "ping"}), SimpleNamespace(transport="local")

    result = HostAction(task, connection, None, loader, Templar(loader=loader), None).run(task_vars={})

    assert {"failed": True, "msg": "the API endpoint: no connection (expected a route)"} == result
