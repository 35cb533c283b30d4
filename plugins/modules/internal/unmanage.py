#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: unmanage
short_description: "Internal: leave a running cluster to plain kubeadm"
description: Stops no workload. Each step can be repeated.
options:
  step:
    type: str
    choices:
      cluster: Removes the collection's objects and annotations, and restores the Deployment of CoreDNS.
      files: Removes the remaining services, scripts and records.
      kubelet: Moves the settings of the drop-ins into the files of kubeadm, and restarts the kubelet.
    required: true
    description: What to do. V(cluster) requires a control plane node.
  node_name: {type: str, description: The name of the Node. Required with O(step=kubelet).}
attributes:
  diff_mode:
    support: partial
    details: Only with O(step=files).
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.attributes.internal
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Move the kubelet's settings into the files of kubeadm
  quorum.kube.internal.unmanage:
    step: kubelet
    node_name: node-1
"""

RETURN = r"""
"""

from typing import Any

from ...module_utils._adoption.unmanage.host.steps import STEPS, work
from ...module_utils._module import run

ARGUMENT_SPEC = {
    "step": {"type": "str", "choices": list(STEPS), "required": True},
    "node_name": {"type": "str"},
}
CONSTRAINTS: dict[str, Any] = {"required_if": [("step", "kubelet", ["node_name"])]}


def main() -> None:
    run(work, ARGUMENT_SPEC, **CONSTRAINTS)


if __name__ == "__main__":
    main()
