# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A StatefulSet whose Service gives its pods no DNS names (Kubernetes DNS specification 1.1.0, section 2.4)."""

from __future__ import annotations

from ...api.findings import DEAD, STYLE
from ...api.objects import string_map, text
from ...api.selectors import selector_from_labels, selector_text
from ..framework.context import CheckContext
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule


def check(context: CheckContext) -> Diagnostics:
    fix = "use a headless Service (clusterIP: None) that selects the pods"
    for workload in (each for each in context.workloads if each.kind == "StatefulSet"):
        name = text(workload.owner.spec.get("serviceName"))
        if service := context.by_identity.get(("", "Service", workload.namespace, name)):
            labels = string_map(service.spec.get("selector"))
            if service.spec.get("type") == "ExternalName":
                message = f"{service} has the type ExternalName, so the pods get no DNS names"
                yield Diagnostic(workload, DEAD, "spec.serviceName", message, fix)
            elif any(workload.labels.get(key, value) != value for key, value in labels.items()):
                selector = selector_text(selector_from_labels(labels))
                message = f"the pods do not match the selector {selector} of {service}, so they get no DNS names"
                yield Diagnostic(workload, DEAD, "spec.serviceName", message, fix)
            elif service.spec.get("clusterIP") != "None" and (workload.replicas or 0) > 1:
                message = f"{service} is not headless, so DNS names for the pods are not guaranteed"
                yield Diagnostic(workload, STYLE, "spec.serviceName", message, fix)


RULE = Rule("governing-service-without-names", scope=RELEASE, check=check)
