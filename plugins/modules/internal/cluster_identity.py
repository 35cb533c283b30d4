#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_identity
short_description: "Internal: get or record which cluster a host belongs to"
description: Without options, changes nothing.
options:
  record:
    description: The content of C(/var/lib/quorum.kube/cluster.json), such as C(name) and C(ca_cert_hash).
    type: dict
  unmanaged:
    description: The unmanaged parts to write to C(/var/lib/quorum.kube/kubeadm.json), if the node has joined.
    type: list
    elements: str
  save_keys:
    description: Whether to copy C(/etc/kubernetes/pki) to C(/var/backups/quorum.kube), if it has the CA key.
    type: bool
    default: false
  with_own_files: {type: bool, default: false, description: Whether to return RV(own_files).}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.attributes.internal
attributes:
  diff_mode:
    support: none
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Get the cluster of the host
  quorum.kube.internal.cluster_identity:
"""

RETURN = r"""
identity: {type: dict, returned: success, description: C(Identity) of C(module_utils/_identity/identity.py).}
record: {type: dict, returned: success, description: The record before any change. Empty if the host has none.}
etcd: {type: str, returned: success, description: V(external) or V(stacked) if an etcd member runs.}
has_keys: {type: bool, returned: success, description: Whether the host has the key of the cluster CA.}
directory: {type: str, returned: if it has saved keys, description: Where the copy is.}
own_files: {type: list, elements: str, returned: on request, description: The host's own files that a reset spares.}
"""

import json

from ...module_utils._base.data import Params, Result
from ...module_utils._identity.host.identity import (
    IDENTITY,
    has_keys,
    read_identity,
    read_mapping,
    running_etcd,
    save_keys,
)
from ...module_utils._kubeadm.host.cluster_state import record_parts
from ...module_utils._kubeadm.host.own_files import staying_files
from ...module_utils._linux.host import Host
from ...module_utils._module import run

ARGUMENT_SPEC = {
    "record": {"type": "dict"},
    "unmanaged": {"type": "list", "elements": "str"},
    "save_keys": {"type": "bool", "default": False},
    "with_own_files": {"type": "bool", "default": False},
}


def work(host: Host, params: Params) -> Result:
    result = {
        "identity": read_identity(host)._asdict(),
        "record": read_mapping(host, IDENTITY),
        "etcd": running_etcd(host),
        "has_keys": has_keys(host),
    }
    if params["with_own_files"]:
        result["own_files"] = staying_files(host)
    if params["record"] and params["record"] != result["record"]:
        result["changed"] = True
        if not host.check_mode:
            host.write(IDENTITY, json.dumps(params["record"]))
    if params["unmanaged"] is not None and record_parts(host, params["unmanaged"]):
        result["changed"] = True
    if params["save_keys"] and result["has_keys"]:
        result.update(changed=True, directory=save_keys(host))
    return result


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
