#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: control_plane_settings
short_description: "Internal: change the settings of the control plane or of kube-proxy"
description: Runs one step of the plan from the filter P(quorum.kube.internal.settings_plan#filter).
options:
  step:
    description: What to do.
    type: str
    required: true
    choices:
      keys: Return RV(encryption_keys). Set C(no_log) on the task.
      server: Restart the API server with O(settings).
      configuration: Store the flags of O(settings) in the ConfigMap C(kubeadm-config).
      secrets: Store all Secrets with the current write key.
      finish: Record that the Secrets are rewritten.
      claim: Record the fields of O(requested) in the ConfigMap C(quorum-kube-settings).
      certificate: Reissue the certificate of the API server with the SANs of O(requested).
      kube-apiserver: Restart this component with O(requested). Roll back unless it does its job.
      kube-controller-manager: The same for this component.
      kube-scheduler: The same for this component.
      kubeadm-config: Store O(requested) in this ConfigMap.
      kube-proxy: Try O(requested) on this node, and then restart kube-proxy on all nodes.
  node_name: {type: str, description: Name of the Node. Required with O(requested).}
  requested: {type: dict, default: {}, description: Variables of the role kubeadm as in its C(__kubeadm_requested).}
  new_version: {type: int, default: 0, description: "Version of a key to generate with O(step=keys), or 0."}
  settings: {type: dict, description: Settings from the plan. Required with O(step=server) and O(step=configuration).}
  encryption_keys: {type: list, elements: str, default: [], description: RV(encryption_keys) of all nodes.}
  api_servers: {type: list, elements: dict, default: [], description: Hosts with C(name) and C(address).}
  verify_ignore: {type: list, elements: str, default: [], description: The checks of effects that may fail.}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.attributes.internal
attributes:
  diff_mode:
    support: partial
    details: Shows the fields of O(requested) that change.
  idempotent:
    support: partial
    details: The plan contains only the steps that are due.
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Store all Secrets with the current key
  quorum.kube.internal.control_plane_settings:
    step: secrets
"""

RETURN = r"""
encryption_keys: {type: list, elements: str, returned: with O(step=keys), description: "Keys as C(VERSION:KEY)."}
count: {type: int, returned: with O(step=secrets), description: Number of Secrets.}
"""

from typing import Any

from ...module_utils._module import run
from ...module_utils._security.plan import SETTINGS_STEPS
from ...module_utils._settings.host.steps import work

ARGUMENT_SPEC = {
    "step": {
        "type": "str",
        "required": True,
        "choices": ["keys", "server", "configuration", "secrets", "finish", *SETTINGS_STEPS],
    },
    "node_name": {"type": "str"},
    "requested": {"type": "dict", "default": {}},
    "new_version": {"type": "int", "default": 0},
    "settings": {"type": "dict"},
    "encryption_keys": {"type": "list", "elements": "str", "default": [], "no_log": True},
    "verify_ignore": {"type": "list", "elements": "str", "default": []},
    "api_servers": {"type": "list", "elements": "dict", "default": []},
}
CONSTRAINTS: dict[str, Any] = {
    "required_if": [
        ("step", "server", ("settings",)),
        ("step", "configuration", ("settings",)),
    ]
}


def main() -> None:
    run(work, ARGUMENT_SPEC, **CONSTRAINTS)


if __name__ == "__main__":
    main()
