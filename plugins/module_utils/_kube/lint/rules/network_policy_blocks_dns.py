# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Pods whose egress policies allow no connection to the cluster's DNS service."""

from __future__ import annotations

from ...api.findings import FRAGILE
from ...api.objects import NAMESPACE_NAME, field_at, mappings, string_map
from ...api.selectors import selector_from_labels, selector_text, selects
from ...scheduling.cluster.terms import pod_selector
from ..framework.context import CheckContext
from ..framework.objects import Object, Workload
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.messages import first_and_more
from ..support.network_policies import POLICY, covers, has_other_policies, policies_by_workload, subject_selector
from ..support.ports import Port
from ..support.references import NETWORKING

DnsServices = dict[str, list[dict[str, str]]]  # the selectors of the cluster's DNS Services, by namespace

DNS_PORTS = tuple(Port(key, "UDP") for key in (53, 1053, 5353, 8053, "dns"))  # Some distributions use a high port.
DNS_NAMESPACES = ("kube-system", "openshift-dns")
FIX = f"allow egress to UDP and TCP port 53 in the namespace with {NAMESPACE_NAME}: kube-system"


def check(context: CheckContext) -> Diagnostics:
    blocked: dict[tuple[str, str, str, bool], list[Workload]] = {}
    policies = policies_by_workload(context, "egress")
    services = _dns_services(context) if policies else {}
    for workload, own in policies.items():
        rules = [rule for _name, spec in own for rule in mappings(spec.get("egress"))]
        if _uses_cluster_dns(workload) and (cause := _cause(context, services, workload.namespace, rules)):
            # A policy for particular pods that allows nothing is meant to isolate them.
            is_isolated = not rules and all(subject_selector(spec) for _name, spec in own)
            name = max(own, key=lambda each: bool(each[1].get("egress")))[0]
            blocked.setdefault((workload.namespace, name, cause, is_isolated), []).append(workload)
    others = has_other_policies(context)
    for (namespace, name, cause, is_isolated), workloads in blocked.items():
        policy_object = context.by_identity.get((NETWORKING, POLICY, namespace, name))
        message = f"unless another policy allows DNS, {first_and_more(workloads)} cannot resolve names: {cause}"
        if policy_object:
            yield Diagnostic(policy_object, FRAGILE, "spec.egress", message, FIX, is_isolated or others)
        else:
            message, is_known = f"{POLICY} {name} of the cluster: {message}", context.may_be_running(workloads[0])
            yield Diagnostic(workloads[0], FRAGILE, workloads[0].ref.path, message, FIX, is_isolated or is_known)


def _uses_cluster_dns(workload: Workload) -> bool:
    """Most pod networks do not apply policies to the host network."""
    return not workload.spec.get("hostNetwork") and workload.spec.get("dnsPolicy") not in ("Default", "None")


def _cause(context: CheckContext, services: DnsServices, namespace: str, rules: list[Object]) -> str:
    """Return why no rule allows DNS, or nothing if one may."""
    cause = "no egress rule allows UDP port 53"
    for rule in rules:
        ports, peers = mappings(rule.get("ports")), mappings(rule.get("to"))
        if ports and not any(covers(entry, port) for entry in ports for port in DNS_PORTS):
            continue
        problems = [_peer_problem(context, services, namespace, peer) for peer in peers]
        if not problems or not all(problems):
            return ""
        if ports:
            cause = f"the rule for port 53 {problems[0]}"
        elif "rule for" not in cause:
            cause = "no egress rule allows the DNS pods"
    return cause


def _peer_problem(context: CheckContext, services: DnsServices, namespace: str, peer: Object) -> str:
    if peer.get("ipBlock") is not None:  # It may contain a node-local cache, or the addresses of the pods.
        return ""
    namespaces = list(services) or list(DNS_NAMESPACES)
    if peer.get("namespaceSelector") is None:
        if namespace not in namespaces:
            return f"has no namespaceSelector, so it covers only namespace {namespace}"
        namespaces = [namespace]
    else:
        selector = pod_selector(peer["namespaceSelector"])
        matching = (
            each
            for each in namespaces
            if selects(context.known_requirements(each, selector), context.namespace_labels(each))
        )
        if not (selected := list(matching)):
            return f"selects namespaces with {selector_text(selector)}, which {namespaces[0]} does not have"
        namespaces = selected
    wanted = pod_selector(peer.get("podSelector") or {})
    pods = [
        pod
        for each in namespaces
        for labels in services.get(each, ())
        for pod in context.existing_pods.select(each, selector_from_labels(labels))
    ]
    if pods and not any(selects(wanted, pod.labels) for pod in pods):
        return f"selects pods with {selector_text(wanted)}, which the DNS pods do not have"
    return ""


def _dns_services(context: CheckContext) -> DnsServices:
    found: DnsServices = {}
    for (namespace, _name), service in context.existing("Service").items():
        if any(port.get("port") == DNS_PORTS[0].key for port in mappings(field_at(service, "spec.ports"))):
            found.setdefault(namespace, []).append(string_map(field_at(service, "spec.selector")))
    return found


RULE = Rule("network-policy-blocks-dns", scope=RELEASE, check=check)
