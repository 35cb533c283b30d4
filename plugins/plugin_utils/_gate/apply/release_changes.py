# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the objects with which a release changes the admission of its own pods. A dry run shows only the old state."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Sequence
from functools import cached_property

from ....module_utils._kube.api.applied_fields import LAST_APPLIED
from ....module_utils._kube.api.objects import Object, field_at, items, mapping, mappings, text
from ....module_utils._kube.api.webhooks import WEBHOOK_KINDS, service_of
from ....module_utils._kube.api.workloads import PodTemplateRef
from ....module_utils._kube.lint.framework.context import CheckContext
from ....module_utils._kube.lint.framework.objects import InputObject
from ....module_utils._kube.results.apply import ObjectResult

DryRun = Callable[[Sequence[InputObject]], list[ObjectResult | None]]
"""Returns the result of the dry run of each object, or None if it is not sent."""

MUTATORS = ("MutatingAdmissionPolicy", "MutatingAdmissionPolicyBinding", "MutatingWebhookConfiguration")
POD_DEPENDENCIES = ("LimitRange", "Namespace", "PriorityClass", "RuntimeClass", "ServiceAccount", *MUTATORS)
_POLICY = "ValidatingAdmissionPolicy"
# A chart changes these in all its objects, with each of its versions.
_VERSION_KEYS = (LAST_APPLIED, "app.kubernetes.io/version", "chart", "helm.sh/chart")


class ReleaseChanges:
    """Each method returns an object that the release creates or changes, or None."""

    def __init__(self, context: CheckContext, dry_run: DryRun) -> None:
        self._context, self._dry_run = context, dry_run

    def before_pod(self, template: PodTemplateRef) -> InputObject | None:
        """Return an object that may change what becomes of a pod."""
        return next((obj for obj in self._dependencies if _affects(obj, template)), None)

    def behind_denial(self, message: str, namespace: str, webhooks: Iterable[Object]) -> InputObject | None:
        """Return an object that may end a denial. `webhooks` are those of the cluster."""
        context = self._context
        if match := re.search(rf"{_POLICY} '([^']+)'(?: with binding '([^']+)')?", message):
            policy = context.existing(_POLICY).get(("", match[1]))
            suspects = [obj for obj in context.of_kind(_POLICY) if obj.name == match[1]]
            suspects += (obj for obj in context.of_kind(f"{_POLICY}Binding") if obj.name == match[2])
            suspects += context.of_kind(text(field_at(policy, "spec.paramKind.kind")))
        elif match := re.search(r'webhook "([^"]+)"', message):
            suspects = self._parts_of_webhook(match[1], webhooks)
            suspects += (obj for obj in context.objects if _is_rule_of(obj, match[1], message))
        elif message.startswith(("failed quota: ", "insufficient quota ")):
            suspects = [obj for obj in context.of_kind("ResourceQuota") if obj.namespace == namespace]
        else:
            return None
        return next(iter(self._changed(suspects)), None)

    @cached_property
    def _dependencies(self) -> list[InputObject]:
        objects = [obj for kind in POD_DEPENDENCIES for obj in self._context.of_kind(kind) if obj.is_built_in]
        return self._changed([obj for obj in objects if obj.kind not in MUTATORS or self._mutates_pods(obj)])

    def _parts_of_webhook(self, name: str, webhooks: Iterable[Object]) -> list[InputObject]:
        """Return its configuration. The release that has this or its Service also has its program and its settings."""
        context, parts = self._context, []
        for obj in (obj for kind in WEBHOOK_KINDS for obj in context.of_kind(kind)):
            versions = (obj.value, context.stored(obj) or {})
            if any(each.get("name") == name for version in versions for each in mappings(version.get("webhooks"))):
                parts.append(obj)
        for namespace, service in {service_of(webhook) for webhook in webhooks if webhook.get("name") == name}:
            if namespace and (parts or ("", "Service", namespace, service) in context.by_identity):
                parts += (obj for obj in context.objects if obj.namespace == namespace)
        return parts

    def _mutates_pods(self, obj: InputObject) -> bool:
        if obj.kind == "MutatingAdmissionPolicyBinding":
            return True
        for version in (obj.value, self._context.stored(obj) or {}):
            rules = [rule for webhook in mappings(version.get("webhooks")) for rule in mappings(webhook.get("rules"))]
            rules += mappings(field_at(version, "spec.matchConstraints.resourceRules"))
            if any(name in ("*", "*/*", "pods", "pods/*") for rule in rules for name in items(rule.get("resources"))):
                return True
        return False

    def _changed(self, objects: Sequence[InputObject]) -> list[InputObject]:
        results = zip(objects, self._dry_run(objects), strict=True)
        return [obj for obj, result in results if result is None or _is_change(result)]


def _affects(obj: InputObject, template: PodTemplateRef) -> bool:
    spec = template.spec
    if obj.kind == "Namespace":
        return obj.name == template.namespace
    if obj.kind == "LimitRange":
        return obj.namespace == template.namespace
    if obj.kind == "ServiceAccount":
        account = spec.get("serviceAccountName") or spec.get("serviceAccount") or "default"
        return (obj.namespace, obj.name) == (template.namespace, account)
    if obj.kind == "PriorityClass":
        name = spec.get("priorityClassName")
        return obj.name == name if name else obj.value.get("globalDefault") is True
    if obj.kind == "RuntimeClass":
        return obj.name == spec.get("runtimeClassName")
    return True


def _is_rule_of(obj: InputObject, webhook: str, message: str) -> bool:
    """A policy engine has its name in its API group and in its webhook, as kyverno.io and validate.kyverno.svc do."""
    if obj.is_built_in or "denied the request" not in message:
        return False
    engine = obj.group.rpartition(".")[0].rpartition(".")[2]
    return engine in webhook.split(".") or (obj.kind.endswith("Policy") and obj.name in re.findall(r"[\w.-]+", message))


def _is_change(result: ObjectResult) -> bool:
    if result.error or not result.diff:
        return bool(result.error) or result.changed
    return _without_version(result.diff["before"]) != _without_version(result.diff["after"])


def _without_version(value: Object) -> Object:
    metadata = dict(value["metadata"])
    for field in ("annotations", "labels"):
        metadata[field] = {key: each for key, each in mapping(metadata.get(field)).items() if key not in _VERSION_KEYS}
    return {**value, "metadata": metadata}
