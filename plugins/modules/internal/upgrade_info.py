#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: upgrade_info
short_description: "Internal: get the versions and the configuration of a node, and the objects of its cluster"
description: Reads no Secret. Workloads can contain credentials, though, so use C(no_log).
options:
  node_name: {type: str, required: true, description: Name of the Node.}
  bin_dir: {type: path, default: /usr/local/bin, description: Directory of the binaries.}
  objects: {type: bool, default: false, description: Whether to return RV(objects). Requires a control plane node.}
  drained_nodes:
    description: The Nodes that the run may drain. The replacements of their pods are created as a dry run.
    type: list
    elements: str
    default: []
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.info_module
  - quorum.kube.attributes.internal
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Get the state of the node
  quorum.kube.internal.upgrade_info:
    node_name: node-1
"""

RETURN = r"""
node: {type: dict, returned: success, description: The state of the host.}
objects: {type: str, returned: success, description: The objects of the cluster as a JSON array.}
"""


from ...module_utils._module import run
from ...module_utils._upgrade.host.info import work

ARGUMENT_SPEC = {
    "node_name": {"type": "str", "required": True},
    "bin_dir": {"type": "path", "default": "/usr/local/bin"},
    "objects": {"type": "bool", "default": False},
    "drained_nodes": {"type": "list", "elements": "str", "default": []},
}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
