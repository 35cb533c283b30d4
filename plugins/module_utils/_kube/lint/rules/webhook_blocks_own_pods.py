# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An admission webhook that must admit the pods which serve it.

Source: k8s.io/apiserver pkg/admission/plugin/webhook/predicates (0.28 - 0.38).
"""

from __future__ import annotations

from ...api.edits import Edit, either
from ...api.findings import FRAGILE
from ...api.objects import NAMESPACE_NAME, field_at, string_map
from ...api.webhooks import guards_pods, selects_pod, service_of
from ..framework.context import CheckContext
from ..framework.objects import indexed
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.messages import first_and_more
from ..support.selectors import service_selectors

FIX = "exclude these pods with namespaceSelector or objectSelector"


def check(context: CheckContext) -> Diagnostics:
    objects = context.of_kind("MutatingWebhookConfiguration") + context.of_kind("ValidatingWebhookConfiguration")
    selectors = {(obj.namespace, obj.name): each for obj, each in service_selectors(context)} if objects else {}
    for obj in objects:
        for path, webhook in indexed(obj.value, "webhooks"):
            namespace, name = service_of(webhook)
            if (namespace, name) not in selectors or not guards_pods(webhook) or webhook.get("matchConditions"):
                continue  # A condition may exclude them.
            servers, labels = context.select(namespace, selectors[namespace, name]), _labels(context, namespace)
            if servers and all(selects_pod(webhook, server.labels, labels) for server in servers):
                message = (
                    f"the webhook must admit its own pods ({first_and_more(servers)}), so if none runs, none starts"
                )
                is_unknown = bool(webhook.get("namespaceSelector")) and not context.exists("Namespace", "", namespace)
                fix = either(FIX, Edit("set failurePolicy: Ignore", {f"{path}.failurePolicy": "Ignore"}))
                yield Diagnostic(obj, FRAGILE, path, message, fix, note=is_unknown)


def _labels(context: CheckContext, namespace: str) -> dict[str, str]:
    """Applying a Namespace keeps the labels that others have set."""
    labels = {NAMESPACE_NAME: namespace}
    for namespaces in (context.existing("Namespace"), context.after_apply("Namespace")):
        labels.update(string_map(field_at(namespaces.get(("", namespace)), "metadata.labels")))
    return labels


RULE = Rule("webhook-blocks-own-pods", scope=RELEASE, check=check)
