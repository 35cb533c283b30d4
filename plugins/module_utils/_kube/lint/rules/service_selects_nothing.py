# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A Service whose selector matches no pod."""

from __future__ import annotations

from functools import partial

from ...api.findings import DEAD
from ...api.objects import mapping, string_map
from ...api.selectors import selector_text, selects
from ..framework.context import CheckContext
from ..framework.objects import InputObject, Workload, name_of
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.partners import FITS, UNFIT, UNKNOWN
from ..support.ports import declared_ports, target_ports
from ..support.selectors import kept_service_selectors, selected_workloads, service_selectors
from ..support.unmatched import Search, unmatched


def check(context: CheckContext) -> Diagnostics:
    services = list(service_selectors(context))
    used = selected_workloads(context, ((service.namespace, selector) for service, selector in services))
    for service, selector in services:
        if not context.matches_any_pod(service.namespace, selector):
            search = Search(used, service, partial(_fit, service))
            message, is_mistake, fix = unmatched(
                context, service.namespace, selector, "the Service has no endpoints", search
            )
            note = not is_mistake and context.may_match_later(service.namespace, selector)
            fix = fix or "set spec.selector to labels of the pod template"
            yield Diagnostic(service, DEAD, "spec.selector", message, fix, note)
    yield from _abandoned_services(context)


def _fit(service: InputObject, workload: Workload) -> str:
    declared = declared_ports(workload.spec)
    if not declared:
        return UNKNOWN
    return FITS if any(port in declared for _field, port in target_ports(service.spec)) else UNFIT


def _abandoned_services(context: CheckContext) -> Diagnostics:
    """Report the workloads whose new labels leave a Service of the cluster without pods."""
    relabeled = []
    for workload in context.workloads:
        template = mapping(mapping(mapping(context.stored(workload.owner)).get("spec")).get("template"))
        labels = string_map(mapping(template.get("metadata")).get("labels"))
        if labels.items() - workload.labels.items():
            relabeled.append((workload, labels))
    if not relabeled:
        return
    for namespace, service, selector in kept_service_selectors(context):
        if context.matches_any_pod(namespace, selector):
            continue
        for workload, labels in relabeled:
            if workload.namespace == namespace and selects(selector, labels):
                message = f"Service {name_of(service)} loses its endpoints: the new pods lack {selector_text(selector)}"
                fix = "keep the labels, or update the Service in the same release"
                yield Diagnostic(workload, DEAD, "spec.template.metadata.labels", message, fix)


RULE = Rule("service-selects-nothing", scope=RELEASE, check=check)
