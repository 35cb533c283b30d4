#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: affinity_info
short_description: Check whether kube-apiserver accepts manifests
description:
  - Validates pods, workloads and nodes without a cluster, and returns every error in the wording of kube-apiserver.
  - Checks the entire pod spec, including affinity, selectors, tolerations, topology spread and resources.
  - Returns warnings for settings that are valid but harmful.
options:
  labels:
    description: Labels to validate without an object.
    type: dict
notes:
  - An invalid object does not fail the task. An unreadable document fails it, after all other documents are checked.
  - As in the API server, a value of the wrong type ends the validation of its object. The message for such a value
    differs from the API server's message.
  - Admission control, such as quotas, limit ranges and webhooks, can still reject a valid object.
  - The module checks the time zone of a CronJob against its own copy of the IANA time zone names.
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.info_module
  - quorum.kube.manifests
author:
  - The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Check all manifests in a directory
  quorum.kube.affinity_info:
    src: ["{{ playbook_dir }}/manifests"]
  register: validation

- name: Fail if an object is invalid
  ansible.builtin.assert:
    that: validation.summary.invalid == 0
    fail_msg: "{{ validation.objects | rejectattr('valid') | map(attribute='message') | join('\\n') }}"

- name: Check a pod for an older Kubernetes version
  quorum.kube.affinity_info:
    definition:
      apiVersion: v1
      kind: Pod
      metadata: {name: cache}
      spec:
        containers: [{name: redis, image: redis}]
        tolerations: [{key: dedicated, operator: Equals, value: cache}]
    kubernetes_version: "1.33"

- name: Check labels before you set them on a node
  quorum.kube.affinity_info:
    labels:
      example.com/rack: r1
      topology.kubernetes.io/zone: east
"""

RETURN = r"""
objects:
  description: One entry per object in input order, followed by one for O(labels).
  returned: always
  type: list
  elements: dict
  contains:
    kind:
      description: Kind of the object, or V(Labels) for O(labels).
      type: str
    api_version:
      description: API version of the object.
      type: str
    name:
      description: Name of the object, or its C(generateName).
      type: str
    namespace:
      description: Namespace of the object. Empty for nodes.
      type: str
    source:
      description: Location of the object. C(line) is null if the object was not read from text.
      type: dict
      sample: {file: manifests/cache.yml, document: 1, line: 1}
    valid:
      description: Whether kube-apiserver accepts the object.
      type: bool
    message:
      description: Complete error message of the API server. Empty if the object is valid.
      type: str
      sample: 'Pod "cache" is invalid: spec.containers: Required value'
    errors:
      description:
        - Field errors in the order of the API server. C(text) is its complete line, and the other keys are the parts.
        - C(field) is the path as upstream prints it, such as C(metadata.taints). C(value) is null if it prints none.
      type: list
      elements: dict
      sample:
        - field: spec.tolerations[0].operator
          type: Unsupported value
          value: Equals
          message: 'supported values: "Equal", "Exists"'
          text: 'spec.tolerations[0].operator: Unsupported value: "Equals": supported values: "Equal", "Exists"'
    warnings:
      description:
        - Settings that are valid but harmful. C(type) is the rule, as listed in C(docs/lint_rules.md).
        - C(severity) is V(impossible) if no node can ever fit, V(dead rule) if the field has no effect, or V(fragile)
          if it works until something small changes.
      type: list
      elements: dict
      sample:
        - field: spec.debug
          type: unknown-field
          severity: dead rule
          value: debug
          message: the API server drops this field, and kubectl rejects the object
          text: 'spec.debug: unknown-field: the API server drops this field, and kubectl rejects the object'
summary:
  description: Number of valid objects, invalid objects and warnings.
  returned: always
  type: dict
  sample: {valid: 12, invalid: 1, warnings: 3}
skipped_kinds:
  description: Number of objects of each kind that the module does not check.
  returned: always
  type: dict
  sample: {Service: 2}
unreadable:
  description: Documents that could not be read. If there are any, the task fails.
  returned: always
  type: list
  elements: dict
  sample: [{file: manifests/web.yml, document: 2, line: 17, message: duplicate key "image" (lines 12 and 17)}]
"""

from typing import Any

from ..module_utils._base.data import Params
from ..module_utils._input.manifest_options import ARGUMENT_SPEC, ManifestOptions
from ..module_utils._kube.api.documents import Document
from ..module_utils._kube.results.validity import ValidityChecker
from ..module_utils._linux.host import Host
from ..module_utils._module import run

SPECIFICATION: dict[str, Any] = {
    "argument_spec": {**ARGUMENT_SPEC, "labels": {"type": "dict"}},
    "required_one_of": [("src", "definition", "labels")],
}


def work(host: Host, params: Params) -> dict[str, Any]:
    manifests = ManifestOptions.from_params(params).read(lambda document: document.get("kind") == "Node")
    checker = ValidityChecker(manifests.gates, manifests.template_paths, manifests.namespace)
    results = checker.check(manifests.documents.documents)
    if params["labels"] is not None:
        labels = Document({"kind": "Labels", "labels": params["labels"]}, "labels", 1, None)
        results.append(checker.validate_labels(labels))
    valid = sum(result.valid for result in results)
    warnings = sum(len(result.warnings) for result in results)
    return {
        "objects": [result.as_dict() for result in results],
        "summary": {"valid": valid, "invalid": len(results) - valid, "warnings": warnings},
        "skipped_kinds": manifests.documents.skipped,
        "unreadable": manifests.documents.unreadable,
        "failed": bool(manifests.documents.unreadable),
    }


def main() -> None:
    run(work, **SPECIFICATION)


if __name__ == "__main__":
    main()
