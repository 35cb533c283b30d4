# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A Service that also selects pods which do not serve its port.

With a numeric targetPort, every selected pod becomes an endpoint (k8s.io/endpointslice FindPort, 1.28 - 1.38).
"""

from __future__ import annotations

from collections.abc import Iterable
from functools import cache, partial

from ...api.findings import FRAGILE
from ...api.objects import mapping, mappings, text
from ...api.selectors import Selector
from ..framework.context import CheckContext
from ..framework.objects import CONTROLLER_LABELS, Object, name_of
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.messages import first_and_more
from ..support.ports import Port, declared_ports, target_ports
from ..support.selectors import kept_service_selectors, service_selectors

FIX = "give the serving pods a label of their own and add it to the Service's selector, or use a named targetPort"


def check(context: CheckContext) -> Diagnostics:
    served_ports = cache(partial(_served_ports, context))
    for service, selector in service_selectors(context):
        if message := _problem(service.value, served_ports(service.namespace, selector, _is_scraped(service.value))):
            yield Diagnostic(service, FRAGILE, "spec.selector", message, FIX)
    for namespace, kept, selector in kept_service_selectors(context):
        for workload in context.select(namespace, selector):
            if message := _problem(kept, served_ports(namespace, selector, _is_scraped(kept)), [str(workload)]):
                yield Diagnostic(workload, FRAGILE, workload.ref.path, message, FIX)


def _is_scraped(service: Object) -> bool:
    """Return whether the Service only has ports for metrics. Each pod is scraped alone, so a Job takes no requests."""
    return all("metrics" in text(each.get("name")) for each in mappings(mapping(service.get("spec")).get("ports")))


def _served_ports(context: CheckContext, namespace: str, selector: Selector, skips_jobs: bool) -> dict[str, set[Port]]:
    """Return the ports of the selected workloads and running pods by title. The pods of a Job serve nothing."""
    if any(each.key in CONTROLLER_LABELS for each in selector or ()):  # It is unknown which pods match.
        return {}
    workloads = (
        each for each in context.select(namespace, selector) if each.replicas != 0 and not (skips_jobs and each.is_job)
    )
    ports = {str(each): set() if each.is_job else declared_ports(each.spec) for each in workloads}
    for pod in context.existing_pods.select(namespace, selector):
        ports[f"Pod {name_of(pod.value)}"] = declared_ports(mapping(pod.value.get("spec")))
    return ports


def _problem(service: Object, ports: dict[str, set[Port]], suspects: Iterable[str] = ()) -> str:
    """Describe the first port that some pods serve, but not all `suspects`, which default to all pods."""
    spec = mapping(service.get("spec"))
    if spec.get("clusterIP") == "None":  # It forwards nothing, and often names the pods of several workloads.
        return ""
    for _field, port in target_ports(spec):
        others = [title for title in suspects or ports if title in ports and port not in ports[title]]
        if isinstance(port.key, int) and others and (serving := [title for title in ports if port in ports[title]]):
            return (
                f"Service {name_of(service)} selects {first_and_more(serving)} with port {port}, but also "
                f"{first_and_more(others)}, where connections are refused unless the pods listen on that port"
            )
    return ""


RULE = Rule("service-selects-other-pods", scope=RELEASE, check=check)
