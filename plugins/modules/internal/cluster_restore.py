#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_restore
short_description: "Internal: run one step of a restore on a host"
description: Stages a backup in C(/var/lib/quorum.kube/restore), from where M(quorum.kube.internal.kubeadm) takes the keys.
options:
  step:
    description: What to do.
    type: str
    required: true
    choices:
      inspect: Return RV(state).
      upload: Write a part of the snapshot.
      stage: Write the rest of the backup, which completes the upload.
      member: Create the data of an external etcd member from the snapshot.
      wait: Wait until all pods are ready, and warn about the others.
  backup: {type: dict, description: Description of the backup. Required with O(step=inspect).}
  api_port: {type: int, default: 6443, description: Port of the API servers.}
  content: {type: str, description: The data for O(step=upload) and O(step=stage).}
  offset: {type: int, default: 0, description: Position of O(content) in the snapshot.}
  members: {type: list, elements: dict, description: Name and address of each member. Required with O(step=member).}
  member_name: {type: str, description: Name of this host in O(members).}
  bin_dir: {type: path, default: /usr/local/bin, description: Directory of etcdutl.}
  data_dir: {type: path, default: /var/lib/etcd, description: Data directory of the member.}
  wal_dir: {type: str, default: "", description: Directory of a separate write-ahead log.}
  timeout: {type: int, default: 120, description: Seconds to wait for the pods.}
attributes:
  diff_mode:
    support: none
  idempotent:
    support: partial
    details: The steps V(upload) and V(stage) always write.
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.attributes.internal
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Wait for the pods
  quorum.kube.internal.cluster_restore:
    step: wait
"""

RETURN = r"""
state: {type: dict, returned: with O(step=inspect), description: The fields of C(RestoreState).}
"""

import os
import shutil
from typing import Any

from ...module_utils._backup.backup import RESTORE_DIR, RESTORE_SNAPSHOT, Backup, RestoreState, unpack
from ...module_utils._backup.host.restore import STAGED, read_staged, restore_member, stacked_data_dir
from ...module_utils._base.host.timeouts import duration
from ...module_utils._etcd.paths import INITIAL_ENV
from ...module_utils._kubeadm.host.cluster_state import host_lock, read_host_state, ready_api_servers
from ...module_utils._kubeadm.host.control_plane import kubectl
from ...module_utils._linux.host import Host
from ...module_utils._module import Params, Result, run

ARGUMENT_SPEC = {
    "step": {"type": "str", "required": True, "choices": ["inspect", "upload", "stage", "member", "wait"]},
    "backup": {"type": "dict"},
    "api_port": {"type": "int", "default": 6443},
    "content": {"type": "str", "no_log": True},
    "offset": {"type": "int", "default": 0},
    "members": {"type": "list", "elements": "dict"},
    "member_name": {"type": "str"},
    "bin_dir": {"type": "path", "default": "/usr/local/bin"},
    "data_dir": {"type": "path", "default": "/var/lib/etcd"},
    "wal_dir": {"type": "str", "default": ""},
    "timeout": {"type": "int", "default": 120},
}
CONSTRAINTS: dict[str, Any] = {
    "required_if": [
        ("step", "inspect", ("backup",)),
        ("step", "upload", ("content",)),
        ("step", "stage", ("content",)),
        ("step", "member", ("members", "member_name")),
    ]
}
READINESS = (
    '{range .items[*]}{.metadata.namespace}/{.metadata.name}={.status.conditions[?(@.type=="Ready")].status} {end}'
)


def inspect(host: Host, params: Params) -> Result:
    backup, node, staged = Backup(**params["backup"]), read_host_state(host), read_staged(host)
    is_node = bool(node.kubeadm_files or node.record)
    targets = [(address, address, params["api_port"]) for address in backup.api_servers.values()]
    servers = ready_api_servers(targets) if targets else []
    state = RestoreState(
        is_node=is_node,
        has_etcd=host.exists(INITIAL_ENV) or host.exists(f"{stacked_data_dir(backup.cluster_configuration)}/member"),
        ca_cert_hash=node.ca_cert_hash if is_node else "",
        staged=staged.backup.name if staged else "",
        free_bytes=shutil.disk_usage(host.path("/var/lib")).free,
        running=[server.name for server in servers if server.ca_cert_hash == backup.ca_cert_hash],
    )
    return {"state": state._asdict()}


def upload(host: Host, params: Params) -> Result:
    os.makedirs(host.path(RESTORE_DIR), mode=0o700, exist_ok=True)
    host.remove(STAGED)  # It would describe another snapshot.
    with open(host.path(RESTORE_SNAPSHOT), "ab") as file:
        file.truncate(params["offset"])
        file.write(unpack(params["content"]))
        file.flush()
        os.fsync(file.fileno())
    return {"changed": True}


def stage(host: Host, params: Params) -> Result:
    os.makedirs(host.path(RESTORE_DIR), mode=0o700, exist_ok=True)
    host.write(STAGED, unpack(params["content"]).decode(), 0o600)
    return {"changed": True}


def member(host: Host, params: Params) -> Result:
    addresses, data_dir = {entry["name"]: entry["address"] for entry in params["members"]}, params["data_dir"]
    with host_lock(host):  # The module of an interrupted run can still be at work.
        if host.exists(f"{data_dir}/member"):
            return {}
        etcdutl = [f"{params['bin_dir']}/etcdutl"]
        restore_member(host, etcdutl, params["member_name"], addresses, data_dir, params["wal_dir"])
    return {"changed": True}


def wait(host: Host, params: Params) -> Result:
    def not_ready() -> list[str]:
        active = "--field-selector=status.phase!=Succeeded,status.phase!=Failed"
        pods = kubectl(host, "get", "pods", "--all-namespaces", active, f"--output=jsonpath={READINESS}").split()
        return [name for name, ready in (pod.split("=") for pod in pods) if ready != "True"]

    if names := host.poll(not_ready, lambda found: not found, params["timeout"], interval=2):
        host.warn(
            f"the cluster is restored, but these pods are not ready after {duration(params['timeout'])}: "
            f"{', '.join(names[:10])} ({len(names)} in total); see kubectl get pods --all-namespaces"
        )
    return {}


STEPS = {"inspect": inspect, "upload": upload, "stage": stage, "member": member, "wait": wait}


def work(host: Host, params: Params) -> Result:
    if host.check_mode and params["step"] != "inspect":
        return {"changed": params["step"] != "wait"}
    return STEPS[params["step"]](host, params)


def main() -> None:
    run(work, ARGUMENT_SPEC, **CONSTRAINTS)


if __name__ == "__main__":
    main()
