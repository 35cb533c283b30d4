#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: kernel_settings
short_description: "Internal: load kernel modules and set sysctls, now and at boot"
description:
  - Returns the modules and sysctls that the kernel lacks or does not allow in RV(unavailable), and does not fail.
  - Before it turns on IPv6 forwarding, sets C(accept_ra=2) where the kernel has routes from router advertisements.
  - With O(state=absent), removes the files for the next boot and leaves the running kernel unchanged.
options:
  name: {type: str, required: true, description: Base name of the files in C(/etc/modules-load.d) and C(/etc/sysctl.d).}
  modules: {type: list, elements: str, default: [], description: Kernel modules to load.}
  sysctls: {type: dict, default: {}, description: Names and values of sysctls.}
  minimums:
    type: dict
    default: {}
    description: Names and numbers of sysctls that keep a higher value of the host. O(sysctls) takes precedence.
  cluster_size:
    type: int
    default: 0
    description: Number of hosts for which to enlarge the neighbor table. O(sysctls) takes precedence.
  state: {type: str, choices: [present, absent], default: present, description: Whether the settings apply.}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.attributes.internal
attributes:
  diff_mode:
    support: none
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Enable filtering of bridged packets
  quorum.kube.internal.kernel_settings:
    name: 90-bridges
    modules: [br_netfilter]
    sysctls:
      net.bridge.bridge-nf-call-iptables: 1
"""

RETURN = r"""
steps: {type: list, elements: str, returned: success, description: The changes., sample: [load br_netfilter]}
unavailable: {type: list, elements: str, returned: success, description: Each failed module or sysctl with its error.}
"""


from ...module_utils._linux.kernel_settings import work
from ...module_utils._module import run

ARGUMENT_SPEC = {
    "name": {"type": "str", "required": True},
    "modules": {"type": "list", "elements": "str", "default": []},
    "sysctls": {"type": "dict", "default": {}},
    "minimums": {"type": "dict", "default": {}},
    "cluster_size": {"type": "int", "default": 0},
    "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
