#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: kubeadm_join_credentials
short_description: "Internal: create or revoke what a host needs to join a cluster"
description:
  - Runs on a control plane node. The result contains secrets, so set C(no_log) on the task.
  - A worker node gets a certificate for its own name, because a bootstrap token can get that of any node.
  - Before a node joins a stacked etcd, creates the ValidatingAdmissionPolicy C(quorum-kube-etcd-urls).
options:
  name: {type: str, required: true, description: Name of the node that joins.}
  state: {type: str, choices: [present, absent], default: present, description: V(absent) revokes the node's tokens.}
  control_plane: {type: bool, default: false, description: Whether the node joins the control plane.}
  delete_node:
    description: Whether to delete the Node object of an incomplete join. That of a worker stays if it has a taint.
    type: bool
    default: false
  cert_sans: {type: list, elements: str, default: [], description: SANs to add to C(kubeadm-config) before the join.}
  address:
    description:
      - Address of the node. Required with O(state=present).
      - With O(control_plane), a stacked etcd loses its dead member with this address or O(name).
    type: str
  api_servers:
    description: All control plane nodes, with C(name) and C(address). Required with O(control_plane).
    type: list
    elements: dict
  bin_dir: {type: path, default: /usr/local/bin, description: Directory of kubeadm.}
  unmanaged: {type: list, elements: str, default: [], description: Parts of C(kube_unmanaged) to leave alone.}
attributes:
  diff_mode:
    support: none
  idempotent:
    support: partial
    details: Every call with O(state=present) creates new credentials.
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.attributes.internal
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Create the join credentials
  quorum.kube.internal.kubeadm_join_credentials:
    name: "{{ inventory_hostname }}"
    address: 172.19.170.186
  delegate_to: master-1
  no_log: true
  register: credentials
"""

RETURN = r"""
token: {type: str, returned: for a control plane node, description: Bootstrap token.}
kubelet_credentials:
  type: dict
  returned: for a worker node
  description: That option of M(quorum.kube.internal.kubeadm).
ca_cert_hash: {type: str, returned: with O(state=present), description: Hash of the cluster CA's public key.}
shared_certs:
  description: Certificates and keys for M(quorum.kube.internal.kubeadm). Empty for a worker node.
  returned: with O(state=present)
  type: list
  elements: dict
"""

from typing import Any

from ...module_utils._bootstrap.host.join_credentials import work
from ...module_utils._module import run

ARGUMENT_SPEC = {
    "name": {"type": "str", "required": True},
    "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
    "control_plane": {"type": "bool", "default": False},
    "delete_node": {"type": "bool", "default": False},
    "cert_sans": {"type": "list", "elements": "str", "default": []},
    "address": {"type": "str"},
    "api_servers": {"type": "list", "elements": "dict"},
    "unmanaged": {"type": "list", "elements": "str", "default": []},
    "bin_dir": {"type": "path", "default": "/usr/local/bin"},
}
CONSTRAINTS: dict[str, Any] = {"required_if": [("state", "present", ("address",))]}


def main() -> None:
    run(work, ARGUMENT_SPEC, **CONSTRAINTS)


if __name__ == "__main__":
    main()
