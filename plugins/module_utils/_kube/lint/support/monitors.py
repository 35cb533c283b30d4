# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the monitors of the Prometheus operator select (0.93 `pkg/prometheus/promcfg.go`)."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import NamedTuple

from ...api.objects import field_at, items, mapping, string_map, text
from ...api.operators import MONITORING
from ...api.selectors import Selector
from ...scheduling.cluster.terms import pod_selector
from ..framework.context import ByName, CheckContext
from ..framework.label_index import Labeled, LabelIndex
from ..framework.objects import InputObject, name_of


class ServiceMonitor(NamedTuple):
    """A ServiceMonitor, with the namespaces in which it looks and the Services that it selects."""

    obj: InputObject
    selector: Selector
    namespaces: list[str]
    selected: ByName


def service_monitors(context: CheckContext) -> Iterator[ServiceMonitor]:
    """Yield the ServiceMonitors of the manifests that have a valid selector."""
    if not (monitors := context.of_kind("ServiceMonitor", MONITORING)):
        return
    index = service_index(context)
    for monitor in monitors:
        if (selector := pod_selector(monitor.spec.get("selector"))) is not None:
            namespaces = monitored_namespaces(monitor, index.namespaces)
            selected = (each for namespace in namespaces for each in index.select(namespace, selector))
            yield ServiceMonitor(
                monitor, selector, namespaces, {(each.namespace, name_of(each.value)): each.value for each in selected}
            )


def service_index(context: CheckContext, *paths: str) -> LabelIndex[Labeled]:
    """Index the Services of the manifests and the cluster by their labels, and by the entries of more fields."""
    return LabelIndex(
        Labeled(
            namespace,
            {
                key: value
                for path in ("metadata.labels", *paths)
                for key, value in string_map(field_at(service, path)).items()
            },
            service,
        )
        for (namespace, _name), service in context.after_apply("Service").items()
    )


def monitored_namespaces(monitor: InputObject, everything: Iterable[str]) -> list[str]:
    """Return the namespaces in which a monitor looks for targets. There is at least one."""
    selector = mapping(monitor.spec.get("namespaceSelector"))
    if selector.get("any") is True:
        return sorted({monitor.namespace, *everything})
    return [text(each) for each in items(selector.get("matchNames"))] or [monitor.namespace]
