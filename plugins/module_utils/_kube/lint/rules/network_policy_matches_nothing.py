# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A selector, a port or a list of rules in a NetworkPolicy that has no effect."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from functools import cache, partial
from typing import Optional

from ...api.findings import DEAD
from ...api.objects import NAMESPACE_NAME, fields_at, int_or_default, mapping, text
from ...api.selectors import Selector, selector_text, selects
from ...scheduling.cluster.terms import pod_selector
from ..framework.context import CheckContext
from ..framework.objects import InputObject, Object, Workload, indexed
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.messages import first_and_more
from ..support.network_policies import POLICY, covers, restricts, subject_selector
from ..support.partners import FITS, UNFIT, UNKNOWN
from ..support.ports import Port, declared_ports, port_aliases, target_port
from ..support.references import NETWORKING
from ..support.selectors import covered_namespaces, selected_workloads, service_selectors
from ..support.unmatched import Search, unmatched

FIX = "select labels of the pod template"


def check(context: CheckContext) -> Diagnostics:
    policies = context.of_kind(POLICY, NETWORKING)
    if not policies:
        return
    used = selected_workloads(context, ((each.namespace, subject_selector(each.spec)) for each in policies))
    covered = covered_namespaces(context, used)
    services, matches_namespace = _services_by_workload(context), cache(partial(_matches_namespace, context))
    for policy in policies:
        namespace, selector = policy.namespace, subject_selector(policy.spec)
        if selector and not context.matches_any_pod(namespace, selector):
            search = Search(used, policy, partial(_fit, policy))
            message, is_mistake, fix = unmatched(context, namespace, selector, "the policy has no effect", search)
            is_harmless = namespace in covered or context.may_match_later(namespace, selector)
            yield Diagnostic(policy, DEAD, "spec.podSelector", message, fix or FIX, note=is_harmless and not is_mistake)
            continue
        for direction, peers in (("ingress", "from"), ("egress", "to")):
            rules = indexed(policy.spec, direction, "spec")
            if rules and not restricts(policy.spec, direction):
                message = f"the {direction} rules are ignored, because policyTypes lacks {direction.capitalize()}"
                fix = f"remove the rules, or add {direction.capitalize()}, which denies all other {direction}"
                yield Diagnostic(policy, DEAD, f"spec.{direction}", message, fix)
                continue
            for path, rule in rules:
                for field, peer in indexed(rule, peers, path):
                    yield from _check_peer(context, policy, field, peer, matches_namespace)
                workloads = _destinations(context, policy, direction, rule)
                yield from _check_ports(policy, indexed(rule, "ports", path), workloads, services)


def _fit(policy: InputObject, workload: Workload) -> str:
    """A policy for a workload admits requests to its ports."""
    entries = [mapping(entry) for _field, entry in fields_at(policy.spec, "spec", "ingress[].ports[]")]
    declared = declared_ports(workload.spec)
    if not (entries and declared):
        return UNKNOWN
    return FITS if any(covers(entry, port) for entry in entries for port in declared) else UNFIT


def _admitted(context: CheckContext, policy: InputObject) -> set[Workload]:
    """Return the workloads that a policy already names, as its subject or as a peer."""
    peers = fields_at(policy.spec, "spec", "podSelector", "ingress[].from[].podSelector", "egress[].to[].podSelector")
    return selected_workloads(context, ((policy.namespace, pod_selector(peer)) for _field, peer in peers))


def _check_peer(
    context: CheckContext, policy: InputObject, field: str, peer: Object, matches_namespace: Callable[[Selector], bool]
) -> Diagnostics:
    """Policies often admit clients that do not exist yet, so only a sign of a mistake makes it a warning."""
    namespace, selector = policy.namespace, pod_selector(peer.get("podSelector"))
    if peer.get("namespaceSelector") is not None:
        namespaces = pod_selector(peer["namespaceSelector"])
        if namespaces and context.is_complete("Namespace") and not matches_namespace(namespaces):
            named = [value for each in namespaces for value in each.values if context.exists("Namespace", "", value)]
            message = f"no namespace matches {selector_text(namespaces)}, so this peer allows nothing"
            fix = f"select {NAMESPACE_NAME}: {named[0]}" if named else "correct the selector, or label the namespace"
            yield Diagnostic(policy, DEAD, f"{field}.namespaceSelector", message, fix, note=not named)
    elif selector and not context.matches_any_pod(namespace, selector):
        search = Search(_admitted(context, policy))
        message, is_mistake, _fix = unmatched(context, namespace, selector, "this peer allows nothing", search)
        other = _other_namespace(context, selector)
        fix = f"add a namespaceSelector for {other} to the same peer" if other else FIX
        note = not (other or is_mistake)
        yield Diagnostic(policy, DEAD, f"{field}.podSelector", message, fix, note)


def _matches_namespace(context: CheckContext, selector: Selector) -> bool:
    names = {name for _scope, name in context.after_apply("Namespace")}.union(context.pods.namespaces)
    return any(selects(selector, context.namespace_labels(name)) for name in names)


def _other_namespace(context: CheckContext, selector: Selector) -> Optional[str]:
    indexes = (context.pods, context.existing_pods)
    return next((name for index in indexes for name in index.namespaces if index.select(name, selector)), None)


def _destinations(context: CheckContext, policy: InputObject, direction: str, rule: Object) -> list[Workload]:
    """Return the workloads whose ports a rule means, or none unless all of them are known."""
    selectors = [subject_selector(policy.spec)]
    if direction == "egress":
        peers = [peer for _path, peer in indexed(rule, "to")]
        if any(peer.keys() != {"podSelector"} for peer in peers):
            return []
        selectors = [pod_selector(mapping(peer["podSelector"])) for peer in peers]
    if any(context.matches_other_pods(policy.namespace, each) for each in selectors):
        return []
    workloads = [workload for each in selectors for workload in context.select(policy.namespace, each)]
    return [] if any(each.gets_sidecars for each in workloads) else workloads


def _check_ports(
    policy: InputObject,
    entries: Sequence[tuple[str, Object]],
    workloads: list[Workload],
    services: dict[Workload, list[InputObject]],
) -> Diagnostics:
    if not (entries and workloads):
        return
    own_services = dict.fromkeys(service for each in workloads for service in services.get(each, ()))
    declared = {port for each in workloads for port in declared_ports(each.spec)}
    unused = [(field, entry) for field, entry in entries if not any(covers(entry, port) for port in declared)]
    for field, entry in unused:
        key, protocol = entry.get("port"), text(entry.get("protocol")) or "TCP"
        if isinstance(key, str):
            message = f"no container of {first_and_more(workloads)} has a {protocol} port named {key}"
            fix, note = "use the name or number of a container port", len(unused) < len(entries)
            yield Diagnostic(policy, DEAD, f"{field}.port", f"{message}, so this entry allows nothing", fix, note)
        elif forwarded := _forwarded(own_services, int_or_default(key), protocol):
            service, target = forwarded
            aliases = port_aliases((each.spec for each in workloads), target)
            if aliases and not any(covers(other, port) for _field, other in entries for port in aliases):
                message = f"{key} is the port of {service}, but a policy sees the port of the pods, {target.key}"
                yield Diagnostic(policy, DEAD, f"{field}.port", message, f"allow port {target.key}")


def _services_by_workload(context: CheckContext) -> dict[Workload, list[InputObject]]:
    services: dict[Workload, list[InputObject]] = {}
    for service, selector in service_selectors(context):
        for workload in context.select(service.namespace, selector):
            services.setdefault(workload, []).append(service)
    return services


def _forwarded(services: Iterable[InputObject], number: int, protocol: str) -> Optional[tuple[InputObject, Port]]:
    """Return a Service that forwards the port to another one, and that port."""
    for service in services:
        target = target_port(service.spec, number)
        if target and target.protocol == protocol and target.key != number:
            return service, target
    return None


RULE = Rule("network-policy-matches-nothing", scope=RELEASE, check=check)
