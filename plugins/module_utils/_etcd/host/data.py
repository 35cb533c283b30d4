# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the data directory of an etcd member."""

from __future__ import annotations

from typing import Optional

from ..._linux.host import Host
from ..wal import Owner, wal_owner


def read_data_owner(host: Host, data_dir: str, wal_dir: str) -> Optional[Owner]:
    """Return the member and the cluster that wrote the WAL, or None. Debian's package uses a subdirectory."""
    for directory in filter(None, (wal_dir, f"{data_dir}/member/wal", f"{data_dir}/*/member/wal")):
        for path in reversed(host.glob(f"{directory}/*.wal")):  # etcd purges the oldest files
            with open(host.path(path), "rb") as file:
                if owner := wal_owner(file.read(4096)):
                    return owner
    return None
