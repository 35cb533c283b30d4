# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A Service whose selector matches no pod."""

from __future__ import annotations

from ...api.findings import DEAD
from ...api.objects import mapping, string_map
from ...api.selectors import selector_text, selects
from ..framework.context import CheckContext
from ..framework.objects import name_of
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.messages import may_be_intended, no_pod_matches
from ..support.selectors import kept_service_selectors, service_selectors


def check(context: CheckContext) -> Diagnostics:
    for service, selector in service_selectors(context):
        if not context.matches_any_pod(service.namespace, selector):
            message = no_pod_matches(context, service.namespace, selector, "the Service has no endpoints")
            fix = "set spec.selector to labels of the pod template"
            yield Diagnostic(
                service, DEAD, "spec.selector", message, fix, may_be_intended(context, service.namespace, selector)
            )
    yield from _abandoned_services(context)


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
