# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read what a host loses when the role takes over its containerd."""

from __future__ import annotations

import re

from ..._base.data import Result
from ..._linux.host import Host
from ..._linux.processes import find_host_processes
from ..own_settings import lost_settings
from .containers import CONFIG, IMPORTS, serves_docker


def read_takeover(host: Host) -> Result:
    """Return `lost`, the names of the settings, or None if containerd cannot list them; and `serves_docker`."""
    running = find_host_processes(host, "containerd")
    binary = next((process.argv[0] for process in running if process.argv[0].endswith("/containerd")), "containerd")
    dump = host.run([binary, "config", "dump"])
    # The same format, and the imports that stay, so that only the settings of the file differ.
    version = "".join(re.findall(r"^version *= *\d+", host.read(CONFIG), re.MULTILINE)) or "version = 2"
    empty = f"{host.tmpdir()}/config.toml"
    host.write(empty, f'{version}\nimports = ["{host.path(IMPORTS)}"]\n')
    defaults = host.run([binary, "--config", host.path(empty), "config", "dump"])
    lost = None if dump.rc or defaults.rc else lost_settings(dump.stdout, defaults.stdout)
    return {"lost": lost, "serves_docker": serves_docker(host)}
