# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path

import yaml

TASKS = Path(__file__).resolve().parents[3] / "roles/kubeadm/tasks"


# Replaces both modules, to show in which order Ansible calls them. The kubelet of "same" is current; "bad" fails.
RECORDER = """
from ansible.plugins.action import ActionBase

class ActionModule(ActionBase):
    def run(self, tmp=None, task_vars=None):
        host = self._task.delegate_to or task_vars["inventory_hostname"]
        if self._task.check_mode:
            return {} if host == "same" else {"changed": True, "pending": self._task.args}
        with open(task_vars["playbook_dir"] + "/" + self._task.action, "a") as log:
            print(host, self._task.args["config"][0], file=log)
        return {"failed": host == "bad"}
"""


def test_running_kubelets_change_in_order_until_one_fails(tmp_path):
    tasks = yaml.safe_load((TASKS / "run.yml").read_text(encoding="utf-8").replace("quorum.kube.internal.", ""))[1:4]
    variables = {
        **dict.fromkeys(("__kubeadm_kubelet_config", "__kubeadm_config_drop_in", "__kubeadm_drop_in"), "file"),
        **dict.fromkeys(("__kubeadm_pod_network", "kubeadm_schedulable")),
        "__kubeadm_kubelet_files": ["{{ inventory_hostname }}.conf"],
        "kubeadm_node_name": "{{ inventory_hostname }}",
        "kubeadm_result": {"changed": "{{ inventory_hostname == 'new' }}"},
        "kubeadm_rollout_hosts": "{{ ansible_play_batch }}",
        "kubeadm_source": "packages",
        "kubeadm_state": {"state": "joined", "kubelet_drop_in": {}, "manifests": []},
    }
    play = {"hosts": "all", "gather_facts": False, "vars": variables, "tasks": tasks}
    (tmp_path / "play.yml").write_text(yaml.safe_dump([play]))
    (tmp_path / "action_plugins").mkdir()
    for name in ("kubelet_update", "service_config"):
        (tmp_path / f"action_plugins/{name}.py").write_text(RECORDER)

    argv = [sys.executable, "-m", "ansible.cli.playbook", "-clocal", "-inew,same,good,bad,later", "play.yml"]
    env = {name: value for name, value in os.environ.items() if not name.startswith("ANSIBLE_")}  # set by ansible-test
    result = subprocess.run(argv, env=env, cwd=tmp_path, input="", capture_output=True, text=True, check=False)

    assert 2 == result.returncode, result.stdout + result.stderr
    assert ["new new.conf", "same same.conf"] == sorted((tmp_path / "service_config").read_text().splitlines())
    assert ["good good.conf", "bad bad.conf"] == (tmp_path / "kubelet_update").read_text().splitlines()
