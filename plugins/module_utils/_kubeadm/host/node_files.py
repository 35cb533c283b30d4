# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the files of a node that are lost, or that other users can read or replace."""

from __future__ import annotations

import os
import stat
from collections.abc import Collection, Iterable, Iterator
from contextlib import suppress

from ..._base.kubelet_directory import KUBELET_DIR
from ..._base.unmanaged import CONTROL_PLANE_DEFAULTS, KUBELET
from ..._linux.host import Host
from ..cluster_files import KUBECONFIGS, is_of_cluster
from ..paths import (
    ETCD_CLIENT_DIR,
    KUBELET_CONF,
    KUBELET_CONFIG,
    KUBELET_DROP_IN,
    KUBELET_FLAGS,
    KUBERNETES_DIR,
    MANIFESTS,
    PKI,
    STACKED_ETCD_MANIFEST,
)
from .components import control_plane_stopped
from .documents import convert_together, is_damaged

_CERTIFICATES = ("apiserver", "apiserver-kubelet-client", "front-proxy-client")
PHASES = {
    **{f"{PKI}/{name}.{suffix}": ("certs", name) for name in _CERTIFICATES for suffix in ("crt", "key")},
    **{f"{KUBERNETES_DIR}/{name}.conf": ("kubeconfig", name) for name in ("admin", "controller-manager", "scheduler")},
    **{
        f"{MANIFESTS}/kube-{name}.yaml": ("control-plane", name)
        for name in ("apiserver", "controller-manager", "scheduler")
    },
}
"""The phase of `kubeadm init` that writes a file of a control plane node again."""

_SECRETS = (
    *KUBECONFIGS,
    f"{ETCD_CLIENT_DIR}/*.key",
    f"{PKI}/*.key",
    f"{PKI}/etcd/*.key",
    f"{PKI}/quorum-kube/*.yaml",
    f"{KUBELET_DIR}/pki/*.key",
    f"{KUBELET_DIR}/pki/*.pem",
)
# Whoever can write one of these can become root.
_TRUSTED = (
    *(KUBERNETES_DIR, MANIFESTS, f"{MANIFESTS}/*", PKI, f"{PKI}/*", f"{PKI}/etcd/*"),
    *(KUBELET_DIR, f"{KUBELET_DIR}/pki", KUBELET_CONFIG, KUBELET_FLAGS, os.path.dirname(KUBELET_DROP_IN)),
)
# CIS Kubernetes Benchmark 1.12: 1.1.1 to 1.1.9, 4.1.1 and 4.1.9. kubeadm and its packages leave some of them readable.
_PRIVATE = (
    STACKED_ETCD_MANIFEST,
    *(path for path in PHASES if path.startswith(MANIFESTS)),
    "/etc/cni/net.d/10-quorum-kube.conflist",
    "/etc/systemd/system/kubelet.service",
    "/etc/systemd/system/kubelet.service.d/10-kubeadm.conf",
    "/usr/lib/systemd/system/kubelet.service",
    "/usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf",
    KUBELET_CONFIG,
)


def lost_files(host: Host, unmanaged: Collection[str] = ()) -> list[str]:
    """Return the files of a joined node that kubeadm can write again, and that are missing, empty or not YAML."""
    paths = [] if KUBELET in unmanaged else [KUBELET_CONFIG, KUBELET_FLAGS]
    if host.exists(f"{PKI}/ca.key") and not control_plane_stopped(host):
        paths += PHASES
        # kubeadm creates these only for a stacked etcd.
        if host.exists(f"{PKI}/etcd/ca.key") and host.exists(f"{PKI}/etcd/peer.crt"):
            paths.append(STACKED_ETCD_MANIFEST)
    convert_together(host, (host.read(path) for path in paths if path.endswith(".yaml")))
    return [path for path in paths if _is_lost(host, path)]


def _is_lost(host: Host, path: str) -> bool:
    text = host.read(path)
    return not text.strip() or (path.endswith(".yaml") and is_damaged(host, text))


def exposed_files(host: Host) -> dict[str, int]:
    """Return the right mode of each secret that another user can read, and of each file that one can replace."""
    return {**dict(_wrong_permissions(host, _TRUSTED, 0o002)), **dict(_wrong_permissions(host, _SECRETS, 0o077))}


def wrong_permissions(host: Host, unmanaged: Collection[str] = ()) -> dict[str, int]:
    """Return `exposed_files`, and those that only the CIS benchmark wants to be private, of the managed parts."""
    modes = {**exposed_files(host), **dict(_wrong_permissions(host, _PRIVATE, 0o077))}
    return {path: mode for path, mode in modes.items() if part_of(path) not in unmanaged}


def part_of(path: str) -> str:
    """Return the part of `kube_unmanaged` that decides about the mode and the owner of a node's file."""
    return CONTROL_PLANE_DEFAULTS if path.startswith(KUBERNETES_DIR) and path != KUBELET_CONF else KUBELET


def _wrong_permissions(host: Host, patterns: Iterable[str], forbidden: int) -> Iterator[tuple[str, int]]:
    for pattern in patterns:
        for path in host.glob(pattern):
            if os.path.dirname(path) in (PKI, f"{PKI}/etcd") and path != f"{PKI}/etcd" and not is_of_cluster(path):
                continue  # the host's own
            with suppress(FileNotFoundError):
                file = os.lstat(host.path(path))
                has_owner = (file.st_uid, file.st_gid) == (os.geteuid(), os.getegid())
                if not stat.S_ISLNK(file.st_mode) and (file.st_mode & forbidden or not has_owner):
                    yield path, stat.S_IMODE(file.st_mode) & ~(forbidden | 0o022)
