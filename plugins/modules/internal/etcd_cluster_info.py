#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: etcd_cluster_info
short_description: "Internal: get the members, the leader and the health of an etcd cluster"
description:
  - Queries each member through etcd's JSON gateway, so the host needs no etcdctl.
  - Does not fail if the cluster is unreachable, but returns RV(reachable=false).
options:
  data_dir: {type: path, default: /var/lib/etcd, description: Data directory of this host. Affects RV(member_state).}
  wal_dir: {type: str, default: "", description: WAL directory if it is outside O(data_dir).}
  known_cluster_id: {type: str, default: "", description: Cluster ID from an earlier run. Affects RV(member_state).}
  rebuild: {type: bool, default: false, description: Whether to rebuild this member. Affects RV(member_state).}
  wait: {type: float, default: 0.0, description: Seconds to wait until all members are healthy.}
  timeout: {type: float, default: 3.0, description: Seconds to wait for the response of a member.}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.info_module
  - quorum.kube.attributes.internal
  - quorum.kube.etcd
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Fail if a member is unhealthy
  quorum.kube.internal.etcd_cluster_info:
    members:
      - {name: master-1, address: 172.19.170.183}
      - {name: master-2, address: 172.19.170.184}
      - {name: master-3, address: 172.19.170.185}
  register: etcd
  failed_when: not etcd.healthy
"""

RETURN = r"""
reachable: {type: bool, returned: always, description: Whether any member returned the member list.}
healthy: {type: bool, returned: always, description: Whether all members respond with a leader and without an alarm.}
cluster_id: {type: str, returned: always, description: Hexadecimal ID of the cluster. Empty if it is unreachable.}
leader: {type: str, returned: always, description: Name of the leader. Empty if there is none.}
unhealthy: {type: list, elements: str, returned: always, description: One message per unhealthy member.}
errors: {type: list, elements: str, returned: always, description: Errors of the requests to O(members).}
members:
  description: The members, sorted by name. C(status) is empty if the member is unreachable.
  returned: always
  type: list
  elements: dict
  sample:
    - id: 8e9e05c52164694d
      name: master-1
      peer_urls: ["https://172.19.170.183:2380"]
      client_urls: ["https://172.19.170.183:2379"]
      learner: false
      healthy: true
      health_error: ""
      status:
        version: 3.6.14
        leader: true
        term: 2
        log_index: 812
        applied: 812
        revision: 640
        size: 1327104
        in_use: 1011712
        errors: []
        downgrade: ""
quorum:
  description: How many members vote, how many of them must agree, and how many are healthy.
  returned: always
  type: dict
  sample: {voters: 3, needed: 2, healthy: 3}
is_learner: {type: bool, returned: always, description: Whether this host is a learner.}
member_state:
  description:
    - State of this host. Empty unless O(member_name) is in O(members).
    - V(member) if it has data, and the cluster lists it or is unreachable. V(absent) if the cluster does not list it.
    - V(removed) if the cluster has removed the member that wrote the data. V(foreign) if another cluster wrote it.
    - V(joining) if the cluster waits for its first start. V(lost) if it has started before and its data is gone.
    - V(new) if it has no data and no member responds. With O(known_cluster_id), V(unknown) instead.
    - With O(rebuild), V(damaged) unless it is a healthy member; V(foreign) if the cluster is not O(known_cluster_id).
  returned: always
  type: str
"""

from ...module_utils._etcd.host.client import CLIENT_OPTIONS
from ...module_utils._etcd.host.cluster_info import work
from ...module_utils._module import run

ARGUMENT_SPEC = {
    **CLIENT_OPTIONS,
    "data_dir": {"type": "path", "default": "/var/lib/etcd"},
    "wal_dir": {"type": "str", "default": ""},
    "known_cluster_id": {"type": "str", "default": ""},
    "rebuild": {"type": "bool", "default": False},
    "wait": {"type": "float", "default": 0.0},
    "timeout": {"type": "float", "default": 3.0},
}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
