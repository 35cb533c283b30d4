# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate a MutatingWebhookConfiguration or ValidatingWebhookConfiguration.

Upstream: kubernetes 1.37 `pkg/apis/admissionregistration/validation/validation.go`.
"""

from __future__ import annotations

from collections.abc import Sequence

from ...api.names import dns1035_label_errors
from ...api.objects import Object
from ..context import ValidationContext
from ..field import indexed, indexed_strings, strings
from ..label_selectors import validate_label_selector
from .admission_rules import (
    FAILURE_POLICIES,
    MATCH_POLICIES,
    REINVOCATION_POLICIES,
    validate_match_conditions,
    validate_reserved_suffix,
    validate_rule,
)
from .domains import validate_fully_qualified_name
from .webhook_client import validate_client_config


def validate_webhook_configuration(context: ValidationContext, configuration: Object) -> None:
    names: set[str] = set()
    for webhook, path in indexed(configuration.get("webhooks"), "webhooks"):
        _validate_webhook(context, webhook, path, configuration["kind"] == "MutatingWebhookConfiguration")
        validate_review_versions(
            context, strings(webhook.get("admissionReviewVersions")), f"{path}.admissionReviewVersions"
        )
        if webhook.get("name"):
            context.errors.distinct(f"{path}.name", webhook["name"], names)
    validate_reserved_suffix(context, configuration)


def _validate_webhook(context: ValidationContext, webhook: Object, path: str, is_mutating: bool) -> None:
    errors = context.errors
    validate_fully_qualified_name(context, webhook.get("name") or "", f"{path}.name")
    for rule, item_path in indexed(webhook.get("rules"), f"{path}.rules"):
        validate_rule(context, rule, item_path)
    errors.enum(f"{path}.failurePolicy", webhook.get("failurePolicy"), FAILURE_POLICIES)
    errors.enum(f"{path}.matchPolicy", webhook.get("matchPolicy"), MATCH_POLICIES)
    if webhook.get("sideEffects") is None:
        errors.required(f"{path}.sideEffects", "must specify one of None, NoneOnDryRun")
    errors.enum(f"{path}.sideEffects", webhook.get("sideEffects"), ("None", "NoneOnDryRun"))
    detail = "the timeout value must be between 1 and 30 seconds"
    errors.between(f"{path}.timeoutSeconds", webhook.get("timeoutSeconds"), (1, 30), detail)
    for field in ("namespaceSelector", "objectSelector"):
        validate_label_selector(context, webhook.get(field), f"{path}.{field}")
    if is_mutating:
        errors.enum(f"{path}.reinvocationPolicy", webhook.get("reinvocationPolicy"), REINVOCATION_POLICIES)
    validate_client_config(context, webhook.get("clientConfig") or {}, f"{path}.clientConfig")
    validate_match_conditions(context, webhook.get("matchConditions"), f"{path}.matchConditions")


def validate_review_versions(context: ValidationContext, versions: Sequence[str], path: str) -> None:
    seen = set()
    for version, item_path in indexed_strings(versions, path):
        context.errors.invalid_each(
            item_path, version, ["duplicate version"] if version in seen else dns1035_label_errors(version)
        )
        seen.add(version)
    if not versions:
        context.errors.required(path, "must specify one of v1, v1beta1")
    elif seen.isdisjoint(["v1", "v1beta1"]):
        context.errors.invalid(path, versions, "must include at least one of v1, v1beta1")
