# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
name: unlabeled_namespaces
short_description: "Internal: list the Namespaces in manifests that select no Pod Security level"
author: The quorum.kube authors (@quorum-kube)
description: Returns those without the label C(pod-security.kubernetes.io/enforce), except C(default).
options:
  _input: {type: list, elements: str, required: true, description: Texts of valid manifest files.}
"""

EXAMPLES = r"""
- name: Show the namespaces of a pod network that get the default level
  ansible.builtin.debug:
    msg: "{{ query('ansible.builtin.file', 'cni.yml') | quorum.kube.internal.unlabeled_namespaces }}"
"""

RETURN = r"""
_value: {type: list, elements: str, description: Sorted names.}
"""

from collections.abc import Sequence
from typing import Any

import yaml

from ...module_utils._kube.validation.pod_security.policy import LABEL


def unlabeled_namespaces(texts: Sequence[str]) -> list[str]:
    loader = getattr(yaml, "CSafeLoader", yaml.SafeLoader)
    documents = [document for text in texts for document in yaml.load_all(str(text), loader) if document]
    objects = [item for document in documents for item in document.get("items") or [document]]
    namespaces = [item["metadata"] for item in objects if item.get("kind") == "Namespace"]
    return sorted(
        {item["name"] for item in namespaces if f"{LABEL}enforce" not in (item.get("labels") or {})} - {"default"}
    )


class FilterModule:
    def filters(self) -> dict[str, Any]:
        return {"unlabeled_namespaces": unlabeled_namespaces}
