# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The part of the cluster's lock that one control plane node keeps. See docs/team.md."""

from __future__ import annotations

import json
from collections.abc import Mapping
from typing import Any, NamedTuple, Optional

from ..._kubeadm.host.cluster_state import host_lock
from ..._linux.host import Host

# /run is writable on a full disk, and a boot empties it. So the expiry can use the clock that no one can set.
LEASE = "/run/quorum.kube/cluster-lock.json"
LEASE_SECONDS = 3600

Holder = Mapping[str, Any]


class Lease(NamedTuple):
    """The run that holds the lock, and for how long unless it renews it."""

    holder: Holder
    seconds_left: int


def read_lease(host: Host) -> Optional[Lease]:
    """Return the lease, or None if the lock is free."""
    try:
        record = json.loads(host.read(LEASE))
        lease = Lease(dict(record["holder"]), round(record["expires"] - host.clock.monotonic()))
    except (KeyError, TypeError, ValueError):
        return None
    return lease if lease.seconds_left > 0 else None


def take(host: Host, holder: Holder, replaces: Optional[Holder], seconds: int) -> Optional[Lease]:
    """Take or renew the lock, also from the run `replaces`. Return the lease of any other run instead."""

    def other() -> Optional[Lease]:
        lease = read_lease(host)
        return lease if lease and lease.holder not in (holder, replaces) else None

    if lease := other():  # at once, although a long step of that run may have locked the host
        return lease
    with host_lock(host):  # The certificate timer, or the last step of a killed run, ends first.
        if not (lease := other()):
            host.write(LEASE, json.dumps({"holder": holder, "expires": host.clock.monotonic() + seconds}), 0o600)
        return lease


def release(host: Host, holder: Holder) -> None:
    """Free the lock if this run holds it."""

    def holds() -> bool:
        lease = read_lease(host)
        return lease is not None and lease.holder == holder

    if holds():
        with host_lock(host):
            if holds():
                host.remove(LEASE)
