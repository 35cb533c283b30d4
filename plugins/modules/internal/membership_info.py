#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: membership_info
short_description: "Internal: get the nodes, API servers and etcd members of a running cluster"
description: Runs on any host, but only a control plane node with a working API server returns the cluster.
options:
  api_servers: {type: list, elements: dict, required: true, description: Hosts with C(name) and C(address).}
  etcd_members: {type: list, elements: dict, required: true, description: Members with C(name) and C(address).}
  drained_nodes:
    description: The Nodes that the run may drain. The replacements of their pods are created as a dry run.
    type: list
    elements: str
    default: []
  wait:
    description: Whether to wait until all API servers and members are healthy, and return nothing. Fails after 120 s.
    type: bool
    default: false
  with_own_files: {type: bool, default: false, description: Whether to return RV(own_files).}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.info_module
  - quorum.kube.attributes.internal
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Wait for a healthy control plane
  quorum.kube.internal.membership_info:
    api_servers: [{name: master-1, address: 172.19.170.183}]
    etcd_members: [{name: master-1, address: 172.19.170.183}]
    wait: true
"""

RETURN = r"""
can_hold_vip: {type: bool, returned: success, description: Whether haproxy and keepalived run on the host.}
cluster: {type: dict, returned: with an API, description: C(Membership) of C(module_utils/_nodes/membership.py).}
etcd_tls: {type: list, elements: str, returned: with an API, description: "Paths of CA, certificate and key."}
snapshot: {type: str, returned: with an API, description: The objects of a cluster snapshot as JSON.}
own_files: {type: list, elements: str, returned: on request, description: The host's own files that a reset spares.}
"""

import json

from ...module_utils._base.data import Params, Result, as_data
from ...module_utils._base.errors import InputError
from ...module_utils._base.log_text import safe_json
from ...module_utils._kubeadm.host.control_plane import api_error, wait_for
from ...module_utils._kubeadm.host.kubectl import local_api_server
from ...module_utils._kubeadm.host.own_files import staying_files
from ...module_utils._linux.host import Host
from ...module_utils._linux.services import Service
from ...module_utils._module import run
from ...module_utils._nodes.host.membership import etcd_client, read_nodes
from ...module_utils._nodes.membership import Membership, member_states

ARGUMENT_SPEC = {
    "api_servers": {"type": "list", "elements": "dict", "required": True},
    "etcd_members": {"type": "list", "elements": "dict", "required": True},
    "drained_nodes": {"type": "list", "elements": "str", "default": []},
    "wait": {"type": "bool", "default": False},
    "with_own_files": {"type": "bool", "default": False},
}


def work(host: Host, params: Params) -> Result:
    can_hold_vip = all(Service(host, name).show().healthy for name in ("haproxy", "keepalived"))
    result = {"can_hold_vip": can_hold_vip, **({"own_files": staying_files(host)} if params["with_own_files"] else {})}
    if not (local := local_api_server(host)):
        return {**result, "failed": params["wait"], "msg": "it has no API server"}
    client, port = etcd_client(host, params["etcd_members"]), local[1]

    def read_control_plane() -> Membership:
        errors = {each["name"]: api_error(host, each["address"], port, "kubernetes") for each in params["api_servers"]}
        return Membership((), member_states(client.read_cluster()), errors)

    if params["wait"]:
        wait_for(host, "control plane", "only healthy components", lambda: "; ".join(read_control_plane().failures()))
        return result
    if error := api_error(host, *local, "kubernetes", timeout=10):
        return {**result, "msg": f"kube-apiserver: {error}"}
    try:
        nodes, snapshot, dry_runs = read_nodes(host, params["drained_nodes"])
        cluster = read_control_plane()._replace(
            nodes=nodes, dry_runs=dry_runs.to_json() if params["drained_nodes"] else ""
        )
    except (InputError, OSError) as failure:
        return {**result, "msg": getattr(failure, "strerror", None) or str(failure)}
    # As text, because Ansible would inspect each of millions of values.
    document = safe_json(json.dumps(snapshot))
    return {**result, "cluster": as_data(cluster), "etcd_tls": client.tls_files, "snapshot": document}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
