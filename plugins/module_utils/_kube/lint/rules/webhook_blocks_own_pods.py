# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An admission webhook that must admit the pods which serve it.

Source: k8s.io/apiserver pkg/admission/plugin/webhook/predicates (0.28 - 0.38).
"""

from __future__ import annotations

from collections.abc import Mapping

from ...api.edits import Edit, either
from ...api.findings import FRAGILE
from ...api.objects import NAMESPACE_NAME, field_at, items, mappings, string_map, text
from ...api.selectors import selects
from ...scheduling.cluster.terms import pod_selector
from ..framework.context import CheckContext
from ..framework.objects import Object, indexed
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.messages import first_and_more
from ..support.selectors import service_selectors

# A rule intercepts the creation or the scheduling of pods if each of its lists has one of these values.
POD_CREATION = {
    "apiGroups": ("", "*"),
    "apiVersions": ("v1", "*"),
    "operations": ("CREATE", "*"),
    "resources": ("pods", "pods/binding", "pods/*", "*", "*/*"),
}
FIX = "exclude these pods with namespaceSelector or objectSelector"


def check(context: CheckContext) -> Diagnostics:
    objects = context.of_kind("MutatingWebhookConfiguration") + context.of_kind("ValidatingWebhookConfiguration")
    selectors = {(obj.namespace, obj.name): each for obj, each in service_selectors(context)} if objects else {}
    for obj in objects:
        for path, webhook in indexed(obj.value, "webhooks"):
            namespace, name = (text(field_at(webhook, f"clientConfig.service.{key}")) for key in ("namespace", "name"))
            if (namespace, name) not in selectors or not _guards_pods(webhook):
                continue
            servers, labels = context.select(namespace, selectors[namespace, name]), _labels(context, namespace)
            own = [each for each in servers if _matches(webhook.get("objectSelector"), each.labels)]
            if own and own == servers and _matches(webhook.get("namespaceSelector"), labels):
                message = f"the webhook must admit its own pods ({first_and_more(own)}), so if none runs, none starts"
                is_unknown = bool(webhook.get("namespaceSelector")) and not context.exists("Namespace", "", namespace)
                fix = either(FIX, Edit("set failurePolicy: Ignore", {f"{path}.failurePolicy": "Ignore"}))
                yield Diagnostic(obj, FRAGILE, path, message, fix, note=is_unknown)


def _guards_pods(webhook: Object) -> bool:
    if webhook.get("failurePolicy") == "Ignore" or webhook.get("matchConditions"):  # A condition may exclude them.
        return False
    return any(
        all(any(each in values for each in items(rule.get(name))) for name, values in POD_CREATION.items())
        for rule in mappings(webhook.get("rules"))
        if rule.get("scope") != "Cluster"
    )


def _labels(context: CheckContext, namespace: str) -> dict[str, str]:
    """Applying a Namespace keeps the labels that others have set."""
    labels = {NAMESPACE_NAME: namespace}
    for namespaces in (context.existing("Namespace"), context.after_apply("Namespace")):
        labels.update(string_map(field_at(namespaces.get(("", namespace)), "metadata.labels")))
    return labels


def _matches(selector: object, labels: Mapping[str, str]) -> bool:
    return not selector or selects(pod_selector(selector), labels)


RULE = Rule("webhook-blocks-own-pods", scope=RELEASE, check=check)
