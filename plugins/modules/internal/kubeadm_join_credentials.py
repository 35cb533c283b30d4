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
  ttl_minutes: {type: int, default: 30, description: Minutes until the token expires.}
  bin_dir: {type: path, default: /usr/local/bin, description: Directory of kubeadm and kubectl.}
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
kubelet_credentials: {type: dict, returned: for a worker node, description: That option of M(quorum.kube.internal.kubeadm).}
ca_cert_hash: {type: str, returned: with O(state=present), description: Hash of the cluster CA's public key.}
shared_certs:
  description: Certificates and keys for M(quorum.kube.internal.kubeadm). Empty for a worker node.
  returned: with O(state=present)
  type: list
  elements: dict
"""

import json
import os
from typing import Any

from ...module_utils._base.errors import InputError, Problem
from ...module_utils._certificates.host.files import sign_kubelet_client
from ...module_utils._certificates.renewal import Settings
from ...module_utils._kubeadm.host.cluster_state import PKI, SHARED_CERTS, ca_cert_hash
from ...module_utils._kubeadm.host.kubeadm import STACKED_ETCD_MANIFEST
from ...module_utils._linux.files import read_exact
from ...module_utils._linux.host import Host
from ...module_utils._module import Params, Result, run
from ...module_utils._nodes.host.membership import remove_predecessors, update_cert_sans
from ...module_utils._security.security import FILES

AUTOMATIC_TAINTS = ("node.kubernetes.io/", "node.cloudprovider.kubernetes.io/")

ARGUMENT_SPEC = {
    "name": {"type": "str", "required": True},
    "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
    "control_plane": {"type": "bool", "default": False},
    "delete_node": {"type": "bool", "default": False},
    "cert_sans": {"type": "list", "elements": "str", "default": []},
    "address": {"type": "str"},
    "api_servers": {"type": "list", "elements": "dict"},
    "ttl_minutes": {"type": "int", "default": 30},
    "bin_dir": {"type": "path", "default": "/usr/local/bin"},
}
CONSTRAINTS: dict[str, Any] = {"required_if": [("state", "present", ("address",))]}


def work(host: Host, params: Params) -> Result:
    bin_dir, description = params["bin_dir"], f"quorum.kube: {params['name']}"
    if host.check_mode:
        return {"changed": True, "token": "", "ca_cert_hash": ca_cert_hash(host), "shared_certs": []}
    if params["state"] == "absent":
        return {"changed": revoke_tokens(host, bin_dir, description)}
    if params["delete_node"] and (params["control_plane"] or not is_tainted(host, bin_dir, params["name"])):
        run_as_admin(host, bin_dir, ["kubectl", "delete", "node", params["name"], "--ignore-not-found", "--wait=false"])
    result = {"changed": True, "ca_cert_hash": ca_cert_hash(host)}
    if not params["control_plane"]:
        pem = sign_kubelet_client(host, Settings(params["name"], params["address"], before_days=0))
        credentials = {"ca_cert": host.read(f"{PKI}/ca.crt"), "pem": pem}
        return {**result, "kubelet_credentials": credentials, "shared_certs": []}
    if params["cert_sans"]:
        update_cert_sans(host, added=params["cert_sans"])
    if host.exists(STACKED_ETCD_MANIFEST):
        remove_predecessors(host, params["name"], params["address"], params["api_servers"])
    create = ["kubeadm", "token", "create", f"--ttl={params['ttl_minutes']}m", "--description", description]
    return {**result, "token": run_as_admin(host, bin_dir, create).splitlines()[-1], "shared_certs": shared_certs(host)}


def is_tainted(host: Host, bin_dir: str, name: str) -> bool:
    """Return whether a person has tainted the Node. A worker must not shed that by claiming an incomplete join."""
    get = ["kubectl", "get", "node", name, "--ignore-not-found", "--output=jsonpath={.spec.taints[*].key}"]
    return any(not key.startswith(AUTOMATIC_TAINTS) for key in run_as_admin(host, bin_dir, get).split())


def revoke_tokens(host: Host, bin_dir: str, description: str) -> bool:
    """Delete the tokens with this description, and return whether there were any."""
    output = run_as_admin(host, bin_dir, ["kubeadm", "token", "list", "-o", "json"])
    token_ids = []
    while output:  # kubeadm prints a stream of objects, not a list
        entry, end = json.JSONDecoder().raw_decode(output)
        output = output[end:].lstrip()
        if entry.get("description") == description:
            token_ids.append(entry["token"].split(".")[0])
    if token_ids:
        run_as_admin(host, bin_dir, ["kubeadm", "token", "delete", *token_ids])
    return bool(token_ids)


def shared_certs(host: Host) -> list[dict[str, str]]:
    """Return the files that `kubeadm init --upload-certs` would store in the cluster, and the API server's own."""
    return [
        {"path": path, "content": content, "mode": "0644" if path.endswith((".crt", ".pub")) else "0600"}
        for path in (*(f"{PKI}/{name}" for name in SHARED_CERTS), *FILES.values())
        if (content := read_exact(host, path)) is not None
    ]


def run_as_admin(host: Host, bin_dir: str, argv: list[str]) -> str:
    """Return the output of kubeadm or kubectl with the admin kubeconfig. Raise InputError if it fails."""
    result = host.run([os.path.join(bin_dir, argv[0]), *argv[1:], "--kubeconfig", "/etc/kubernetes/admin.conf"])
    if result.rc:
        raise InputError([Problem(" ".join(argv[:3]), result.error, "a reachable API server that accepts admin.conf")])
    return result.stdout.strip()


def main() -> None:
    run(work, ARGUMENT_SPEC, **CONSTRAINTS)


if __name__ == "__main__":
    main()
