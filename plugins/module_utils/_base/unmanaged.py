# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The parts of an adopted cluster that `kube_unmanaged` can list. No run writes to an unmanaged part."""

from __future__ import annotations

from collections.abc import Collection

ADMISSION_POLICIES, CONTAINER_RUNTIME = "admission_policies", "container_runtime"
CONTROL_PLANE_DEFAULTS, COREDNS, HOSTS = "control_plane_defaults", "coredns", "hosts"
KUBE_PROXY, KUBELET, SSH_TRUST = "kube_proxy", "kubelet", "ssh_trust"

# These stay unmanaged only on a host with `kube_adopted`. A blank host that joins later gets those of the collection.
HOST_PARTS = (CONTAINER_RUNTIME, HOSTS, KUBELET)
KUBERNETES_PARTS = (ADMISSION_POLICIES, CONTROL_PLANE_DEFAULTS, COREDNS, KUBE_PROXY)
CLUSTER_PARTS = (*KUBERNETES_PARTS, SSH_TRUST)
PARTS = tuple(sorted(HOST_PARTS + CLUSTER_PARTS))
_PROGRAMS = {
    CONTAINER_RUNTIME: ("containerd", "containerd-shim-runc-v2", "crictl", "ctr"),
    KUBELET: ("kubeadm", "kubectl", "kubelet"),
}


def unmanaged_parts(listed: Collection[str], is_adopted: bool) -> list[str]:
    """Return the sorted parts of `kube_unmanaged` that apply to a host."""
    return sorted(part for part in set(listed) if is_adopted or part not in HOST_PARTS)


def unmanaged_programs(unmanaged: Collection[str]) -> list[str]:
    """Return the binaries and units of the unmanaged parts."""
    return [program for part in unmanaged for program in _PROGRAMS.get(part, ())]


def part_of_program(name: str) -> str:
    """Return the part to which a binary or a unit belongs, or ""."""
    return next((part for part, programs in _PROGRAMS.items() if name in programs), "")
