# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The files that the collection leaves on a host: which of them unmanage removes, and why the others stay."""

from __future__ import annotations

from collections.abc import Iterable
from fnmatch import fnmatchcase
from posixpath import dirname

from ..._kubeadm.paths import KUBELET_DROP_IN, KUBELET_UNIT_DROP_IN, MANIFESTS
from ..._security.security import DIRECTORY

UNITS = "/etc/systemd/system"
KUBELET_DIRECTORY = dirname(KUBELET_DROP_IN)
ETCD_BACKUP_SERVICE = f"{UNITS}/etcd-backup.service"

_NAME = "*quorum[-._]kube*"
NAMED = (
    *(f"/etc/{'*/' * depth}{_NAME}" for depth in range(4)),
    *(
        f"{top}/{_NAME}"
        for top in ("/usr/local/*", "/var/backups", "/var/cache", "/var/lib", "/var/lib/systemd/timers")
    ),
    "/etc/quorum.kube/*",
    "/etc/etcd/initial.env",
)
"""Patterns of the paths that are the collection's by their name."""
MARKED = (
    *("/etc/crictl.yaml", "/etc/hosts", "/etc/ufw/user*.rules"),
    *(f"{MANIFESTS}/*.yaml", f"{UNITS}/var-lib-*.mount", ETCD_BACKUP_SERVICE),
)
"""Patterns of the files that count only if they contain one of MARKS. ufw stores a comment in hexadecimal."""
MARKS = ("quorum.kube", b"quorum.kube".hex())

REMOVED_UNITS = ("quorum-kube-network-watch.service",)
REMOVED_FILES = (
    "/etc/etcd/backup.json",
    "/etc/needrestart/conf.d/quorum-kube.conf",
    "/run/quorum-kube-kubectl",
    "/usr/local/lib/quorum.kube",
    "/var/cache/quorum.kube",
    "/var/lib/systemd/timers/stamp-quorum-kube-*",
    "/var/lib/quorum.kube",  # Last, because other playbooks accept the host as long as it has its records.
)
"""What no role uninstalls without resetting the node."""
_REMOVED = {
    "the timer that renews certificates": (
        f"{UNITS}/*quorum-kube-certificates.*",
        "/etc/quorum.kube/certificates.json",
    ),
    "the timer for etcd snapshots": (ETCD_BACKUP_SERVICE,),
    "the timer for the backup repository": (f"{UNITS}/*quorum-kube-backup*", "/etc/quorum.kube/backup*.json"),
    "the service for metrics": (f"{UNITS}/*quorum-kube-metrics*", "/etc/quorum.kube/metrics.json"),
    "the service that restores kernel settings and rules": (f"{UNITS}/*quorum-kube-network-watch.*",),
    "the kubelet's drop-ins; their settings move to its own files": (f"{KUBELET_DIRECTORY}*", KUBELET_UNIT_DROP_IN),
    "the SSH trust": ("/etc/ssh/*",),
    "the apt source of the offline bundle": ("/etc/apt/sources.list.d/*",),
    "the records, scripts and downloads": REMOVED_FILES,
}
_DEPENDENCIES = {
    "the built-in pod network": ("/etc/quorum.kube/pods.*", "/etc/cni/net.d/*"),
    "an external etcd": ("/etc/etcd/initial.env",),
}
_KEPT = {
    "the API servers read these keys and policies; copy them to a new control plane node before it joins": (DIRECTORY,),
    "the API endpoint needs the load balancer; edit its backends and peers yourself": (
        *("*haproxy*", "*keepalived*", "*/quorum-kube-vrrp.conf"),
        *("*/quorum-kube-lb-*", "/etc/quorum.kube/lb-*"),
    ),
    "containerd runs with these settings": ("*containerd*", "*container_runtime*"),
    "crictl finds containerd with this file": ("/etc/crictl.yaml",),
    "the endpoint and the workloads can use the names in the managed block": ("/etc/hosts", "/etc/cloud/*"),
    "the nodes need these rules of the firewall": ("/etc/ufw/*",),
    "the data of the node is on these mounts": (f"{UNITS}/var-lib-*.mount",),
    "a new manifest would restart the pod; the next kubeadm upgrade drops the annotation": (f"{MANIFESTS}/*",),
    "backups, and the files that the collection has replaced": ("/var/backups/*", "*.before-quorum.kube"),
}
_UNKNOWN = "unmanage does not know these; remove them yourself unless you need them"


def removed(paths: Iterable[str]) -> dict[str, list[str]]:
    """Return the paths that unmanage removes, by what they belong to."""
    return _group(paths, _REMOVED)


def dependencies(paths: Iterable[str]) -> dict[str, list[str]]:
    """Return the paths of the parts that plain kubeadm cannot operate, by the name of the part."""
    return _group(paths, _DEPENDENCIES)


def kept(paths: Iterable[str]) -> dict[str, list[str]]:
    """Return all other paths, by the reason for which they stay."""
    staying = [path for path in paths if not removed([path]) and path != dirname(KUBELET_DIRECTORY)]
    return _group(staying, {**_KEPT, _UNKNOWN: ("*",)})


def _group(paths: Iterable[str], table: dict[str, tuple[str, ...]]) -> dict[str, list[str]]:
    groups: dict[str, list[str]] = {title: [] for title in table}
    for path in paths:
        for title, patterns in table.items():
            if any(fnmatchcase(path, pattern) for pattern in patterns):
                groups[title].append(path)
                break
    return {title: members for title, members in groups.items() if members}
