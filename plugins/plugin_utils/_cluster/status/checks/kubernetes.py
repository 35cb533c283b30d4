# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks of the control plane, the nodes and the pods of kube-system."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from .....module_utils._base.unmanaged import KUBELET
from .....module_utils._kubeadm.paths import ADMIN_CONF, KUBELET_FLAGS, MANIFESTS
from .....module_utils._kubeadm.static_pods import API_SERVER, Component
from .....module_utils._kubelet.kubelet_flags import UNINITIALIZED_TAINT
from .....module_utils._net.families import family_of
from .....module_utils._nodes.membership import CONTROL_PLANE_ROLE
from .....module_utils._status.health import Pod
from ...inventory.findings import abbreviate
from ..causes import KUBECTL, NETWORK_PODS, NODE, POD, Fault, Part, on_hosts
from ..context import StatusContext, hosts_by_error

COMPONENTS = ("kube-apiserver", "kube-controller-manager", "kube-scheduler")
NETWORK_HINT = " (kube_network is none: install a pod network, for example with kube_addons)"
# Never advise deleting it: a conversion webhook belongs to a CRD, which takes all its objects with it.
CHECK_WEBHOOK = "look for the webhook's pods and Service with kubectl get pods,services -A"


def control_plane(context: StatusContext) -> Iterator[Fault]:
    """Report a component that is missing, is unhealthy or has no leader."""
    for host in context.inspected_hosts(context.topology["control_plane"]):
        present = {component.name for component in host.health.components}
        missing = [name for name in COMPONENTS if name not in present]
        if missing and host.name in context.kubeadm_nodes:
            found = f"{host.name} has no manifest in {MANIFESTS} for {', '.join(missing)}"
            down = tuple(Part(name, host.name) for name in missing)
            is_lost = not host.health.control_plane_stopped
            yield Fault(found, "run quorum.kube.site", down, is_cause=is_lost, hosts=[host.name], subjects=missing)
        for component in host.health.components:
            if component.error:
                yield _component_fault(context, host.name, component)
    # The age of a lease is the difference between the clocks of two control plane nodes.
    if context.skewed_clocks.keys().isdisjoint(context.topology["control_plane"]):
        for name in context.cluster.leaderless:
            fix = f"see kubectl -n kube-system logs -l component={name}"
            yield Fault(f"no {name} is the leader", fix, (Part(name),), subjects=[name])


def _component_fault(context: StatusContext, host: str, component: Component) -> Fault:
    name = component.name
    log = context.static_pod_log(name, host) if component.is_closed else ""
    fix = f"see /var/log/pods/kube-system_{name}-* there"
    if log:
        fix = "correct the cause, and run systemctl restart kubelet there"
    elif component.is_closed:
        fix += ", or journalctl --unit=kubelet if it has not started"
    found = f"{name} on {host} is unhealthy: {component.error}"
    return Fault(found, fix, (Part(name, host),), log, hosts=[host], subjects=[name])


def _admission(context: StatusContext) -> Iterator[Fault]:
    for host in context.hosts:
        if host.health.cluster and (error := host.health.cluster.admission_error):
            found = f"the API cannot create pods: {error}"
            if "failed calling webhook" in error:
                yield Fault(found, CHECK_WEBHOOK, subjects=["admission"])
            else:
                fix = f"see /var/log/pods/kube-system_{API_SERVER}-* on {host.name}"
                yield Fault(found, fix, (Part(API_SERVER, host.name),), is_symptom=True, subjects=["admission"])
            return


def new_pods(context: StatusContext) -> Iterator[Fault]:
    """Report what keeps any new pod from running, and extension APIs that are down."""
    cluster = context.cluster
    yield from _admission(context)
    lacks_account = any(name.startswith("ServiceAccount ") for name in cluster.missing_objects)
    for program, reason in cluster.denied_pods:
        if not (lacks_account and "error looking up service account" in reason):  # That has its own line.
            fix = "correct or delete the policy, webhook or quota in this message"
            found = f"the API denies new pods of {program}, so a lost one is not replaced: {reason}"
            yield Fault(found, fix, subjects=[program])
    for name, reason in cluster.unavailable_apis:
        found = f"the APIService {name} ({reason}) is unavailable, which blocks the deletion of namespaces"
        yield Fault(found, f"see kubectl describe apiservice {name}", subjects=[name])


def webhooks(context: StatusContext) -> Iterator[Fault]:
    """Report the webhooks that do not respond, and so make the API reject the requests that they match."""
    for failure in context.cluster.failed_webhooks:
        yield Fault(f"the API rejects requests because of the {failure}", CHECK_WEBHOOK)


def sandboxes(context: StatusContext) -> Iterator[Fault]:
    """Report the nodes on which a pod waits for its sandbox."""
    for node, error in context.cluster.sandbox_errors:
        name = context.host_name(node)
        fix = "see journalctl --unit=containerd there"
        yield Fault(f"the node {node} cannot start a pod: {error}", fix, (Part(POD, name),), hosts=[name])


def streams(context: StatusContext) -> Iterator[Fault]:
    """Report the nodes on which kubectl exec, attach and port-forward fail."""
    fix = "see journalctl --unit=kubelet --unit=containerd there"
    for node, error in context.cluster.stream_errors:
        if (name := context.host_name(node)) in context.kubeadm_nodes:
            found = f"kubectl exec and port-forward fail on the node {node}: {error}"
            down = (Part("kubelet", name),)
            yield Fault(found, fix, down, is_symptom=True, hosts=[name])


def schedulable(context: StatusContext) -> Iterator[Fault]:
    """Warn if only pods with a toleration can run. A node that is down or cordoned is a problem of its own."""

    def is_lasting(taint: str) -> bool:
        return taint.endswith((":NoSchedule", ":NoExecute")) and not taint.startswith("node.kubernetes.io/")

    known = context.cluster.nodes
    if known and all(any(map(is_lasting, node.taints)) for node in known):
        fix = ""
        if any(taint.startswith(f"{CONTROL_PLANE_ROLE}:") for node in known for taint in node.taints):
            fix = "add a worker node, or add the control plane nodes to kube_node and run quorum.kube.site"
        yield Fault("every node has a taint, so new pods without a toleration stay Pending", fix)


def api_access(context: StatusContext) -> Iterator[Fault]:
    """Report the control plane nodes on which kubectl fails."""
    views = ((host.health.cluster, host.name) for host in context.hosts)
    for error, names in hosts_by_error((view.error, name) for view, name in views if view and view.error).items():
        fix = f"see kubectl --kubeconfig={ADMIN_CONF} get nodes -v=6 there"
        yield Fault(f"cannot list the nodes on {', '.join(names)}: {error}", fix, on_hosts(KUBECTL, names), hosts=names)


def nodes(context: StatusContext) -> Iterator[Fault]:
    """Report a node that is not ready, cordoned, missing, or waiting for its cloud controller or its certificate."""
    topology = context.topology
    # One node that is ready shows that a pod network is installed.
    lacks_network = topology["network"] == "none" and all(node.not_ready_reason for node in context.cluster.nodes)
    logs = {host.name: host.health.kubelet_log for host in context.hosts}
    for node in context.cluster.nodes:
        name = context.host_name(node.name)
        if node.not_ready_reason:
            hint = NETWORK_HINT if lacks_network and "network" in node.not_ready_reason else ""
            found = f"the node {node.name} is not ready: {node.not_ready_reason}{hint}"
            fix = "" if hint else "see journalctl --unit=kubelet there"
            yield Fault(found, fix, (Part(NODE, name),), logs.get(name, ""), hosts=[name], subjects=[NODE])
        if any(taint.startswith(UNINITIALIZED_TAINT) for taint in node.taints):
            fix = "install a cloud controller with kube_addons, or read its log"
            found = f"the node {node.name} still has the taint {UNINITIALIZED_TAINT}"
            yield Fault(found, fix, hosts=[name], subjects=[UNINITIALIZED_TAINT])
        if node.cordoned and node.cordoned_for_move:
            found = f"quorum.kube.rebalance has cordoned the node {node.name}"
            yield Fault(found, "if that run has ended, run it again", hosts=[name], subjects=["cordon"])
        elif node.cordoned:
            found = f"the node {node.name} is cordoned"
            fix = f"after maintenance, run kubectl uncordon {node.name}"
            yield Fault(found, fix, hosts=[name], subjects=["cordon"])
    if names := context.cluster.unapproved_kubelets:
        found = f"no serving certificate is approved for the kubelet of {abbreviate(names)}"
        yield Fault(found, "run quorum.kube.certificates", hosts=context.host_names(names), subjects=["certificate"])
    if any(host.health.cluster and not host.health.cluster.error for host in context.hosts):
        joined = {node.name for node in context.cluster.nodes}
        for host in topology["hosts"]:
            if host["name"] in (*topology["control_plane"], *topology["nodes"]) and host["node_name"] not in joined:
                yield _missing_node(host["name"], logs.get(host["name"], ""))


def _missing_node(name: str, log: str) -> Fault:
    found, fix = f"{name} has not joined the cluster", "run quorum.kube.site"
    if log:
        found = f"the kubelet on {name} runs, but the cluster has no Node for it"
        fix = "if the Node was deleted, run quorum.kube.site; else see journalctl --unit=kubelet there"
    return Fault(found, fix, (Part(NODE, name),), log, hosts=[name], subjects=[NODE])


def ip_families(context: StatusContext) -> Iterator[Fault]:
    """Report the nodes of a dual-stack cluster that have only one family. They are ready, and so are their pods."""
    families = [family_of(subnet) for subnet in context.topology["pod_subnet"].split(",")]
    if len(families) < 2 or not context.kubeadm_nodes:
        return

    def missing(entries: Sequence[str]) -> str:
        """Without any entry, a controller has yet to set them, or the pod network needs none."""
        return next((family for family in families if entries and family not in map(family_of, entries)), "")

    for host in context.inspected_hosts(context.kubeadm_nodes):
        for address in host.health.lost_addresses:
            fix = "add it to the host again, or see docs/pod_network.md#change-the-second-address"
            found = f"{host.name} has lost the address {address} of its Node"
            yield Fault(found, fix, hosts=[host.name], subjects=[address])
    dns_pods = {pod.node: pod for pod in context.cluster.pods if pod.app == "kube-dns" and not pod.not_ready_reason}
    for node in context.cluster.nodes:
        name = context.host_name(node.name)
        # Plain kubeadm sets no --node-ip, and pods and ClusterIPs have both families without it.
        is_managed = KUBELET not in context.unmanaged(name)
        if is_managed and (family := missing(node.internal_addresses)):
            fix = f"put both addresses into --node-ip in {KUBELET_FLAGS}, and restart the kubelet"
            found = f"the node {node.name} has no InternalIP of {family}"
            yield Fault(found, fix, hosts=[name], subjects=["InternalIP"])
        if family := missing(node.pod_subnets):
            fix = "podCIDRs cannot change, so remove the node and add it again"
            yield Fault(f"the node {node.name} has no pod subnet of {family}", fix, hosts=[name], subjects=["podCIDRs"])
        elif node.name in dns_pods and (family := missing(dns_pods[node.name].addresses)):
            fix = "set up both families in the pod network, and delete the pods that have only one"
            yield Fault(f"CoreDNS on {node.name} has no {family} address", fix, hosts=[name], subjects=["CoreDNS"])


def pressure(context: StatusContext) -> Iterator[Fault]:
    """Report the nodes that lack memory, disk space, process IDs or a network."""
    for node in context.cluster.nodes:
        if node.conditions:
            found = f"the node {node.name} reports {', '.join(node.conditions)}"
            fix = "see docs/guides/troubleshooting.md"
            yield Fault(found, fix, hosts=[context.host_name(node.name)], subjects=node.conditions)


def system_pods(context: StatusContext) -> Iterator[Fault]:
    """Report the pods of kube-system that are not ready, unless their node already explains that."""
    down = {node.name for node in context.cluster.nodes if node.not_ready_reason}
    for pod in context.cluster.pods:
        if pod.not_ready_reason and not pod.starting and pod.node not in down:
            hosts = [context.host_name(pod.node)] if pod.node else []
            yield _pod_fault(context, pod)._replace(hosts=hosts, subjects=[pod.name])


def _pod_fault(context: StatusContext, pod: Pod) -> Fault:
    name = context.host_name(pod.node)
    place = f"the pod kube-system/{pod.name}" + (f" on {pod.node}" if pod.node else "")
    programs = [program for program in ("etcd", *COMPONENTS) if context.is_static_pod(pod.name, program, name)]
    down = (Part(programs[0] if programs else pod.app if pod.app in NETWORK_PODS else pod.name, name),)
    describe = f"see kubectl -n kube-system describe pod {pod.name}"
    if not pod.crashing:
        return Fault(f"{place} is not ready: {pod.not_ready_reason}", describe, down)
    log = next((host.pod_log(pod.name) for host in context.hosts if host.name == name), "")
    if "OOMKilled" in pod.not_ready_reason:
        return Fault(f"{place} keeps crashing", "it was OOMKilled; if its node has free memory, raise its limit", down)
    if not log:
        return Fault(f"{place} keeps crashing", f"see kubectl -n kube-system logs --previous {pod.name}", down)
    restart = "run systemctl restart kubelet there" if programs else "delete the pod"
    return Fault(f"{place} keeps crashing", f"correct the cause, and {restart}", down, log)


def pod_network(context: StatusContext) -> Iterator[Fault]:
    """Report nodes without kube-proxy, which only other pod networks replace."""
    if context.topology["network"] == "none" or not context.kubeadm_nodes:
        return
    cluster = context.cluster
    served = {pod.node for pod in cluster.pods if pod.app == "kube-proxy"}
    if names := [node.name for node in cluster.nodes if not node.not_ready_reason and node.name not in served]:
        found = f"no kube-proxy pod runs on {abbreviate(names)}"
        fix, hosts = "see kubectl -n kube-system describe daemonset kube-proxy", context.host_names(names)
        yield Fault(found, fix, on_hosts("kube-proxy", hosts), is_cause=True, hosts=hosts)


def network_policies(context: StatusContext) -> Iterator[Fault]:
    """Report NetworkPolicies without effect."""
    if context.topology["network"] == "none" or not context.kubeadm_nodes:
        return
    cluster = context.cluster
    accepted = context.topology["network_policy"] or "network-policy" in context.topology["preflight_ignore"]
    if cluster.network_policies and not accepted:
        policies = abbreviate(cluster.network_policies)
        found = f"the pod network does not enforce the NetworkPolicy {policies}, because kube_network_policy is false"
        yield Fault(found, "set it to true, and run quorum.kube.site")
