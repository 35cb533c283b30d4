#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: discovery_info
short_description: "Internal: get how another tool has set up a node and its cluster"
description: The result has no secrets. C(module_utils/_adoption/discovery/facts.py) has its fields.
options:
  cluster: {type: bool, default: false, description: Whether a control plane node also reads its API server.}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.info_module
  - quorum.kube.attributes.internal
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Get the state of the host and of its cluster
  quorum.kube.internal.discovery_info:
    cluster: true
  register: found
"""

RETURN = r"""
host: {type: dict, returned: success, description: C(HostFacts).}
cluster: {type: dict, returned: with O(cluster) on a control plane node, description: C(ClusterFacts).}
cluster_error: {type: str, returned: instead of RV(cluster), description: Why the API cannot be read.}
"""

from ...module_utils._adoption.discovery.host.info import work
from ...module_utils._module import run

ARGUMENT_SPEC = {"cluster": {"type": "bool", "default": False}}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
