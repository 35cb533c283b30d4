# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parse selectors, affinity terms and spread constraints. Whatever is invalid matches nothing."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Optional

from ...api.objects import (
    NodeTerm,
    PodTerm,
    SpreadConstraint,
    WeightedNodeTerm,
    int_or_default,
    items,
    mapping,
    mappings,
    text,
)
from ...api.selectors import (
    NODE_OPERATORS,
    NOTHING,
    Requirement,
    Selector,
    SelectorError,
    label_selector,
    parse_requirement,
)

REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"
PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution"
_PARSE_ERRORS = (SelectorError, AttributeError, TypeError)


def affinity_of(spec: Mapping[str, Any], kind: str) -> Mapping[str, Any]:
    """Return the nodeAffinity, podAffinity or podAntiAffinity of a pod spec."""
    return mapping(mapping(spec.get("affinity")).get(kind))


def pod_selector(value: object) -> Selector:
    """Parse a LabelSelector."""
    try:
        selector = label_selector(value)
    except _PARSE_ERRORS:
        return NOTHING
    is_valid = all(isinstance(part, str) for entry in selector or () for part in (entry.key, *entry.values))
    return selector if is_valid else NOTHING


def node_term(value: object) -> NodeTerm:
    """Parse a NodeSelectorTerm (nodeaffinity.go newNodeSelectorTerm)."""
    term = mapping(value)
    try:
        expressions = tuple(
            parse_requirement(entry, NODE_OPERATORS) for entry in mappings(term.get("matchExpressions"))
        )
        fields = tuple(parse_requirement(entry, ("In", "NotIn")) for entry in mappings(term.get("matchFields")))
    except _PARSE_ERRORS:
        return NodeTerm((), (), valid=False)
    valid = all(field.key == "metadata.name" and len(field.values) == 1 for field in fields)
    return NodeTerm(expressions, fields, valid)


def node_terms(value: object) -> Optional[tuple[NodeTerm, ...]]:
    """Parse a NodeSelector. Return None if it is absent, which allows all nodes."""
    return None if value is None else tuple(map(node_term, mappings(mapping(value).get("nodeSelectorTerms"))))


def preferred_node_terms(value: object) -> tuple[WeightedNodeTerm, ...]:
    """Parse PreferredSchedulingTerms, without those that are empty or have no weight."""
    terms = ((int_or_default(entry.get("weight")), node_term(entry.get("preference"))) for entry in mappings(value))
    return tuple(
        WeightedNodeTerm(weight, term) for weight, term in terms if weight and (term.expressions or term.fields)
    )


def pod_term(term: Mapping[str, Any], namespace: str, labels: Mapping[str, str]) -> PodTerm:
    """Parse a PodAffinityTerm of a pod with this namespace and these labels."""
    selector = pod_selector(term.get("labelSelector"))
    if selector is not None:  # pkg/registry/core/pod/strategy.go applyMatchLabelKeysAndMismatchLabelKeys
        selector += _from_label_keys(term.get("matchLabelKeys"), "In", labels)
        selector += _from_label_keys(term.get("mismatchLabelKeys"), "NotIn", labels)
    namespaces = frozenset(map(text, items(term.get("namespaces"))))
    if not namespaces and term.get("namespaceSelector") is None:
        namespaces = frozenset([namespace])
    return PodTerm(text(term.get("topologyKey")), selector, namespaces, pod_selector(term.get("namespaceSelector")))


def spread_constraint(entry: Mapping[str, Any], labels: Mapping[str, str], with_policies: bool) -> SpreadConstraint:
    """Parse a TopologySpreadConstraint of a pod with these labels (podtopologyspread/common.go)."""
    selector = pod_selector(entry.get("labelSelector"))
    if selector is not None:
        selector += _from_label_keys(entry.get("matchLabelKeys"), "In", labels)
    return SpreadConstraint(
        topology_key=text(entry.get("topologyKey")),
        max_skew=int_or_default(entry.get("maxSkew")),
        min_domains=int_or_default(entry.get("minDomains"), 1),
        hard=entry.get("whenUnsatisfiable") == "DoNotSchedule",
        selector=selector,
        honor_affinity=not (with_policies and entry.get("nodeAffinityPolicy") == "Ignore"),
        honor_taints=with_policies and entry.get("nodeTaintsPolicy") == "Honor",
    )


def _from_label_keys(keys: object, operator: str, labels: Mapping[str, str]) -> tuple[Requirement, ...]:
    present = (key for key in items(keys) if isinstance(key, str) and key in labels)
    return tuple(Requirement(key, operator, (labels[key],)) for key in present)
