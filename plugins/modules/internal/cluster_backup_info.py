#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_backup_info
short_description: "Internal: read the keys and the configuration of a cluster, or a part of a snapshot"
description: The result contains secrets, so set C(no_log) on the task.
options:
  snapshot: {type: path, description: Snapshot of which to return a part instead.}
  offset: {type: int, default: 0, description: Position of that part in bytes.}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.info_module
  - quorum.kube.attributes.internal
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Get the keys and the configuration
  quorum.kube.internal.cluster_backup_info:
  no_log: true
  register: source
"""

RETURN = r"""
missing_snapshot_files: {type: list, elements: str, returned: on a member that lacks any, description: Their paths.}
snapshot_command: {type: list, elements: str, returned: on a running etcd member, description: Saves a snapshot.}
cluster: {type: dict, returned: on a healthy control plane node, description: The nodes and the configuration.}
files: {type: list, elements: list, returned: with RV(cluster), description: "Path, mode and content of each file."}
etcd_ca_cert: {type: str, returned: with RV(cluster), description: The CA of an external etcd that the host trusts.}
msg: {type: str, returned: without RV(cluster), description: Why the host cannot provide the keys.}
chunk: {type: str, returned: with O(snapshot), description: The compressed part.}
"""


from ...module_utils._backup.host.source import work
from ...module_utils._module import run

ARGUMENT_SPEC = {"snapshot": {"type": "path"}, "offset": {"type": "int", "default": 0}}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
