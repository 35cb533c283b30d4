#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: certificate_timer
short_description: "Internal: install or remove the timer that renews the certificates of a node"
description: The timer runs the code of M(quorum.kube.internal.node_certificates), packed into one file, without
  Ansible.
options:
  enabled: {type: bool, default: true, description: Whether the host has the timer.}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.attributes.internal
  - quorum.kube.renewal
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Set up the certificate timer
  quorum.kube.internal.certificate_timer:
    node_name: master-1
    address: 172.19.170.183
"""

RETURN = r"""
programs: {type: list, elements: str, returned: with O(enabled=true), description: The missing or outdated programs.}
units: {type: dict, returned: with O(enabled=true), description: The verbs of systemctl that each unit needs.}
written: {type: list, elements: str, returned: with O(enabled=true), description: Configuration files that changed.}
"""


from ...module_utils._certificates.host.timer_unit import work
from ...module_utils._certificates.renewal import OPTIONS
from ...module_utils._module import run

ARGUMENT_SPEC = {**OPTIONS, "enabled": {"type": "bool", "default": True}}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
