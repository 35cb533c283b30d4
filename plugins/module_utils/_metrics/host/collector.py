# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The program that reads the metrics for which root is needed. The server only gets its result."""

from __future__ import annotations

import os
import tempfile
from collections.abc import Callable
from typing import Optional

from ..._backup.host.upload_state import VOLUMES, upload_health
from ..._certificates.host.reader import certificates
from ..._etcd.host import backup as etcd_backup
from ..._etcd.paths import BACKUP_SETTINGS
from ..._linux.host import Host
from ..metrics import Gauge, exposition
from .server import COLLECTED


def gauges(host: Host) -> list[Gauge]:
    """Return what the playbook status knows about the certificates and the backups of the host."""
    now = host.clock.time()
    expiry = {certificate.path: now + certificate.seconds_left for certificate in certificates(host)}
    found = [
        Gauge("collection_timestamp_seconds", "When the host has read its certificates and backups.", {"": now}),
        Gauge("certificate_expiration_timestamp_seconds", "When a certificate expires.", expiry),
    ]

    def backups(kind: str, what: str, age: Optional[int], has_problem: bool) -> list[Gauge]:
        last_good = {} if age is None else {"": now - age}
        return [
            Gauge(f"{kind}_success_timestamp_seconds", f"Time of the host's last good {what}.", last_good),
            Gauge(f"{kind}_failing", f"Whether the {what} fails, is missing or is overdue.", {"": has_problem}),
        ]

    if host.exists(BACKUP_SETTINGS):
        local = etcd_backup.backup_state(host)
        found += backups("etcd_backup", "etcd snapshot", local.get("age_seconds"), bool(local["problems"]))
    if uploads := upload_health(host):
        found += backups("repository_backup", "backup in the repository", uploads.age_seconds, bool(uploads.problem))
    if uploads := upload_health(host, VOLUMES):
        found += backups("volume_backup", "backup of the volumes", uploads.age_seconds, bool(uploads.problem))
    return found


def main(log: Callable[[str], None]) -> int:
    """Run as the systemd service."""
    host = Host(warn=log, tmpdir=tempfile.gettempdir, atomic_move=os.replace)
    host.write(COLLECTED, exposition(gauges(host)))
    return 0
