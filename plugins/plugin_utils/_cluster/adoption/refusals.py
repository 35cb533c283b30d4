# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Why a cluster cannot be adopted. Each rule names what a later playbook would break or could not do."""

from __future__ import annotations

import os
from collections import Counter
from collections.abc import Iterator
from typing import NamedTuple

from ....module_utils._adoption.discovery.facts import ApiNode, ClusterFacts, HostFacts, tool_of
from ....module_utils._base.minimums import is_older
from ....module_utils._base.urls import url
from ....module_utils._kubeadm.paths import CA_CERT, KUBELET_CONF, KUBELET_CONFIG, PKI
from ....module_utils._kubeadm.static_pods import COMPONENTS
from ....module_utils._kubeadm.versions import OLDEST, has_minor_of, parse_version
from ....module_utils._net.families import canonical_address, comma_list, ip_version
from ..inventory.findings import abbreviate
from ..inventory.topology import API_PORT
from .discovery import Discovery, Member, address_error
from .inventory import SOCKET, source_of

OLDEST_CONTAINERD = "1.6"
TOOL, VERSION, NODES, CONTROL_PLANE, ETCD = "installer", "Kubernetes", "nodes", "control plane", "etcd"
CERTIFICATES, ENDPOINT, SUBNETS, RUNTIME, KUBELET = "certificates", "API endpoint", "subnets", "runtime", "kubelet"
_RUNTIMES = {"cri-o": "CRI-O", "docker": "Docker with cri-dockerd"}


class Refusal(NamedTuple):
    """`host` is empty if it concerns the cluster. `is_final` is true if no small repair makes it adoptable."""

    part: str
    host: str
    found: str
    fix: str
    is_final: bool = False


Refusals = Iterator[Refusal]


def refusals(found: Discovery, adopts: bool = False) -> list[Refusal]:
    """Return all reasons. With `adopts`, the inventory must have each node, and adopted nodes are no reason."""
    if found.cluster is None:
        return list(_without_api(found, adopts))
    members = found.members()
    known = [(member.target.name, member.facts) for member in members]
    # All else would only describe how that tool differs.
    if reasons := [reason for name, facts in known for reason in _owner(name, facts, adopts)]:
        return reasons
    reasons = [*_cluster(found.cluster), *_nodes(found, adopts), *_api_names(found, members)]
    for member in members:
        name = member.target.name
        reasons += [*_certificates(name, member.facts), *_kubelet(name, member.facts), *_addresses(found, member)]
        reasons += _member(member, found.addresses(member))
        if found.cluster.version:
            reasons += [
                *_versions(member, found.cluster),
                *_settings(member, found.cluster, url("https", *found.endpoint)),
            ]
    sources = {source_of(facts): name for name, facts in known if source_of(facts)}
    if len(sources) > 1:
        text = f"from packages on {sources['packages']}, and from binaries on {sources['urls']}"
        reasons.append(Refusal(KUBELET, "", text, "install it in the same way on all nodes"))
    return reasons


def _without_api(found: Discovery, adopts: bool) -> Refusals:
    name, facts = found.source.name, found.source.facts
    if facts is None:
        for target in found.targets:
            fix = "check the address, the SSH user and key, and sudo; add -K if sudo needs a password"
            yield Refusal(NODES, target.name, target.error, fix)
    elif reasons := [*_owner(name, facts, adopts), *_certificates(name, facts)]:
        yield from reasons
    elif not facts.has_kubeadm_files:
        fix = "name a control plane node of a kubeadm cluster; quorum.kube.site creates a new cluster"
        yield Refusal(TOOL, name, "no files of kubeadm", fix, is_final=bool(facts.kubelet_path))
    elif not facts.api_address:
        yield Refusal(NODES, name, "no static pod kube-apiserver", "name a control plane node")
    else:
        yield Refusal(CONTROL_PLANE, name, f"cannot read the API: {found.error}", "repair the cluster first")


def _owner(name: str, facts: HostFacts, adopts: bool) -> Refusals:
    if facts.record_action and not adopts:
        fix = "use the inventory that you have; if quorum.kube.adopt was interrupted, repeat it"
        yield Refusal(TOOL, name, "quorum.kube already manages the node", fix)
    elif tool := tool_of(facts.tool_path):
        fix = f"keep using {tool}, which has its own files and services on the nodes"
        yield Refusal(TOOL, name, f"{tool}, which has created {facts.tool_path}", fix, is_final=True)


def _certificates(name: str, facts: HostFacts) -> Refusals:
    if invalid := facts.invalid_certificates:
        if ca := [text for text in invalid if text.startswith(CA_CERT)]:
            yield Refusal(CERTIFICATES, name, ca[0], "replace the CA; see docs/certificates.md")
        else:
            more = f", and {len(invalid) - 1} more" if len(invalid) > 1 else ""
            fix = "run quorum.kube.certificates first; see docs/certificates.md"
            yield Refusal(CERTIFICATES, name, invalid[0] + more, fix)
    if facts.missing_keys:
        fix = "copy it from another control plane node; renewals, backups and joins need it"
        yield Refusal(CERTIFICATES, name, f"no {', '.join(facts.missing_keys)}", fix)


def _cluster(cluster: ClusterFacts) -> Refusals:
    if not cluster.version:
        fix = "upload it with kubeadm init phase upload-config kubeadm; upgrades and joins read it"
        yield Refusal(CONTROL_PLANE, "", "no ClusterConfiguration in the ConfigMap kubeadm-config", fix)
        return
    version = parse_version(cluster.version)
    if version and version[:2] < OLDEST:
        yield Refusal(VERSION, "", str(version), "upgrade to {}.{} with kubeadm first".format(*OLDEST))
    if cluster.has_external_etcd:
        yield Refusal(ETCD, "", "external", "only a stacked etcd can be adopted", is_final=True)
    pods, services = (list(map(ip_version, text.split(","))) for text in (cluster.pod_subnet, cluster.service_subnet))
    if cluster.pod_subnet and pods != services:
        found = f"pods {cluster.pod_subnet}, but Services {cluster.service_subnet}"
        yield Refusal(SUBNETS, "", found, "the roles need the same families in the same order", is_final=True)
    if cluster.certificates_dir.rstrip("/") not in ("", PKI):
        yield Refusal(CERTIFICATES, "", f"in {cluster.certificates_dir}", f"the roles use {PKI}", is_final=True)


def _nodes(found: Discovery, adopts: bool) -> Refusals:
    """Yield the Nodes without exactly one host, and those that are unhealthy."""
    claims = found.claims()
    if not any(node.is_control_plane for node in found.nodes):
        fix = "run kubeadm init phase mark-control-plane on each control plane node"
        yield Refusal(NODES, "", "no Node has the label node-role.kubernetes.io/control-plane", fix)
    for node in found.nodes:
        if not node.is_ready:
            yield Refusal(NODES, node.name, "the Node is not ready", "repair it, or delete a Node that is gone")
        yield from _runtime(node)
        if len(claims[node.name]) > 1:
            hosts = " and ".join(claim.target.name for claim in claims[node.name])
            yield Refusal(NODES, node.name, f"{hosts} claim to be this Node", "list each host once")
        elif error := address_error(node.address):
            yield Refusal(
                NODES, node.name, f"its InternalIP {node.address!r} is {error}", "set the kubelet's --node-ip"
            )
        elif not claims[node.name]:
            yield _without_host(found, node, adopts)
    for name, count in Counter(member.name for member in found.members()).items():
        if count > 1:
            yield Refusal(NODES, name, f"{count} nodes have this name", "give each host its own name in an inventory")


def _without_host(found: Discovery, node: ApiNode, adopts: bool) -> Refusal:
    target = found.expected_at(node)
    if target is None:
        return Refusal(NODES, node.name, f"the inventory lacks this Node, at {node.address}", "add its host")
    if target.facts:
        text = f"the host at {target.ssh_address} is not this Node"
        return Refusal(NODES, node.name, text, "correct its ansible_host in an inventory, or the kubelet's --node-ip")
    other_route = "use a bastion, or list all hosts in an inventory; see docs/guides/existing-cluster.md"
    fix = "make it reachable" if adopts else other_route
    return Refusal(NODES, node.name, f"cannot read {target.ssh_address}: {target.error}", fix)


def _api_names(found: Discovery, members: list[Member]) -> Refusals:
    """Yield the worker nodes that could pose as the API.

    A worker chooses the addresses of its Node. Once they are in the inventory, it can get a certificate for them.
    """
    names = [name for member in members if member.node.is_control_plane for name in member.facts.api_names]
    reserved = {canonical_address(name.lower()) for name in names}
    for member in members:
        own = map(canonical_address, [member.node.name, *found.addresses(member)])
        if not member.node.is_control_plane and (shared := sorted(reserved.intersection(own))):
            text = f"a worker node with {', '.join(shared)}, which the API server's certificate names"
            fix = "it could pose as the API; correct the node or the certificate; see docs/guides/existing-cluster.md"
            yield Refusal(NODES, member.target.name, text, fix)


def _runtime(node: ApiNode) -> Refusals:
    name, _separator, version = node.runtime.partition("://")
    if name != "containerd":
        found = f"{_RUNTIMES.get(name, name)} {version}"
        yield Refusal(RUNTIME, node.name, found, "only nodes with containerd can be adopted", is_final=True)
    elif is_older(version, OLDEST_CONTAINERD):
        yield Refusal(RUNTIME, node.name, f"containerd {version}", f"update it to {OLDEST_CONTAINERD} or later")


def _kubelet(name: str, facts: HostFacts) -> Refusals:
    if not facts.kubelet_path:
        yield Refusal(KUBELET, name, "it does not run", "start it")
        return
    if (facts.kubelet_config, facts.kubelet_kubeconfig) != (KUBELET_CONFIG, KUBELET_CONF):
        found = f"it runs with --config={facts.kubelet_config} and --kubeconfig={facts.kubelet_kubeconfig}"
        yield Refusal(KUBELET, name, found, f"let it read {KUBELET_CONFIG} and {KUBELET_CONF}, which kubeadm updates")
    if not source_of(facts):
        fix = "an upgrade replaces only the package kubelet, or /usr/local/bin/kubelet"
        yield Refusal(KUBELET, name, f"{facts.kubelet_path}, not from the package kubelet", fix)
    directory = os.path.dirname(facts.kubelet_path)
    if not facts.kubeadm_path or not facts.kubectl_path:
        missing = "kubectl" if facts.kubeadm_path else "kubeadm"
        yield Refusal(KUBELET, name, f"{missing} is missing", f"install it in {directory}; the modules run it")
    elif os.path.dirname(facts.kubeadm_path) != directory:
        fix = f"keep only the one in {directory}, which an upgrade replaces"
        yield Refusal(KUBELET, name, f"{facts.kubeadm_path} is not beside {facts.kubelet_path}", fix)
    if facts.cri_socket and not SOCKET.fullmatch(facts.cri_socket):
        yield Refusal(RUNTIME, name, f"the socket {facts.cri_socket}", "give the kubelet a socket like unix:///PATH")


def _addresses(found: Discovery, member: Member) -> Refusals:
    """Yield the addresses that a host lacks, and with dual stack, those that are unclear or in the wrong order."""
    name, node, facts = member.target.name, member.node, member.facts
    if address_error(node.address):
        return
    addresses, others = found.addresses(member), found.other_addresses(member)
    for address in addresses:
        if address not in facts.addresses:
            yield Refusal(NODES, name, f"no interface has its InternalIP {address}", "set the kubelet's --node-ip")
    if len(found.versions) < 2:
        return
    if not others:
        text = f"dual stack, but it has no address of the other family beside {node.address}"
        yield Refusal(NODES, name, text, "add one to the host")
    elif len(others) > 1:
        text = f"dual stack, and it has several addresses beside {node.address}: {abbreviate(others)}"
        yield Refusal(NODES, name, text, "name one of each family in the kubelet's --node-ip")
    elif facts.node_ip and ip_version(facts.node_ip) != found.versions[0]:
        text = f"--node-ip begins with {facts.node_ip}, but the primary family is IPv{found.versions[0]}"
        yield Refusal(NODES, name, text, f"set the kubelet's --node-ip={comma_list(addresses)}")


def _member(member: Member, addresses: list[str]) -> Refusals:
    """Yield where a host contradicts its Node, and the faults of a control plane node."""
    name, node, facts = member.target.name, member.node, member.facts
    if node.is_control_plane != bool(facts.api_address):
        label = "the label node-role.kubernetes.io/control-plane"
        found = f"{label}, but no kube-apiserver" if node.is_control_plane else f"kube-apiserver, but not {label}"
        yield Refusal(NODES, name, found, "correct the label of its Node")
    elif node.is_control_plane:
        if facts.api_address != addresses[0]:
            found = f"kube-apiserver advertises {facts.api_address}, but the Node has {addresses[0]}"
            node_ip = comma_list([facts.api_address, *addresses[1:]])
            yield Refusal(NODES, name, found, f"set the kubelet's --node-ip={node_ip}")
        if facts.api_port != API_PORT:
            found = f"kube-apiserver listens on port {facts.api_port}"
            yield Refusal(CONTROL_PLANE, name, found, f"the playbooks expect {API_PORT}", is_final=True)
        if not facts.api_names:
            yield Refusal(CERTIFICATES, name, f"cannot read the names in {PKI}/apiserver.crt", "restore that file")
        for error in facts.unhealthy:
            yield Refusal(CONTROL_PLANE, name, error, "repair the cluster first")


def _versions(member: Member, cluster: ClusterFacts) -> Refusals:
    """Yield the binaries of another minor version, and the static pods of any other version.

    A node that has joined later often has other packages. But only an upgrade changes the static pods, and the next
    change of a setting would write them again with the version in kubeadm-config.
    """
    facts, wanted = member.facts, parse_version(cluster.version)
    binaries = {
        "the Node": member.node.kubelet_version,
        "kubelet": facts.kubelet_version,
        "kubeadm": facts.kubeadm_version,
    }
    others = [f"{name} {text}" for name, text in binaries.items() if text and not has_minor_of(text, wanted)]
    others += [
        f"{name} {tag}" for name, tag in zip(COMPONENTS, facts.image_tags) if tag and parse_version(tag) != wanted
    ]
    if others:
        found = f"{', '.join(others)}, but kubeadm-config has {cluster.version}"
        yield Refusal(VERSION, member.target.name, found, "complete the upgrade with kubeadm")


def _settings(member: Member, cluster: ClusterFacts, server: str) -> Refusals:
    """Yield where a node differs from kubeadm-config. The next `site` or upgrade would move it there."""
    name, facts = member.target.name, member.facts
    if others := [other for other in facts.servers if other != server]:
        fix = "use one endpoint in kubeadm-config and in /etc/kubernetes/*.conf"
        yield Refusal(ENDPOINT, name, f"it uses {', '.join(others)}, but the cluster has {server}", fix)
    if not (member.node.is_control_plane and facts.api_address):
        return
    if not facts.has_stacked_etcd and not cluster.has_external_etcd:
        yield Refusal(ETCD, name, "no static pod etcd", "each control plane node must run a member")
    for running, stored in ((facts.pod_subnet, cluster.pod_subnet), (facts.service_subnet, cluster.service_subnet)):
        if running != stored:
            found = f"its static pods have {running or 'none'}, but kubeadm-config has {stored or 'none'}"
            yield Refusal(SUBNETS, name, found, "correct kubeadm-config, from which an upgrade writes them")
