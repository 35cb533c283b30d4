# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which files of a node belong to its cluster. In the directories that `kubeadm reset` empties, all others stay.

Sources, in kubernetes 1.34: cmd/kubeadm/app/cmd/phases/reset/cleanupnode.go and cmd/kubeadm/app/constants.
"""

from __future__ import annotations

from fnmatch import fnmatchcase

from .._base.kubelet_directory import KUBELET_DIR, is_of_kubelet
from .paths import KUBERNETES_DIR, MANIFESTS, PKI

TEMP_DIR = f"{KUBERNETES_DIR}/tmp"  # noqa: S108
ERASED_DIRECTORIES = (MANIFESTS, PKI, TEMP_DIR, KUBELET_DIR)
KUBECONFIGS = tuple(
    f"{KUBERNETES_DIR}/{name}.conf"
    for name in ("admin", "bootstrap-kubelet", "controller-manager", "kubelet", "scheduler", "super-admin")
)
EXTERNAL_ETCD_FILES = (f"{PKI}/apiserver-etcd-client.crt", f"{PKI}/apiserver-etcd-client.key", f"{PKI}/etcd/ca.crt")
"""kubeadm creates these for a stacked etcd. For an external one, its manual has the owner copy them to the host."""

_KEY_PAIRS = (
    *("apiserver", "apiserver-etcd-client", "apiserver-kubelet-client", "ca", "front-proxy-ca", "front-proxy-client"),
    *("etcd/ca", "etcd/healthcheck-client", "etcd/peer", "etcd/server", "sa"),
)
# A copy such as ca.key.old is still the cluster's key, and the kubelet also runs etcd.yaml.bak.
_PATTERNS = (
    *(f"{MANIFESTS}/kube-{name}.yaml*" for name in ("apiserver", "controller-manager", "scheduler")),
    f"{MANIFESTS}/etcd.yaml*",
    *(f"{PKI}/{name}.{suffix}*" for name in _KEY_PAIRS for suffix in ("crt", "csr", "key", "pub")),
    *(f"{TEMP_DIR}/{prefix}-*" for prefix in ("certificates", "kubeadm")),
    *(f"{directory}/{prefix}*" for directory in ERASED_DIRECTORIES for prefix in ("quorum-kube", ".quorum-kube")),
)


def is_of_cluster(path: str) -> bool:
    """Return whether kubeadm, the kubelet or the collection has created a path in one of `ERASED_DIRECTORIES`."""
    directory, dummy, name = path.rpartition("/")
    if directory == KUBELET_DIR and is_of_kubelet(name):
        return True
    return any(pattern.count("/") == path.count("/") and fnmatchcase(path, pattern) for pattern in _PATTERNS)
