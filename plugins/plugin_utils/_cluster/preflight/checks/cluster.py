# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks of the cluster's settings: binaries, pod network, subnets, node labels and certificates."""

from __future__ import annotations

from collections.abc import Iterator
from ipaddress import ip_address
from itertools import product

from .....module_utils._certificates.certificate import Certificate
from .....module_utils._certificates.expiry import HORIZON_DAYS, expiring
from .....module_utils._kube.api.objects import field_at
from .....module_utils._kube.api.versions import default_feature_gates
from .....module_utils._kube.nodes.declarations import DeclarationParser
from .....module_utils._kubeadm.node_defaults import MAX_PODS
from .....module_utils._kubelet.kubelet_settings import VARIABLE as KUBELET_VARIABLE
from .....module_utils._net.families import Subnet, comma_list, ip_version
from .....module_utils._settings.request import CLUSTER_VARIABLE, PROXY_VARIABLE
from ...identity import UNMANAGED_NODE, Expected, cluster_ca, parse_identity
from ...inventory.findings import ERROR, INVENTORY, WARNING, PreflightFinding, merge_duplicates
from ...inventory.nodes import parse_declaration
from ...inventory.topology import Topology
from ..context import Findings, PreflightContext
from ..role_settings import requested_proxy_mode

POD_SUBNET, SERVICE_SUBNET = "kube_pod_subnet", "kube_service_subnet"
NODE_CIDR_MASK_SIZE = {4: 24, 6: 64}
"""The defaults of kube-controller-manager, by IP version."""
MASK_FLAG = "node-cidr-mask-size"
MAX_NODE_BITS = 16
"""kubeadm rejects a pod subnet with more than 2^16 node subnets (`PodSubnetNodeMaskMaxDiff`, 1.34)."""
MIN_SERVICE_HOST_BITS = 4
"""kubeadm needs ten addresses, because the tenth is that of the cluster DNS."""
MAX_SERVICE_HOST_BITS = 20
"""kube-apiserver rejects a larger service subnet."""
POD_SUBNET_WARNING_PERCENT = 80
RESERVED_ADDRESSES = {4: 3, 6: 2}
"""The CNI plugin host-local keeps the first address of a subnet, the gateway, and IPv4's broadcast address."""

# Examples, by the IP version of the first subnet.
_SECOND_SUBNETS = {
    POD_SUBNET: {4: "fd00:10:244::/56", 6: "10.244.0.0/16"},
    SERVICE_SUBNET: {4: "fd00:10:96::/112", 6: "10.96.0.0/16"},
}


def source_directory(topology: Topology) -> Findings:
    """Report a local source without a directory."""
    needs_binaries = topology.uses_kubeadm or topology.etcd_mode == "external"
    if needs_binaries and topology.settings["kube_source"] == "local" and topology.settings["kube_source_dir"] == "":
        expected = "the directory of the binaries, because kube_source is local"
        yield PreflightFinding("value", INVENTORY, "kube_source_dir", "''", expected, "set kube_source_dir")


def source_platform(topology: Topology) -> Findings:
    """Warn about a platform that only the playbook bundle reads. A host that downloads finds its own."""
    source, findings = topology.settings["kube_source"], []
    for host in topology.hosts:
        if source in ("packages", "urls") and host.settings["kube_source_platform"]:
            found, expected = f"set with kube_source: {source}, so only bundle reads it", "kube_source: local"
            fix = "set that to install from the bundle, or remove kube_source_platform"
            findings.append(PreflightFinding("value", host.name, "kube_source_platform", found, expected, fix, WARNING))
    yield from merge_duplicates(findings, len(topology.hosts))


def network_policy(topology: Topology) -> Findings:
    """Report a built-in pod network that isolates nothing, or in which Services bypass the policies."""
    if not topology.uses_kubeadm or topology.network == "none":
        return
    if topology.settings["kube_network_policy"] is False:
        found = "false, so the pod network does not enforce NetworkPolicy"
        expected = "true, if you need to isolate pods"
        fix = "remove kube_network_policy, or set kube_preflight_ignore: [network-policy]"
        yield PreflightFinding("network-policy", INVENTORY, "kube_network_policy", found, expected, fix, WARNING)
    elif any(requested_proxy_mode(host) == "ipvs" for host in topology.hosts):
        # IPVS receives a packet in the hook input and sends it in output, like the node's own traffic.
        found = "ipvs, in which connections to a Service bypass NetworkPolicy"
        fix = "use another mode or pod network, or set kube_network_policy: false"
        yield PreflightFinding("network-policy", INVENTORY, "kubeadm_proxy_mode", found, "nftables or iptables", fix)


def certificates(context: PreflightContext) -> Findings:
    """Warn about certificates that are due. An expired API server that site cannot renew is an error."""
    before_days = context.topology.settings["kube_certificate_renew_before_days"] or HORIZON_DAYS
    for host, info in context.inspected_hosts():
        entries = (Certificate(**entry) for entry in info.get("certificates", ()))
        for found, fix, blocks_site, _paths in expiring(entries, before_days, context.topology.uses_kubeadm):
            severity = ERROR if blocks_site else WARNING
            yield PreflightFinding("certificates", host.name, "certificates", found, "a timely renewal", fix, severity)


def identities(context: PreflightContext) -> Findings:
    """Report the hosts that are not what the inventory says, and those in the middle of an upgrade step."""
    found = {host.name: parse_identity(info.get("identity")) for host, info in context.inspected_hosts()}
    topology = context.topology
    if name := topology.settings["kube_cluster_name"]:
        expected = Expected(
            name,
            cluster_ca(name, topology.control_plane, found),
            allows_unmanaged=not topology.uses_kubeadm,
            allows_takeover=True,  # The action shows its plan.
            joins_nodes=True,
            unmanaged=topology.settings["kube_unmanaged"] or (),
            adopted=topology.adopted,
        )
        for finding in expected.findings(found, set(topology.control_plane), set(topology.nodes)):
            # If no API server has the host's CA, the role kubeadm rejects it, and names the files.
            state = context.host_info[finding.host].get("roles", {}).get("kubeadm", {}).get("state")
            if (finding.check, state) == (UNMANAGED_NODE, "foreign"):
                continue
            # The inventory is right. A playbook that changes hosts repeats this check, and stops there.
            awaits_adoption = finding.check == UNMANAGED_NODE and finding.host in expected.adopted
            yield finding._replace(severity=WARNING) if awaits_adoption else finding


def subnets(topology: Topology) -> Findings:
    """Report pod and service subnets that overlap each other or a host, or have the wrong family or size."""
    if topology.uses_kubeadm:
        yield from _family_findings(topology)
        for variable, found, expected in (*_overlaps(topology), *_size_errors(topology)):
            yield PreflightFinding("subnet", INVENTORY, variable, found, expected, f"choose another {variable}")


def pod_subnet_usage(topology: Topology) -> Findings:
    """Warn before a pod subnet is full, because no playbook enlarges it."""
    node_count = len(topology.kubeadm_nodes)
    for pods in topology.pod_subnets:
        capacity = _node_capacity(topology, pods)
        if node_count and node_count <= capacity <= node_count * 100 / POD_SUBNET_WARNING_PERCENT:
            found, expected = f"{pods}, room for {capacity} nodes", f"room to grow beyond {node_count} nodes"
            fix = f"choose a larger {POD_SUBNET} for a new cluster; a running one cannot exceed {capacity} nodes"
            yield PreflightFinding("pod-subnet-usage", INVENTORY, POD_SUBNET, found, expected, fix, WARNING)


def pod_addresses(topology: Topology) -> Findings:
    """Warn if a node accepts more pods than its subnet has addresses. Other pod networks can have their own pools."""
    if topology.network == "none":
        return
    nodes, findings = set(topology.kubeadm_nodes), []
    for pods in topology.pod_subnets:
        mask_size = _node_mask_size(topology, pods)
        addresses = max(2 ** (pods.max_prefixlen - mask_size) - RESERVED_ADDRESSES[pods.version], 0)
        for host in topology.hosts:
            max_pods = field_at(host.variable(KUBELET_VARIABLE), "maxPods") or MAX_PODS
            if host.name in nodes and isinstance(max_pods, int) and max_pods > addresses:
                found = f"maxPods {max_pods}, but a node's /{mask_size} has addresses for {addresses} pods"
                expected = "an address for each pod"
                fix = f"set maxPods to {addresses} or less, or lower {MASK_FLAG} for a new cluster"
                findings.append(
                    PreflightFinding("pod-subnet-usage", host.name, KUBELET_VARIABLE, found, expected, fix, WARNING)
                )
    yield from merge_duplicates(findings, len(topology.hosts))


def _node_capacity(topology: Topology, pods: Subnet) -> int:
    bits = _node_mask_size(topology, pods) - pods.prefixlen
    return 1 << bits if bits >= 0 else 0


def _by_variable(topology: Topology) -> dict[str, tuple[Subnet, ...]]:
    return {POD_SUBNET: topology.pod_subnets, SERVICE_SUBNET: topology.service_subnets}


def _overlaps(topology: Topology) -> Iterator[tuple[str, str, str]]:
    if not (topology.pod_subnets and topology.service_subnets):
        return
    for pods, services in product(topology.pod_subnets, topology.service_subnets):
        if pods.version == services.version and pods.overlaps(services):
            yield SERVICE_SUBNET, f"{services}, which overlaps {POD_SUBNET} {pods}", "disjoint subnets"
    owners = topology.address_owners()
    if endpoint := topology.settings["kube_ha_address"]:
        owners = {str(endpoint): "the endpoint", **owners}
    for variable, entries in _by_variable(topology).items():
        for subnet in entries:
            if inside := [f"{text} of {owner}" for text, owner in owners.items() if ip_address(text) in subnet]:
                yield variable, f"{subnet}, which contains {inside[0]}", "a subnet without host addresses"


def _family_findings(topology: Topology) -> Findings:
    primary, by_variable = topology.primary_family, _by_variable(topology)
    for variable, entries in by_variable.items():
        if not entries:
            continue
        found, fix = comma_list(entries), f"choose another {variable}"
        if primary and entries[0].version != primary.version:
            position = ""
            if len(entries) > 1:
                position, fix = " first", f"set {variable}: {comma_list(reversed(entries))}"
            expected = f"IPv{primary.version}{position}, like {primary.variable}"
            yield PreflightFinding("subnet", INVENTORY, variable, found, expected, fix)
        elif longer := [other for other in by_variable if len(by_variable[other]) > len(entries)]:
            expected = f"a subnet of each family, like {longer[0]}"
            fix = f"add the second one after a comma, as in {found},{_SECOND_SUBNETS[variable][entries[0].version]}"
            yield PreflightFinding("subnet", INVENTORY, variable, found, expected, fix)


def _size_errors(topology: Topology) -> Iterator[tuple[str, str, str]]:
    for pods in topology.pod_subnets:
        mask_size, node_count = _node_mask_size(topology, pods), len(topology.kubeadm_nodes)
        capacity, assumed = _node_capacity(topology, pods), _kubeadm_mask_size(topology, pods)
        # kube-controller-manager has the same limit as kubeadm, but only for IPv6 (`NewCIDRSet`).
        shortest = (max(mask_size, assumed) if pods.version == 6 else assumed) - MAX_NODE_BITS
        if topology.adopted and (capacity < len(topology.adopted) or not shortest <= pods.prefixlen <= assumed):
            continue  # The cluster runs, so it has another mask size. The inventory need not repeat its flags.
        if capacity < node_count:
            yield POD_SUBNET, f"{pods}, room for {capacity} nodes", f"a /{mask_size} for each of {node_count} hosts"
        elif mask_size != assumed and not assumed - MAX_NODE_BITS <= pods.prefixlen <= assumed:
            flag = f"{MASK_FLAG}-ipv{pods.version}"
            yield POD_SUBNET, str(pods), f"/{assumed - MAX_NODE_BITS} to /{assumed}, because kubeadm reads only {flag}"
        elif pods.prefixlen < shortest:
            yield POD_SUBNET, str(pods), f"a prefix of /{shortest} or longer, because each node gets a /{mask_size}"
    for services in topology.service_subnets:
        if services.prefixlen < (shortest := services.max_prefixlen - MAX_SERVICE_HOST_BITS):
            yield SERVICE_SUBNET, str(services), f"a prefix of /{shortest} or longer"
        elif services.prefixlen > (longest := services.max_prefixlen - MIN_SERVICE_HOST_BITS):
            yield SERVICE_SUBNET, str(services), f"a prefix of /{longest} or shorter"


def node_mask_flags(topology: Topology) -> Findings:
    """Report the flags with which kube-controller-manager exits (`setNodeCIDRMaskSizes` in its app/core.go, 1.34)."""
    if not (topology.uses_kubeadm and topology.pod_subnets):
        return
    flags = _mask_flags(topology)
    allowed = [f"{MASK_FLAG}-ipv{pods.version}" for pods in topology.pod_subnets]
    if len(allowed) == 1 and allowed[0] not in flags:
        allowed = [MASK_FLAG]
    for flag in sorted(flags.keys() - set(allowed)):
        found = f"controllerManager.extraArgs has {flag}"
        expected = f"only {' and '.join(allowed)} for {comma_list(topology.pod_subnets)}"
        yield PreflightFinding("subnet", INVENTORY, CLUSTER_VARIABLE, found, expected, "rename or remove the flag")


def proxy_families(topology: Topology) -> Findings:
    """Warn about a setting of kube-proxy that lacks a family. kube-proxy runs, and treats that family as not set.

    See `NewNodePortAddresses` and `getLocalDetectors` in its source.
    """
    if not (topology.uses_kubeadm and topology.hosts and len(topology.pod_subnets) > 1):
        return
    config = topology.hosts[0].variable(PROXY_VARIABLE)
    effects = {"nodePortAddresses": "NodePorts are open on all {} addresses"}
    if field_at(config, "detectLocalMode") in (None, "", "ClusterCIDR"):
        effects["clusterCIDR"] = "kube-proxy cannot distinguish pods from external {} clients"
    for field, effect in effects.items():
        value = field_at(config, field)
        entries = value if isinstance(value, list) else str(value).split(",")
        versions = {ip_version(str(entry)) for entry in entries if "/" in str(entry)}  # `primary` covers both.
        if len(versions) == 1:
            family = "IPv6" if 4 in versions else "IPv4"
            found, expected = f"{field} has no {family} subnet, so {effect.format(family)}", "a subnet of each family"
            fix = f"add an {family} subnet to {field}"
            if field == "clusterCIDR":
                fix = "remove clusterCIDR for a new cluster; a running one cannot change it"
            yield PreflightFinding("subnet", INVENTORY, PROXY_VARIABLE, found, expected, fix, WARNING)


def _mask_flags(topology: Topology) -> dict[str, str]:
    """Return the flags of kube-controller-manager that set the size of a node's subnet."""
    flags = {}
    for host in topology.hosts[:1]:
        args = field_at(host.variable(CLUSTER_VARIABLE), "controllerManager.extraArgs")
        if isinstance(args, list):
            flags = {str(field_at(arg, "name")): str(field_at(arg, "value")) for arg in args}
    return {name: value for name, value in flags.items() if name.startswith(MASK_FLAG)}


def _node_mask_size(topology: Topology, pods: Subnet) -> int:
    """kube-controller-manager takes the flag without a family only in a cluster with one."""
    value = _mask_flags(topology).get(MASK_FLAG, "")
    if len(topology.pod_subnets) == 1 and value.isdecimal() and int(value) <= pods.max_prefixlen:
        return int(value)
    return _kubeadm_mask_size(topology, pods)


def _kubeadm_mask_size(topology: Topology, pods: Subnet) -> int:
    """kubeadm validates the pod subnet with the flag of its family alone, also in a cluster with one family."""
    value = _mask_flags(topology).get(f"{MASK_FLAG}-ipv{pods.version}", "")
    return int(value) if value.isdecimal() and int(value) <= pods.max_prefixlen else NODE_CIDR_MASK_SIZE[pods.version]


def node_declarations(topology: Topology) -> Findings:
    """Report labels, annotations and taints that the API server would reject."""
    parser = DeclarationParser(default_feature_gates())
    findings: list[PreflightFinding] = []
    for host in topology.hosts:
        parse_declaration(parser, host.name, host.settings, findings)
    yield from merge_duplicates(findings, len(topology.hosts))
