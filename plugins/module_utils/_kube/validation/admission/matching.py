# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whether a webhook or an admission policy applies to a request.

Upstream (0.28 - 0.38): k8s.io/apiserver `pkg/admission/plugin/{policy/matching,webhook/predicates}`.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import NamedTuple, Optional

from ...api.objects import NAMESPACE_NAME, Object, field_at, items, mappings, string_map, text
from ...api.selectors import Selector, SelectorError, label_selector, selects

CREATE, UPDATE = "CREATE", "UPDATE"


class Request(NamedTuple):
    """A request to create or update an object. `namespace` is empty for a cluster-scoped one.

    `may_update` is set for a creation if the object may exist already. `namespace_object` is None if it is unknown.
    `unknown` has the names and paths of the fields that may differ from `value` in the API server.
    """

    value: Object
    resource: str
    namespace: str
    stored: Optional[Object] = None
    may_update: bool = False
    namespace_object: Optional[Object] = None
    unknown: frozenset[str] = frozenset()

    @property
    def operation(self) -> str:
        return CREATE if self.stored is None else UPDATE

    @property
    def group_and_version(self) -> tuple[str, str]:
        group, _slash, version = text(self.value.get("apiVersion")).rpartition("/")
        return group, version

    @property
    def name(self) -> str:
        return text(field_at(self.value, "metadata.name"))


def match_doubts(criteria: Object, rules: object, request: Request) -> Optional[list[str]]:
    """Return None if the request does not match. Otherwise, return the conditions under which it does.

    `criteria` is a webhook or a MatchResources. Without `rules`, every resource matches.
    """
    is_exact = criteria.get("matchPolicy") == "Exact"
    matching = [rule for rule in mappings(rules) if _matches_rule(rule, request, is_exact)]
    excluded = any(_matches_rule(rule, request, is_exact) for rule in mappings(criteria.get("excludeResourceRules")))
    versions = [request.value, *([request.stored] if request.stored else [])]
    if excluded or (rules and not matching):
        return None
    if not any(selects(_selector(criteria.get("objectSelector")), labels_of(each)) for each in versions):
        return None
    doubts = _namespace_doubts(_selector(criteria.get("namespaceSelector")), request)
    if doubts is not None and matching:
        if not any(_matches_rule(rule, request, is_exact=True) for rule in matching):
            doubts.append("the object is the same in the API version that it names")
        if request.may_update and not any(_has(rule, "operations", UPDATE) for rule in matching):
            doubts.append("the object is new")
    return doubts


def labels_of(value: Optional[Object]) -> Mapping[str, str]:
    return string_map(field_at(value, "metadata.labels"))


def _has(rule: Object, name: str, value: str) -> bool:
    return any(each in ("*", value) for each in items(rule.get(name)))


def _matches_rule(rule: Object, request: Request, is_exact: bool) -> bool:
    group, version = request.group_and_version
    is_namespaced = bool(request.namespace)
    return (
        _has(rule, "operations", request.operation)
        and _has(rule, "apiGroups", group)
        and (not is_exact or _has(rule, "apiVersions", version))
        and any(
            each in ("*", "*/*", request.resource, f"{request.resource}/*") for each in items(rule.get("resources"))
        )
        and rule.get("scope") != ("Cluster" if is_namespaced else "Namespaced")
        and (not rule.get("resourceNames") or request.name in items(rule["resourceNames"]))
    )


def _selector(value: object) -> Selector:
    try:
        return label_selector(value or {})
    except SelectorError:
        return None


def _namespace_doubts(selector: Selector, request: Request) -> Optional[list[str]]:
    if request.resource == "namespaces" and not request.namespace:
        return [] if selects(selector, labels_of(request.value)) else None
    if not request.namespace:
        return []
    labels = {**labels_of(request.namespace_object), NAMESPACE_NAME: request.namespace}
    known = selector and tuple(each for each in selector if request.namespace_object or each.key == NAMESPACE_NAME)
    if not selects(known, labels):
        return None
    return [] if known == selector else [f"its namespaceSelector matches the namespace {request.namespace}"]
