#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: etcd_host_info
short_description: What a host has of etcd, and what stands against a member on it
description:
  - Tells the programs and their versions, whose data is in the data directory, and everything that must be cleared away
    before a member may start; all of it at once. Contacts no other host.
options:
  version:
    description: The version that the host shall run.
    type: str
    required: true
  program_dir:
    description: Folder of the programs.
    type: path
    default: /usr/local/bin
  data_dir:
    description: The member's data directory.
    type: path
    default: /var/lib/etcd
  wal_dir:
    description: The folder of the member's log, where it is not in the data directory.
    type: str
    default: ""
  unit_path:
    description: Where the unit of a member of ours is.
    type: path
    default: /etc/systemd/system/etcd.service
  initial_path:
    description: The file that is written once, before a member of ours starts for the first time.
    type: path
    default: /etc/etcd/initial.env
  authority:
    description:
      - The certificates of the authority that signs; empty when one is yet to be made. A member that runs with another
        one is told. Not looked at when it is omitted.
    type: str
  ca_path:
    description: The authorities that the host trusts.
    type: path
    default: /etc/etcd/pki/ca.crt
  upgrade_allowed:
    description: Whether another minor release may be installed over a member's.
    type: bool
    default: false
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.info_module
author:
  - The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Look for what the host has
  quorum.kube.etcd_host_info:
    version: 3.6.14
  register: host

- name: Refuse a host that somebody else's etcd uses
  ansible.builtin.assert:
    that: host.obstacles | length == 0
    fail_msg: "{{ host.obstacles | join('; ') }}"
"""

RETURN = r"""
programs:
  description: The version of each program of ours that is there.
  returned: always
  type: dict
  sample: {etcd: 3.6.14, etcdctl: 3.6.14, etcdutl: 3.6.14}
ours:
  description: Whether a member of ours was prepared here before.
  returned: always
  type: bool
  sample: true
has_data:
  description: Whether the data directory holds a member's data.
  returned: always
  type: bool
  sample: true
owner:
  description: The member and the cluster that wrote the data, in hexadecimal. Empty when it does not tell.
  returned: always
  type: dict
  sample: {member: 8e9e05c52164694d, cluster: 4d8a1c2f6b7e9035}
machine:
  description: The machine's architecture as the kernel tells it.
  returned: always
  type: str
  sample: x86_64
apt:
  description: Whether the host's packages come by apt.
  returned: always
  type: bool
  sample: true
obstacles:
  description: A sentence for each thing that stands against a member of ours.
  returned: always
  type: list
  elements: str
  sample: ["port 2379 is taken by etcd, pid 311 (expected free)"]
"""

import os
import re
from typing import Optional

from ..module_utils._etcd.certificates import foreign
from ..module_utils._etcd.host_problems import EtcdHostState, obstacles
from ..module_utils._etcd.wal import Owner, owner
from ..module_utils._host.host import Host
from ..module_utils._host.info import listening
from ..module_utils._module import Params, Result, run

PROGRAMS = ("etcd", "etcdctl", "etcdutl")
PACKAGED = "/usr/bin/etcd"
WAL_START = 4096

ARGUMENT_SPEC = {
    "version": {"type": "str", "required": True},
    "program_dir": {"type": "path", "default": "/usr/local/bin"},
    "data_dir": {"type": "path", "default": "/var/lib/etcd"},
    "wal_dir": {"type": "str", "default": ""},
    "unit_path": {"type": "path", "default": "/etc/systemd/system/etcd.service"},
    "initial_path": {"type": "path", "default": "/etc/etcd/initial.env"},
    "authority": {"type": "str"},
    "ca_path": {"type": "path", "default": "/etc/etcd/pki/ca.crt"},
    "upgrade_allowed": {"type": "bool", "default": False},
}


def version_of(host: Host, path: str) -> str:
    """The version that a program tells; empty when it tells none."""
    command = [path, "version"] if path.endswith(("ctl", "utl")) else [path, "--version"]
    code, out, dummy = host.run(command)
    found = re.search(r"version: *v?(\d+\.\d+\.\d+)", out, re.IGNORECASE)
    return found.group(1) if found and not code else ""


def programs(host: Host, folder: str) -> dict[str, str]:
    paths = {name: os.path.join(folder, name) for name in PROGRAMS}
    return {name: version_of(host, path) for name, path in paths.items() if host.which(path)}


def unit(host: Host) -> tuple[str, int]:
    """Where the unit comes from, and its main process."""
    dummy, out, dummy = host.run(["systemctl", "show", "etcd", "--property=FragmentPath,MainPID"])
    told = dict(line.partition("=")[::2] for line in out.splitlines())
    return told.get("FragmentPath", ""), int(told.get("MainPID") or 0)


def unit_log(text: str) -> str:
    """The folder of the log that a unit names; empty when it is in the data directory."""
    found = re.search(r'"--wal-dir=([^"]+)"', text)
    return found.group(1) if found else ""


def log_owner(host: Host, folder: str) -> Optional[Owner]:
    """Whose log is in a data directory, in the place where etcd puts it or where Debian's package puts it."""
    for pattern in ("member/wal/*.wal", "*/member/wal/*.wal"):
        for path in host.glob(os.path.join(folder, pattern)):
            with open(host.path(path), "rb") as file:
                found = owner(file.read(WAL_START))
            if found:
                return found
    return None


def entries(host: Host, folder: str) -> list[str]:
    """What is in a folder, but for what a file system has in its root and what was moved aside there."""
    names = os.listdir(host.path(folder)) if os.path.isdir(host.path(folder)) else []
    return sorted(name for name in names if name != "lost+found" and not name.startswith("."))


def work(host: Host, params: Params) -> Result:
    own = programs(host, params["program_dir"])
    packaged = params["program_dir"] == os.path.dirname(PACKAGED)
    others = {PACKAGED: version_of(host, PACKAGED)} if host.which(PACKAGED) and not packaged else {}
    path, pid = unit(host)
    data = entries(host, params["data_dir"])
    found = log_owner(host, params["data_dir"])
    look = EtcdHostState(
        ours=host.exists(params["initial_path"]),
        packaged=packaged,
        unit_path=path,
        unit_pid=pid,
        data=data,
        owner=f"member {found.member} of cluster {found.cluster}" if found else "",
        log=bool(params["wal_dir"] and host.glob(os.path.join(params["wal_dir"], "*.wal"))),
        unit_log=unit_log(host.read(params["unit_path"])),
        others=others,
        listening=listening(host),
        running=own.get("etcd", ""),
        foreign=params["authority"] is not None and foreign(host.read(params["ca_path"]), params["authority"]),
    )
    return {
        "programs": own,
        "ours": look.ours,
        "has_data": "member" in data,
        "owner": found._asdict() if found else {},
        "machine": os.uname().machine,
        "apt": host.exists("/usr/bin/apt-get"),
        "obstacles": obstacles(look, params),
    }


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
