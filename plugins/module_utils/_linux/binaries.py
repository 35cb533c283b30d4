# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Record the checksums of installed binaries, and find one with other bytes. It can still print the right version."""

from __future__ import annotations

import filecmp
import hashlib
import json
import os
from collections.abc import Iterator
from typing import Any

from .host import Host
from .installation import STATE_DIR


def record_path(binary: str) -> str:
    """Return the file with the checksums of a binary."""
    return f"{STATE_DIR}/{os.path.basename(binary)}.sha256"


def record_binary(host: Host, path: str) -> None:
    """Accept the current bytes of a binary. The earlier ones stay accepted, because a rollback brings them back."""
    checksums = {*_record(host, path).get("checksums", ()), _checksum(host, path)}
    host.write(record_path(path), json.dumps({"path": path, "checksums": sorted(checksums), "stat": _stat(host, path)}))


def is_recorded(host: Host, path: str) -> bool:
    """Return whether a role has installed the binary from a release."""
    return bool(_record(host, path))


def is_altered(host: Host, path: str) -> bool:
    """Return whether a binary has bytes that no role has installed. One that is missing or has no record has not."""
    record = _record(host, path)
    if not (record and host.exists(path)) or record["stat"] == _stat(host, path):
        return False
    return _checksum(host, path) not in record["checksums"]


def altered_binaries(host: Host) -> Iterator[str]:
    """Yield the recorded binaries that have other bytes."""
    for record in host.glob(record_path("*")):
        path = _parse(host.read(record)).get("path", "")
        if is_altered(host, path):
            yield path


def runs_replaced_binary(host: Host, pid: int) -> bool:
    """Return whether a process runs other bytes than its binary has now."""
    running = host.path(f"/proc/{pid}/exe")
    try:
        path, deleted, dummy = os.readlink(running).removeprefix(host.root).partition(" (deleted)")
        return bool(deleted) and not is_altered(host, path) and not filecmp.cmp(running, host.path(path), shallow=False)
    except OSError:
        return False


def _record(host: Host, path: str) -> dict[str, Any]:
    record = _parse(host.read(record_path(path)))
    return record if record.get("path") == path else {}


def _parse(text: str) -> dict[str, Any]:
    try:
        return dict(json.loads(text))
    except ValueError:
        return {}


def _stat(host: Host, path: str) -> list[int]:
    """Each write changes the ctime, and no program can set it. So a file with the same one needs no checksum."""
    stat = os.stat(host.path(path))
    return [stat.st_ino, stat.st_size, stat.st_ctime_ns]


def _checksum(host: Host, path: str) -> str:
    digest = hashlib.sha256()
    with open(host.path(path), "rb") as file:
        while part := file.read(2**20):
            digest.update(part)
    return digest.hexdigest()
