# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""No task of one host runs on another, if only some hosts have `ansible_connection`."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kube.plugins.plugin_utils._run.core_versions import running_core
from ansible_collections.quorum.kube.tests.playbooks.survey.controller import ROOT, run_playbook

LOCAL, UNSET = {"ansible_connection": "local"}, {"ansible_connection": None}
CHECK = f"- ansible.builtin.import_playbook: {ROOT}/playbooks/plays/ansible_settings.yml"
LOOP = """
- hosts: m1
  gather_facts: false
  tasks:
    - quorum.kube.internal.cluster_identity:
      delegate_to: "{{ item }}"
      loop: [m1, m2]
"""


def check(project, hosts, *arguments):
    (project / "groups.json").write_text(json.dumps({"kube_control_plane": {"hosts": dict.fromkeys(hosts)}}))
    return run_playbook(project, CHECK, hosts, "-igroups.json", *arguments)


def test_a_playbook_refuses_a_local_host_among_hosts_without_a_connection(tmp_path):
    output = check(tmp_path, {"m1": LOCAL, **dict.fromkeys(("m2", "m3", "m4", "m5"), UNSET)})

    if running_core() == "2.20":  # It gives each delegate its own connection.
        assert "failed=0" in output, output
    else:
        assert "m1 has ansible_connection: local, but the variable is missing for m2, m3, m4 and 1 more." in output
        assert "ansible_connection: ssh\\nNo host was contacted." in output


@pytest.mark.parametrize(
    ("hosts", "connection"),
    [
        ({"m1": LOCAL}, "ssh"),
        ({"m1": LOCAL, "m2": {"ansible_connection": "ssh"}}, "ssh"),
        ({"m1": {"ansible_connection": "ansible.builtin.ssh"}, "m2": UNSET}, "ssh"),
        ({"m1": LOCAL, "m2": UNSET}, "local"),
    ],
)
def test_a_playbook_accepts_hosts_that_cannot_get_a_wrong_connection(tmp_path, hosts, connection):
    output = check(tmp_path, hosts, f"--connection={connection}")

    assert "ok=1 " in output, output
    assert "failed=0" in output, output


def test_a_loop_does_not_run_the_module_of_a_remote_host_on_the_controller(tmp_path):
    output = run_playbook(tmp_path, LOOP, {"m1": LOCAL, "m2": UNSET}, "--connection=missing")

    assert "ok: [m1] => (item=m1)" in output, output
    assert "ok: [m1 -> m2]" not in output, output
    if running_core() != "2.20":
        assert "set ansible_connection: missing for m2 in the inventory" in output


def test_a_loop_uses_the_connection_of_the_play_for_a_host_without_its_own(tmp_path):
    play = LOOP.replace("  tasks:", "  connection: ansible.builtin.local\n  tasks:")

    assert "ok: [m1 -> m2]" in run_playbook(tmp_path, play, {"m1": LOCAL, "m2": UNSET})


def test_a_loop_on_the_unaffected_ansible_core_can_use_the_connection_of_its_task(tmp_path):
    prelude = "import ansible.release\nansible.release.__version__ = '2.20.0'"

    output = run_playbook(tmp_path, f"{LOOP}      connection: local\n", {"m1": LOCAL, "m2": UNSET}, prelude=prelude)

    assert "ok: [m1 -> m2]" in output, output
