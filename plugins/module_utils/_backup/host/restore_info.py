# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module cluster_restore_info: get what a restore finds on a host."""

from __future__ import annotations

import shutil

from ..._base.data import Params, Result
from ..._container_runtime.host.runtime import read_version
from ..._etcd.paths import INITIAL_ENV
from ..._kubeadm.host.cluster_state import read_host_state, ready_api_servers
from ..._kubeadm.paths import binary_directory
from ..._linux.host import Host
from ..backup import Backup, RestoreState
from .restore import read_staged, stacked_data_dir


def work(host: Host, params: Params) -> Result:
    backup, node, staged = Backup(**params["backup"]), read_host_state(host), read_staged(host)
    is_node = bool(node.kubeadm_files or node.record)
    targets = [(address, address, params["api_port"]) for address in backup.api_servers.values()]
    servers = ready_api_servers(targets) if targets else []
    kubelet = f"{binary_directory(params['source'])}/kubelet"
    state = RestoreState(
        is_node=is_node,
        has_etcd=host.exists(INITIAL_ENV) or host.exists(f"{stacked_data_dir(backup.cluster_configuration)}/member"),
        ca_cert_hash=node.ca_cert_hash if is_node else "",
        staged=staged.backup.name if staged else "",
        free_bytes=shutil.disk_usage(host.path("/var/lib")).free,
        running=[server.name for server in servers if server.ca_cert_hash == backup.ca_cert_hash],
        kubelet_version=read_version(host, kubelet, "--version") if is_node else "",
    )
    return {"state": state._asdict()}
