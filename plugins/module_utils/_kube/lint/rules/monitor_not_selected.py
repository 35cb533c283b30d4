# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A monitor or a rule that no Prometheus selects (Prometheus operator 0.93 `pkg/prometheus/resource_selector.go`)."""

from __future__ import annotations

from ...api.findings import DEAD
from ...api.objects import field_at, string_map
from ...api.operators import MONITORING
from ...api.selectors import Selector, selector_text, selects
from ...scheduling.cluster.terms import pod_selector
from ..framework.context import CheckContext
from ..framework.objects import InputObject, Object
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule

SERVERS = ("Prometheus", "PrometheusAgent", "ThanosRuler")
# The start of the two fields of a server that select a kind.
PREFIXES = {
    "PodMonitor": "podMonitor",
    "Probe": "probe",
    "PrometheusRule": "rule",
    "ScrapeConfig": "scrapeConfig",
    "ServiceMonitor": "serviceMonitor",
}


def check(context: CheckContext) -> Diagnostics:
    objects = [obj for kind in PREFIXES for obj in context.of_kind(kind, MONITORING)]
    if not objects:
        return
    servers = [
        (kind, *key, value) for kind in SERVERS for key, value in context.custom_objects(kind, MONITORING).items()
    ]
    for obj in objects:
        # Without a server for this kind, another collector probably reads the object.
        readers = [each for each in servers if _selector(each[-1], obj, "Selector") is not None]
        problems = [_problem(context, obj, namespace, server) for _kind, namespace, _name, server in readers]
        if problems and all(problems):
            kind, namespace, name, _server = readers[0]
            certain = context.is_complete("Prometheus")
            cause = f"{kind} {namespace}/{name} {problems[0]}"
            message = f"no {'' if certain else 'known '}Prometheus selects this object: {cause}"
            fix = f"add the labels, or change the {PREFIXES[obj.kind]} selectors of the {kind}"
            yield Diagnostic(obj, DEAD, "metadata.labels", message, fix, note=not certain)


def _selector(server: Object, obj: InputObject, suffix: str) -> Selector:
    return pod_selector(field_at(server, f"spec.{PREFIXES[obj.kind]}{suffix}"))


def _problem(context: CheckContext, obj: InputObject, namespace: str, server: Object) -> str:
    labels, namespaces = _selector(server, obj, "Selector"), _selector(server, obj, "NamespaceSelector")
    if namespaces is None and namespace != obj.namespace:
        return "looks only in its own namespace"
    known = context.known_requirements(obj.namespace, namespaces or ())
    if not selects(known, context.namespace_labels(obj.namespace)):
        return f"looks only in namespaces with {selector_text(namespaces)}"
    return "" if selects(labels, string_map(obj.metadata.get("labels"))) else f"requires {selector_text(labels)}"


RULE = Rule("monitor-not-selected", scope=RELEASE, check=check)
