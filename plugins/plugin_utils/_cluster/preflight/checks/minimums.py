# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks of the versions that each host has, or that its package manager would install."""

from __future__ import annotations

from collections.abc import Iterator

from .....module_utils._base.minimums import MINIMUMS, NFTABLES_MODE, is_older
from .....module_utils._base.unmanaged import CONTAINER_RUNTIME, KUBE_PROXY
from .....module_utils._kubeadm.config import proxy_mode
from .....module_utils._linux import interpreter
from ...inventory.findings import PreflightFinding, merge_duplicates
from ...inventory.topology import ClusterHost, Topology
from ..context import Findings, HostInfo, PreflightContext
from ..probes import local_proxy_port
from ..role_settings import requested_proxy_mode

_FIXES = {
    "Linux": "boot a newer kernel",
    "containerd": "use kube_source: urls, or Docker's package containerd.io",
    "crun": "install a newer one, or use runc",
    "haproxy": "install a newer package, or run haproxy on other hosts",
    "keepalived": "install a newer package, or put other hosts into kube_load_balancer",
    "systemd": "use a newer release of the distribution",
}


def versions(context: PreflightContext) -> Findings:
    """Report what is older than its minimum, on the hosts that need it."""
    findings = []
    for host, info in context.inspected_hosts():
        for name in _needed(context.topology, host):
            minimum = MINIMUMS[name]
            if found := _too_old(info, name, minimum.version):
                expected = f"{minimum.version} or newer: {minimum.reason}"
                fix = _FIXES.get(name, "install a newer package")
                findings.append(PreflightFinding("minimum", host.name, name, found, expected, fix))
    yield from merge_duplicates(findings, len(context.topology.hosts))


def _needed(topology: Topology, host: ClusterHost) -> Iterator[str]:
    yield "systemd"
    if host.name in topology.kubeadm_nodes:
        if CONTAINER_RUNTIME not in topology.unmanaged(host):
            yield from ("containerd", "runc", "crun")  # only as packages; the role's rules check the installed ones
        if topology.network != "none":
            yield from ("Linux", "nftables")
    if topology.uses_keepalived and host.name in topology.load_balancers:
        yield from ("haproxy", "keepalived")
    elif local_proxy_port(topology, host.name) is not None:
        yield "haproxy"


def service_python(context: PreflightContext) -> Findings:
    """Report a host on which only Ansible can run a Python that is new enough."""
    for host, info in context.inspected_hosts():
        if info.get("service_python") == "":
            found = f"a Python that services cannot run, and no recent {interpreter.SYSTEM_PYTHON}"
            variable = "ansible_python_interpreter"
            yield PreflightFinding("python", host.name, variable, found, interpreter.EXPECTED, interpreter.FIX)


def nftables_mode(context: PreflightContext) -> Findings:
    """Report a node that is too old for the mode of kube-proxy, which is the same on all nodes.

    By default, it follows the kernel of the control plane node that creates the cluster, which can be any of them.
    That guess does not refuse a node that has joined: its cluster keeps the mode, whatever the kernels are now.
    """
    topology, findings = context.topology, []
    control_plane = context.inspected_hosts(topology.control_plane)
    kernels = [info.get("versions", {}).get("Linux", "") for dummy, info in control_plane]
    for host, info in context.managing(KUBE_PROXY, topology.kubeadm_nodes):
        requested = str(requested_proxy_mode(host) or "")
        if not requested and info.get("roles", {}).get("kubeadm", {}).get("state") == "joined":
            continue
        modes = {proxy_mode(requested, kernel) for kernel in kernels} or {requested or "nftables"}
        for name, minimum in NFTABLES_MODE.items():
            if "nftables" in modes and (found := _too_old(info, name, minimum)):
                expected = f"{minimum} or newer for kube-proxy's mode nftables"
                fix = "set kubeadm_proxy_mode: iptables for all hosts; a running cluster keeps its mode"
                findings.append(PreflightFinding("minimum", host.name, "kubeadm_proxy_mode", found, expected, fix))
    yield from merge_duplicates(findings, len(topology.hosts))


def _too_old(info: HostInfo, name: str, minimum: str) -> str:
    """Return what the host has or would get, if that is known and older than `minimum`, and otherwise ""."""
    installed = info.get("versions", {}).get(name)
    offered = info.get("sources", {}).get("versions", {}).get(name)
    if installed:
        return f"{name} {installed}" if is_older(installed, minimum) else ""
    return f"{name} {offered} in the package sources" if offered and is_older(offered, minimum) else ""
