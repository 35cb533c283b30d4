# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A module that waits before its step, in real processes that get real signals."""

from __future__ import annotations

import os
import signal
import subprocess
import sys
import time
from contextlib import suppress
from pathlib import Path

import pytest

ACTION = "from ansible_collections.quorum.kube.plugins.plugin_utils._run.host_action import HostAction as ActionModule"
MODULE = """#!/usr/bin/python
import os
from ansible_collections.quorum.kube.plugins.module_utils._module import run

def work(host, params):
    os.setsid()  # As on another host, no signal of the controller reaches it.
    host.warn("in each start")

    def obstacles():
        if host.progress.waited:
            host.write(params["directory"] + "/waits", "")
        return [] if host.exists(params["directory"] + "/finished") else ["Job shop/{{ train }}"]

    if not host.wait_before_step("the Jobs", obstacles, 600, interval=0.2):
        host.write(params["directory"] + "/drained", "")
    return {"changed": True}

run(work, {"directory": {"type": "str"}})
"""
PLAY = '[{hosts: localhost, gather_facts: false, tasks: [{drain: {directory: "{{ playbook_dir }}"}}]}]'


def wait_until(condition):
    deadline = time.monotonic() + 300
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.1)


def start_and_wait(directory):
    """Return the playbook's process, once its module waits."""
    for name, text in {"action_plugins/drain.py": ACTION, "library/drain.py": MODULE, "play.yml": PLAY}.items():
        (directory / name).parent.mkdir(exist_ok=True)
        (directory / name).write_text(text)
    (directory / "ansible_collections/quorum").mkdir(parents=True)
    (directory / "ansible_collections/quorum/kube").symlink_to(Path(__file__).resolve().parents[2])
    env = {name: value for name, value in os.environ.items() if not name.startswith("ANSIBLE_")}
    env.update(ANSIBLE_COLLECTIONS_PATH=str(directory), ANSIBLE_LOCAL_TEMP=str(directory / "tmp"))
    argv = [sys.executable, "-m", "ansible.cli.playbook", str(directory / "play.yml")]
    with (directory / "output").open("w") as output:
        process = subprocess.Popen(argv, env=env, cwd=directory, stdin=subprocess.DEVNULL, stdout=output, stderr=output)
    wait_until(lambda: (directory / "waits").exists() or process.poll() is not None)
    assert process.poll() is None, (directory / "output").read_text()
    return process


def processes_in(directory):
    """Return the IDs of the playbook's workers and modules, which have its working directory."""
    found = []
    for link in Path("/proc").glob("[0-9]*/cwd"):
        with suppress(OSError):
            if link.readlink() == directory:
                found.append(int(link.parent.name))
    return found


def test_the_wait_is_shown_once_and_the_step_follows_it(tmp_path):
    process = start_and_wait(tmp_path)
    (tmp_path / "finished").touch()

    code, output = process.wait(), (tmp_path / "output").read_text()

    assert (0, True) == (code, (tmp_path / "drained").exists()), output
    assert 1 == output.count("localhost: waiting up to 600 s for the Jobs:\n  Job shop/{{ train }}\n")
    assert 1 == output.count("in each start")


@pytest.mark.parametrize("number", [signal.SIGINT, signal.SIGKILL], ids=["Ctrl-C", "only the main process dies"])
def test_no_step_begins_after_the_end_of_the_run(tmp_path, number):
    process = start_and_wait(tmp_path)
    assert len(processes_in(tmp_path)) > 1

    process.send_signal(number)
    process.wait()
    (tmp_path / "finished").touch()
    wait_until(lambda: not processes_in(tmp_path))

    assert not (tmp_path / "drained").exists()
