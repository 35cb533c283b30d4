# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The admission webhooks without which no pod starts (k8s.io/apiserver pkg/admission/plugin/webhook, 0.28 - 0.38)."""

from __future__ import annotations

import re
from collections.abc import Mapping

from .objects import Object, field_at, items, mappings, text
from .selectors import label_selector, selects

WEBHOOK_KINDS = ("MutatingWebhookConfiguration", "ValidatingWebhookConfiguration")
# A rule intercepts the creation or the scheduling of pods if each of its lists has one of these values.
_POD_CREATION = {
    "apiGroups": ("", "*"),
    "apiVersions": ("v1", "*"),
    "operations": ("CREATE", "*"),
    "resources": ("pods", "pods/binding", "pods/*", "*", "*/*"),
}
_TIMEOUT = re.compile(
    r'failed calling webhook "([^"]+)": .*(?:deadline exceeded|i/o timeout|handshake timeout|Timeout )'
)


def timed_out_webhook(message: str) -> str:
    """Return the name of the webhook whose timeout an error of the API server reports, or ""."""
    match = _TIMEOUT.search(message)
    return match[1] if match else ""


def guards_pods(webhook: Object) -> bool:
    """Return whether the pods that a webhook selects cannot start while it is down. `matchConditions` count as true."""
    return webhook.get("failurePolicy") != "Ignore" and any(
        all(any(value in values for value in items(rule.get(name))) for name, values in _POD_CREATION.items())
        for rule in mappings(webhook.get("rules"))
        if rule.get("scope") != "Cluster"
    )


def selects_pod(webhook: Object, labels: Mapping[str, str], namespace_labels: Mapping[str, str]) -> bool:
    """Return whether the selectors of a webhook match a pod."""
    selected = {"objectSelector": labels, "namespaceSelector": namespace_labels}
    try:
        return all(selects(label_selector(webhook.get(name) or {}), own) for name, own in selected.items())
    except (AttributeError, TypeError, ValueError):  # The API server stores no such selector.
        return False


def service_of(webhook: Object) -> tuple[str, str]:
    """Return the namespace and the name of the Service behind a webhook. Both are empty for a URL."""
    return text(field_at(webhook, "clientConfig.service.namespace")), text(
        field_at(webhook, "clientConfig.service.name")
    )
