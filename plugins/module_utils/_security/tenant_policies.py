# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""ValidatingAdmissionPolicies that limit a user with the role `edit` further than Pod Security does.

The gate reads them from the cluster, as it reads any other policy. So no expression depends on the user.
"""

from __future__ import annotations

from typing import Any, NamedTuple

from .._kube.validation.pod_security.default_level import EXEMPT_NAMESPACE

EXTERNAL_IPS, CONTROL_PLANE, PRIORITY_CLASSES = "external-ips", "control-plane", "priority-classes"
TENANT_POLICIES = (EXTERNAL_IPS, CONTROL_PLANE, PRIORITY_CLASSES)
NEW_CLUSTER_POLICIES = (EXTERNAL_IPS, CONTROL_PLANE)
"""The third would reject the pods of popular add-ons that need no privileges, such as Flux and Gatekeeper."""

_ENFORCE = "pod-security.kubernetes.io/enforce"
_ROLE = "node-role.kubernetes.io/control-plane"  # both a label and a taint


class Policy(NamedTuple):
    """The spec of a policy, and the fields that its binding has in addition to the usual ones."""

    spec: dict[str, Any]
    binding: dict[str, Any]


def object_name(name: str) -> str:
    """Return the name of the policy and the binding for one of TENANT_POLICIES."""
    return f"quorum-kube-{name}"


def tenant_policy(name: str, default_level: str) -> Policy:
    """Return one of TENANT_POLICIES. `default_level` is that of Pod Security: baseline, restricted or empty."""
    label = f"admission.quorum.kube/{name}"
    namespaces = [{"key": label, "operator": "NotIn", "values": ["allow"]}]
    if name != EXTERNAL_IPS:
        namespaces += _confined_namespaces(default_level)
    resource, operations, checks = _RULES[name]
    rule = {"apiGroups": [""], "apiVersions": ["v1"], "operations": operations, "resources": [resource]}
    way_out = f"an administrator can allow that with the label {label}=allow on the namespace"
    spec: dict[str, Any] = {
        "matchConstraints": {"namespaceSelector": {"matchExpressions": namespaces}, "resourceRules": [rule]},
        "validations": [
            {"expression": expression, "message": f"{message}; {way_out}", "reason": "Forbidden"}
            for message, expression in checks.items()
        ],
    }
    if name != CONTROL_PLANE:
        return Policy(spec, {})
    # The API server evaluates the policy once for each control plane node, so it follows their names and taints.
    spec["paramKind"] = {"apiVersion": "v1", "kind": "Node"}
    taints = f"params.spec.?taints.orValue([]).filter(t, t.key == '{_ROLE}' && t.effect != 'PreferNoSchedule')"
    spec["variables"] = [{"name": "taints", "expression": taints}]
    nodes = {"matchExpressions": [{"key": _ROLE, "operator": "Exists"}]}
    return Policy(spec, {"paramRef": {"selector": nodes, "parameterNotFoundAction": "Allow"}})


def _confined_namespaces(default_level: str) -> list[dict[str, Any]]:
    """Select the namespaces with the level baseline or restricted. In the others, a pod can become root anyway."""
    if default_level:
        level = {"key": _ENFORCE, "operator": "NotIn", "values": ["privileged"]}
    else:
        level = {"key": _ENFORCE, "operator": "In", "values": ["baseline", "restricted"]}
    return [level, {"key": "kubernetes.io/metadata.name", "operator": "NotIn", "values": [EXEMPT_NAMESPACE]}]


# As Toleration.ToleratesTaint in k8s.io/api core/v1 (0.34).
_TOLERATES = (
    "variables.taints.exists(taint, object.spec.?tolerations.orValue([]).exists(t,"
    f" t.?key.orValue('') in ['', '{_ROLE}'] && t.?effect.orValue('') in ['', string(taint.effect)]"
    " && (t.?operator.orValue('') == 'Exists' || t.?value.orValue('') == taint.?value.orValue(''))))"
)
# The resource, the operations, and each expression by its message. An object that is older than the policy can still
# be updated, so that its finalizers can be removed.
_RULES = {
    # CVE-2020-8554: kube-proxy takes over these addresses on every node, also those of the nodes themselves.
    EXTERNAL_IPS: (
        "services",
        ["CREATE", "UPDATE"],
        {
            "a Service may not get spec.externalIPs (use the type LoadBalancer or NodePort)": (
                "object.spec.?externalIPs.orValue([])"
                ".all(address, oldObject != null && address in oldObject.spec.?externalIPs.orValue([]))"
            ),
        },
    ),
    CONTROL_PLANE: (
        "pods",
        ["CREATE", "UPDATE"],  # A Pending pod can get more tolerations.
        {
            f"a pod may not tolerate the taint {_ROLE}": (
                f"!{_TOLERATES} || (oldObject != null"
                " && object.spec.?tolerations.orValue([]) == oldObject.spec.?tolerations.orValue([]))"
            ),
            "spec.nodeName may not name a control plane node": (
                "size(variables.taints) == 0 || object.spec.?nodeName.orValue('') != params.metadata.name"
                " || oldObject != null"
            ),
        },
    ),
    PRIORITY_CLASSES: (
        "pods",
        ["CREATE"],
        {
            "a pod may not have a system priority class": (
                "!object.spec.?priorityClassName.orValue('').startsWith('system-')"
            ),
        },
    ),
}
