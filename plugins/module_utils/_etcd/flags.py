# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Build the command-line flags of a member.

Since 3.6, the `experimental-` flags are plain flags or feature gates, and 3.7 rejects the old names
(etcd's CHANGELOG-3.6.md and upgrades/upgrade_3_7.md).
"""

from __future__ import annotations

import json
import re
from collections.abc import Mapping
from contextlib import suppress
from typing import Any

from .._base.errors import InputError, Problem
from .paths import CA_CERT, PKI_DIR
from .urls import METRICS_PORT, client_url, peer_url
from .versions import MinorVersion, format_minor, parse_version, support_problems


def build_flags(member: Mapping[str, Any], settings: Mapping[str, Any], version: str) -> list[str]:
    """Return all flags except `--initial-*`. Raise InputError for an unsupported version or extra flag."""
    extra = settings.get("extra_flags", {})
    parsed = parse_version(version)
    problems = support_problems(version) + (extra_flag_problems(extra, parsed.major_minor) if parsed else [])
    if problems or parsed is None:
        raise InputError(problems)
    flags = {
        "name": member["name"],
        "data-dir": settings["data_dir"],
        "wal-dir": settings.get("wal_dir", ""),
        "listen-client-urls": f"{client_url(member['address'])},{client_url('127.0.0.1')}",
        "advertise-client-urls": client_url(member["address"]),
        "listen-peer-urls": peer_url(member["address"]),
        "listen-metrics-urls": f"http://127.0.0.1:{METRICS_PORT}",
        "cert-file": f"{PKI_DIR}/server.crt",
        "key-file": f"{PKI_DIR}/server.key",
        "trusted-ca-file": CA_CERT,
        "client-cert-auth": True,
        "peer-cert-file": f"{PKI_DIR}/peer.crt",
        "peer-key-file": f"{PKI_DIR}/peer.key",
        "peer-trusted-ca-file": CA_CERT,
        "peer-client-cert-auth": True,
        "tls-min-version": "TLS1.2",
        "heartbeat-interval": settings["heartbeat_ms"],
        "election-timeout": settings["election_ms"],
        "quota-backend-bytes": settings["quota_bytes"],
        "snapshot-count": settings["snapshot_count"],
        "auto-compaction-mode": settings["compaction_mode"],
        "auto-compaction-retention": settings["compaction_retention"],
        "log-level": settings["log_level"],
    }
    # Notifications for kube-apiserver's watch cache, and the checks of op-guide/data_corruption.md.
    if parsed.major_minor == (3, 5):
        flags["experimental-watch-progress-notify-interval"] = f"{settings['watch_progress_seconds']}s"
        flags["experimental-initial-corrupt-check"] = True
        flags["experimental-compact-hash-check-enabled"] = True
    else:
        flags["watch-progress-notify-interval"] = f"{settings['watch_progress_seconds']}s"
        flags["feature-gates"] = "CompactHashCheck=true,InitialCorruptCheck=true"
    # Sorted, because another order would restart the member.
    flags.update({str(name).lstrip("-"): extra[name] for name in sorted(extra, key=str)})
    return [f"--{name}={_format(value)}" for name, value in flags.items() if value not in ("", None)]


def extra_flag_problems(extra: Mapping[str, Any], minor: MinorVersion) -> list[Problem]:
    """Return a problem for each flag that would create another cluster, or that this minor version has renamed."""
    problems = []
    for name in (str(flag).lstrip("-") for flag in extra):
        if name.startswith("initial-") or name in ("force-new-cluster", "config-file", "name", "data-dir", "wal-dir"):
            problems.append(Problem("etcd_extra_flags", f"--{name}", "no flag that sets the cluster identity"))
        elif name.startswith("experimental-") and minor >= (3, 6):
            problems.append(Problem("etcd_extra_flags", f"--{name}", f"its name in etcd {format_minor(minor)}"))
    return problems


def unit_flags(unit: str) -> list[str]:
    """Return the flags in a managed unit, which has each on its own line as a JSON string. Skip edited lines."""
    flags = []
    for text in re.findall(r'^ +("--.*")(?: \\)?$', unit, re.MULTILINE):
        with suppress(ValueError):
            flags.append(json.loads(text).replace("%%", "%").replace("$$", "$"))
    return flags


def quota_error(running_unit: str, new_unit: str, size: int) -> str:
    """Return why a database of `size` bytes must not get the new quota, or "".

    The first write beyond the quota raises the alarm NOSPACE on all members, and the previous quota does not end it.
    """
    old, new = (_quota(unit) for unit in (running_unit, new_unit))
    minimum = size * 5 // 4
    if 0 < new < minimum and (old <= 0 or new < old):
        return f"a quota of {new} bytes for a database of {size} (expected etcd_quota_bytes of at least {minimum})"
    return ""


def _quota(unit: str) -> int:
    """Return 0 for etcd's default."""
    match = re.search(r'--quota-backend-bytes=(\d+)"', unit)
    return int(match[1]) if match else 0


def _format(value: Any) -> str:
    if isinstance(value, Mapping):
        return ",".join(sorted(f"{key}={_format(item)}" for key, item in value.items()))
    if isinstance(value, list):
        return ",".join(map(_format, value))
    return str(value).lower() if isinstance(value, bool) else str(value)
