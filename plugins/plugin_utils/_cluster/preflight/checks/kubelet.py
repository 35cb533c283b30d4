# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks of kubelet settings that Kubernetes accepts, and whose harm shows only during or after a run."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from fnmatch import fnmatchcase
from ipaddress import ip_address
from typing import Any

from .....module_utils._base.unmanaged import CONTROL_PLANE_DEFAULTS, KUBELET
from .....module_utils._kube.api.quantity import QuantityError, parse_quantity
from .....module_utils._kube.scheduling.configuration.decoding import seconds
from .....module_utils._kubeadm.node_defaults import (
    GRACE_FLAG,
    GRACE_PERIOD,
    KUBELET_LEASE_SECONDS,
    LEASE_FIELD,
    LEASE_SECONDS,
    MIB,
    min_grace,
)
from .....module_utils._kubelet.kubelet_settings import VARIABLE
from ...inventory.addresses import parse_address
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
_FIELDS_OF_FLAGS = {"provider-id": ("providerID",), "v": ("logging", "verbosity"), "vmodule": ("logging", "vmodule")}
# The names under which pods and nodes reach the API, a webhook or another Service.
_CLUSTER_NAMES = ("localhost", "kubernetes", "kubernetes.default", "*.svc", "*.svc.*")


def heartbeats(topology: Topology) -> Findings:
    """Report a node whose heartbeat does not fit twice into the grace period of a kube-controller-manager."""
    periods = {_grace_period(topology, host) for host in topology.hosts if host.name in topology.control_plane}
    grace = min((period for period in periods if period is not None), default=None)
    if grace is None:
        return
    findings = []
    for host in _nodes(topology):
        own = _field(host.variable(VARIABLE), LEASE_FIELD)
        lease = LEASE_SECONDS if own is None else own
        if KUBELET in topology.unmanaged(host):
            own, lease = None, KUBELET_LEASE_SECONDS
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


def reserved_cpus(topology: Topology) -> Findings:
    """Report the static CPU policy without reserved CPUs. The kubelet would reject it only after the drain.

    Source: kubernetes/kubernetes pkg/kubelet/cm/cpumanager/cpu_manager.go, NewManager. The role reserves only memory.
    """
    findings = []
    for host in _nodes(topology):
        configuration = host.variable(VARIABLE)
        if _field(configuration, "cpuManagerPolicy") != "static" or KUBELET in topology.unmanaged(host):
            continue
        amounts = [_field(configuration, field, "cpu") for field in ("kubeReserved", "systemReserved")]
        if not _field(configuration, "reservedSystemCPUs") and all(map(_is_zero, amounts)):
            found, expected = "cpuManagerPolicy: static without reserved CPUs", "a reservation, which the kubelet needs"
            fix = 'add reservedSystemCPUs: "0", or cpu in kubeReserved or systemReserved'
            findings.append(PreflightFinding("value", host.name, VARIABLE, found, expected, fix))
    yield from merge_duplicates(findings, len(topology.hosts))


def _is_zero(quantity: Any) -> bool:
    try:
        return parse_quantity(quantity).milli_value() == 0
    except QuantityError:  # The role reports it.
        return False


def extra_flags(topology: Topology) -> Findings:
    """Report a flag that would override a field, and a provider ID that several nodes have."""
    name, findings = "kube_kubelet_extra_flags", []
    owners: dict[str, str] = {}
    for host in _nodes(topology):
        flags = host.settings[name] or {}
        for flag, path in _FIELDS_OF_FLAGS.items():
            if flag in flags and _field(host.variable(VARIABLE), *path) is not None:
                found = f"{flag}, and {'.'.join(path)} in {VARIABLE}"
                findings.append(invalid_value(host.name, name, found, "only one of them"))
        if "provider-id" in flags and (owner := owners.setdefault(flags["provider-id"], host.name)) != host.name:
            findings.append(invalid_value(host.name, name, f"the provider-id of {owner}", "one for each host"))
    yield from merge_duplicates(findings, len(topology.hosts))


def serving_names(topology: Topology) -> Findings:
    """Report an entry of `kube_kubelet_sans` with which a node could pose as another host, or as the API.

    The cluster CA signs the kubelet's certificate, and all clients of the API trust that CA.
    """
    name = "kube_kubelet_sans"
    hosts = [host for host in _nodes(topology) if host.settings[name]]
    if not hosts:
        return
    owners: dict[str, list[str]] = {}
    for host in topology.hosts:
        names = (host.name, host.name.split(".")[0], topology.fqdn(host.name), host.settings["kube_node_name"])
        for text in (*names, host.ssh_address, *host.addresses, *(host.settings[name] or ())):
            owners.setdefault(_canonical(text), []).append(host.name)
    api_names = _api_names(topology)
    for host in hosts:
        for san in host.settings[name]:
            others = [owner for owner in owners[san] if owner != host.name]
            if others:
                yield invalid_value(host.name, name, f"{san}, which {others[0]} has too", "only its own")
            elif any(fnmatchcase(san, pattern) for pattern in api_names) or _is_in_the_cluster(topology, san):
                found = f"{san}, which belongs to the API, a Service or a pod"
                yield invalid_value(host.name, name, found, "only its own")


def _api_names(topology: Topology) -> set[str]:
    """Return the names and addresses of the API. They can have wildcards."""
    settings = topology.settings
    names = [settings["kube_ha_name"], settings["kube_ha_address"], *(settings["kube_cert_sans"] or ())]
    for host in topology.hosts:
        for more in (
            _field(host.variable(_CLUSTER_VARIABLE), "apiServer", "certSANs"),
            host.variable("keepalived_additional_addresses"),
        ):
            names += more if isinstance(more, list) else []
    return {*_CLUSTER_NAMES, *map(_canonical, names)}


def _is_in_the_cluster(topology: Topology, text: str) -> bool:
    if parse_address(text) is None:
        return False
    return any(ip_address(text) in subnet for subnet in topology.pod_subnets + topology.service_subnets)


def _canonical(value: Any) -> str:
    return str(parse_address(str(value)) or value or "").lower()


def _nodes(topology: Topology) -> Iterator[ClusterHost]:
    names = set(topology.kubeadm_nodes)
    return (host for host in topology.hosts if host.name in names)


def _grace_period(topology: Topology, host: ClusterHost) -> float | None:
    """Return the seconds that the role will set, or None if they are unknown. Of repeated flags, the last counts."""
    configuration = host.variable(_CLUSTER_VARIABLE)
    if _CLUSTER_VARIABLE in host.variables and not isinstance(configuration, Mapping):
        return None
    period = None if CONTROL_PLANE_DEFAULTS in topology.unmanaged(host) else GRACE_PERIOD
    args = _field(configuration, "controllerManager", "extraArgs") or []
    if not isinstance(args, (list, tuple)):
        return None
    for arg in args:
        if _field(arg, "name") == GRACE_FLAG:
            period = _field(arg, "value")
    return None if period is None else seconds(period)


def _field(document: Any, *path: str) -> Any:
    for name in path:
        document = document.get(name) if isinstance(document, Mapping) else None
    return document
