#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: package_record
short_description: What the installation of packages brings to a host, so that it can be taken back
description:
  - Before packages that are not there are installed, it remembers them, and with apt those that they bring along.
  - Before they are removed, it tells which are to go. What came along goes unless another package needs it by now, or
    somebody has asked for it (C(apt-mark manual)).
  - It installs and removes nothing itself. dnf removes what came along by itself.
options:
  path:
    description: The folder in which a file for each package stands.
    type: path
    required: true
  packages:
    description: The packages that are about to be installed, with a version where one is asked for.
    type: list
    elements: str
    default: []
  state:
    description: V(present) remembers; V(absent) tells what is to be removed, and leaves the record in its place.
    type: str
    choices: [present, absent]
    default: present
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
attributes:
  diff_mode:
    support: none
author:
  - The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Remember what the package of crun brings
  quorum.kube.package_record:
    path: /var/lib/example/packages
    packages: [crun]

- name: Ask what is to be removed
  quorum.kube.package_record:
    path: /var/lib/example/packages
    state: absent
  register: brought
"""

RETURN = r"""
packages:
  description: The packages that come, or those that are to go.
  returned: success
  type: list
  elements: str
  sample: [crun, libyajl2]
apt:
  description: Whether apt keeps the host's packages, which removes their configuration when it is told to purge them.
  returned: success
  type: bool
  sample: true
"""

import os
import re
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._host.files import write_managed_file
from ..module_utils._host.info import text_of
from ..module_utils._module import run

ASKED_FOR = "installed by quorum.kube\n"
CAME_ALONG = "came along\n"
NEW = re.compile(r"^Inst ([^\s:]+)\S* \(", re.MULTILINE)
GONE = re.compile(r"^Remv ([^\s:]+)", re.MULTILINE)
# A suggestion is no need, but apt by itself keeps what another package merely suggests: perl, for the sake of debconf.
NEEDED_ALONE = ["--option", "APT::AutoRemove::SuggestsImportant=false", "--autoremove"]


def simulated(module: AnsibleModule, *arguments: str) -> str:
    """What apt would do; nothing where there is no apt, or where it refuses, which the installation itself tells."""
    program = module.get_bin_path("apt-get")
    if program is None:
        return ""
    code, out, dummy = module.run_command([program, "--simulate", *arguments], environ_update={"LC_ALL": "C"})
    return out if code == 0 else ""


def remember(module: AnsibleModule, path: str) -> dict[str, Any]:
    wanted = {re.split("[=:]", package)[0]: package for package in module.params["packages"]}
    coming = set(NEW.findall(simulated(module, "install", *wanted.values()))) if wanted else set()
    texts = {**dict.fromkeys(coming, CAME_ALONG), **dict.fromkeys(wanted, ASKED_FOR)}
    unknown = {name: text for name, text in texts.items() if text_of(os.path.join(path, name)) not in (text, ASKED_FOR)}
    if unknown and not module.check_mode:
        for name, text in unknown.items():
            write_managed_file(os.path.join(path, name), text)
    return {"changed": bool(unknown), "packages": sorted(texts)}


def removable(module: AnsibleModule, path: str) -> dict[str, Any]:
    known = sorted(os.listdir(path)) if os.path.isdir(path) else []
    own = [name for name in known if text_of(os.path.join(path, name)) == ASKED_FOR]
    gone = set(GONE.findall(simulated(module, *NEEDED_ALONE, "remove", *own))) if own else set()
    return {"packages": sorted({*own, *gone.intersection(known)})}


def work(module: AnsibleModule) -> dict[str, Any]:
    path = module.params["path"]
    told = remember(module, path) if module.params["state"] == "present" else removable(module, path)
    return {**told, "apt": module.get_bin_path("apt-get") is not None}


def main() -> None:
    run(
        work,
        {
            "path": {"type": "path", "required": True},
            "packages": {"type": "list", "elements": "str", "default": []},
            "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
        },
    )


if __name__ == "__main__":
    main()
