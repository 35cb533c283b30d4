# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The defaults that differ from kubeadm's: memory reservations, graceful shutdown, and the detection of dead nodes.

See docs/guides/architecture.md. Fields are those of KubeletConfiguration v1beta1 (Kubernetes 1.33 to 1.37).
"""

from __future__ import annotations

import math
import re
from collections.abc import Mapping
from typing import Any

MIB = 2**20
MAX_PODS = 110  # the kubelet's own default
KUBELET_TYPE = {"apiVersion": "kubelet.config.k8s.io/v1beta1", "kind": "KubeletConfiguration"}

# A kubelet renews its lease every 5 s, a quarter of the duration, and needs up to 10 s to replace a dead connection.
LEASE_FIELD, LEASE_SECONDS = "nodeLeaseDurationSeconds", 20
GRACE_FLAG, GRACE_PERIOD = "node-monitor-grace-period", "20s"
KUBELET_LEASE_SECONDS = 40  # the kubelet's own default
_LEASE = {LEASE_FIELD: LEASE_SECONDS}
_CONTROLLER_MANAGER_FLAGS = {GRACE_FLAG: GRACE_PERIOD, "node-monitor-period": "2s"}
# Without this flag, open watches keep a stopping API server alive until the kubelet kills it after 30 s.
_API_SERVER_FLAGS = {"shutdown-watch-termination-grace-period": "5s"}
# Debian's unattended-upgrades limits InhibitDelayMaxSec to 30 s. With a longer period, the kubelet would give up.
_SHUTDOWN = {"shutdownGracePeriod": "30s", "shutdownGracePeriodCriticalPods": "10s"}
# The kubelet drops its default thresholds as soon as one is set (pkg/kubelet/eviction/defaults_linux.go).
_DISK_THRESHOLDS = {
    "imagefs.available": "15%",
    "imagefs.inodesFree": "5%",
    "nodefs.available": "10%",
    "nodefs.inodesFree": "5%",
}
# kubeadm or the flags of the API servers depend on these, or a node that joins without the role would need them.
_SHARED = (
    "cgroupDriver",
    "failCgroupV1",
    "healthzBindAddress",
    "healthzPort",
    "serverTLSBootstrap",
    "tlsCertFile",
    "tlsPrivateKeyFile",
)
ETCD_DEFAULT_QUOTA = 2048 * MIB


def min_grace(lease_seconds: float) -> float:
    """Return the seconds of two heartbeats. With a shorter grace period, one lost heartbeat makes a node NotReady.

    The kubelet renews its lease after a quarter of the duration (nodeLeaseRenewIntervalFraction in
    pkg/kubelet/kubelet.go, 1.34), and takes a duration of 0 for its default.
    """
    return 2 * (lease_seconds or KUBELET_LEASE_SECONDS) / 4


def shared_kubelet_configuration(overrides: Mapping[str, Any]) -> dict[str, Any]:
    """Return what all nodes inherit from the ConfigMap kubelet-config. No drop-in could take these fields away."""
    return {**KUBELET_TYPE, **_LEASE, **{name: overrides[name] for name in _SHARED if name in overrides}}


def kubelet_drop_in(memory_bytes: int, etcd_quota_bytes: int, overrides: Mapping[str, Any]) -> dict[str, Any]:
    """Return the KubeletConfiguration of a node, in which `overrides` replaces and adds fields."""
    # The memory manager requires reservations that add up to reservedMemory.
    reserved = {} if "reservedMemory" in overrides else _reservations(memory_bytes, etcd_quota_bytes)
    # The shutdown periods depend on each other: all or none.
    shutdown = {} if any(name.startswith("shutdownGracePeriod") for name in overrides) else _SHUTDOWN
    return {**KUBELET_TYPE, **_LEASE, **shutdown, **reserved, **overrides}


def without_default_thresholds(drop_in: Mapping[str, Any]) -> dict[str, Any]:
    """Return a drop-in whose `evictionHard` replaces the kubelet's defaults, as it would in config.yaml."""
    thresholds = drop_in.get("evictionHard")
    if not isinstance(thresholds, Mapping) or drop_in.get("mergeDefaultEvictionSettings"):
        return dict(drop_in)
    return {**drop_in, "evictionHard": {**dict.fromkeys(("memory.available", *_DISK_THRESHOLDS)), **thresholds}}


def _reservations(memory_bytes: int, etcd_quota_bytes: int) -> dict[str, Any]:
    total = math.ceil(memory_bytes / (256 * MIB)) * 256  # MemTotal changes a little with each kernel.
    etcd = min(etcd_quota_bytes // MIB + 256, total // 8) if etcd_quota_bytes else 0
    return {
        "kubeReserved": {"memory": f"{min(96 + total // 20, 2048)}Mi"},
        "systemReserved": {"memory": f"{min(128 + total // 50, 1024) + etcd}Mi"},
        "evictionHard": {"memory.available": f"{min(max(total // 50, 100), 500)}Mi", **_DISK_THRESHOLDS},
    }


def etcd_quota(unit: str) -> int:
    """Return the quota in bytes from the text of etcd's systemd unit, or 0 if the host has no such unit."""
    flag = re.search(r"--quota-backend-bytes=([1-9]\d*)", unit)
    return int(flag[1]) if flag else ETCD_DEFAULT_QUOTA if unit else 0


def with_controller_manager_flags(cluster: Mapping[str, Any]) -> dict[str, Any]:
    """Return a ClusterConfiguration with the default flags of kube-controller-manager that it does not set."""
    return with_flags(cluster, "controllerManager", _CONTROLLER_MANAGER_FLAGS)


def with_api_server_flags(cluster: Mapping[str, Any]) -> dict[str, Any]:
    """Return a ClusterConfiguration with the default flags of kube-apiserver that it does not set."""
    return with_flags(cluster, "apiServer", _API_SERVER_FLAGS)


def with_flags(cluster: Mapping[str, Any], component: str, flags: Mapping[str, str]) -> dict[str, Any]:
    """Return a ClusterConfiguration with those flags of a component that it does not set."""
    section = cluster.get(component) or {}
    args = list(section.get("extraArgs") or [])
    names = {arg.get("name") for arg in args if isinstance(arg, Mapping)}
    args += [{"name": name, "value": value} for name, value in flags.items() if name not in names]
    return {**cluster, component: {**section, "extraArgs": args}}


def controller_manager_manifest(text: str) -> str:
    """Return the static pod manifest with the default flags that it does not set. Manual changes stay."""
    flags = [f"--{name}={value}" for name, value in _CONTROLLER_MANAGER_FLAGS.items() if f"--{name}" not in text]
    command = re.compile(r"^( *- )kube-controller-manager\n", re.MULTILINE)
    return command.sub(lambda line: line[0] + "".join(f"{line[1]}{flag}\n" for flag in flags), text, count=1)
