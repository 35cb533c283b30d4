# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The info modules of the gate give the same results in Ansible's own process as in theirs."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.snapshot_fields import snapshot_header

ROOT = Path(__file__).resolve().parents[2]
POD = "{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: web, image: nginx}]}}"
CALLS = {
    "a path beside the playbook": "affinity_info: {src: [examples/manifests]}",
    "a path from the environment": "pod_qos_info: {src: [$MANIFESTS], node_memory: 8Gi}",
    "values that only YAML has": "affinity_info: {labels: {on: 2027-01-05, 2: 1.5, a: yes}}",
    "a snapshot": "schedule_info: {src: [$MANIFESTS], snapshot: [examples/gate/nodes.yml], mode: sequence, survive: 1}",
    "a warning": f"schedule_info: {{definition: {POD}, snapshot: [examples/gate/nodes.yml, old.json]}}",
    "an eviction": f"eviction_info: {{pods: [{{pod: {POD}, usage: {{memory: 1Gi}}}}], signal: memory.available}}",
    "a missing file": 'pod_qos_info: {src: ["##vso[\\e"]}',
    "an unreadable document": 'affinity_info: {definition: "kind: ["}',
    "a wrong option": "eviction_info: {pod: []}",
    "a credential": f"schedule_info: {{definition: {POD}, snapshot: [examples/gate/nodes.yml], api_key: node-1}}",
}
ALWAYS_AS_MODULE = ("a wrong option", "a credential")
OF_ANSIBLE = dict.fromkeys(("ansible_parsed", "invocation"))  # Ansible adds these to the result of every module.
PLAY = """
- hosts: all
  gather_facts: false
  environment: {MANIFESTS: examples/manifests}
  tasks:
%s
    - ansible.builtin.copy:
        content: "{{ [%s] | to_json }}"
        dest: "{{ playbook_dir }}/{{ inventory_hostname }}.json"
"""


@pytest.fixture(scope="module")
def project(tmp_path_factory):
    """A directory in which `other` is the controller's Python by another name."""
    directory = tmp_path_factory.mktemp("project")
    (directory / "ansible_collections/quorum").mkdir(parents=True)
    (directory / "ansible_collections/quorum/kube").symlink_to(ROOT)
    (directory / "examples").symlink_to(ROOT / "examples")
    (directory / "other").write_text(f'#!/bin/sh\nexec {sys.executable} "$@"\n')
    (directory / "other").chmod(0o755)
    (directory / "old.json").write_text(json.dumps(snapshot_header([], "v1.20.0")))
    (directory / "hosts").write_text(
        "own ansible_connection=local ansible_python_interpreter='{{ ansible_playbook_python }}'\n"
        f"other ansible_connection=local ansible_python_interpreter={directory}/other\n"
    )
    return directory


def output_of(project, play, *arguments):
    """Run a play from another directory."""
    (project / "play.yml").write_text(play)
    env = {name: value for name, value in os.environ.items() if not name.startswith("ANSIBLE_")}
    env.update(ANSIBLE_COLLECTIONS_PATH=str(project), ANSIBLE_PIPELINING="yes")
    argv = [sys.executable, "-m", "ansible.cli.playbook", "-vvv", "-i", project / "hosts", project / "play.yml"]
    return subprocess.check_output([*argv, *arguments], env=env, cwd="/", input="", text=True)


def modules_packed(project, play, *arguments):
    """Run a play, and return how often Ansible has packed an info module."""
    lines = output_of(project, play, *arguments).splitlines()
    return sum(line.startswith("Using module file") and "_info.py" in line for line in lines)


def test_results_and_errors_are_the_same_without_a_module(project):
    names = [f"result_{number}" for number in range(len(CALLS))]
    tasks = (
        f"    - {{quorum.kube.{call}, register: {name}, ignore_errors: true}}"
        for name, call in zip(names, CALLS.values(), strict=True)
    )
    packed = modules_packed(project, PLAY % ("\n".join(tasks), ", ".join(names)))
    own, other = (
        {name: {**result, **OF_ANSIBLE} for name, result in zip(CALLS, results, strict=True)}
        for results in (json.loads((project / f"{host}.json").read_text()) for host in ("own", "other"))
    )

    assert other == own
    assert list(CALLS)[-4:-1] == [name for name, result in own.items() if result["failed"]]
    assert own["a warning"]["warnings"]
    assert len(CALLS) + len(ALWAYS_AS_MODULE) == packed


def test_the_output_masks_a_credential_wherever_the_result_has_its_text(project):
    access = "api_key: node-1, kubeconfig: {users: [{name: u, user: {token: node-2}}]}"
    call = f"quorum.kube.schedule_info: {{definition: {POD}, snapshot: [examples/gate/nodes.yml], {access}}}"

    output = output_of(project, f"[{{hosts: own, gather_facts: false, tasks: [{{{call}}}]}}]")

    assert "master-1" in output
    assert [] == [name for name in ("node-1", "node-2") if name in output]


def test_the_delegate_and_async_decide_where_the_module_runs(project):
    play = """
- hosts: own
  gather_facts: false
  tasks:
    - {quorum.kube.affinity_info: {labels: {}}, delegate_to: other}
    - {quorum.kube.affinity_info: {labels: {}}, async: 600, poll: 1}
- hosts: other
  gather_facts: false
  tasks:
    - {quorum.kube.affinity_info: {labels: {}}, delegate_to: own}
    - {quorum.kube.affinity_info: {labels: {}}, delegate_to: localhost}
"""

    assert 2 == modules_packed(project, play)


def test_another_user_gets_the_module(project):
    (project / "sudo").write_text('#!/bin/sh\nfor command; do :; done\nexec sh -c "$command"\n')
    (project / "sudo").chmod(0o755)
    task = "{quorum.kube.affinity_info: {labels: {}}, become: true, become_user: root}"
    play = f"[{{hosts: own, gather_facts: false, tasks: [{task}]}}]"

    assert 1 == modules_packed(project, play, f"--extra-vars=ansible_become_exe={project}/sudo")
