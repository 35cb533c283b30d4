# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module etcd_cluster_info: get the members of a cluster, and what the host is to it."""

from __future__ import annotations

from ..._base.data import Params, Result
from ..._linux.host import Host
from ..member_state import member_state, obsolete_data_state
from .client import EtcdClient
from .data import read_data_owner


def work(host: Host, params: Params) -> Result:
    client = EtcdClient.from_options(params, params["timeout"])
    cluster = host.poll(client.read_cluster, lambda cluster: cluster.healthy, params["wait"], interval=0.3)
    url, has_data = client.peer_url, host.exists(f"{params['data_dir']}/member")
    local = cluster.find(url)
    state = member_state(cluster.member_list, url, has_data, params["known_cluster_id"]) if url else ""
    if url and has_data:
        state = obsolete_data_state(cluster, read_data_owner(host, params["data_dir"], params["wal_dir"])) or state
    if url and params["rebuild"] and (local is None or local.health_error):
        is_known = cluster.member_list is None or params["known_cluster_id"] in ("", cluster.member_list.cluster_id)
        state = "damaged" if is_known else "foreign"
    return {**cluster.as_dict(), "member_state": state, "is_learner": bool(local and local.member.learner)}
