#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: os_updates
short_description: "Internal: list or install the package updates of the operating system"
description:
  - Uses apt or dnf. Keeps changed configuration files. With apt, it removes no package.
  - Never updates Kubernetes or etcd, which have their own playbooks. The roles hold these packages.
  - Does not refresh the package index of apt in check mode.
options:
  state:
    description: V(listed) refreshes the package index. V(ignored) only checks whether the host needs a reboot.
    type: str
    choices: [ignored, installed, listed]
    required: true
  held: {type: list, elements: str, default: [], description: Packages to update although they are held.}
  unmanaged: {type: list, elements: str, default: [], description: Parts of C(kube_unmanaged) whose packages stay.}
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
- name: Install the updates
  quorum.kube.internal.os_updates:
    state: installed
    held: [containerd.io]
"""

RETURN = r"""
packages: {type: list, elements: str, returned: success, description: The packages that have or had an update.}
reboot_required: {type: bool, returned: success, description: Whether installed updates wait for a reboot.}
"""

import signal

from ...module_utils._downloads.mirrors import DOWNLOADS_OPTION
from ...module_utils._maintenance.host.os_updates import work
from ...module_utils._module import run

ARGUMENT_SPEC = {
    "state": {"type": "str", "choices": ["ignored", "installed", "listed"], "required": True},
    "held": {"type": "list", "elements": "str", "default": []},
    "unmanaged": {"type": "list", "elements": "str", "default": []},
    "downloads": DOWNLOADS_OPTION,
}


def main() -> None:
    signal.signal(signal.SIGHUP, signal.SIG_IGN)  # a broken SSH connection must not kill the package manager
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
