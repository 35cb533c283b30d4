#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: kubelet_update
short_description: "Internal: change the kubelet of a running node, and wait until it is healthy"
description:
  - Fails before any change if the node's pods would no longer fit, and names those that the kubelet would stop.
  - Also fails first if a setting is unknown or cannot change.
  - Restores the security settings in C(config.yaml), and restarts a kubelet whose process lacks what its files say.
  - Fails if a flag or another drop-in overrides O(configuration) or a security setting.
  - Fails if the systemd drop-in in O(config) gets a flag that only a new Node takes, such as C(--provider-id).
  - Restores the previous settings unless the kubelet becomes healthy, and its DNS settings work.
  - If the Node was deleted, restarts the kubelet, which registers it only when it starts.
  - If the node's API server has no process, restarts the kubelet, which ends its back-off of up to 5 minutes.
  - Shares its fingerprint with M(quorum.kube.internal.service_config), but saves it only when the node is healthy.
    So a repeated run stops at the same node.
options:
  node_name: {type: str, required: true, description: Name of the Node.}
  configuration: {type: dict, required: true, description: The KubeletConfiguration in O(config).}
  schedulable: {type: bool, default: true, description: Whether a control plane node registers without its taint.}
  force: {type: bool, default: false, description: Whether pods that no longer fit cause only a warning.}
  was_unready: {type: bool, default: false, description: Whether it is a worker that was NotReady before the run.}
  verify_ignore: {type: list, elements: str, default: [], description: The checks of effects that may fail.}
  pod_network: {type: dict, description: As in M(quorum.kube.internal.kubeadm). Removed before a Node registers again.}
  files: {type: list, elements: path, required: true, description: Files that the kubelet reads.}
  config:
    description: Files to write, as in M(quorum.kube.internal.config_files).
    type: list
    elements: dict
    required: true
    suboptions:
      path: {type: path, required: true, description: Path of the file.}
      content: {type: str, required: true, description: Text of the file.}
      mode: {type: str, default: "0644", description: Permissions in octal digits.}
      validate: {type: str, description: Command that must accept changed content. V(%s) is a temporary copy.}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.attributes.internal
attributes:
  diff_mode:
    support: partial
    details: In check mode, shows the settings that change instead of the files.
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Update the kubelet
  quorum.kube.internal.kubelet_update:
    node_name: node-1
    configuration: "{{ drop_in }}"
    files: [/etc/quorum.kube/kubelet.conf.d/10-quorum-kube.conf]
    config:
      - path: /etc/quorum.kube/kubelet.conf.d/10-quorum-kube.conf
        content: "{{ drop_in | to_nice_yaml }}"
"""

RETURN = r"""
current: {type: bool, returned: in check mode if no update is due, description: Whether the service needs no repair.}
differences: {type: list, elements: list, returned: with RV(pending), description: The lines of the plan.}
drain: {type: bool, returned: with RV(pending), description: Whether the node must be drained before the update.}
pending:
  type: str
  returned: in check mode if an update is due
  description:
    - V(isolated) if O(was_unready) still holds, so that only the start of the kubelet can be verified.
    - V(immediate) if the update may be what brings the API back, otherwise V(rolling).
"""


from ...module_utils._kubelet.host.kubelet_update import work
from ...module_utils._linux.config_files import FILE_OPTIONS
from ...module_utils._module import run

ARGUMENT_SPEC = {
    "node_name": {"type": "str", "required": True},
    "configuration": {"type": "dict", "required": True},
    "schedulable": {"type": "bool", "default": True},
    "force": {"type": "bool", "default": False},
    "was_unready": {"type": "bool", "default": False},
    "verify_ignore": {"type": "list", "elements": "str", "default": []},
    "pod_network": {"type": "dict"},
    "files": {"type": "list", "elements": "path", "required": True},
    "config": {"type": "list", "elements": "dict", "required": True, "options": FILE_OPTIONS},
}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
