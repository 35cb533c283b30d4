#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_restore
short_description: "Internal: run one step of a restore on a host"
description: Stages a backup in C(/var/lib/quorum.kube/restore), from where M(quorum.kube.internal.kubeadm) takes the
  keys.
options:
  step:
    description: What to do.
    type: str
    required: true
    choices:
      upload: Write a part of the snapshot.
      stage: Write the rest of the backup, which completes the upload.
      member: Create the data of an external etcd member from the snapshot.
      wait: Wait until all pods are ready, and warn about the others.
  content: {type: str, description: The data for O(step=upload) and O(step=stage).}
  offset: {type: int, default: 0, description: Position of O(content) in the snapshot.}
  members: {type: list, elements: dict, description: Name and address of each member. Required with O(step=member).}
  member_name: {type: str, description: Name of this host in O(members).}
  bin_dir: {type: path, default: /usr/local/bin, description: Directory of etcdutl.}
  data_dir: {type: path, default: /var/lib/etcd, description: Data directory of the member.}
  wal_dir: {type: str, default: "", description: Directory of a separate write-ahead log.}
  timeout: {type: int, default: 120, description: Seconds to wait for the pods.}
  lost_claims: {type: list, elements: str, default: [], description: Claims whose pods O(step=wait) leaves out.}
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
"""

from typing import Any

from ...module_utils._backup.host.restore_steps import work
from ...module_utils._module import run

ARGUMENT_SPEC = {
    "step": {"type": "str", "required": True, "choices": ["upload", "stage", "member", "wait"]},
    "content": {"type": "str", "no_log": True},
    "offset": {"type": "int", "default": 0},
    "members": {"type": "list", "elements": "dict"},
    "member_name": {"type": "str"},
    "bin_dir": {"type": "path", "default": "/usr/local/bin"},
    "data_dir": {"type": "path", "default": "/var/lib/etcd"},
    "wal_dir": {"type": "str", "default": ""},
    "timeout": {"type": "int", "default": 120},
    "lost_claims": {"type": "list", "elements": "str", "default": []},
}
CONSTRAINTS: dict[str, Any] = {
    "required_if": [
        ("step", "upload", ("content",)),
        ("step", "stage", ("content",)),
        ("step", "member", ("members", "member_name")),
    ]
}


def main() -> None:
    run(work, ARGUMENT_SPEC, **CONSTRAINTS)


if __name__ == "__main__":
    main()
