# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What well-known storage drivers can provision. The API does not show it, so the source is each driver's manual."""

from __future__ import annotations

from typing import NamedTuple, Optional

from ...api.objects import HOSTNAME

ZONE = "topology.kubernetes.io/zone"
_NO_WRITERS = frozenset(["ReadWriteMany"])
_NO_SHARING = frozenset(["ReadOnlyMany", "ReadWriteMany"])


class Driver(NamedTuple):
    """A provisioner. A volume is usable on the nodes with the same `topology` label, or on all if that is empty."""

    topology: str = ""
    rejected_modes: frozenset[str] = frozenset()  # for volumeMode Filesystem
    is_configurable: bool = False  # Settings that the gate cannot see enable the rejected modes.
    has_block_mode: bool = True


_SHARED = Driver(has_block_mode=False)

_DRIVERS = {
    "block.csi.vultr.com": Driver("", _NO_WRITERS),
    "cinder.csi.openstack.org": Driver(ZONE, _NO_WRITERS, is_configurable=True),
    "csi.hetzner.cloud": Driver("csi.hetzner.cloud/location", _NO_SHARING),
    "csi.scaleway.com": Driver(ZONE, _NO_WRITERS),
    "disk.csi.azure.com": Driver(ZONE, _NO_WRITERS),
    "diskplugin.csi.alibabacloud.com": Driver(ZONE, _NO_WRITERS, is_configurable=True),
    "dobs.csi.digitalocean.com": Driver("", _NO_SHARING),
    "driver.longhorn.io": Driver(),
    "ebs.csi.aws.com": Driver(ZONE, _NO_SHARING),
    "ebs.csi.eks.amazonaws.com": Driver(ZONE, _NO_SHARING),
    "efs.csi.aws.com": _SHARED,
    "file.csi.azure.com": _SHARED,
    "filestore.csi.storage.gke.io": _SHARED,
    "k8s.io/minikube-hostpath": _SHARED,
    "linodebs.csi.linode.com": Driver("", _NO_SHARING),
    "local.csi.openebs.io": Driver(HOSTNAME, _NO_WRITERS),
    "nasplugin.csi.alibabacloud.com": _SHARED,
    "nfs.csi.k8s.io": _SHARED,
    "openebs.io/local": Driver(HOSTNAME, _NO_SHARING),
    "pd.csi.storage.gke.io": Driver(ZONE, _NO_WRITERS),
    "rancher.io/local-path": Driver(HOSTNAME, _NO_SHARING, is_configurable=True, has_block_mode=False),
    "smb.csi.k8s.io": _SHARED,
    "topolvm.io": Driver(HOSTNAME, _NO_SHARING),
}
# Rook prefixes its namespace, and the NFS provisioner's chart the name of its release.
_SUFFIXES = {
    "cephfs.csi.ceph.com": _SHARED,
    "nfs-subdir-external-provisioner": _SHARED,
    "rbd.csi.ceph.com": Driver("", _NO_WRITERS),
}
MIGRATED = {
    "kubernetes.io/aws-ebs": "ebs.csi.aws.com",
    "kubernetes.io/azure-disk": "disk.csi.azure.com",
    "kubernetes.io/azure-file": "file.csi.azure.com",
    "kubernetes.io/cinder": "cinder.csi.openstack.org",
    "kubernetes.io/gce-pd": "pd.csi.storage.gke.io",
}
"""The CSI drivers that do the work of in-tree provisioners (k8s.io/csi-translation-lib, 1.28 - 1.38)."""


def known_driver(provisioner: str) -> Optional[Driver]:
    """Return the properties of the provisioner of a StorageClass, or None if they are unknown."""
    name = MIGRATED.get(provisioner, provisioner)
    return _DRIVERS.get(name) or next((each for suffix, each in _SUFFIXES.items() if name.endswith(suffix)), None)
