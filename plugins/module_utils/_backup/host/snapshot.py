# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Save an etcd snapshot with the credentials of the API server, so that the host need not be a member.

The requests go to the gRPC gateway (etcd v3.5 and later, api/etcdserverpb/rpc.proto, service Maintenance).
"""

from __future__ import annotations

import base64
import hashlib
import json
import os
import shutil
from collections.abc import Iterator
from http.client import HTTPException
from typing import Any
from urllib.parse import urlsplit

from ..._kubeadm.paths import API_MANIFEST
from ..._kubeadm.static_pods import list_flag, parse_flags
from ..._linux.host import Host
from ..._net.host.https import HttpClient, tls_context

_FLUSH_BYTES = 4 << 20  # etcd's writes would wait for one flush of the whole file
_SPARE_BYTES = 256 << 20


def save_snapshot(host: Host, path: str) -> dict[str, Any]:
    """Save a snapshot of the most up-to-date member, and return its fields of a Backup. Raise OSError."""
    client, status = _best_member(host)
    needed, free = 2 * int(status["dbSize"]) + _SPARE_BYTES, shutil.disk_usage(host.path(os.path.dirname(path))).free
    if free < needed:
        raise OSError(None, f"{free >> 20} MiB free (expected {needed >> 20} MiB)", os.path.dirname(path))
    # The last message is the SHA-256 of the others (server/etcdserver/api/v3rpc/maintenance.go).
    digest, last, size, flushed = hashlib.sha256(), b"", 0, 0
    with host.open_atomic(path, 0o600) as file:
        for blob in _blobs(client):
            digest.update(last)
            size += file.write(last := blob)
            if size - flushed > _FLUSH_BYTES:
                file.flush()
                os.fsync(file.fileno())
                flushed = size
        if last != digest.digest():
            raise OSError(None, "the snapshot is truncated or damaged", f"etcd on {client.address}")
    return {"etcd_version": status["version"], "revision": int(status["header"]["revision"]), "snapshot_bytes": size}


def _best_member(host: Host) -> tuple[HttpClient, dict[str, Any]]:
    manifest = host.read(API_MANIFEST)
    flags, servers = dict(parse_flags(manifest)), list_flag(manifest, "etcd-servers")
    files = [flags.get(name, "") for name in ("etcd-cafile", "etcd-certfile", "etcd-keyfile")]
    if not servers or not all(files):
        raise OSError(None, "no servers and client certificate for etcd", API_MANIFEST)
    context = tls_context(*map(host.path, files))
    members, errors = [], []
    for url in map(urlsplit, servers):
        client = HttpClient(url.hostname or "", url.port or 443, context)
        try:
            status = json.loads(client.request("/v3/maintenance/status", 5, "{}")[1])
        except (OSError, ValueError) as error:
            errors.append(f"{url.netloc}: {error}")
            continue
        # As in the local backups, a full member still has good data.
        if status.get("leader") and all("NOSPACE" in error for error in status.get("errors", ())):
            members.append((client, status))
        else:
            errors.append(f"{url.netloc}: {', '.join(status.get('errors', ())) or 'no leader'}")
    if not members:
        raise OSError(None, f"no healthy member: {'; '.join(errors)}", "etcd")
    return max(members, key=lambda member: int(member[1]["header"]["revision"]))


def _blobs(client: HttpClient) -> Iterator[bytes]:
    try:
        for line in filter(bytes.strip, client.lines("/v3/maintenance/snapshot", 60, "{}")):
            yield base64.b64decode(json.loads(line)["result"].get("blob", ""))
    except (HTTPException, KeyError, OSError, ValueError) as error:
        raise OSError(None, f"the snapshot has ended early: {error}", f"etcd on {client.address}") from error
