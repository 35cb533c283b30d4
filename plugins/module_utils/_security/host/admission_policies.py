# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Apply the ValidatingAdmissionPolicies for tenants, and one that limits a node further than NodeRestriction does."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from functools import partial
from typing import Any, Optional

from ..._kubeadm.host.kubectl import kubectl
from ..._kubeadm.host.listing import list_names
from ..._linux.host import Host
from ..tenant_policies import TENANT_POLICIES, object_name, tenant_policy

_RESOURCES = "validatingadmissionpolicybindings,validatingadmissionpolicies"

# The playbooks record in annotations which labels, taints and cordons they manage. A node that edits these records
# could keep a label that the inventory has revoked. With a finalizer, its Node or its pods would outlast its removal;
# with an owner that does not exist, the garbage collector would delete its Node, and so its taints.
NODE_RECORDS_NAME = "quorum-kube-node-records"
NODE_RECORDS = {
    "matchConstraints": {
        "resourceRules": [
            {
                "apiGroups": [""],
                "apiVersions": ["v1"],
                "operations": ["CREATE", "UPDATE"],
                "resources": ["nodes", "nodes/status", "pods/status"],  # An update of the status can change metadata.
            }
        ]
    },
    "matchConditions": [{"name": "by-node", "expression": "request.userInfo.username.startsWith('system:node:')"}],
    "variables": [
        {"name": "after", "expression": "object.metadata.?annotations.orValue({})"},
        {"name": "before", "expression": "oldObject == null ? dyn({}) : oldObject.metadata.?annotations.orValue({})"},
    ],
    "validations": [
        {
            "expression": f"variables.{side}.all(key, !key.contains('quorum.kube/')"
            " || variables.before[?key] == variables.after[?key])",
            "message": "a node may not change the annotations of quorum.kube",
        }
        for side in ("before", "after")
    ]
    + [
        {
            "expression": f"object.metadata.?{field}.orValue([])"
            f" == (oldObject == null ? dyn([]) : oldObject.metadata.?{field}.orValue([]))",
            "message": f"a node may not change metadata.{field}",
        }
        for field in ("finalizers", "ownerReferences")
    ],
}


def enforce_policy(host: Host, name: str, spec: Mapping[str, Any], binding: Optional[Mapping[str, Any]] = None) -> bool:
    """Apply a policy and its binding, which gets the fields in `binding`, except in check mode.

    Return whether they change.
    """
    metadata = {"name": name, "labels": {"app.kubernetes.io/managed-by": "quorum.kube"}}
    common = {"apiVersion": "admissionregistration.k8s.io/v1", "metadata": metadata}
    binding = {"policyName": name, "validationActions": ["Deny"], **(binding or {})}
    items = [
        {**common, "kind": "ValidatingAdmissionPolicy", "spec": spec},
        {**common, "kind": "ValidatingAdmissionPolicyBinding", "spec": binding},
    ]
    manifest = json.dumps({"apiVersion": "v1", "kind": "List", "items": items})

    def specs(*args: str) -> str:
        return kubectl(host, *args, "--filename=-", "--output=jsonpath={.items[*].spec}", stdin=manifest)

    before = specs("get", "--ignore-not-found")
    dry_run = "server" if host.check_mode else "none"
    return before != specs("apply", "--server-side", "--force-conflicts", "--validate=false", f"--dry-run={dry_run}")


def set_tenant_policies(host: Host, requested: Optional[Sequence[str]], default_level: str) -> dict[str, str]:
    """Apply the requested policies and delete the others. With None, update those that the cluster has.

    Return what is wrong with each policy that changes, by its kind and name.
    """
    existing = list_names(partial(kubectl, host), _RESOURCES)
    changed = {}
    for policy in TENANT_POLICIES:
        name = object_name(policy)
        is_wanted = name in existing if requested is None else policy in requested
        if is_wanted and enforce_policy(host, name, *tenant_policy(policy, default_level)):
            changed[f"ValidatingAdmissionPolicy {name}"] = "is missing or differs"
        elif not is_wanted and name in existing:
            changed[f"ValidatingAdmissionPolicy {name}"] = "is obsolete"
            if not host.check_mode:
                kubectl(host, "delete", _RESOURCES, name, "--ignore-not-found")
    return changed
