# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate `matchLabelKeys` and `mismatchLabelKeys` of an affinity term or a spread constraint.

Upstream: kubernetes `pkg/apis/core/validation/validation.go` ValidateMatchLabelKeysAndMismatchLabelKeys.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, Optional

from ...api.objects import Object
from ..context import ValidationContext

_NO_SELECTOR = "must not be specified when labelSelector is not set"
_IN_SELECTOR = "exists in both matchLabelKeys and labelSelector"


def merged_selector(context: ValidationContext, term: Object) -> Optional[Object]:
    """Return the term's selector with one more expression for each of these keys that the pod has as a label.

    The API server merges them before it validates a pod, but not a template (pkg/registry/core/pod/strategy.go).
    """
    selector: Optional[Object] = term.get("labelSelector")
    keys = [("In", key) for key in term.get("matchLabelKeys") or ()]
    keys += [("NotIn", key) for key in term.get("mismatchLabelKeys") or ()]
    if selector is None or not keys or not context.is_pod:
        return selector
    appended = [
        {"key": key or "", "operator": operator, "values": [context.labels[key or ""] or ""]}
        for operator, key in keys
        if (key or "") in context.labels
    ]
    return {**selector, "matchExpressions": [*(selector.get("matchExpressions") or ()), *appended]}


def validate_label_keys(context: ValidationContext, term: Object, selector: Any, path: str) -> None:
    """Validate both lists against the result of `merged_selector`."""
    match_keys, mismatch_keys = term.get("matchLabelKeys") or (), term.get("mismatchLabelKeys") or ()
    if not match_keys and not mismatch_keys:
        return
    _validate_key_names(context, match_keys, selector, f"{path}.matchLabelKeys")
    _validate_key_names(context, mismatch_keys, selector, f"{path}.mismatchLabelKeys")
    if selector is not None:
        _validate_no_overlap(context, match_keys, selector, path)
    for index, key in enumerate(match_keys):
        if key in mismatch_keys:
            detail = "exists in both matchLabelKeys and mismatchLabelKeys"
            context.errors.invalid(f"{path}.matchLabelKeys[{index}]", key or "", detail)


def validate_unmerged_label_keys(context: ValidationContext, term: Object, path: str) -> None:
    """Validate a spread constraint without MatchLabelKeysInPodTopologySpreadSelectorMerge."""
    keys = term.get("matchLabelKeys") or ()
    if not keys:
        return
    selector = term.get("labelSelector")
    if selector is None:
        context.errors.forbidden(f"{path}.matchLabelKeys", _NO_SELECTOR)
    used = set((selector or {}).get("matchLabels") or ())
    used.update((item or {}).get("key") or "" for item in (selector or {}).get("matchExpressions") or ())
    for index, key in enumerate(keys):
        field_path = f"{path}.matchLabelKeys[{index}]"
        context.errors.check_format(field_path, key or "", context.label_key_errors)
        if (key or "") in used:
            context.errors.invalid(field_path, key or "", _IN_SELECTOR)


def _validate_key_names(context: ValidationContext, keys: Sequence[Any], selector: Any, path: str) -> None:
    if keys and selector is None:
        context.errors.forbidden(path, _NO_SELECTOR)
        return
    for index, key in enumerate(keys):
        context.errors.check_format(f"{path}[{index}]", key or "", context.label_key_errors)


def _validate_no_overlap(context: ValidationContext, match_keys: Sequence[Any], selector: Object, path: str) -> None:
    """Reject keys that the merged selector has twice. As upstream, append their index to the path of the term."""
    positions = {key or "": index for index, key in enumerate(match_keys)}
    used = set(selector.get("matchLabels") or ())
    for item in selector.get("matchExpressions") or ():
        key = (item or {}).get("key") or ""
        if key in positions and key in used:
            context.errors.invalid(f"{path}[{positions[key]}]", key, _IN_SELECTOR)
        used.add(key)
