# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Let the nodes read what they need to enforce NetworkPolicy. docs/security.md describes what that exposes."""

from __future__ import annotations

import json
from typing import Any

from .._kube.api.policy_role import POLICY_ROLE
from .control_plane import kubectl
from .host import Host

_RBAC = "rbac.authorization.k8s.io"
_VERBS = ["list", "watch"]
OBJECTS: dict[str, dict[str, Any]] = {
    "ClusterRole": {
        "rules": [
            {"apiGroups": [""], "resources": ["namespaces", "pods"], "verbs": _VERBS},
            {"apiGroups": ["networking.k8s.io"], "resources": ["networkpolicies"], "verbs": _VERBS},
        ]
    },
    "ClusterRoleBinding": {
        "roleRef": {"apiGroup": _RBAC, "kind": "ClusterRole", "name": POLICY_ROLE},
        "subjects": [{"apiGroup": _RBAC, "kind": "Group", "name": "system:nodes"}],
    },
}


def set_policy_access(host: Host, *, enabled: bool) -> list[str]:
    """Create, repair or delete the ClusterRole and its binding, except in check mode. Return those that change."""
    output = kubectl(host, "get", ",".join(OBJECTS), POLICY_ROLE, "--ignore-not-found", "--output=json")
    existing = {item["kind"]: item for item in json.loads(output or "{}").get("items", ())}
    changed = []
    for kind, fields in OBJECTS.items():
        current = {name: existing[kind].get(name) for name in fields} if kind in existing else None
        if current == (fields if enabled else None):
            continue
        changed.append(f"{kind} {POLICY_ROLE}")
        if current and not host.check_mode:
            kubectl(host, "delete", kind, POLICY_ROLE)  # roleRef is immutable.
        if enabled and not host.check_mode:
            item = {"apiVersion": f"{_RBAC}/v1", "kind": kind, "metadata": {"name": POLICY_ROLE}, **fields}
            kubectl(host, "create", "--filename=-", "--validate=false", stdin=json.dumps(item))
    return changed
