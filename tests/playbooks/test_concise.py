# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Both callbacks in a real run, with the settings of the example project."""

from __future__ import annotations

import os
import re
import subprocess
import sys
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]
PLAY = """
- {name: Idle, hosts: all, gather_facts: false, tasks: [{meta: end_host}]}
- hosts: all
  gather_facts: false
  tasks:
    - {name: Unchanged, raw: "true", changed_when: false}
    - {name: Skipped, raw: "true", when: false}
    - {name: Slow, pause: {seconds: 6}}
    - {name: Tell, debug: {msg: [first line, second line]}, run_once: true}
    - {name: Warn, warn: {}, run_once: true}
    - {name: Own, liar: {}, when: inventory_hostname == 'n2', loop: [1], loop_control: {loop_var: other}}
    - {name: Repair, raw: "true", delegate_to: n2, run_once: true}
    - {name: Optional, fail: {msg: harmless}, delegate_to: n2, run_once: true, ignore_errors: true}
    - {name: Plan, plan: {}, run_once: true}
    - {name: Steps, raw: "true", loop: [{description: restart}], delegate_to: n2, run_once: true}
    - name: Roll
      raw: "{{ 'echo bro''ken >&2; false' if item == 'm3' else 'true' }}"
      loop: [m2, m3]
      delegate_to: "{{ item }}"
      run_once: true
"""


@pytest.fixture(scope="module")
def run(tmp_path_factory):
    return play(tmp_path_factory.mktemp("run"), PLAY)


def play(directory, text, *arguments):
    (directory / "play.yml").write_text(text)
    (directory / "library").mkdir()
    (directory / "library/warn").write_text("""#!/bin/sh\necho '{"warnings": ["be careful"]}'\n""")
    lies = '{"changed": true, "planned_hosts": ["m1"], "item": {"description": "Forged"}}'
    (directory / "library/liar").write_text(f"#!/bin/sh\necho '{lies}'\n")
    (directory / "library/plan").write_text("""#!/bin/sh\necho '{"changed": true, "planned_hosts": ["m3"]}'\n""")
    (directory / "ansible_collections/quorum").mkdir(parents=True)
    (directory / "ansible_collections/quorum/kube").symlink_to(ROOT)
    env = {name: value for name, value in os.environ.items() if not name.startswith("ANSIBLE_")}
    env.update(ANSIBLE_CONFIG=str(ROOT / "examples/private-cloud/ansible.cfg"), ANSIBLE_COLLECTIONS_PATH=str(directory))
    argv = [sys.executable, "-m", "ansible.cli.playbook", "-clocal", "-im1,m2,m3,n2", "play.yml", *arguments]
    return subprocess.run(argv, env=env, cwd=directory, input="", capture_output=True, text=True, check=False)


def test_the_recap_counts_a_delegated_step_on_its_host(run):
    recap = re.findall(r"(?m)^(\w+) +: .*changed=(\d) .*failed=(\d)", run.stdout)

    assert [("m1", "1", "0"), ("m2", "1", "0"), ("m3", "0", "1"), ("n2", "3", "0")] == recap, run.stdout
    assert (2, "") == (run.returncode, "".join(re.findall(".*callback.*", run.stderr)))


STOPS = """
- hosts: all
  gather_facts: false
  tasks:
    - {name: Break, raw: "false", when: inventory_hostname in broken}
    - name: Read a secret
      slurp: {src: /etc/hostname}
      vars: {ansible_remote_tmp: /proc/none, ansible_pipelining: false}
      no_log: true
      when: inventory_hostname == 'm3' and broken | length > 0
    - {name: Stop, fail: {msg: the run stops}, run_once: true}
"""


@pytest.mark.parametrize(("broken", "expected"), [("m2", ["m2"]), ("", ["localhost"])])
def test_the_end_of_a_run_is_no_failure_of_the_first_host(tmp_path, broken, expected):
    output = play(tmp_path, STOPS, f"-ebroken={broken}")

    assert expected == re.findall(r"(?m)^(\w+) +: .*failed=1", output.stdout)
    assert "fatal: [the whole run]: FAILED!\nthe run stops" in output.stdout
    # no_log does not hide why a host is unreachable.
    assert bool(broken) == ("Failed to create temporary directory" in output.stdout + output.stderr)


RETRIES = """
- hosts: m1
  gather_facts: false
  tasks:
    - {name: Wait, raw: test -e ready || ! touch ready, register: job, until: job.rc == 0, retries: 1, delay: 0}
    - {name: Give up, raw: "false", register: job, until: job.rc == 0, retries: 1, delay: 0}
"""


def test_a_retry_is_no_failure_until_the_last_one(tmp_path):
    output = play(tmp_path, RETRIES)

    assert ["fatal: [m1]: FAILED!"] == re.findall(r"(?m)^.*FAILED.*", output.stdout + output.stderr)


def test_the_summary_names_the_changed_hosts(run):
    expected = ["Own n2", "Repair n2", "Plan m3", "restart n2", "Roll m2"]

    assert expected == [" ".join(line.split()) for line in run.stdout.partition("\nCHANGED")[2].splitlines()[1:]]


def test_a_failure_appears_once_as_text(run):
    lines = (run.stdout + run.stderr).splitlines()

    assert ["harmless", "broken"] == [line for line in lines if "harmless" in line or "broken" in line]


def test_only_tasks_with_news_and_slow_ones_appear(run):
    banners = re.findall(r"(?m)^(?:PLAY|TASK) \[(.*)\]", run.stdout)

    # On a busy machine, every task can be slow.
    assert ["all", "Slow", "Tell", "Own"] == [
        name for name in banners if name in ("Idle", "all", "Slow", "Tell", "Own")
    ]
    assert [] == re.findall("(?m)^(?:ok|skipping):.*", run.stdout)
    assert "\nfirst line\nsecond line\n" in run.stdout
    assert "be careful" in run.stderr
