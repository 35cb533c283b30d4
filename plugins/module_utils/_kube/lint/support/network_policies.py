# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rules of NetworkPolicies (Kubernetes API reference, networking.k8s.io/v1 NetworkPolicySpec)."""

from __future__ import annotations

from ...api.objects import int_or_default, integer, items, mapping, text
from ...api.selectors import Selector
from ...scheduling.cluster.terms import pod_selector
from ..framework.context import CheckContext
from ..framework.objects import Object, Workload
from .ports import Port
from .references import NETWORKING

POLICY = "NetworkPolicy"
# These policies of a pod network can allow more. A snapshot does not contain them.
_OTHER_POLICIES = ("AdminNetworkPolicy", "CiliumClusterwideNetworkPolicy", "CiliumNetworkPolicy", "GlobalNetworkPolicy")


def policies_by_workload(context: CheckContext, direction: str) -> dict[Workload, list[tuple[str, Object]]]:
    """Return the name and spec of the policies, of the manifests or the cluster, that restrict each workload."""
    policies: dict[Workload, list[tuple[str, Object]]] = {}
    for (namespace, name), policy in context.after_apply(POLICY, NETWORKING).items():
        spec = mapping(policy.get("spec"))
        if not restricts(spec, direction):
            continue
        for workload in context.select(namespace, subject_selector(spec)):
            policies.setdefault(workload, []).append((name, spec))
    return policies


def has_other_policies(context: CheckContext) -> bool:
    """Return whether the manifests have policies whose rules the gate does not read."""
    others = (obj for obj in context.of_kind(POLICY) if obj.group != NETWORKING)
    return any(others) or any(map(context.of_kind, _OTHER_POLICIES))


def subject_selector(spec: Object) -> Selector:
    """Return the selector of the pods to which a policy applies. Without one, it applies to all."""
    return pod_selector(spec.get("podSelector") or {})


def restricts(spec: Object, direction: str) -> bool:
    """Return whether a policy applies to `ingress` or `egress`, by its policyTypes or their default."""
    if types := items(spec.get("policyTypes")):
        return direction.capitalize() in types
    return direction == "ingress" or bool(spec.get("egress"))


def covers(entry: Object, port: Port) -> bool:
    """Return whether an entry of `ports` includes a port number or name."""
    first = entry.get("port")
    if (text(entry.get("protocol")) or "TCP") != port.protocol:
        return False
    if isinstance(port.key, int) and (number := integer(first)) is not None:
        return number <= port.key <= int_or_default(entry.get("endPort"), number)
    return first in (None, port.key)
