# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The table of the Kubernetes versions that the collection knows. `make new-version` adds its rows.

The lab runs this file without the collection, so it imports only the standard library.
"""

from __future__ import annotations

from datetime import date
from typing import NamedTuple

# The newest pinned patch of the newest minor version that has passed the scenarios.
DEFAULT = "1.37.4"
# The roles set up no older version. The rows before it are only the way out for an adopted cluster.
OLDEST_SUPPORTED = (1, 33)


class Minor(NamedTuple):
    """A tested patch version, what its kubeadm deploys (cmd/kubeadm/app/constants), and kubernetes.io/releases."""

    kubernetes: str
    etcd: str
    coredns: str
    pause: str
    end_of_life: date


MINORS = {
    (1, 29): Minor("1.29.4", "3.5.12", "1.11.1", "3.9", date(2025, 2, 28)),
    (1, 30): Minor("1.30.3", "3.5.12", "1.11.1", "3.9", date(2025, 6, 28)),
    (1, 31): Minor("1.31.4", "3.5.15", "1.11.3", "3.10", date(2025, 10, 28)),
    (1, 32): Minor("1.32.3", "3.5.16", "1.11.3", "3.10", date(2026, 2, 28)),
    (1, 33): Minor("1.33.4", "3.5.21", "1.12.0", "3.10", date(2026, 6, 28)),
    (1, 34): Minor("1.34.3", "3.6.5", "1.12.1", "3.10.1", date(2026, 10, 27)),
    (1, 35): Minor("1.35.4", "3.6.6", "1.13.1", "3.10.1", date(2027, 2, 28)),
    (1, 36): Minor("1.36.3", "3.6.8", "1.14.2", "3.10.2", date(2027, 6, 28)),
    (1, 37): Minor("1.37.4", "3.7.0", "1.14.6", "3.10.2", date(2027, 10, 28)),
    (1, 38): Minor("1.38.0", "3.7.3", "1.15.0", "3.10.2", date(2028, 2, 28)),
}


def metrics_server_version(minor: tuple[int, int]) -> str:
    """Return the newest that supports a Kubernetes version (the compatibility matrix in its README)."""
    return "v0.9.2" if minor >= (1, 34) else "v0.8.1"


# Columns: program, first minor version without the names, names. They are flags, and for kubeadm feature gates.
_TABLE = """
kube-apiserver 31 cloud-provider-gce-l7lb-src-cidrs
kube-controller-manager 31 horizontal-pod-autoscaler-downscale-delay horizontal-pod-autoscaler-upscale-delay
kube-controller-manager 31 volume-host-allow-local-loopback volume-host-cidr-denylist
kube-controller-manager 37 concurrent-service-syncs
kubeadm 31 UpgradeAddonsBeforeControlPlane
kubeadm 33 EtcdLearnerMode
kubeadm 35 WaitForAllControlPlaneComponents
kubeadm 36 ControlPlaneKubeletLocalMode
kubeadm 37 NodeLocalCRISocket PublicKeysECDSA
kubelet 30 azure-container-registry-config
kubelet 31 iptables-drop-bit iptables-masquerade-bit keep-terminated-pod-volumes
kubelet 34 cloud-config register-schedulable
kubelet 35 pod-infra-container-image
kubelet 37 application-metrics-count-limit boot-id-file container-hints containerd containerd-namespace
kubelet 37 enable-load-reader event-storage-age-limit event-storage-event-limit global-housekeeping-interval
kubelet 37 log-cadvisor-usage machine-id-file storage-driver-buffer-duration storage-driver-db storage-driver-host
kubelet 37 storage-driver-password storage-driver-secure storage-driver-table storage-driver-user
"""
REMOVED = {
    (program, name): int(minor)
    for program, minor, *names in map(str.split, _TABLE.strip().splitlines())
    for name in names
}
