# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate the resource claims of a pod, and the references of its containers to them.

Upstream: kubernetes `pkg/apis/core/validation/validation.go` validatePodResourceClaim, validateResourceClaimNames.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from ...api.names import dns1123_label_errors, dns1123_subdomain_errors
from ...api.objects import Object
from ..context import ValidationContext
from ..field import indexed, struct_value


def validate_resource_claims(context: ValidationContext, claims: Sequence[Any], path: str) -> None:
    """Validate `spec.resourceClaims`, and add their names to `context.claim_names`."""
    for claim, item_path in indexed(claims, path):
        name = claim.get("name")
        if name not in context.claim_names:
            context.errors.required_format(f"{item_path}.name", name, dns1123_label_errors)
        if name:
            context.errors.distinct(f"{item_path}.name", name, context.claim_names)
        _validate_source(context, claim, item_path)


def _validate_source(context: ValidationContext, claim: Object, path: str) -> None:
    name, template = claim.get("resourceClaimName"), claim.get("resourceClaimTemplateName")
    struct = {"Name": claim.get("name") or "", "ResourceClaimName": name, "ResourceClaimTemplateName": template}
    if name is not None and template is not None:
        detail = "at most one of `resourceClaimName` or `resourceClaimTemplateName` may be specified"
        context.errors.invalid(path, struct_value(claim, struct), detail)
    if name is None and template is None:
        detail = "must specify one of: `resourceClaimName`, `resourceClaimTemplateName`"
        context.errors.invalid(path, struct_value(claim, struct), detail)
    context.errors.check_format(f"{path}.resourceClaimName", name, dns1123_subdomain_errors)
    context.errors.check_format(f"{path}.resourceClaimTemplateName", template, dns1123_subdomain_errors)


def validate_resource_claim_names(context: ValidationContext, claims: Sequence[Any], path: str) -> None:
    """Validate `resources.claims`: each claim, or each of its requests, appears once and belongs to the pod."""
    if not context.gates.enabled("DynamicResourceAllocation"):
        return
    seen: set[str] = set()
    for claim, item_path in indexed(claims, path):
        name, request = claim.get("name"), claim.get("request")
        if not name:
            context.errors.required(item_path)
            continue
        if name in seen:
            context.errors.duplicate(item_path, name)
        elif request:
            context.errors.check_format(f"{item_path}.request", request, dns1123_label_errors)
            context.errors.distinct(item_path, f"{name}/{request}", seen)
        else:
            for other in seen:
                if other.startswith(f"{name}/"):
                    context.errors.duplicate(item_path, name)
            seen.add(name)
        if name not in context.claim_names:
            names = f": {', '.join(sorted(context.claim_names))}" if context.claim_names else " which is empty"
            context.errors.not_found(item_path, name, f"must be one of the names in pod.spec.resourceClaims{names}")
