# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the forks of a run inherit from Ansible's main process."""

from __future__ import annotations

import subprocess
import sys

PLUGINS = "ansible_collections.quorum.kube.plugins"
PROGRAM = f"""
import sys
from ansible.plugins.loader import init_plugin_loader
init_plugin_loader()
from {PLUGINS}.filter.cluster_hosts import play_hosts
play_hosts({{}})
print(*sys.modules)
"""


def test_selecting_hosts_loads_the_internal_filters_but_not_the_gate():
    modules = subprocess.check_output([sys.executable, "-c", PROGRAM], text=True).split()

    assert f"{PLUGINS}.plugin_utils.toml" in modules
    assert [name for name in modules if name.startswith(f"{PLUGINS}.plugin_utils.gate")] == []
