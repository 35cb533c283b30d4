#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: etcd_upgrade_info
short_description: "Internal: plan an upgrade or downgrade of etcd"
description: Fails if a member is unhealthy, or if etcd does not support the step to O(version).
options:
  version: {type: str, required: true, description: Desired version.}
  downgrade_allowed: {type: bool, default: false, description: Whether to accept the previous minor version.}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.info_module
  - quorum.kube.attributes.internal
  - quorum.kube.etcd
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Get the upgrade plan
  quorum.kube.internal.etcd_upgrade_info:
    members: "{{ etcd_members }}"
    version: 3.6.14
"""

RETURN = r"""
kind: {type: str, returned: success, description: "V(none), V(patch), V(minor), V(rollback) or V(downgrade)."}
target: {type: str, returned: success, description: Normalized O(version).}
members: {type: list, elements: str, returned: success, description: Members that run another version.}
check_v2store: {type: bool, returned: success, description: Whether their v2 store must be empty.}
snapshot_wal: {type: bool, returned: success, description: Whether their WAL must be free of v2 entries.}
downgrade_requests: {type: list, elements: dict, returned: success, description: Requests for etcd's downgrade API.}
"""

from ...module_utils._base.data import Params, Result
from ...module_utils._etcd.host.client import CLIENT_OPTIONS, EtcdClient
from ...module_utils._etcd.upgrade import plan_cluster_upgrade
from ...module_utils._linux.host import Host
from ...module_utils._module import run

ARGUMENT_SPEC = {
    **CLIENT_OPTIONS,
    "version": {"type": "str", "required": True},
    "downgrade_allowed": {"type": "bool", "default": False},
}


def work(host: Host, params: Params) -> Result:
    cluster = EtcdClient.from_options(params).read_cluster()
    return plan_cluster_upgrade(cluster, params["version"], params["downgrade_allowed"])._asdict()


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
