# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The sysctls that a pod can set.

Source: Kubernetes pkg/kubelet/sysctl/safe_sysctls.go and component-helpers node/util/sysctl (1.28 - 1.38).
"""

from __future__ import annotations

import re

from .versions import FeatureGates

IPC_SYSCTL = re.compile(r"kernel\.(sem|shm(all|max|mni|_rmid_forced)?|msg(max|mnb|mni)?)\Z|fs\.mqueue\.")
# The first minor version in which kubelets and Pod Security allow the sysctl. Some need Linux 4.15.
SAFE_SINCE = {
    "kernel.shm_rmid_forced": 0,
    "net.ipv4.ip_local_port_range": 0,
    "net.ipv4.ip_local_reserved_ports": 27,
    "net.ipv4.ip_unprivileged_port_start": 0,
    "net.ipv4.ping_group_range": 0,
    "net.ipv4.tcp_fin_timeout": 29,
    "net.ipv4.tcp_keepalive_intvl": 29,
    "net.ipv4.tcp_keepalive_probes": 29,
    "net.ipv4.tcp_keepalive_time": 29,
    "net.ipv4.tcp_notsent_lowat": 37,
    "net.ipv4.tcp_rmem": 32,
    "net.ipv4.tcp_slow_start_after_idle": 37,
    "net.ipv4.tcp_syncookies": 0,
    "net.ipv4.tcp_wmem": 32,
}


def normalize_sysctl(name: str) -> str:
    """Swap slashes and dots if the first separator is a slash."""
    first = re.search(r"[./]", name)
    return name.translate(str.maketrans("./", "/.")) if first and first[0] == "/" else name


def is_safe(name: str, gates: FeatureGates) -> bool:
    """Return whether a kubelet allows a normalized sysctl by default."""
    return name in SAFE_SINCE and SAFE_SINCE[name] <= gates.version.minor


def is_namespaced(name: str, gates: FeatureGates, host_users: bool) -> bool:
    """Return whether the pod has its own value of a normalized sysctl. A kubelet can allow no others."""
    if name == "kernel.domainname" or (name.startswith("user.") and not host_users):
        return gates.has("sysctls of user and UTS namespaces are known")
    return name.startswith("net.") or bool(IPC_SYSCTL.match(name))
