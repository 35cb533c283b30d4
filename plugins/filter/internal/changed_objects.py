# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The filter `changed_objects`."""

from __future__ import annotations

DOCUMENTATION = r"""
name: changed_objects
short_description: "Internal: get the changes of kubernetes.core.k8s without the data of Secrets"
author: The quorum.kube authors (@quorum-kube)
description: The task must have run in diff mode.
options:
  _input: {type: list, elements: dict, required: true, description: Results of a loop over the module.}
"""

EXAMPLES = r"""
changes: "{{ applied.results | quorum.kube.internal.changed_objects }}"
"""

RETURN = r"""
_value: {type: dict, description: The fields C(before) and C(after) of each changed object by its kind and name.}
"""

from typing import Any

from ...plugin_utils.gate.k8s_results import hide_secrets
from ...plugin_utils.plain import plain


def _hidden(kind: str, fields: dict[str, Any]) -> dict[str, Any]:
    hidden = hide_secrets({"kind": kind, **fields})
    return {key: hidden[key] for key in fields}


def changed_objects(results: list[dict[str, Any]]) -> dict[str, Any]:
    entries = [entry for result in plain(results) for entry in result.get("result", {}).get("results", [result])]
    changes = {}
    for entry in (entry for entry in entries if entry.get("changed")):
        kind, name = entry["result"]["kind"], entry["result"]["metadata"]["name"]
        changes[f"{kind} {name}"] = {side: _hidden(kind, fields) for side, fields in entry.get("diff", {}).items()}
    return changes


class FilterModule:
    def filters(self) -> dict[str, Any]:
        return {"changed_objects": changed_objects}
