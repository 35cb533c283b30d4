#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: package_hold
short_description: "Internal: keep system updates away from packages"
description:
  - With apt, holds the packages. With dnf, adds them to C(excludepkgs) in C(/etc/dnf/dnf.conf).
  - Never holds a package that is not installed.
options:
  packages: {type: list, elements: str, required: true, description: Names of the packages.}
  state: {type: str, choices: [present, absent], default: present, description: Whether the packages are held.}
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
- name: Configure a hold on the kubelet
  quorum.kube.internal.package_hold:
    packages: [kubelet]
"""

RETURN = r"""
packages: {type: list, elements: str, returned: success, description: The packages whose hold has changed.}
"""

from ...module_utils._module import run
from ...module_utils._packages.host.holds import work

ARGUMENT_SPEC = {
    "packages": {"type": "list", "elements": "str", "required": True},
    "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
