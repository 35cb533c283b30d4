# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks of the control plane, the nodes and the pods of kube-system."""

from __future__ import annotations

from collections.abc import Iterator

from .....module_utils._kubeadm.paths import MANIFESTS
from ...inventory.findings import abbreviate
from ..context import StatusContext, group_by_error

COMPONENTS = ("kube-apiserver", "kube-controller-manager", "kube-scheduler")
NETWORK_HINT = " (kube_network is none: install a pod network, for example with kube_addons)"


def control_plane(context: StatusContext) -> Iterator[str]:
    """Report a component that is missing, is unhealthy or has no leader."""
    for host in context.inspected_hosts(context.topology["control_plane"]):
        errors = {component.name: component.error for component in host.health.components}
        missing = [name for name in COMPONENTS if name not in errors]
        if missing and host.name in context.kubeadm_nodes:
            yield f"{host.name} has no manifest in {MANIFESTS} for {', '.join(missing)}"
        yield from (f"{name} on {host.name} is unhealthy: {error}" for name, error in errors.items() if error)
    for name in context.cluster.leaderless:
        yield f"no {name} is the leader; see the logs of its pods"


def new_pods(context: StatusContext) -> Iterator[str]:
    """Report what keeps any new pod from running, and extension APIs that are down."""
    cluster = context.cluster
    views = (host.health.cluster for host in context.hosts)
    for error in [view.admission_error for view in views if view and view.admission_error][:1]:
        yield f"the API cannot create pods: {error}"
    for name in cluster.unavailable_apis:
        yield f"the APIService {name} is unavailable, which blocks the deletion of namespaces; repair or delete it"


def sandboxes(context: StatusContext) -> Iterator[str]:
    """Report the nodes on which a pod waits for its sandbox."""
    for node, error in context.cluster.sandbox_errors:
        yield f"the node {node} cannot start a pod: {error}"


def schedulable(context: StatusContext) -> Iterator[str]:
    """Warn if only pods with a toleration can run."""
    known = context.cluster.nodes
    if known and all(any(taint.endswith((":NoSchedule", ":NoExecute")) for taint in node.taints) for node in known):
        yield "every node has a taint, so new pods without a toleration stay Pending"


def api_access(context: StatusContext) -> Iterator[str]:
    """Report the control plane nodes on which kubectl fails."""
    views = ((host.health.cluster, host.name) for host in context.hosts)
    for error, names in group_by_error((view.error, name) for view, name in views if view and view.error):
        yield f"cannot list the nodes on {names}: {error}"


def nodes(context: StatusContext) -> Iterator[str]:
    """Report a node that is not ready, cordoned, missing, or waiting for its certificate."""
    topology = context.topology
    for node in context.cluster.nodes:
        if node.not_ready_reason:
            hint = NETWORK_HINT if topology["network"] == "none" and "network" in node.not_ready_reason else ""
            yield f"the node {node.name} is not ready: {node.not_ready_reason}{hint}"
        if node.cordoned and node.cordoned_for_move:
            yield f"quorum.kube.rebalance has cordoned the node {node.name}; if that run has ended, run it again"
        elif node.cordoned:
            yield f"the node {node.name} is cordoned; after maintenance, run kubectl uncordon {node.name}"
    if names := context.cluster.unapproved_kubelets:
        yield f"no serving certificate is approved for the kubelet of {abbreviate(names)}; run quorum.kube.certificates"
    if any(host.health.cluster and not host.health.cluster.error for host in context.hosts):
        joined = {node.name for node in context.cluster.nodes}
        for host in topology["hosts"]:
            if host["name"] in (*topology["control_plane"], *topology["nodes"]) and host["node_name"] not in joined:
                yield f"{host['name']} has not joined the cluster"


def pressure(context: StatusContext) -> Iterator[str]:
    """Report the nodes that lack memory, disk space, process IDs or a network."""
    for node in context.cluster.nodes:
        if node.conditions:
            yield f"the node {node.name} reports {', '.join(node.conditions)}"


def system_pods(context: StatusContext) -> Iterator[str]:
    """Report the pods of kube-system that are not ready, unless their node already explains that."""
    down = {node.name for node in context.cluster.nodes if node.not_ready_reason}
    for pod in context.cluster.pods:
        if pod.not_ready_reason and not pod.starting and pod.node not in down:
            place = f" on {pod.node}" if pod.node else ""
            yield f"the pod kube-system/{pod.name}{place} is not ready: {pod.not_ready_reason}"


def pod_network(context: StatusContext) -> Iterator[str]:
    """Report nodes without kube-proxy, which only other pod networks replace."""
    if context.topology["network"] == "none" or not context.kubeadm_nodes:
        return
    cluster = context.cluster
    served = {pod.node for pod in cluster.pods if pod.app == "kube-proxy"}
    if names := [node.name for node in cluster.nodes if not node.not_ready_reason and node.name not in served]:
        yield f"no kube-proxy pod runs on {abbreviate(names)}; check the DaemonSet kube-system/kube-proxy"


def network_policies(context: StatusContext) -> Iterator[str]:
    """Report NetworkPolicies without effect."""
    if context.topology["network"] == "none" or not context.kubeadm_nodes:
        return
    cluster = context.cluster
    accepted = context.topology["network_policy"] or "network-policy" in context.topology["preflight_ignore"]
    if cluster.network_policies and not accepted:
        policies = abbreviate(cluster.network_policies)
        cause = "kube_network_policy is false"
        yield f"the pod network does not enforce the NetworkPolicy {policies}, because {cause}"
