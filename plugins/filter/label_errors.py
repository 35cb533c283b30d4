# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
name: label_errors
short_description: Get the API server's errors for a label
author: The quorum.kube authors (@quorum-kube)
description: Validates the key and the value of a label. You can omit one of them.
options:
  _input:
    description: A mapping with C(key) and C(value).
    type: dict
    required: true
  kubernetes_version:
    description: Kubernetes version whose rules apply, such as V(1.33). By default, the newest supported version.
    type: str
"""

EXAMPLES = r"""
- name: Fail if a node label is invalid
  ansible.builtin.assert:
    that: "{'key': 'topology.kubernetes.io/zone', 'value': 'zone-a'} | quorum.kube.label_errors | length == 0"
"""

RETURN = r"""
_value:
  description: The errors of the key, then those of the value. Empty if the label is valid.
  type: list
  elements: str
  sample: [name part must be non-empty]
"""

from collections.abc import Mapping
from typing import Any

from ..module_utils._kube.api.names import label_key_errors, label_value_errors
from ..module_utils._kube.api.versions import parse_feature_gates


def label_errors(label: Any, kubernetes_version: str | None = None) -> list[str]:
    if not isinstance(label, Mapping) or not {"key", "value"} & set(label):
        raise ValueError("expected a mapping with key and value")
    gates = parse_feature_gates(kubernetes_version, None)
    errors: list[str] = []
    for part, check in (("key", label_key_errors), ("value", label_value_errors)):
        if part in label:
            text = label[part]
            if not isinstance(text, str):
                raise ValueError(f"{part}: {text!r} is not a string (quote it)")
            errors.extend(check(str(text), gates))
    return errors


class FilterModule:
    def filters(self) -> dict[str, object]:
        return {"label_errors": label_errors}
