# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks of kubelet settings that Kubernetes accepts, and whose harm shows only after a run has ended."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from .....module_utils._kube.api.quantity import QuantityError, parse_quantity
from .....module_utils._kube.scheduling.configuration.decoding import seconds
from .....module_utils._kubeadm.kubelet_settings import VARIABLE
from .....module_utils._kubeadm.node_defaults import (
    GRACE_FLAG,
    GRACE_PERIOD,
    LEASE_FIELD,
    LEASE_SECONDS,
    MIB,
    min_grace,
)
from ...inventory.findings import PreflightFinding, invalid_value, merge_duplicates
from ...inventory.topology import ClusterHost, Topology
from ..context import Findings

_CLUSTER_VARIABLE = "kubeadm_cluster_configuration"
_RESOURCES = ("memory", "ephemeral-storage")
_SIGNALS = ("memory.available", "nodefs.available", "imagefs.available", "containerfs.available")
# The fields of KubeletConfiguration v1beta1 that count bytes. Those for CPUs, inodes and PIDs can be small.
_SIZES = (
    ("containerLogMaxSize",),
    *((field, name) for field in ("kubeReserved", "systemReserved") for name in _RESOURCES),
    *((field, name) for field in ("evictionHard", "evictionSoft", "evictionMinimumReclaim") for name in _SIGNALS),
)


def heartbeats(topology: Topology) -> Findings:
    """Report a node whose heartbeat does not fit twice into the grace period of a kube-controller-manager."""
    periods = {_grace_period(host) for host in topology.hosts if host.name in topology.control_plane}
    grace = min((period for period in periods if period is not None), default=None)
    if grace is None:
        return
    findings = []
    for host in _nodes(topology):
        own = _field(host.variable(VARIABLE), LEASE_FIELD)
        lease = LEASE_SECONDS if own is None else own
        if not isinstance(lease, (int, float)) or grace >= min_grace(lease):
            continue
        variable = _CLUSTER_VARIABLE if own is None else VARIABLE
        found = f"{LEASE_FIELD} {lease} with {GRACE_FLAG} {grace:g}s"
        expected = f"a grace period of at least {min_grace(lease):g}s, for two heartbeats"
        fix = f"lower {LEASE_FIELD}, or raise {GRACE_FLAG} in controllerManager.extraArgs of {_CLUSTER_VARIABLE}"
        findings.append(PreflightFinding("value", host.name, variable, found, expected, fix))
    yield from merge_duplicates(findings, len(topology.hosts))


def sizes(topology: Topology) -> Findings:
    """Report a size below 1Mi, such as `100` or `100m` for `100Mi`. Zero turns a reservation or threshold off."""
    findings = []
    for host in _nodes(topology):
        for path in _SIZES:
            value = _field(host.variable(VARIABLE), *path)
            try:
                millibytes = parse_quantity(value).milli_value()
            except QuantityError:  # a percentage, or a value that the kubelet rejects at once
                continue
            is_off = millibytes == 0 and (value is None or path != ("containerLogMaxSize",))
            if 0 <= millibytes < 1000 * MIB and not is_off:
                found = f"{'.'.join(path)}: {value}, which is {millibytes / 1000:.10g} bytes"
                findings.append(invalid_value(host.name, VARIABLE, found, "at least 1Mi, with a unit as in 100Mi"))
    yield from merge_duplicates(findings, len(topology.hosts))


def _nodes(topology: Topology) -> Iterator[ClusterHost]:
    names = set(topology.kubeadm_nodes)
    return (host for host in topology.hosts if host.name in names)


def _grace_period(host: ClusterHost) -> float | None:
    """Return the seconds that the role will set, or None if they are unknown. Of repeated flags, the last counts."""
    configuration = host.variable(_CLUSTER_VARIABLE)
    if _CLUSTER_VARIABLE in host.variables and not isinstance(configuration, Mapping):
        return None
    period = GRACE_PERIOD
    args = _field(configuration, "controllerManager", "extraArgs") or []
    if not isinstance(args, (list, tuple)):
        return None
    for arg in args:
        if _field(arg, "name") == GRACE_FLAG:
            period = _field(arg, "value")
    return seconds(period)


def _field(document: Any, *path: str) -> Any:
    for name in path:
        document = document.get(name) if isinstance(document, Mapping) else None
    return document
