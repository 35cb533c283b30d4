# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The garbage collector in the process of a task."""

from __future__ import annotations

import subprocess
import sys

PROGRAM = """
import gc, os
from ansible.plugins.loader import init_plugin_loader
init_plugin_loader()
from ansible_collections.quorum.kube.plugins.filter.cluster_hosts import play_hosts

play_hosts({})
variables = [[]]
child = os.fork()
if child:
    os.waitpid(child, 0)
print("main" if child else "fork", any(each is variables for each in gc.get_objects()), flush=True)
"""


def test_only_the_main_process_of_a_playbook_collects_its_variables():
    process = subprocess.run([sys.executable, "-c", PROGRAM], input="", capture_output=True, text=True, check=True)

    assert ["fork False", "main True"] == process.stdout.splitlines()
