# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Start and restart the local etcd member without loss of quorum."""

from __future__ import annotations

import base64
import socket
from collections.abc import Collection, Iterable
from typing import Any, Optional

from ..._base.crash_log import failure_cause
from ..._base.errors import InputError, Problem
from ..._base.host.timeouts import duration, scaled
from ..._linux.host import Host
from ..._linux.services import Service, fingerprint_files
from ..cluster import EtcdCluster, MemberStatus
from ..members import decimal_id, health_error, lag
from ..paths import CA_CERT, UNIT
from ..urls import PEER_PORT, client_url
from .client import EtcdClient, EtcdError

MAX_LAG = 1000  # Raft entries that a member in sync may be behind while clients write
NO_QUORUM_SECONDS = 10
_REQUEST_SECONDS = 15
# A Secret can have 1 MiB. gRPC accepts 0.5 MiB more than --max-request-bytes (server/etcdserver/api/v3rpc, 3.6).
_LARGE_KEY_BYTES = 3 * 2**19


class RestartError(EtcdError):
    """A member must not restart, or is unhealthy afterward."""


class RequestError(RestartError):
    """A healthy member rejects a request. Its log does not explain that."""


def check_restart(cluster: EtcdCluster, peer_url: str, member_count: int) -> Optional[MemberStatus]:
    """Return the member with this peer URL. Raise RestartError unless all other members are healthy."""
    if cluster.member_list is None and member_count != 1:
        raise RestartError(cluster.list_error)
    local = cluster.find(peer_url)
    others = cluster._replace(statuses=tuple(entry for entry in cluster.statuses if entry is not local))
    if others.unhealthy:
        raise RestartError(f"{'; '.join(others.unhealthy)} (expected all other members healthy)")
    return local


def transfer_leadership(host: Host, client: EtcdClient, cluster: EtcdCluster, leaving: Optional[MemberStatus]) -> str:
    """If `leaving` is the leader, make the most advanced follower the leader. Return its name, or ""."""
    if not (leaving and leaving.status and leaving.status.is_leader):
        return ""
    old = leaving.member
    followers = cluster.healthy_voters(exclude_id=old.id)
    if not followers:
        return ""
    new = max(followers, key=lambda entry: entry.status.applied if entry.status else 0).member
    url = old.client_urls[0]
    try:
        client.call(url, "/v3/maintenance/transfer-leadership", {"targetID": decimal_id(new.id)}, timeout=10)
    except EtcdError as error:
        raise RestartError(f"cannot transfer leadership to {new}: {error}") from error

    def has_new_leader() -> bool:
        status = client.status(url).status
        return status is not None and status.leader not in ("", old.id)

    if not host.poll(has_new_leader, bool, timeout=10, interval=0.1):
        raise RestartError(f"{old} is still the leader 10 s after the leadership transfer")
    return str(new)


class LocalMember:
    """The etcd service of this host. Each wait lasts `timeout` seconds; failures raise RestartError."""

    def __init__(self, host: Host, client: EtcdClient, bin_dir: str, timeout: float) -> None:
        if not client.peer_url:
            raise InputError([Problem("member_name", repr(client.member_name), "the name of one of the members")])
        self.host = host
        self.client = client
        self.service = Service(host, "etcd")
        self._binary = f"{bin_dir}/etcd"
        self._timeout = timeout

    def fingerprint(self) -> str:
        """Return the fingerprint of the files that need a restart. etcd rereads its certificates per connection."""
        return fingerprint_files(self.host, [UNIT, self._binary, CA_CERT])

    def systemctl(self, verbs: Iterable[str]) -> None:
        """Run verbs that do not start the process."""
        if error := self.service.systemctl(verbs):
            raise RestartError(error)

    def start(self, verb: str) -> list[str]:
        """Start or restart the member and wait until it is healthy. Return the peers that it lacks for a quorum."""
        self.service.systemctl(["reset-failed"])
        # The unit becomes active only with a quorum.
        if error := self.host.run(["systemctl", verb, "--no-block", "etcd"]).error:
            raise RestartError(f"systemctl {verb}: {error}")
        clock, peers = self.host.clock, dict(self.client.addresses)
        size = len(peers)
        url = client_url(peers.pop(self.client.member_name))
        started = quorum_seen = clock.monotonic()
        while error := health_error(*self.client.status(url)):
            unit = self.service.show()
            if unit.exited:
                raise RestartError(f"the process exited: {unit}")
            missing = [name for name, address in peers.items() if not _peer_listens(address)]
            if size - len(missing) > size // 2:
                quorum_seen = clock.monotonic()
            elif clock.monotonic() - quorum_seen > scaled(NO_QUORUM_SECONDS):
                return missing
            if clock.monotonic() - started > scaled(self._timeout):
                raise RestartError(f"{error}, {duration(self._timeout)} after its start")
            clock.sleep(0.2)
        return []

    def wait_until_in_sync(self) -> None:
        """Wait until all members are healthy and this one has caught up."""
        if error := self.host.poll(self._sync_error, lambda error: not error, self._timeout, interval=0.2):
            raise RestartError(f"{error} (expected all members healthy)")

    def request_errors(self) -> dict[str, str]:
        """Return for each client URL why it rejects a transaction as large as an API server's, or "". It only reads."""
        request = {"success": [{"request_range": {"key": base64.b64encode(b"q" * _LARGE_KEY_BYTES).decode()}}]}
        errors = {}
        for url in map(client_url, (self.client.addresses[self.client.member_name], "127.0.0.1")):
            try:
                self.client.call(url, "/v3/kv/txn", request, timeout=10)
                errors[url] = ""
            except EtcdError as error:  # noqa: PERF203
                errors[url] = str(error)
        return errors

    def require_requests(self, urls: Collection[str]) -> None:
        """Raise RequestError unless these client URLs still accept that transaction. The status needs much less."""

        def error() -> str:
            return "; ".join(found for url, found in self.request_errors().items() if found and url in urls)

        if urls and (found := self.host.poll(error, lambda text: not text, _REQUEST_SECONDS, interval=2)):
            raise RequestError(f"it rejects a request of the size of a large Secret: {found}")

    def failure(self, message: str) -> dict[str, Any]:
        """Return a failed module result with the cause that etcd has logged, or else the end of the journal."""
        log, cause = self.service.journal(20), failure_cause(self.service.last_run())
        text = f"{message}; etcd logged: {cause}" if cause else "\n".join([message, *log])
        return {"failed": True, "msg": text, "log": log}

    def _sync_error(self) -> str:
        cluster = self.client.read_cluster()
        if not cluster.healthy:
            return "; ".join(cluster.unhealthy) or cluster.list_error
        local = cluster.find(self.client.peer_url)
        if local is None or local.status is None:
            return "this member is not in the member list"
        entries = lag([entry.status for entry in cluster.statuses], local.status)
        return f"{local.member} is {entries} entries behind" if entries > MAX_LAG else ""


def _peer_listens(address: str) -> bool:
    try:
        with socket.create_connection((address, PEER_PORT), timeout=scaled(1)):
            return True
    except OSError:
        return False
