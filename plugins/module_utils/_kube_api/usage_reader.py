# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read what only a running cluster has: the memory that pods and nodes use, and its events.

All of it is optional. What cannot be read becomes a warning, unless an outage has cut a list short.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any
from urllib.parse import quote

from .._base.errors import InputError
from .._kube.api.objects import Object, field_at, mapping, mappings
from .._kube.api.snapshot_messages import EVENT, explains, prune_event
from .api_reader import ApiReader, OutageError, Page, StatusError, Unread

POD_METRICS, NODE_METRICS = "PodMetrics", "NodeMetrics"
_METRICS = "metrics.k8s.io/v1beta1"


def usage_pages(reader: ApiReader, unread: Unread, with_messages: bool) -> Iterator[tuple[str, str, Page]]:
    """Yield the API version, the kind and the objects of each page, like `ApiReader.snapshot_pages`."""
    try:
        for kind, resource, prune in ((POD_METRICS, "pods", _pod_metrics), (NODE_METRICS, "nodes", _node_metrics)):
            for page in reader.pages(f"/apis/{_METRICS}/{resource}", {}):
                yield _METRICS, kind, [{"kind": kind, **prune(item)} for item in mappings(page)]
    except OutageError:
        raise
    except (StatusError, InputError) as error:
        unread[POD_METRICS] = f"cannot read the metrics API: {_cause(error)}"
    yield from event_pages(reader, unread, with_messages)


def event_pages(
    reader: ApiReader, unread: Unread, with_messages: bool, namespace: str = ""
) -> Iterator[tuple[str, str, Page]]:
    """Yield the events that may explain a problem, by default those of all namespaces."""
    scope = f"/namespaces/{quote(namespace, safe='')}" if namespace else ""
    try:
        for page in reader.pages(f"/api/v1{scope}/events", {}):
            yield "v1", EVENT, [prune_event(event, with_messages) for event in mappings(page) if explains(event)]
    except OutageError:
        raise
    except (StatusError, InputError) as error:
        unread[EVENT] = f"cannot read events: {_cause(error)}"


def kubelet_stats(reader: ApiReader, node: str, warnings: list[str]) -> Object:
    """Return the `summary` of a node's kubelet and its `evictionHard`, or nothing. That needs `get` on nodes/proxy."""
    proxy = f"/api/v1/nodes/{quote(node, safe='')}/proxy"
    try:
        summary, config = reader.get(f"{proxy}/stats/summary", {}), reader.get(f"{proxy}/configz", {})
    except (StatusError, InputError) as error:
        warnings.append(f"cannot read the kubelet of {node} through nodes/proxy: {_cause(error)}")
        return {}
    return {"summary": summary, "evictionHard": field_at(config, "kubeletconfig.evictionHard")}


def _cause(error: Any) -> str:
    return "no response" if isinstance(error, InputError) else f"{error.status} {error.reason}"


def _name(item: Object) -> dict[str, Any]:
    return {key: value for key, value in mapping(item.get("metadata")).items() if key in ("name", "namespace")}


def _pod_metrics(item: Object) -> dict[str, Any]:
    containers = [
        {"name": container.get("name"), "usage": {"memory": field_at(container, "usage.memory")}}
        for container in mappings(item.get("containers"))
    ]
    return {"metadata": _name(item), "containers": containers}


def _node_metrics(item: Object) -> dict[str, Any]:
    usage = {"memory": field_at(item, "usage.memory")}
    return {"metadata": _name(item), "timestamp": item.get("timestamp"), "usage": usage}
