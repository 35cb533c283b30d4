# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate pod affinity and anti-affinity (kubernetes `pkg/apis/core/validation/validation.go` validatePodAffinity)."""

from __future__ import annotations

from ...api.names import dns1123_label_errors
from ...api.objects import Object
from ..context import ValidationContext
from ..field import indexed
from ..label_selectors import validate_label_selector
from .match_label_keys import merged_selector, validate_label_keys
from .node_affinity import PREFERRED, REQUIRED, validate_weight


def validate_pod_affinity(context: ValidationContext, affinity: Object, path: str) -> None:
    for term, item_path in indexed(affinity.get(REQUIRED), f"{path}.{REQUIRED}"):
        _validate_term(context, term, item_path)
    for term, item_path in indexed(affinity.get(PREFERRED), f"{path}.{PREFERRED}"):
        validate_weight(context, term, item_path)
        _validate_term(context, term.get("podAffinityTerm") or {}, f"{item_path}.podAffinityTerm")


def _validate_term(context: ValidationContext, term: Object, path: str) -> None:
    has_label_keys = context.gates.enabled("MatchLabelKeysInPodAffinity")
    selector = merged_selector(context, term) if has_label_keys else term.get("labelSelector")
    validate_label_selector(context, selector, f"{path}.labelSelector")
    validate_label_selector(context, term.get("namespaceSelector"), f"{path}.namespaceSelector")
    for name in term.get("namespaces") or ():
        context.errors.check_format(f"{path}.namespace", name or "", dns1123_label_errors)
    if has_label_keys:
        validate_label_keys(context, term, selector, path)
    key = term.get("topologyKey") or ""
    if not key:
        context.errors.required(f"{path}.topologyKey", "can not be empty")
    context.errors.check_format(f"{path}.topologyKey", key, context.label_key_errors)
