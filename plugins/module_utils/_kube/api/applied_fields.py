# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The fields of a stored object that its last manifest has set. A manifest that omits one of them removes it.

kubectl records them in an annotation. For server-side apply and Helm, they are in `metadata.managedFields`
(sigs.k8s.io/structured-merge-diff 6 fieldpath). Neither record has what a webhook has added.
"""

from __future__ import annotations

import json
from contextlib import suppress
from typing import Any, Optional

from .objects import Object, mapping, mappings, text

LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration"
APPLIED_FIELDS = "snapshot.quorum.kube/applied-fields"
LAST_APPLIED_FIELDS = "snapshot.quorum.kube/last-applied-fields"

FieldTree = dict[str, "FieldTree"]
"""Field names without values. The items of a list appear under their `item_key`."""


def applied_fields(stored: Object) -> Optional[FieldTree]:
    """Return the fields, or None without a readable record. A tool that only patches has no fields."""
    metadata = mapping(stored.get("metadata"))
    annotations = mapping(metadata.get("annotations"))
    entries = [each for each in mappings(metadata.get("managedFields")) if not each.get("subresource")]
    try:
        if record := text(annotations.get(APPLIED_FIELDS)):
            return _names(json.loads(record), with_empty=True)
        if record := text(annotations.get(LAST_APPLIED)):
            return _names(json.loads(record), with_empty=False)
        if entries:
            entry = max(entries, key=lambda each: len(str(each.get("fieldsV1"))))  # Controllers set only a few fields.
            removes = entry.get("operation") == "Apply" or text(entry.get("manager")).startswith("helm")
            return _managed(entry.get("fieldsV1")) if removes else {}
    except (RecursionError, ValueError):
        pass
    return None


def last_applied_fields(stored: Object) -> FieldTree:
    """Return the fields in the annotation of kubectl, also the empty ones. A client-side apply removes no other."""
    annotations = mapping(mapping(stored.get("metadata")).get("annotations"))
    with suppress(RecursionError, ValueError):
        record = text(annotations.get(LAST_APPLIED_FIELDS) or annotations.get(LAST_APPLIED))
        return _names(json.loads(record), with_empty=True)
    return {}


def last_applied_record(stored: Object, pruned: Object) -> str:
    """Return the annotation `LAST_APPLIED_FIELDS`, which names only what the spec of the pruned object still has."""
    spec = last_applied_fields(stored).get("spec")
    if not spec:
        return ""
    common = _common(spec, _names(pruned.get("spec"), with_empty=True))
    return json.dumps({"spec": common}, separators=(",", ":"), sort_keys=True)


def _common(first: FieldTree, second: FieldTree) -> FieldTree:
    return {name: _common(first[name], second[name]) for name in first if name in second}


def item_key(item: Object) -> str:
    """Return what identifies an item of a list in a pod spec (its patchMergeKey), or an empty string."""
    names = ("containerPort", "devicePath", "ip", "mountPath", "name", "key", "topologyKey")
    return next((str(item[name]) for name in names if name in item), "")


def _names(value: Any, with_empty: bool) -> FieldTree:
    fields = {item_key(each): each for each in mappings(value)} if isinstance(value, list) else mapping(value)
    return {
        name: _names(each, with_empty)
        for name, each in fields.items()
        if name and (with_empty or each not in (None, [], {}))
    }


def _managed(fields: Any) -> FieldTree:
    tree = {}
    for key, children in mapping(fields).items():
        prefix, _colon, name = text(key).partition(":")
        if prefix in ("f", "k"):
            tree[name if prefix == "f" else item_key(mapping(json.loads(name)))] = _managed(children)
    return tree
