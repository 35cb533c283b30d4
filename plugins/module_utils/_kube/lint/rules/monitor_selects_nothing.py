# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A ServiceMonitor or PodMonitor without targets (Prometheus operator 0.93 `pkg/prometheus/promcfg.go`)."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from functools import cache, partial
from typing import Union

from ...api.findings import DEAD
from ...api.objects import int_or_default, mapping, mappings, string_map, text
from ...api.operators import MONITORING
from ...api.selectors import Selector, selector_text, selects
from ...scheduling.cluster.terms import pod_selector
from ..framework.context import CheckContext
from ..framework.label_index import Labeled, LabelIndex
from ..framework.objects import InputObject, Workload, indexed, name_of
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.messages import first_and_more
from ..support.monitors import ServiceMonitor, monitored_namespaces, service_index, service_monitors
from ..support.partners import FITS, UNFIT, Candidate, Wanted, likely_partner, nearby
from ..support.ports import declared_ports
from ..support.selectors import service_workloads
from ..support.unmatched import Search, shown_labels, unmatched, wanted_name

Index = Callable[[str], LabelIndex[Labeled]]
PortKey = Union[int, str]

# The operator itself creates a Service with these labels.
KUBELET_SERVICE = {"app.kubernetes.io/name": "kubelet", "k8s-app": "kubelet"}
EFFECT = "nothing is scraped"


def check(context: CheckContext) -> Diagnostics:
    index = cache(partial(service_index, context))
    monitors = list(service_monitors(context))
    used = {key for each in monitors for key in each.selected}
    for each in monitors:
        if each.selected:
            yield from _check_service_ports(context, each)
        else:
            yield from _without_services(context, each, index, used)
    for monitor in context.of_kind("PodMonitor", MONITORING):
        if (selector := pod_selector(monitor.spec.get("selector"))) is not None:
            namespaces = monitored_namespaces(monitor, [*context.pods.namespaces, *context.existing_pods.namespaces])
            yield from _check_pods(context, monitor, selector, namespaces)


def _without_services(
    context: CheckContext, monitor: ServiceMonitor, index: Index, used: set[tuple[str, str]]
) -> Diagnostics:
    obj, selector, namespaces, _selected = monitor
    if selects(selector, KUBELET_SERVICE):
        return
    is_operated = any(context.creators.may_create_any("Service", namespace) for namespace in namespaces)
    certain = context.is_complete("Service") and not is_operated
    hint = next(_misplaced_labels(monitor, index), "") or _likely_service(context, monitor, used)
    message = f"no Service has the labels {selector_text(selector)}, so {EFFECT}"
    if not certain:
        message = f"no known Service has the labels {selector_text(selector)}; without one, {EFFECT}"
    fix = "select the metadata.labels of the Service, and its namespace"
    yield Diagnostic(obj, DEAD, "spec.selector", message + hint, fix, note=not (certain or hint))


def _likely_service(context: CheckContext, monitor: ServiceMonitor, used: set[tuple[str, str]]) -> str:
    obj, selector, namespaces, _selected = monitor
    namespace, ports = namespaces[0], {text(each.get("port")) for each in mappings(obj.spec.get("endpoints"))}
    services: dict[Candidate, InputObject] = {}
    for name in nearby(obj.name, context.names("Service", namespace)):
        if service := context.by_identity.get(("", "Service", namespace, name)):
            has_port = any(text(port.get("name")) in ports for port in mappings(service.spec.get("ports")))
            fit = FITS if has_port else UNFIT
            services[Candidate("Service", namespace, name, (namespace, name) in used, fit)] = service
    wanted = Wanted("Service", namespace, wanted_name(selector), obj.name)
    if partner := likely_partner(context, wanted, services, is_name=False):
        service = services[partner.candidate]
        return f"; {service} has {shown_labels(selector, string_map(service.metadata.get('labels')))}"
    return ""


def _misplaced_labels(monitor: ServiceMonitor, index: Index) -> Iterator[str]:
    """A monitor matches only the labels of a Service, which are easy to confuse with two other fields."""
    for path in ("spec.selector", "metadata.annotations"):
        for namespace in monitor.namespaces:
            for service in index(path).select(namespace, monitor.selector):
                yield f"; Service {name_of(service.value)} has the missing label only in {path}"


def _check_service_ports(context: CheckContext, monitor: ServiceMonitor) -> Diagnostics:
    specs = {key: mapping(each.get("spec")) for key, each in monitor.selected.items()}
    names: set[PortKey] = {text(port.get("name")) for spec in specs.values() for port in mappings(spec.get("ports"))}
    known = {"port": (first_and_more([f"Service {name}" for _namespace, name in specs]), names)}
    behind = [service_workloads(context, namespace, spec) for (namespace, _name), spec in specs.items()]
    if all(behind):
        known["targetPort"] = _container_ports([workload for workloads in behind for workload in workloads])
    return _check_ports(monitor.obj, "endpoints", known)


def _check_pods(context: CheckContext, monitor: InputObject, selector: Selector, namespaces: list[str]) -> Diagnostics:
    if any(context.matches_other_pods(namespace, selector) for namespace in namespaces):
        return
    if workloads := [each for namespace in namespaces for each in context.select(namespace, selector)]:
        if not any(each.gets_sidecars for each in workloads):
            known = dict.fromkeys(["port", "portNumber", "targetPort"], _container_ports(workloads))
            yield from _check_ports(monitor, "podMetricsEndpoints", known)
    else:
        message, is_mistake, _fix = unmatched(context, namespaces[0], selector, EFFECT, Search())
        note = not is_mistake and any(context.may_match_later(namespace, selector) for namespace in namespaces)
        yield Diagnostic(monitor, DEAD, "spec.selector", message, "select labels of the pod template", note)


def _container_ports(workloads: list[Workload]) -> tuple[str, set[PortKey]]:
    return first_and_more(workloads), {port.key for each in workloads for port in declared_ports(each.spec)}


def _check_ports(monitor: InputObject, field: str, known: dict[str, tuple[str, set[PortKey]]]) -> Diagnostics:
    """`known` has the owner and the ports for each field of an endpoint. The first field that is set counts."""
    endpoints, found = indexed(monitor.spec, field, "spec"), []
    for path, endpoint in endpoints:
        name = next(filter(endpoint.get, known), "")
        if name and (key := text(endpoint[name]) or int_or_default(endpoint[name])) not in known[name][1]:
            owner, ports = known[name]
            label, wanted = ("named ports", str) if name == "port" else ("ports", (int, str))
            listed = ", ".join(sorted(str(each) for each in ports if each and isinstance(each, wanted))) or "none"
            lacks = f"has no port named {key}" if name == "port" else f"declares no port {key}"
            message = f"{owner} {lacks}, so this endpoint is not scraped ({label}: {listed})"
            fix = "set port to the name of a port" if name == "port" else "use a port that a container declares"
            found.append(Diagnostic(monitor, DEAD, f"{path}.{name}", message, fix))
    # A chart often lists the ports of optional parts, too, so a monitor with a working endpoint gets notes.
    return (each._replace(note=len(found) < len(endpoints)) for each in found)


RULE = Rule("monitor-selects-nothing", scope=RELEASE, check=check)
