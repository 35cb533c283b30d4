# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The survey and Ansible itself run the roles of cases.yml on the controller. "No work" must mean no change."""

from __future__ import annotations

import json
import re
from pathlib import Path

import pytest
import yaml
from ansible_collections.quorum.kube.tests.playbooks.survey.controller import run_playbook

CASES = yaml.safe_load(Path(__file__).with_name("cases.yml").read_bytes())
HOSTS = {name: f"case{number}" for number, name in enumerate(CASES)}  # one for each case, so that they share no fact

# The survey comes first. It runs in one call for all cases, as it does for the parts of site.
PLAYBOOK = """
- hosts: all
  gather_facts: false
  tasks:
    - {ansible.builtin.set_fact: {earlier_fact: new}, run_once: true}
- hosts: surveyor
  gather_facts: false
  tasks:
    - {quorum.kube.internal.survey: {parts: "{{ parts }}"}, register: survey}
    - quorum.kube.internal.config_files:
        files: [{path: "{{ playbook_dir }}/work.json", content: "{{ survey.work | to_json }}"}]
- hosts: all:!surveyor
  gather_facts: false
  tasks:
    - ansible.builtin.include_role: {name: "{{ playbook_dir }}/{{ inventory_hostname }}"}
"""


def write_role(directory, tasks, variables):
    files = {"tasks": tasks, "vars": variables, "defaults": {"content": "new"}}
    for name, content in files.items():
        (directory / name).mkdir(parents=True)
        (directory / name / "main.yml").write_text(json.dumps(content).replace("INNER", str(directory / "inner")))
    (directory / "target").write_text("old")
    (directory / "target").chmod(0o644)


def effect(project, host, output):
    """Return what Ansible has done on the host. The files count, because `changed_when` can hide a change."""
    if re.search(rf"(?m)^{host} +:.* failed=[1-9]", output):
        return "fails"
    if any(path.read_text() != "old" for path in (project / host).rglob("target")):
        return "changes"
    assert re.search(rf"(?m)^{host} +:.* changed=0 ", output), output
    return "nothing"


@pytest.fixture(name="outcomes", scope="module")
def fixture_outcomes(tmp_path_factory):
    """Return what the survey has found and what Ansible has done, by case."""
    project = tmp_path_factory.mktemp("survey")
    for name, case in CASES.items():
        write_role(project / HOSTS[name], case["tasks"], case.get("vars", {}))
        write_role(project / HOSTS[name] / "inner", case.get("inner", []), {})
    parts = [{"name": host, "role": str(project / host)} for host in HOSTS.values()]
    hosts = {"surveyor": {"parts": parts}, **dict.fromkeys(HOSTS.values())}
    output = run_playbook(project, PLAYBOOK, hosts, "-efrom_command_line=new")
    assert (project / "work.json").exists(), output
    work = json.loads((project / "work.json").read_text())
    return {
        name: {"survey": "work" if work[host] else "nothing", "ansible": effect(project, host, output)}
        for name, host in HOSTS.items()
    }


@pytest.mark.parametrize("name", CASES)
def test_the_survey_and_ansible_do_what_the_case_says(outcomes, name):
    assert {"survey": CASES[name]["survey"], "ansible": CASES[name]["ansible"]} == outcomes[name]


def test_no_work_means_no_change(outcomes):
    without_work = [name for name, outcome in outcomes.items() if outcome["survey"] == "nothing"]

    assert [] == [name for name in without_work if outcomes[name]["ansible"] != "nothing"]


def test_check_mode_finds_the_work_that_only_a_real_run_does(tmp_path):
    files = [{"path": "{{ role_path }}/target", "content": "new"}]
    task = {"name": "Write", "quorum.kube.internal.config_files": {"files": files}, "when": "not ansible_check_mode"}
    write_role(tmp_path / "role", [task], {})
    survey = {"quorum.kube.internal.survey": {"parts": [{"name": "part", "role": str(tmp_path / "role")}]}}
    tasks = [{**survey, "register": "survey"}, {"ansible.builtin.debug": {"msg": "work: {{ survey.work.part }}"}}]
    playbook = json.dumps([{"hosts": "all", "gather_facts": False, "tasks": tasks}])

    assert '"work: Write"' in run_playbook(tmp_path, playbook, {"node": None}, "--check")
