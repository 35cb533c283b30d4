#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: packages
short_description: "Internal: install packages, or remove those that a role has installed"
description:
  - Uses apt or dnf. Waits for cloud-init and for the lock. If an installation fails, refreshes the lists and retries.
  - Unlike M(ansible.builtin.package), it needs no Python library, and keeps the proxy's password out of sudo's log.
options:
  names: {type: list, elements: str, default: [], description: Names or C(NAME=VERSION) of the packages.}
  state:
    description: V(absent) also purges their settings, except those that are edited, or older than the installation.
    type: str
    choices: [present, absent]
    default: present
  record:
    description:
      - Directory with a file for each package that the module has added. The module never deletes it.
      - V(absent) removes these packages too, except dependencies that are now needed or marked as manual.
    type: path
  start: {type: bool, default: true, description: Whether a Debian package may start its service.}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.attributes.internal
  - quorum.kube.downloads
attributes:
  diff_mode:
    support: none
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Install crun
  quorum.kube.internal.packages:
    names: [crun]
    record: /var/lib/example/packages
"""

RETURN = r"""
packages: {type: list, elements: str, returned: success, description: The packages that were installed or removed.}
"""

import signal

from ...module_utils._base.data import Params, Result
from ...module_utils._downloads.mirrors import DOWNLOADS_OPTION, Downloads
from ...module_utils._linux.host import Host
from ...module_utils._linux.spared import bring_back
from ...module_utils._module import run
from ...module_utils._packages.host.packages import PackageManager, hand_over_dependencies, removable_packages
from ...module_utils._packages.host.removal import remove_packages

ARGUMENT_SPEC = {
    "names": {"type": "list", "elements": "str", "default": []},
    "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
    "record": {"type": "path"},
    "start": {"type": "bool", "default": True},
    "downloads": DOWNLOADS_OPTION,
}


def work(host: Host, params: Params) -> Result:
    manager = PackageManager(host, Downloads.from_option(params["downloads"]), begins_step=True)
    record = params["record"]
    if params["state"] == "present":
        names = manager.missing(params["names"])
        if names and not host.check_mode:
            manager.install(names, record, params["start"])
    else:
        wanted = {*params["names"], *(removable_packages(host, record) if record else ())}
        names = sorted(wanted.difference(manager.missing(list(wanted))))
        if names and not host.check_mode:
            if record:
                hand_over_dependencies(host, record, wanted)
            remove_packages(manager, names)
        elif not host.check_mode:
            bring_back(host, "apt")  # after an interrupted run
    return {"changed": bool(names), "packages": names}


def main() -> None:
    signal.signal(signal.SIGHUP, signal.SIG_IGN)  # a broken SSH connection must not kill the package manager
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
