#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: kubeadm
short_description: "Internal: initialize a cluster, or join or reset a node, with kubeadm"
description:
  - Runs kubeadm and records the result in C(/var/lib/quorum.kube/kubeadm.json). Concurrent runs wait for each other.
  - Repairs an interrupted run. It repeats C(init) with the existing certificates, and resets an incomplete C(join).
  - Never resets a host without such a record, and never deletes the data of an external etcd member.
  - During a restore, starts from the backup that M(quorum.kube.internal.cluster_restore) has staged.
  - Stops as soon as waiting is useless, for example if the kubelet keeps crashing.
options:
  command: {type: str, choices: [init, join, reset], required: true, description: The kubeadm command to run.}
  config:
    description: Output of the filter P(quorum.kube.internal.kubeadm_config#filter). Required unless O(command=reset).
    type: list
    elements: dict
  endpoint: {type: str, description: Name or address of the API endpoint. Required unless O(command=reset).}
  endpoint_port: {type: int, default: 6443, description: Port of the API endpoint.}
  endpoint_required: {type: bool, default: false, description: Whether C(init) fails if no load balancer listens.}
  existing_cluster:
    description: Where to look for an existing cluster. If there are signs of one, the first C(init) fails.
    type: dict
    suboptions:
      states: {type: dict, required: true, description: State of each host by name. Empty if it is unknown.}
      addresses: {type: list, elements: str, required: true, description: Addresses of the other API servers.}
      port: {type: int, required: true, description: Port of the API servers.}
      kubeconfig: {type: str, required: true, description: The admin kubeconfig on the controller if it exists.}
  security:
    description:
      - Settings of a new cluster, as in C(kubeadm_security) of the role. With them, it also gets the CIS defaults.
      - A restored cluster keeps the settings of its backup.
    type: dict
  pod_network:
    description: The built-in pod network. A reset removes it.
    type: dict
    suboptions:
      service: {type: str, required: true, description: Unit to stop.}
      bridge: {type: str, required: true, description: Bridge to delete.}
      files: {type: list, elements: path, required: true, description: Files and directories to remove.}
  token: {type: str, description: Bootstrap token with which a control plane node joins.}
  kubelet_credentials:
    description: What a worker node joins with instead of O(token). The kubelet then requests its own certificate.
    type: dict
    suboptions:
      ca_cert: {type: str, required: true, description: Certificate of the cluster CA in PEM.}
      pem: {type: str, required: true, description: Client certificate for the name of the node and its key in PEM.}
  ca_cert_hash: {type: str, description: Hash of the cluster CA's public key. Required with O(command=join).}
  shared_certs:
    description: Certificates and keys that all control plane nodes share.
    type: list
    elements: dict
    default: []
    suboptions:
      path: {type: path, required: true, description: Path of the file.}
      content: {type: str, required: true, description: Text of the file.}
      mode: {type: str, required: true, description: Permissions in octal digits.}
  cluster_name: {type: str, default: kubernetes, description: Name of the cluster in the record.}
  ignore_preflight_errors: {type: list, elements: str, default: [], description: Checks whose errors become warnings.}
  cri_socket: {type: str, default: "", description: Socket of the container runtime. Required if the host has several.}
  bin_dir: {type: path, default: /usr/local/bin, description: Directory of the kubeadm binary.}
  timeout: {type: int, default: 300, description: Maximum run time of kubeadm in seconds.}
attributes:
  diff_mode:
    support: none
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.attributes.internal
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Initialize the cluster
  quorum.kube.internal.kubeadm:
    command: init
    config: "{{ settings | quorum.kube.internal.kubeadm_config('init') }}"
    endpoint: api.k8s.example.com
    endpoint_port: 8443
"""

RETURN = r"""
repaired: {type: bool, returned: success, description: Whether an interrupted run was repaired.}
cause: {type: str, returned: failure, description: Why kubeadm failed.}
log_name: {type: str, returned: failure, description: Component that wrote RV(log)., sample: kubelet}
log: {type: list, elements: str, returned: failure, description: Last log lines that show the cause.}
"""

import json
import os
import secrets
from typing import Any

from ...module_utils._addons.host import kube_proxy
from ...module_utils._backup.backup import restore_config
from ...module_utils._backup.host import restore
from ...module_utils._base.errors import InputError, Problem
from ...module_utils._base.urls import url
from ...module_utils._kubeadm.config import external_etcd, kubeconfig, with_discovery_file, with_secrets
from ...module_utils._kubeadm.host.cluster_state import (
    RECORD,
    host_lock,
    listening_addresses,
    read_record,
    record_start,
    record_success,
)
from ...module_utils._kubeadm.host.kubeadm import Kubeadm, reset_host
from ...module_utils._kubeadm.next_step import second_cluster_problems
from ...module_utils._linux.host import Host
from ...module_utils._module import Params, Result, run
from ...module_utils._security.host.security import secure_new_cluster

KUBEADM_ARGS = {"init": ["init", "--skip-token-print"], "join": ["join"]}

ARGUMENT_SPEC = {
    "command": {"type": "str", "choices": ["init", "join", "reset"], "required": True},
    "config": {"type": "list", "elements": "dict"},
    "endpoint": {"type": "str"},
    "endpoint_port": {"type": "int", "default": 6443},
    "endpoint_required": {"type": "bool", "default": False},
    "existing_cluster": {
        "type": "dict",
        "options": {
            "states": {"type": "dict", "required": True},
            "addresses": {"type": "list", "elements": "str", "required": True},
            "port": {"type": "int", "required": True},
            "kubeconfig": {"type": "str", "required": True},
        },
    },
    "security": {"type": "dict"},
    "pod_network": {
        "type": "dict",
        "options": {
            "service": {"type": "str", "required": True},
            "bridge": {"type": "str", "required": True},
            "files": {"type": "list", "elements": "path", "required": True},
        },
    },
    "token": {"type": "str", "no_log": True},
    "kubelet_credentials": {
        "type": "dict",
        "options": {
            "ca_cert": {"type": "str", "required": True},
            "pem": {"type": "str", "required": True, "no_log": True},
        },
    },
    "ca_cert_hash": {"type": "str"},
    "shared_certs": {
        "type": "list",
        "elements": "dict",
        "default": [],
        "options": {
            "path": {"type": "path", "required": True},
            "content": {"type": "str", "required": True, "no_log": True},
            "mode": {"type": "str", "required": True},
        },
    },
    "cluster_name": {"type": "str", "default": "kubernetes"},
    "ignore_preflight_errors": {"type": "list", "elements": "str", "default": []},
    "cri_socket": {"type": "str", "default": ""},
    "bin_dir": {"type": "path", "default": "/usr/local/bin"},
    "timeout": {"type": "int", "default": 300},
}
CONSTRAINTS: dict[str, Any] = {
    "required_if": [
        ("command", "init", ("config", "endpoint")),
        ("command", "join", ("config", "endpoint", "ca_cert_hash")),
        ("command", "join", ("token", "kubelet_credentials"), True),
    ]
}


def work(host: Host, params: Params) -> Result:
    command, binary = params["command"], os.path.join(params["bin_dir"], "kubeadm")

    def reset() -> None:
        if error := reset_host(host, binary, params["pod_network"], params["cri_socket"]):
            raise InputError([Problem("kubeadm reset", error, "a clean host; fix the error and repeat the run")])

    with host_lock(host):
        record = read_record(host)
        done = record is None if command == "reset" else record is not None and record.get("done")
        if done or host.check_mode:
            return {"changed": not done, "repaired": False}
        if command == "reset":
            # If the reset is interrupted, the host must no longer count as joined.
            record_start(host, params["cluster_name"], command)
            reset()
            host.remove(RECORD)
            return {"changed": True, "repaired": False}
        if command == "join" and record is not None:
            reset()
        return init_or_join(host, binary, params, resume=record is not None)


def check_no_cluster(existing: Params) -> None:
    """Raise InputError if `kubeadm init` would create a second cluster."""
    listening = listening_addresses(existing["addresses"], existing["port"])
    if problems := second_cluster_problems(existing["states"], listening, existing["kubeconfig"]):
        raise InputError(problems)


def with_credentials(host: Host, config: list[dict[str, Any]], params: Params) -> list[dict[str, Any]]:
    """Return the configuration with the token, or with a kubeconfig that exists until the module ends."""
    if credentials := params["kubelet_credentials"]:
        path, server = f"{host.tmpdir()}/discovery.conf", url("https", params["endpoint"], params["endpoint_port"])
        pems = (credentials["ca_cert"], credentials["pem"], credentials["pem"])  # Go skips the blocks of other types
        host.write(path, json.dumps(kubeconfig(params["cluster_name"], server, "kubelet", *pems)), 0o600)
        return with_discovery_file(config, host.path(path))
    # Without a token, init would create one that is valid for a day.
    token = params["token"] or f"{secrets.token_hex(3)}.{secrets.token_hex(8)}"
    return with_secrets(config, token, params["ca_cert_hash"])


def init_or_join(host: Host, binary: str, params: Params, *, resume: bool) -> Result:
    command, config, ignored_checks = params["command"], params["config"], list(params["ignore_preflight_errors"])
    kubeadm = Kubeadm(host, binary, params["endpoint"], params["endpoint_port"])
    staged = restore.read_staged(host)
    if command == "init" and staged:
        config = restore_config(config, staged.backup)
        if not external_etcd(config):
            restore.restore_stacked_member(kubeadm, config, params["timeout"])
        resume = True  # As after an interrupted init, keys and data exist, and kubeadm creates the rest.
    if command == "init":
        if not resume and (existing := params["existing_cluster"]):
            check_no_cluster(existing)
        kubeadm.check_init(config, endpoint_required=params["endpoint_required"], resume=resume)
        if resume:
            ignored_checks += kubeadm.leftover_checks(config, ignored_checks)
    record = record_start(host, params["cluster_name"], command)
    if staged:
        restore.install_files(host, staged)
    elif params["security"] is not None:
        config = secure_new_cluster(host, config, params["security"])
    for file in params["shared_certs"]:
        host.write(file["path"], file["content"], int(file["mode"], 8))
    config = with_credentials(host, config, params)
    if failure := kubeadm.run(KUBEADM_ARGS[command], config, ignored_checks, params["timeout"]).failure:
        log = "\n".join(f"  {line}" for line in failure.log)
        msg = f"kubeadm {command}: {failure.cause}\n{failure.log_name}:\n{log}"
        return {"failed": True, "changed": True, "msg": msg, **failure._asdict()}
    if command == "init" and staged:
        restore.update_objects(kubeadm, staged, config[0]["nodeRegistration"]["name"])
    elif command == "init":
        kube_proxy.set_timeouts(host)  # With only one node, this needs no rollout.
    record_success(host, record)
    return {"changed": True, "repaired": resume}


def main() -> None:
    run(work, ARGUMENT_SPEC, **CONSTRAINTS)


if __name__ == "__main__":
    main()
