#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: unmanage_info
short_description: "Internal: get what the collection has left on a host and in its cluster"
description: Searches the directories and the kinds of objects that the playbooks write.
options:
  cluster: {type: bool, default: false, description: Whether to read the objects. Requires a control plane node.}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.info_module
  - quorum.kube.attributes.internal
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Get the files of the collection
  quorum.kube.internal.unmanage_info:
"""

RETURN = r"""
paths: {type: list, elements: str, returned: success, description: The paths with the collection's name or mark.}
requests_certificate: {type: bool, returned: success, description: Whether the kubelet has C(serverTLSBootstrap).}
objects: {type: list, elements: str, returned: with O(cluster), description: One line for each change of an object.}
unfinished_nodes:
  type: list
  elements: str
  returned: with O(cluster)
  description: The nodes that an interrupted playbook has cordoned.
"""

from ...module_utils._adoption.unmanage.host.info import work
from ...module_utils._module import run

ARGUMENT_SPEC = {"cluster": {"type": "bool", "default": False}}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
