# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module cluster_restore: run one step of a restore on a host."""

from __future__ import annotations

import os
from functools import partial

from ..._base.data import Params, Result
from ..._base.host.timeouts import duration
from ..._drain.drain import is_ready
from ..._etcd.paths import RESTORE_DIR, RESTORE_SNAPSHOT
from ..._kube.api.volumes import claim_names
from ..._kubeadm.host.cluster_state import host_lock
from ..._kubeadm.host.kubectl import kubectl
from ..._kubeadm.host.listing import list_items
from ..._linux.host import Host
from ..backup import unpack
from .restore import STAGED, restore_member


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
    def has_lost_claim(pod: Params) -> bool:
        return any(f"{pod['metadata']['namespace']}/{name}" in params["lost_claims"] for name in claim_names(pod))

    def not_ready() -> list[str]:
        active = "--field-selector=status.phase!=Succeeded,status.phase!=Failed"
        pods = list_items(partial(kubectl, host), "pods", "--all-namespaces", active)
        awaited = (pod for pod in pods if not has_lost_claim(pod))
        return ["{namespace}/{name}".format(**pod["metadata"]) for pod in awaited if not is_ready(pod)]

    if names := host.poll(not_ready, lambda found: not found, params["timeout"], interval=2):
        host.warn(
            f"the cluster is restored, but these pods are not ready after {duration(params['timeout'])}: "
            f"{', '.join(names[:10])} ({len(names)} in total); see kubectl get pods --all-namespaces"
        )
    return {}


STEPS = {"upload": upload, "stage": stage, "member": member, "wait": wait}


def work(host: Host, params: Params) -> Result:
    if host.check_mode:
        return {"changed": params["step"] != "wait"}
    return STEPS[params["step"]](host, params)
