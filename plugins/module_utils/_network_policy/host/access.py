# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Let the nodes read what they need to enforce NetworkPolicy. docs/security.md describes what that exposes."""

from __future__ import annotations

import json
from collections.abc import Sequence
from typing import Any

from ..._kube.api.policy_role import POLICY_ROLE
from ..._kubeadm.host.kubectl import kubectl
from ..._linux.host import Host

_RBAC = "rbac.authorization.k8s.io"
_VERBS = ["list", "watch"]
_RULES = [
    {"apiGroups": [""], "resources": ["namespaces", "pods"], "verbs": _VERBS},
    {"apiGroups": ["networking.k8s.io"], "resources": ["networkpolicies"], "verbs": _VERBS},
]


def set_policy_access(host: Host, nodes: Sequence[str]) -> list[str]:
    """Grant the access to exactly these nodes, except in check mode. Return the objects that change.

    The group system:nodes would include a removed node, whose certificate stays valid and renews itself.
    """
    subjects = [{"apiGroup": _RBAC, "kind": "User", "name": f"system:node:{name}"} for name in sorted(nodes)]
    role = {"apiGroup": _RBAC, "kind": "ClusterRole", "name": POLICY_ROLE}
    objects: dict[str, dict[str, Any]] = {
        "ClusterRole": {"rules": _RULES},
        "ClusterRoleBinding": {"roleRef": role, "subjects": subjects},
    }
    output = kubectl(host, "get", ",".join(objects), POLICY_ROLE, "--ignore-not-found", "--output=json")
    existing = {item["kind"]: item for item in json.loads(output or "{}").get("items", ())}
    changed = []
    for kind, fields in objects.items():
        current = {name: existing[kind].get(name) for name in fields} if kind in existing else None
        if current == (fields if nodes else None):
            continue
        changed.append(f"{kind} {POLICY_ROLE}")
        if host.check_mode:
            continue
        if current and (not nodes or current.get("roleRef", role) != role):  # roleRef is immutable.
            kubectl(host, "delete", kind, POLICY_ROLE)
            current = None
        if nodes:
            item = {"apiVersion": f"{_RBAC}/v1", "kind": kind, "metadata": {"name": POLICY_ROLE}, **fields}
            verb = "replace" if current else "create"
            kubectl(host, verb, "--filename=-", "--validate=false", stdin=json.dumps(item))
    return changed
