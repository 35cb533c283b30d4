# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The oldest version of everything that comes from the host.

Preflight and the roles read this table, and a test compares it with that of docs/systems.md.
"""

from __future__ import annotations

import math
import re
from typing import NamedTuple


class Minimum(NamedTuple):
    """A version, the hosts that need it, and what fails with an older one."""

    version: str
    hosts: str
    reason: str


MINIMUMS = {
    "Python": Minimum("3.9", "all", "the modules and services need it"),
    "systemd": Minimum("239", "all", "the units name commands without a path"),
    "Linux": Minimum("5.4", "nodes with the built-in pod network", "its rules need NAT in an inet table"),
    "nftables": Minimum("0.9.8", "nodes with the built-in pod network", "no older one is tested"),
    "cgroup": Minimum("2", "nodes from Kubernetes 1.35", "the kubelet rejects version 1"),
    "containerd": Minimum("2.1", "nodes", "the configuration has bin_dirs"),
    # containerd 2 asks for `runc features` (1.1), but needs it only for user namespaces and recursive read-only mounts.
    "runc": Minimum("1.0.0-rc93", "nodes", "older ones do not fully support cgroup v2"),
    "crun": Minimum("1.14.3", "nodes, instead of runc", "older ones reject the OCI specification of containerd 2"),
    "haproxy": Minimum("2.2", "load balancers and local proxies", "the health checks need http-check connect"),
    "keepalived": Minimum("2.1.5", "load balancers", "the protection against forged packets needs min_ttl"),
}

NFTABLES_MODE = {"Linux": "5.13", "nftables": "1.0.1"}
"""What kube-proxy's mode nftables needs on each node (kubernetes/kubernetes#124152).

kube-proxy exits on an older kernel. An older nft on the host reads all tables for most commands, and crashes at those
of kube-proxy.
"""

_VERSION = re.compile(r"v?(?:\d+:)?(\d+(?:\.\d+)*)(?:[-~.]?rc(\d+))?")


def is_older(version: str, minimum: str) -> bool:
    """Compare versions as programs, kernels, apt and dnf print them, such as 1:2.1.5-0.2 or 1.0.0~rc93+ds1.

    A release candidate precedes its release. A text that is no version is older than every version.
    """
    return _sort_key(version) < _sort_key(minimum)


def _sort_key(version: str) -> tuple[float, ...]:
    match = _VERSION.match(version)
    if not match:
        return ()
    major, minor, patch = [*map(int, match[1].split(".")), 0, 0][:3]
    return major, minor, patch, int(match[2]) if match[2] else math.inf
