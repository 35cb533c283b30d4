# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare the values that the hosts run with the inventory, and refuse what the class of a variable forbids."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

from .....module_utils._base.change_classes import NEVER, RESTART, ChangeClass
from .....module_utils._kube.api.objects import field_at
from .....module_utils._kubeadm.field_classes import NEW_CLUSTER
from .....module_utils._kubeadm.registration import ARCHIVES, PACKAGES
from .....module_utils._net.families import comma_list
from ...inventory.findings import PreflightFinding, abbreviate, merge_duplicates
from ...inventory.topology import ClusterHost, Topology
from ..context import Findings, HostInfo, PreflightContext
from ..role_options import change_class, role_options
from ..role_settings import role_values

CHECK = "fixed-setting"
_OTHER_NETWORK = ChangeClass(NEVER, "no run removes a pod network from the nodes", NEW_CLUSTER)
_BRIDGE_SYSCTLS = ("net.bridge.bridge-nf-call-iptables", "net.ipv4.ip_forward")
_IPV6_SYSCTLS = ("net.bridge.bridge-nf-call-ip6tables", "net.ipv6.conf.all.forwarding")


class Edit(NamedTuple):
    """A variable that has another value in the inventory than on a host."""

    host: str
    variable: str
    old: str
    new: str
    change_class: ChangeClass


def find_edits(context: PreflightContext) -> Iterator[Edit]:
    """Yield the edits of the variables that the hosts report. An empty value on either side is unknown."""
    # If one manifest has the subnet of the inventory, the others were edited by hand.
    reported = {
        pair
        for dummy, info in context.inspected_hosts(context.topology.control_plane)
        for pair in _running(info).items()
    }
    for host, info in context.inspected_hosts():
        if not (running := _running(info)):
            continue
        for name, new in _wanted(context.topology, host).items():
            if name.endswith("_subnet") and (name, new) in reported:
                continue
            old, own_class = running.get(name, ""), change_class(name)
            if name == "kube_network" and "none" in (old, new):
                own_class = _OTHER_NETWORK
            if own_class and old and new and old.replace("/var/run/", "/run/") != new.replace("/var/run/", "/run/"):
                yield Edit(host.name, name, old, new, own_class)


def refused(context: PreflightContext) -> Findings:
    """Report the edits that a running cluster cannot follow, each with the reason and the way out."""
    findings = []
    for host, name, old, new, (kind, reason, way_out) in find_edits(context):
        if kind == NEVER:
            expected, fix = f"{old}, because {reason}", f"restore it, or {way_out}"
            findings.append(PreflightFinding(CHECK, host, name, new, expected, fix))
    yield from merge_duplicates(findings, len(context.topology.hosts))


def partial(context: PreflightContext) -> Findings:
    """Report an edit on which hosts must agree, if --limit excludes some of them."""
    topology = context.topology
    peers = dict.fromkeys(("kube_network", "kube_vxlan_port"), topology.kubeadm_nodes)
    peers["kube_ha_vrid"] = topology.load_balancers
    findings = []
    for host, name, old, new, own_class in find_edits(context):
        excluded = [peer for peer in peers.get(name, ()) if peer not in context.host_info]
        if excluded and own_class.kind != NEVER:
            expected = f"{old}, because --limit excludes {abbreviate(excluded)}, and all must have the same"
            findings.append(PreflightFinding("limit", host, name, new, expected, "run site without --limit"))
    yield from merge_duplicates(findings, len(topology.hosts))


def stacked_etcd_options(topology: Topology) -> Findings:
    """Report the options of the etcd process, which have no effect on the static pods of kubeadm."""
    if topology.etcd_mode != "stacked":
        return
    findings = []
    for host in topology.hosts:
        for name in sorted(host.variables.keys() & role_options().keys() - {"etcd_version"}):
            own_class = change_class(name)
            if name.startswith("etcd_") and own_class and own_class.kind in (NEVER, RESTART):
                found, fix = "set, but kubeadm runs etcd", "use etcd.local in kubeadm_cluster_configuration"
                findings.append(PreflightFinding("overridden", host.name, name, found, "no value", fix))
    yield from merge_duplicates(findings, len(topology.hosts))


def dependent_values(topology: Topology) -> Findings:
    """Report a value that each program accepts, but that takes the VIP or the pod network down on all hosts at once."""
    findings = []
    owners = {str(address): host.name for host in topology.hosts for address in host.addresses}
    has_ipv6 = any(subnet.version == 6 for subnet in topology.pod_subnets)
    needed_sysctls = _BRIDGE_SYSCTLS + _IPV6_SYSCTLS if has_ipv6 else _BRIDGE_SYSCTLS
    for host in topology.hosts:
        if topology.uses_keepalived and host.name in topology.load_balancers:
            served = role_values(topology, host, "haproxy", "status_port")
            checked = role_values(topology, host, "keepalived", "check_port")
            if served and checked and served["status_port"] != checked["check_port"]:
                found, expected = str(checked["check_port"]), f"{served['status_port']}, like haproxy_status_port"
                fix = "set both to the same port, or no host can hold the VIP"
                findings.append(PreflightFinding("value", host.name, "keepalived_check_port", found, expected, fix))
            additional = role_values(topology, host, "keepalived", "additional_addresses") or {}
            for address in additional.get("additional_addresses", ()):
                if owner := owners.get(address):
                    name, found = "keepalived_additional_addresses", f"{address}, the address of {owner}"
                    fix = "remove it, or the holder of the VIP takes that host off the network"
                    findings.append(PreflightFinding("value", host.name, name, found, "a free address", fix))
        name = "container_runtime_kernel_settings"
        if topology.network != "none" and isinstance(sysctls := host.variable(name), Mapping):
            for key in needed_sysctls:
                if str(sysctls.get(key, 1)) != "1":
                    found, expected = f"{key}: {sysctls[key]}", "1, which the pod network needs"
                    findings.append(PreflightFinding("value", host.name, name, found, expected, "set it to 1"))
    yield from merge_duplicates(findings, len(topology.hosts))


def _running(info: HostInfo) -> dict[str, str]:
    results = (result.get("running") for result in info.get("roles", {}).values())
    return {
        name: value
        for values in results
        if isinstance(values, Mapping)
        for name, value in values.items()
        if value and isinstance(value, str)
    }


def _wanted(topology: Topology, host: ClusterHost) -> dict[str, str]:
    settings = topology.settings
    kubeadm = role_values(topology, host, "kubeadm", "cri_socket", "cluster_configuration") or {}
    etcd = role_values(topology, host, "etcd", "cluster_token", "version") if host.name in topology.etcd else None
    runtime = role_values(topology, host, "container_runtime", "version") or {}
    source = settings["kube_source"]

    def unless_overridden(value: Any, *fields: str) -> Any:
        """The role kubeadm compares the fields of kubeadm_cluster_configuration with the cluster."""
        is_overridden = not kubeadm or any(field_at(kubeadm["cluster_configuration"], field) for field in fields)
        return "" if is_overridden else value

    values = {
        "container_runtime_version": str(runtime.get("version", "")).partition("+")[0],
        **{f"etcd_{name}": value for name, value in (etcd or {}).items()},
        "kube_etcd": unless_overridden(settings["kube_etcd"], "etcd.external"),
        "kube_ha_vrid": topology.vrid if topology.uses_keepalived else "",
        "kube_network": settings["kube_network"],  # The check `network` is about its default.
        "kube_node_ip": host.addresses[0] if host.addresses else "",
        "kube_node_name": host.settings["kube_node_name"] or host.name,
        "kube_pod_subnet": unless_overridden(comma_list(topology.pod_subnets), "networking.podSubnet"),
        "kube_service_subnet": unless_overridden(comma_list(topology.service_subnets), "networking.serviceSubnet"),
        "kube_source": source and (PACKAGES if source == PACKAGES else ARCHIVES),
        "kube_vxlan_port": settings["kube_vxlan_port"] if topology.network == "vxlan" else "",
        "kubeadm_cri_socket": kubeadm.get("cri_socket"),
    }
    return {name: str(value or "") for name, value in values.items()}
