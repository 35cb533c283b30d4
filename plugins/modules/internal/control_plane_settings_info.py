#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: control_plane_settings_info
short_description: "Internal: get the settings of a control plane node, and validate the requested ones"
description: Returns the input of the filter P(quorum.kube.internal.settings_plan#filter).
options:
  node_name: {type: str, required: true, description: Name of the Node.}
  requested: {type: dict, default: {}, description: Variables of the role kubeadm as in its C(__kubeadm_requested).}
  cri_socket:
    description: Socket of containerd, in which the components validate their new settings.
    type: str
    default: unix:///run/containerd/containerd.sock
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.info_module
  - quorum.kube.attributes.internal
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Get the settings of the control plane
  quorum.kube.internal.control_plane_settings_info:
    node_name: master-1
"""

RETURN = r"""
differences: {type: list, elements: list, returned: with a state, description: The lines of the plan.}
obstacles: {type: list, elements: str, returned: with a state, description: Why the API server cannot change.}
refuses: {type: bool, returned: with a state, description: Whether no role can solve the problems in RV(state).}
state: {type: dict, returned: success, description: The fields of C(ServerState). Empty without an API server.}
"""

from typing import Any

from ...module_utils._module import run
from ...module_utils._settings.host.info import work

ARGUMENT_SPEC: dict[str, dict[str, Any]] = {
    "node_name": {"type": "str", "required": True},
    "requested": {"type": "dict", "default": {}},
    "cri_socket": {"type": "str", "default": "unix:///run/containerd/containerd.sock"},
}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
