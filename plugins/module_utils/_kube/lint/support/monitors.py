# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the monitors of the Prometheus operator select (0.93 `pkg/prometheus/promcfg.go`)."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import NamedTuple

from ...api.objects import field_at, items, mapping, string_map, text
from ...api.operators import MONITORING
from ...api.selectors import Selector, selects
from ...scheduling.cluster.terms import pod_selector
from ..framework.context import ByName, CheckContext
from ..framework.objects import InputObject


class ServiceMonitor(NamedTuple):
    """A ServiceMonitor, with all Services of its namespaces and those that it selects."""

    obj: InputObject
    selector: Selector
    namespaces: list[str]
    candidates: ByName
    selected: ByName


def service_monitors(context: CheckContext) -> Iterator[ServiceMonitor]:
    """Yield the ServiceMonitors of the manifests that have a valid selector."""
    monitors = context.of_kind("ServiceMonitor", MONITORING)
    services: dict[str, ByName] = {}
    for key, service in context.after_apply("Service").items() if monitors else ():
        services.setdefault(key[0], {})[key] = service
    for monitor in monitors:
        if (selector := pod_selector(monitor.spec.get("selector"))) is not None:
            namespaces = monitored_namespaces(monitor, services)
            candidates = {key: each for name in namespaces for key, each in services.get(name, {}).items()}
            labels = {key: string_map(field_at(each, "metadata.labels")) for key, each in candidates.items()}
            selected = {key: each for key, each in candidates.items() if selects(selector, labels[key])}
            yield ServiceMonitor(monitor, selector, namespaces, candidates, selected)


def monitored_namespaces(monitor: InputObject, everything: Iterable[str]) -> list[str]:
    """Return the namespaces in which a monitor looks for targets. There is at least one."""
    selector = mapping(monitor.spec.get("namespaceSelector"))
    if selector.get("any") is True:
        return sorted({monitor.namespace, *everything})
    return [text(each) for each in items(selector.get("matchNames"))] or [monitor.namespace]
