# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The Kubernetes versions that the roles support, and the version skew that they allow."""

from __future__ import annotations

import re
from collections.abc import Iterable
from typing import NamedTuple, Optional

from .._base.errors import Problem
from .._base.minors import MINORS, OLDEST_SUPPORTED

OLDEST, NEWEST = min(MINORS), max(MINORS)
SUPPORTED = "from {}.{} to {}.{}".format(*OLDEST_SUPPORTED, *NEWEST)
OLD_CLUSTER_PLAYBOOKS = ("adopt", "backup", "certificates", "discover", "etcd_backup", "status", "unmanage", "upgrade")
"""Those that also work with a version that is known, but not `supported`."""

FIX = "set kube_version to that version, or run quorum.kube.upgrade"

_VERSION = re.compile(r"v?(\d+)\.(\d+)\.(\d+)(?:-(alpha|beta|rc)\.(\d+))?(?:[-+].*)?")
_FINAL = ("release", 0)  # sorts after alpha, beta and rc


class Version(NamedTuple):
    """A Kubernetes version; newer versions compare greater."""

    major: int
    minor: int
    patch: int
    stage: tuple[str, int] = _FINAL

    def __str__(self) -> str:
        suffix = "" if self.stage == _FINAL else "-{}.{}".format(*self.stage)
        return f"{self.major}.{self.minor}.{self.patch}{suffix}"


def parse_version(text: str) -> Optional[Version]:
    """Parse `1.37.2`, `v1.38.0-rc.0` or `v1.37.2+vendor`. Return None for any other form."""
    if not (match := _VERSION.fullmatch(text.strip())):
        return None
    return Version(int(match[1]), int(match[2]), int(match[3]), (match[4], int(match[5])) if match[4] else _FINAL)


def supported(version: Version) -> bool:
    """Return whether the roles can install this version."""
    return OLDEST_SUPPORTED <= version[:2] <= NEWEST


def is_known(version: Version) -> bool:
    """Return whether a cluster can be adopted with this version, and upgraded from or to it."""
    return OLDEST <= version[:2] <= NEWEST


def is_before(text: str, minor: tuple[int, int]) -> bool:
    """Return whether a text is a version that precedes a minor version."""
    version = parse_version(text)
    return version is not None and version[:2] < minor


def has_minor_of(text: str, other: Optional[Version]) -> bool:
    """Return whether a text is a version that differs from another at most in its patch version."""
    version = parse_version(text)
    return version is not None and other is not None and version[:2] == other[:2]


def old_cluster_problem(playbook: str, desired: str, running: Iterable[str]) -> Optional[Problem]:
    """Return why a playbook must wait for an upgrade. Until that has ended, kube_version is not what runs."""
    old = sorted(filter(None, (parse_version(text) for text in running if is_before(text, OLDEST_SUPPORTED))))
    if playbook in OLD_CLUSTER_PLAYBOOKS or not (old or is_before(desired, OLDEST_SUPPORTED)):
        return None
    first = MINORS[OLDEST_SUPPORTED].kubernetes
    fix = "run quorum.kube.upgrade"
    if is_before(desired, OLDEST_SUPPORTED):
        fix = f"set kube_version to '{first}' or newer, and {fix} if the cluster exists"
    place, found = ("Kubernetes", f"the cluster runs {old[0]}") if old else ("kube_version", desired)
    return Problem(place, found, "{}.{} or newer for quorum.kube.{}; {}".format(*OLDEST_SUPPORTED, playbook, fix))


def unsupported_reason(version: Version) -> str:
    """Return why the roles cannot install a version that is not `supported`."""
    if version[:2] < OLDEST_SUPPORTED:
        return "is past its end of life"
    return "is newer than this release of quorum.kube, which does not know its flags and images"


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
