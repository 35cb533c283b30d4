# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the webhooks without which the API rejects requests."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import NamedTuple, Optional

from .api_health import START_SECONDS, Object, age

SERVICE_LABEL = "kubernetes.io/service-name"


class Webhook(NamedTuple):
    """`owner` is the kind and name of its object; `service` is a namespace and a name, or None for a URL."""

    owner: str
    name: str
    service: Optional[tuple[str, str]]


def required_webhooks(objects: Iterable[Object], now: float) -> Iterator[Webhook]:
    """Yield the admission webhooks that fail closed, and the conversion webhooks. New ones get time to start."""
    for item in objects:
        if item["kind"].endswith("WebhookConfiguration"):
            hooks = [hook for hook in item.get("webhooks", ()) if hook.get("rules") and hook["failurePolicy"] == "Fail"]
        elif item["kind"] == "CustomResourceDefinition" and len(item["spec"]["versions"]) > 1:
            hooks = list(filter(None, [item["spec"].get("conversion", {}).get("webhook")]))
        else:
            continue
        for hook in hooks:
            if age(item, now) > START_SECONDS:
                service = hook["clientConfig"].get("service")
                owner = f"{item['kind']} {item['metadata']['name']}"
                yield Webhook(owner, hook.get("name", ""), (service["namespace"], service["name"]) if service else None)


def ready_services(endpoint_slices: Iterable[Object]) -> set[tuple[str, str]]:
    """Return the namespace and name of the Services that have a ready endpoint."""
    return {
        (item["metadata"]["namespace"], item["metadata"]["labels"][SERVICE_LABEL])
        for item in endpoint_slices
        if any(endpoint.get("conditions", {}).get("ready", True) for endpoint in item.get("endpoints") or ())
    }


def common_objects() -> Object:
    """Return a List of the kinds that most applications have, for a dry run."""
    labels = {"app": "quorum-kube-check"}
    pod = {"metadata": {"labels": labels}, "spec": {"containers": [{"name": "pause", "image": "pause"}]}}
    kinds: list[Object] = [
        {"apiVersion": "v1", "kind": "ConfigMap"},
        {"apiVersion": "v1", "kind": "Secret"},
        {"apiVersion": "v1", "kind": "Service", "spec": {"clusterIP": "None"}},
        {"apiVersion": "apps/v1", "kind": "Deployment", "spec": {"selector": {"matchLabels": labels}, "template": pod}},
    ]
    metadata = {"name": "quorum-kube-check", "namespace": "default"}
    return {"apiVersion": "v1", "kind": "List", "items": [{**kind, "metadata": metadata} for kind in kinds]}
