#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: etcd_wal_info
short_description: "Internal: get the WAL entries that an etcd member replays at its next start"
description: Finds the v2 store requests of etcd 3.5, which prevent the start of 3.7. The member may be running.
options:
  data_dir: {type: path, default: /var/lib/etcd, description: Data directory.}
  wal_dir: {type: str, default: "", description: WAL directory if it is outside O(data_dir).}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.info_module
  - quorum.kube.attributes.internal
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Get the v2 entries in the WAL
  quorum.kube.internal.etcd_wal_info:
  register: wal
"""

RETURN = r"""
snapshot_index: {type: int, returned: always, description: Index of the newest Raft snapshot. V(0) if there is none.}
v2_entries: {type: list, elements: int, returned: always, description: Indexes of the v2 store requests after it.}
"""

from pathlib import Path

from ...module_utils._base.data import Params, Result
from ...module_utils._etcd.wal import newest_snapshot, v2_entries
from ...module_utils._linux.host import Host
from ...module_utils._module import run

ARGUMENT_SPEC = {"data_dir": {"type": "path", "default": "/var/lib/etcd"}, "wal_dir": {"type": "str", "default": ""}}


def work(host: Host, params: Params) -> Result:
    member_dir = Path(host.path(params["data_dir"]), "member")
    wal_dir = Path(host.path(params["wal_dir"]) or member_dir / "wal")
    index = newest_snapshot(path.name for path in member_dir.glob("snap/*"))
    entries = [entry for path in sorted(wal_dir.glob("*.wal")) for entry in v2_entries(path.read_bytes(), after=index)]
    return {"snapshot_index": index, "v2_entries": entries}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
