# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The directories that a boot empties."""

from __future__ import annotations

from ansible_collections.quorum.kube.plugins.module_utils._status.host.health import volatile_directories


def test_the_nearest_mount_decides_whether_a_directory_is_in_memory(node):
    node.put("/proc/mounts", "/dev/vda / ext4 rw 0 0\ntmpfs /run tmpfs rw 0 0\n/dev/vdb /run/media ext4 rw 0 0\n")
    existing = ["/run/backups", "/run/media/backups", "/running"]
    for directory in existing:
        node.put(f"{directory}/file")

    assert ["/run/backups"] == volatile_directories(node, [*existing, "/run/missing"])
