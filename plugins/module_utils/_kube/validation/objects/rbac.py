# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate roles and their bindings (kubernetes 1.37 `pkg/apis/rbac/validation/validation.go`)."""

from __future__ import annotations

from ...api.names import dns1123_subdomain_errors, path_segment_errors
from ...api.objects import Object
from ..context import ValidationContext
from ..field import indexed, strings
from ..label_selectors import selector_matches, validate_label_selector

_GROUP = "rbac.authorization.k8s.io"
_SUBJECT_GROUPS = {"ServiceAccount": "", "User": _GROUP, "Group": _GROUP}


def validate_role(context: ValidationContext, role: Object) -> None:
    """Validate a Role or ClusterRole."""
    is_namespaced = role["kind"] == "Role"
    for rule, path in indexed(role.get("rules"), "rules"):
        _validate_rule(context, rule, path, is_namespaced)
    if is_namespaced or role.get("aggregationRule") is None:
        return
    selectors, path = role["aggregationRule"].get("clusterRoleSelectors"), "aggregationRule.clusterRoleSelectors"
    if not selectors:
        context.errors.required(path, "at least one clusterRoleSelector required if aggregationRule is non-nil")
    for selector, item_path in indexed(selectors, path):
        validate_label_selector(context, selector, item_path)
        if selector_matches(context, selector, {}) is None:
            context.errors.invalid(item_path, None, "invalid label selector.")


def _validate_rule(context: ValidationContext, rule: Object, path: str, is_namespaced: bool) -> None:
    errors = context.errors
    if not rule.get("verbs"):
        context.declarative.required(f"{path}.verbs", context.handwritten("verbs must contain at least one value"))
    if urls := strings(rule.get("nonResourceURLs")):
        if is_namespaced:
            errors.invalid(f"{path}.nonResourceURLs", urls, "namespaced rules cannot apply to non-resource URLs")
        if rule.get("apiGroups") or rule.get("resources") or rule.get("resourceNames"):
            detail = "rules cannot apply to both regular resources and non-resource URLs"
            errors.invalid(f"{path}.nonResourceURLs", urls, detail)
        return
    if not rule.get("apiGroups"):
        errors.required(f"{path}.apiGroups", "resource rules must supply at least one api group")
    if not rule.get("resources"):
        errors.required(f"{path}.resources", "resource rules must supply at least one resource")


def validate_role_binding(context: ValidationContext, binding: Object) -> None:
    """Validate a RoleBinding or ClusterRoleBinding."""
    errors, role, is_namespaced = context.errors, binding.get("roleRef") or {}, binding["kind"] == "RoleBinding"
    if (role.get("apiGroup") or _GROUP) != _GROUP:
        errors.unsupported("roleRef.apiGroup", role["apiGroup"], [_GROUP])
    kinds = ["Role", "ClusterRole"] if is_namespaced else ["ClusterRole"]
    if role.get("kind") not in kinds:
        errors.unsupported("roleRef.kind", role.get("kind") or "", kinds)
    if not context.is_declarative:
        errors.required_fields("roleRef", role, "name")
    errors.optional_format("roleRef.name", role.get("name"), path_segment_errors)
    for subject, path in indexed(binding.get("subjects"), "subjects"):
        _validate_subject(context, subject, path, is_namespaced)
    if context.is_declarative:
        context.declarative.required_fields("roleRef", role, "name")


def _validate_subject(context: ValidationContext, subject: Object, path: str, is_namespaced: bool) -> None:
    errors, kind, group = context.errors, subject.get("kind") or "", subject.get("apiGroup")
    context.declarative.required_fields(path, subject, "name")
    if kind == "ServiceAccount":
        errors.optional_format(f"{path}.name", subject.get("name"), dns1123_subdomain_errors)
    if kind not in _SUBJECT_GROUPS:
        errors.unsupported(f"{path}.kind", kind, list(_SUBJECT_GROUPS))
    elif group and group != _SUBJECT_GROUPS[kind]:
        errors.unsupported(f"{path}.apiGroup", group, [_SUBJECT_GROUPS[kind]])
    if kind == "ServiceAccount" and not is_namespaced:
        errors.required_fields(path, subject, "namespace")
