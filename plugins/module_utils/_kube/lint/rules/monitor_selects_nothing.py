# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A ServiceMonitor or PodMonitor without targets (Prometheus operator 0.93 `pkg/prometheus/promcfg.go`)."""

from __future__ import annotations

from collections.abc import Iterable

from ...api.findings import DEAD
from ...api.objects import field_at, items, mapping, mappings, string_map, text
from ...api.operators import MONITORING
from ...api.selectors import Selector, selector_text, selects
from ...scheduling.cluster.terms import pod_selector
from ..framework.context import CheckContext
from ..framework.objects import InputObject, Object, indexed, name_of
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.messages import first_and_more, may_be_intended, no_pod_matches
from ..support.ports import declared_ports

# The operator itself creates a Service with these labels.
KUBELET_SERVICE = {"app.kubernetes.io/name": "kubelet", "k8s-app": "kubelet"}
EFFECT = "nothing is scraped"


def check(context: CheckContext) -> Diagnostics:
    monitors = context.of_kind("ServiceMonitor", MONITORING)
    services: dict[str, list[Object]] = {}
    for (namespace, _name), service in context.after_apply("Service").items() if monitors else ():
        services.setdefault(namespace, []).append(service)
    for monitor in monitors:
        if (selector := pod_selector(monitor.spec.get("selector"))) is not None:
            namespaces = _namespaces(monitor, services)
            candidates = [service for namespace in namespaces for service in services.get(namespace, ())]
            yield from _check_services(context, monitor, selector, namespaces, candidates)
    for monitor in context.of_kind("PodMonitor", MONITORING):
        if (selector := pod_selector(monitor.spec.get("selector"))) is not None:
            namespaces = _namespaces(monitor, [*context.pods.namespaces, *context.existing_pods.namespaces])
            yield from _check_pods(context, monitor, selector, namespaces)


def _namespaces(monitor: InputObject, everything: Iterable[str]) -> list[str]:
    selector = mapping(monitor.spec.get("namespaceSelector"))
    if selector.get("any") is True:
        return sorted({monitor.namespace, *everything})
    return [text(each) for each in items(selector.get("matchNames"))] or [monitor.namespace]


def _check_services(
    context: CheckContext, monitor: InputObject, selector: Selector, namespaces: list[str], services: list[Object]
) -> Diagnostics:
    is_operated = any(context.creators.may_create_any("Service", namespace) for namespace in namespaces)
    if selected := [each for each in services if selects(selector, string_map(field_at(each, "metadata.labels")))]:
        ports = {text(port.get("name")) for each in selected for port in mappings(field_at(each, "spec.ports"))}
        owners = first_and_more([f"Service {name_of(each)}" for each in selected])
        yield from _check_ports(monitor, "endpoints", owners, ports)
        return
    if selects(selector, KUBELET_SERVICE):
        return
    certain = context.is_complete("Service") and not is_operated
    # A common mistake is to repeat the Service's selector, although the monitor matches the Service's own labels.
    meant = [each for each in services if selects(selector, string_map(field_at(each, "spec.selector")))]
    hint = f"; Service {name_of(meant[0])} has these labels only in its selector" if meant else ""
    message = f"no Service has the labels {selector_text(selector)}, so {EFFECT}"
    if not certain:
        message = f"no known Service has the labels {selector_text(selector)}; without one, {EFFECT}"
    fix = "select the metadata.labels of the Service, and its namespace"
    yield Diagnostic(monitor, DEAD, "spec.selector", message + hint, fix, note=not (certain or meant))


def _check_pods(context: CheckContext, monitor: InputObject, selector: Selector, namespaces: list[str]) -> Diagnostics:
    if any(context.matches_other_pods(namespace, selector) for namespace in namespaces):
        return
    if workloads := [each for namespace in namespaces for each in context.select(namespace, selector)]:
        if not any(each.gets_sidecars for each in workloads):
            ports = {text(port.key) for each in workloads for port in declared_ports(each.spec)}
            yield from _check_ports(monitor, "podMetricsEndpoints", first_and_more(workloads), ports)
    else:
        message = no_pod_matches(context, namespaces[0], selector, EFFECT)
        note = any(may_be_intended(context, namespace, selector) for namespace in namespaces)
        yield Diagnostic(monitor, DEAD, "spec.selector", message, "select labels of the pod template", note)


def _check_ports(monitor: InputObject, field: str, owners: str, names: set[str]) -> Diagnostics:
    """A chart often lists the ports of optional parts, too, so a monitor with any working endpoint gets notes."""
    endpoints = [(path, text(each.get("port"))) for path, each in indexed(monitor.spec, field, "spec")]
    missing = [(path, port) for path, port in endpoints if port and port not in names]
    for path, port in missing:
        listed = ", ".join(sorted(filter(None, names))) or "none"
        message = f"no port of {owners} is named {port}, so this endpoint is not scraped (named ports: {listed})"
        fix = "set port to the name of a port, not to its number"
        yield Diagnostic(monitor, DEAD, f"{path}.port", message, fix, note=len(missing) < len(endpoints))


RULE = Rule("monitor-selects-nothing", scope=RELEASE, check=check)
