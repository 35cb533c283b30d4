#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: host_metrics
short_description: "Internal: install or remove the service that serves the metrics of a host"
description: The service listens on port 10280, and requires a bearer token.
options:
  enabled: {type: bool, default: false, description: Whether the host has the service.}
  address: {type: str, default: "", description: Address on which it listens.}
  token_checksum: {type: str, default: "", description: SHA-256 of the bearer token in hexadecimal digits.}
  components: {type: dict, default: {}, description: Port on the loopback interface for each path C(/metrics/NAME).}
  vip: {type: str, default: "", description: The VIP if the host can hold it.}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.attributes.internal
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Remove the service
  quorum.kube.internal.host_metrics:
"""

RETURN = r"""
programs: {type: list, elements: str, returned: with O(enabled=true), description: The missing or outdated programs.}
units: {type: dict, returned: with O(enabled=true), description: The verbs of systemctl that each unit needs.}
written: {type: list, elements: str, returned: with O(enabled=true), description: Configuration files that changed.}
"""

from ...module_utils._metrics.host.units import work
from ...module_utils._module import run

ARGUMENT_SPEC = {
    "enabled": {"type": "bool", "default": False},
    "address": {"type": "str", "default": ""},
    "token_checksum": {"type": "str", "default": "", "no_log": True},
    "components": {"type": "dict", "default": {}},
    "vip": {"type": "str", "default": ""},
}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
