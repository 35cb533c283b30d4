# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The Kubernetes versions that the roles support, and the version skew that they allow."""

from __future__ import annotations

import re
from datetime import date
from typing import NamedTuple, Optional

from .._base.errors import Problem

# Columns: component, first minor version without the flags, flags. From --help of 1.33.4 to 1.37.2.
_FLAG_TABLE = """
kubelet 34 cloud-config register-schedulable
kubelet 35 pod-infra-container-image
kubelet 37 application-metrics-count-limit boot-id-file container-hints containerd containerd-namespace
kubelet 37 enable-load-reader event-storage-age-limit event-storage-event-limit global-housekeeping-interval
kubelet 37 log-cadvisor-usage machine-id-file storage-driver-buffer-duration storage-driver-db storage-driver-host
kubelet 37 storage-driver-password storage-driver-secure storage-driver-table storage-driver-user
kube-controller-manager 37 concurrent-service-syncs
"""
REMOVED_FLAGS = {
    (component, flag): int(minor)
    for component, minor, *flags in map(str.split, _FLAG_TABLE.strip().splitlines())
    for flag in flags
}
# cmd/kubeadm/app/features
REMOVED_KUBEADM_GATES = {
    "WaitForAllControlPlaneComponents": 35,
    "ControlPlaneKubeletLocalMode": 36,
    "NodeLocalCRISocket": 37,
    "PublicKeysECDSA": 37,
}


class Minor(NamedTuple):
    """A tested patch version, what its kubeadm deploys (cmd/kubeadm/app/constants), and kubernetes.io/releases."""

    kubernetes: str
    etcd: str
    coredns: str
    pause: str
    end_of_life: date


MINORS = {
    (1, 33): Minor("1.33.4", "3.5.21", "1.12.0", "3.10", date(2026, 6, 28)),
    (1, 34): Minor("1.34.3", "3.6.5", "1.12.1", "3.10.1", date(2026, 10, 27)),
    (1, 35): Minor("1.35.4", "3.6.6", "1.13.1", "3.10.1", date(2027, 2, 28)),
    (1, 36): Minor("1.36.3", "3.6.8", "1.14.2", "3.10.2", date(2027, 6, 28)),
    (1, 37): Minor("1.37.2", "3.7.0", "1.14.6", "3.10.2", date(2027, 10, 28)),
}
OLDEST, NEWEST = min(MINORS), max(MINORS)
DEFAULT = MINORS[NEWEST].kubernetes
SUPPORTED = f"from {OLDEST[0]}.{OLDEST[1]} to {NEWEST[0]}.{NEWEST[1]}"
PAUSE_VERSIONS = {f"{major}.{minor}": facts.pause for (major, minor), facts in MINORS.items()}

FIX = "set kube_version to that version, or run quorum.kube.upgrade"

_VERSION = re.compile(r"v?(\d+)\.(\d+)\.(\d+)(?:[-+].*)?")


class Version(NamedTuple):
    """A Kubernetes version; newer versions compare greater."""

    major: int
    minor: int
    patch: int

    def __str__(self) -> str:
        return f"{self.major}.{self.minor}.{self.patch}"


def parse_version(text: str) -> Optional[Version]:
    """Parse `1.37.2`, `v1.37.2` or `v1.37.2+vendor`. Return None for any other form."""
    match = _VERSION.fullmatch(text.strip())
    return Version(*(int(part) for part in match.groups())) if match else None


def supported(version: Version) -> bool:
    """Return whether the roles can install this version."""
    return OLDEST <= version[:2] <= NEWEST


def skew_problems(desired: Version, installed: str, running: str, control_plane: bool) -> list[Problem]:
    """Return why a host must not get the desired version.

    `installed` is the version of its kubelet, `running` that of the API servers; both can be empty.
    A control plane node needs exactly the running version. A worker node can be one minor version older, never newer
    (kubernetes.io/releases/version-skew-policy; kubeadm/create-cluster-kubeadm, "Version skew policy").
    """
    problems = []
    kubelet, server = parse_version(installed), parse_version(running)
    if kubelet and kubelet != desired:
        problems.append(Problem("kube_version", f"{desired}, but kubelet {kubelet} is installed", f"{kubelet}"))
    if server and not _may_join(desired, server, control_plane):
        expected = str(server) if control_plane else f"{server}, or at most one minor version older"
        problems.append(Problem("kube_version", f"{desired}, but the cluster runs {server}", expected))
    return problems


def _may_join(desired: Version, server: Version, control_plane: bool) -> bool:
    if control_plane:
        return desired == server
    return desired <= server and desired.major == server.major and desired.minor >= server.minor - 1
