# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module kubeadm: initialize a cluster, or join, repair or reset a node, with kubeadm."""

from __future__ import annotations

import json
import os
import secrets
from typing import Any, Optional

from ..._backup.backup import restore_config
from ..._backup.host import restore
from ..._base.data import Params, Result
from ..._base.errors import InputError, Problem
from ..._base.unmanaged import KUBELET
from ..._base.urls import url
from ..._kubeadm.config import Config, external_etcd, kubeconfig, with_discovery_file, with_secrets
from ..._kubeadm.diagnosis import preflight_errors
from ..._kubeadm.host.cluster_state import (
    RECORD,
    WAS_ADOPTED,
    host_lock,
    is_adopted,
    listening_addresses,
    read_record,
    record_start,
    record_success,
)
from ..._kubeadm.host.kubeadm import Kubeadm, reset_host
from ..._kubeadm.host.node_files import wrong_permissions
from ..._kubeadm.host.own_files import refuse_mounts
from ..._kubeadm.next_step import second_cluster_problems
from ..._kubeadm.paths import STACKED_ETCD_DATA
from ..._kubelet.host.kubelet_settings import validate_drop_in
from ..._linux import remove_files
from ..._linux.files import set_permissions
from ..._linux.host import Host
from ..._linux.services import Service, fingerprint_files
from ..._security.host.admission_policies import set_tenant_policies
from ..._security.host.security import default_level, secure_new_cluster
from ..._security.security import DIRECTORY as SECURITY_DIR
from ..._security.tenant_policies import NEW_CLUSTER_POLICIES
from ..._system_pods.host import kube_proxy
from .repair import repair

KUBEADM_ARGS = {"init": ["init", "--skip-token-print"], "join": ["join"]}


def work(host: Host, params: Params) -> Result:
    command, binary = params["command"], os.path.join(params["bin_dir"], "kubeadm")

    def reset() -> None:
        if error := reset_host(host, binary, params["pod_network"], params["cri_socket"]):
            raise InputError([Problem("kubeadm reset", error, "a clean host; fix the error and repeat the run")])

    with host_lock(host):
        if command == "repair":
            return repair(host, binary, params["config"], params["control_plane"], params["unmanaged"])
        record = read_record(host)
        done = record is None if command == "reset" else record is not None and record.get("done")
        adopted = {"adopted": True} if is_adopted(host) else {}
        if done or host.check_mode:
            return {"changed": not done, "repaired": False, **adopted}
        if command == "reset" or (command == "join" and record is not None):
            refuse_mounts(host)
        if command == "reset":
            if adopted:
                host.write(WAS_ADOPTED, "")
            # If the reset is interrupted, the host must no longer count as joined.
            record_start(host, params["cluster_name"], command)
            reset()
            host.remove(RECORD)
            return {"changed": True, "repaired": False, **adopted}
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


def configure_new_cluster(host: Host, security: Optional[Params]) -> None:
    """Set the defaults that are objects of the API."""
    kube_proxy.set_timeouts(host)  # With only one node, this needs no rollout.
    if security is not None:
        set_tenant_policies(host, security.get("tenant_policies", NEW_CLUSTER_POLICIES), default_level(host))


def enable_kubelet(kubelet: Service) -> None:
    """Raise InputError unless systemd has the current unit, and starts it at boot. kubeadm starts it now."""
    if error := kubelet.systemctl(["daemon-reload", "enable"]):
        raise InputError([Problem("kubelet.service", error, "a unit that systemd can enable")])


def complete_node(host: Host, kubelet: Service, fingerprint: str, params: Params) -> None:
    """Set the modes of kubeadm's files, and record those that the kubelet has loaded, so that it needs no restart."""
    for path, mode in wrong_permissions(host, params["unmanaged"]).items():
        set_permissions(host, path, mode, os.geteuid(), os.getegid())
    if fingerprint and KUBELET not in params["unmanaged"]:
        kubelet.save_fingerprint(fingerprint, [*params["kubelet_files"], *params["kubelet_drop_ins"]])


def run_kubeadm(kubeadm: Kubeadm, config: Config, ignored: list[str], params: Params, *, resume: bool) -> Result:
    """Run init or join. Return the result of a failure, or an empty one."""
    host, command = kubeadm.host, params["command"]
    data_dir = host.path(STACKED_ETCD_DATA)
    if os.path.isdir(data_dir) and os.listdir(data_dir) == ["lost+found"]:  # an empty disk
        ignored = [*ignored, "DirAvailable--var-lib-etcd"]
    output, failure = kubeadm.run(KUBEADM_ARGS[command], config, ignored, params["timeout"])
    if not failure:
        return {}
    # kubeadm has changed nothing. With the record, the next run would take what it has found for its own leftover.
    if not resume and preflight_errors(output):
        written = [SECURITY_DIR, *(file["path"] for file in params["shared_certs"]), RECORD]
        remove_files.work(host, {"files": written, "directories": []})
    log = "\n".join(f"  {line}" for line in failure.log)
    msg = f"kubeadm {command}: {failure.cause}\n{failure.log_name}:\n{log}"
    return {"failed": True, "changed": True, "msg": msg, **failure._asdict()}


def init_or_join(host: Host, binary: str, params: Params, *, resume: bool) -> Result:
    command, config, ignored_checks = params["command"], params["config"], list(params["ignore_preflight_errors"])
    kubeadm = Kubeadm(host, binary, params["endpoint"], params["endpoint_port"])
    validate_drop_in(host)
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
    kubelet = Service(host, "kubelet")
    enable_kubelet(kubelet)
    fingerprint = fingerprint_files(host, params["kubelet_files"])
    if failed := run_kubeadm(kubeadm, config, ignored_checks, params, resume=resume):
        return failed
    if command == "init" and staged:
        restore.restore_addon_switches(host, config[1])
        restore.update_objects(kubeadm, staged, config[0]["nodeRegistration"]["name"])
    elif command == "init":
        configure_new_cluster(host, params["security"])
    complete_node(host, kubelet, fingerprint, params)
    record_success(host, {**record, "unmanaged": params["unmanaged"]} if params["unmanaged"] else record)
    return {"changed": True, "repaired": resume}
