# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the plan of site says about a difference, and about a host without a survey."""

from __future__ import annotations

import json
import re

from ansible.parsing.vault import VaultLib, VaultSecret
from ansible_collections.quorum.kube.tests.playbooks.survey.controller import run_playbook

PLAYBOOK = """
- hosts: all
  gather_facts: false
  vars:
    __parts: [{name: hosts, role: hosts}]
    __topology: {control_plane: [node], hooks: {}, unmanaged: []}
    ssh_trust_identities: {}
  tasks:
    - {quorum.kube.internal.survey: {parts: "{{ __parts }}"}, register: survey, failed_when: false}
    - {quorum.kube.internal.plan: {operation: site, results: survey}, run_once: true}
"""
# A host that the survey contacts makes it fail.
WITHOUT_PYTHON = {"ansible_python_interpreter": "/missing/python"}


def reason(output):
    row = re.search(r"(?m)^  node: (.*); all roles run", output)
    assert row, output
    return row[1]


def test_a_variable_turns_the_survey_off(tmp_path):
    output = run_playbook(tmp_path, PLAYBOOK, {"node": WITHOUT_PYTHON}, "-ekube_survey=false")

    assert "the survey is off: kube_survey is false" == reason(output)


def test_an_untested_ansible_core_turns_the_survey_off(tmp_path):
    prelude = "import ansible.release; ansible.release.__version__ = '2.99.1'"

    output = run_playbook(tmp_path, PLAYBOOK, {"node": WITHOUT_PYTHON}, prelude=prelude)

    assert "the survey is off: it is not tested with ansible-core 2.99" == reason(output)


def test_the_plan_shows_why_a_survey_has_failed(tmp_path):
    output = run_playbook(tmp_path, PLAYBOOK, {"node": WITHOUT_PYTHON})

    assert re.match("the survey has failed: .*/missing/python", reason(output))


def test_the_plan_shows_a_changed_line_but_no_vaulted_value(tmp_path):
    (tmp_path / "password").write_text("password")
    vaulted = VaultLib([("default", VaultSecret(b"password"))]).encrypt("hidden").decode()
    (tmp_path / "vars.json").write_text(json.dumps({"haproxy_balance": {"__ansible_vault": vaulted}}))
    files = [{"path": f"{tmp_path}/file", "content": "port 2\nbalance {{ haproxy_balance }}\n"}]
    role = {"tasks": [{"quorum.kube.internal.config_files": {"files": files}}], "defaults": {}}
    for name, content in role.items():
        (tmp_path / "role" / name).mkdir(parents=True)
        (tmp_path / "role" / name / "main.yml").write_text(json.dumps(content))
    (tmp_path / "file").write_text("port 1\n")
    playbook = PLAYBOOK.replace("[{name: hosts, role: hosts}]", f"[{{name: ssh_trust, role: {tmp_path}/role}}]")

    output = run_playbook(tmp_path, playbook, {"node": None}, "-e@vars.json", "--vault-password-file=password")

    assert f"  node: {tmp_path}/file: port 1 → port 2; applies in place\n" in output
    assert f"  node: {tmp_path}/file gets balance (a vaulted value); applies in place\n" in output
