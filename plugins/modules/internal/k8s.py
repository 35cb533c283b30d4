#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: k8s
short_description: "Internal: send objects like kubernetes.core.k8s, without trust in aggregated APIs"
description:
  - Runs the code of M(kubernetes.core.k8s), and has its options and results.
  - The server of an aggregated API cannot divert a request to another API.
options:
  resource_definition: {type: raw, required: true, description: "The objects, or their YAML."}
  namespace: {type: str, description: Namespace of the objects that name none.}
  state: {type: str, choices: [absent, present], default: present, description: Whether the objects exist.}
  append_hash: {type: bool, default: false, description: Whether to add a hash to names of ConfigMaps and Secrets.}
  apply: {type: bool, default: false, description: Whether to apply the objects instead of patching them.}
  continue_on_error: {type: bool, default: false, description: Whether to return errors instead of failing.}
  delete_options:
    type: dict
    description: Options of a deletion.
    suboptions:
      gracePeriodSeconds: {type: int, description: Seconds until the deletion.}
      preconditions: {type: dict, description: The required C(resourceVersion) or C(uid).}
      propagationPolicy: {type: str, choices: [Background, Foreground, Orphan], description: Handling of dependents.}
  force: {type: bool, default: false, description: Whether to replace the objects instead of patching them.}
  hidden_fields: {type: list, elements: str, description: Fields to omit from the result and the diff.}
  merge_type: {type: list, elements: str, choices: [merge, strategic-merge], description: Types of patch to try.}
  server_side_apply:
    type: dict
    description: With O(apply), applies the objects server-side.
    suboptions:
      field_manager: {type: str, required: true, description: Name of the field manager.}
      force_conflicts: {type: bool, default: false, description: Whether to take fields from other managers.}
  wait: {type: bool, default: false, description: Whether to wait for each object.}
  wait_condition: {type: dict, description: The C(type) and C(status) of the condition to wait for.}
  wait_sleep: {type: int, default: 5, description: Seconds between two checks.}
  wait_timeout: {type: int, default: 120, description: Seconds to wait for each object.}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.attributes.internal
  - quorum.kube.cluster_access
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Create a namespace
  quorum.kube.internal.k8s:
    resource_definition: {apiVersion: v1, kind: Namespace, metadata: {name: shop}}
  delegate_to: localhost
"""

RETURN = r"""
result: {type: dict, returned: success, description: "The object, or C(results) with the result of each object."}
"""

from typing import Any

from ...module_utils._kube_api.access import ACCESS_ARGUMENT_SPEC, ClusterAccess
from ...module_utils._kube_api.k8s import work
from ...module_utils._module import run

ARGUMENT_SPEC: dict[str, dict[str, Any]] = {
    **ACCESS_ARGUMENT_SPEC,
    "resource_definition": {"type": "raw", "required": True},
    "namespace": {"type": "str"},
    "state": {"type": "str", "choices": ["absent", "present"], "default": "present"},
    "append_hash": {"type": "bool", "default": False},
    "apply": {"type": "bool", "default": False},
    "continue_on_error": {"type": "bool", "default": False},
    "delete_options": {
        "type": "dict",
        "options": {
            "gracePeriodSeconds": {"type": "int"},
            "preconditions": {"type": "dict"},
            "propagationPolicy": {"type": "str", "choices": ["Background", "Foreground", "Orphan"]},
        },
    },
    "force": {"type": "bool", "default": False},
    "hidden_fields": {"type": "list", "elements": "str"},
    "merge_type": {"type": "list", "elements": "str", "choices": ["merge", "strategic-merge"]},
    "server_side_apply": {
        "type": "dict",
        "options": {
            "field_manager": {"type": "str", "required": True},
            "force_conflicts": {"type": "bool", "default": False},
        },
    },
    "wait": {"type": "bool", "default": False},
    "wait_condition": {"type": "dict"},
    "wait_sleep": {"type": "int", "default": 5},
    "wait_timeout": {"type": "int", "default": 120},
}


def main() -> None:
    run(work, ARGUMENT_SPEC, secrets=lambda params: ClusterAccess.from_params(params).secrets())


if __name__ == "__main__":
    main()
