# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the policies that break kube-proxy or CoreDNS, although their pods stay ready."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence

from .._drain.admission import Response, Verdict
from .._kube.api.objects import Object, field_at, mapping
from .._kube.api.quantity import parse_quantity
from .._kube.api.selectors import selector_from_labels, selects
from .._network_policy.network_policy import INGRESS, PROTOCOLS, Pod, PodPeer, Rule, parse_pod, parse_policy

_PROGRAMS = {"kube-dns": "CoreDNS", "kube-proxy": "kube-proxy"}
_UDP = PROTOCOLS["UDP"]
_ONLY_KUBE_SYSTEM = selector_from_labels({"kubernetes.io/metadata.name": "kube-system"})


def controllers(objects: Iterable[Object]) -> Iterator[tuple[str, Object]]:
    """Yield the program and the object for each DaemonSet or ReplicaSet that wants pods of kube-proxy or CoreDNS."""
    for item in (item for item in objects if item["kind"] in ("DaemonSet", "ReplicaSet")):
        app = mapping(field_at(item, "spec.template.metadata.labels")).get("k8s-app", "")
        if app in _PROGRAMS and (field_at(item, "spec.replicas") or field_at(item, "status.desiredNumberScheduled")):
            yield _PROGRAMS[app], item


def denial(response: Response) -> str:
    """Return why the API server would deny the replacement of a pod, or "" if that is not certain.

    The old pod frees its share of a full quota. That is too little only if the usage already exceeds the quota.
    """
    if response.verdict is Verdict.REJECTED:
        return response.reason
    match = re.search(r"exceeded quota: .*, used: (\S+), limited: (\S+)$", response.reason)
    if response.verdict is not Verdict.QUOTA_FULL or not match:
        return ""
    used, limited = (dict(re.findall(r"([^=,]+)=([^=,]+)", amounts)) for amounts in match.groups())
    is_exceeded = any(parse_quantity(used[name]) > parse_quantity(limited[name]) for name in used.keys() & limited)
    return match[0] if is_exceeded else ""


def policies_blocking_dns(objects: Sequence[Object]) -> tuple[str, ...]:
    """Return the NetworkPolicies of kube-system that isolate a CoreDNS pod from the queries of all other namespaces."""
    own = [item for item in objects if item["metadata"].get("namespace") == "kube-system"]
    policies = [parse_policy(item) for item in own if item["kind"] == "NetworkPolicy"]
    pods = (parse_pod(item) for item in own if item["kind"] == "Pod")
    names: set[str] = set()
    for pod in pods:
        if pod and pod.labels.get("k8s-app") == "kube-dns":
            isolating = [policy for policy in policies if INGRESS in policy.rules and selects(policy.pods, pod.labels)]
            if not any(_may_admit_queries(rule, pod) for policy in isolating for rule in policy.rules[INGRESS]):
                names.update(policy.name for policy in isolating)
    return tuple(sorted(names))


def _may_admit_queries(rule: Rule, pod: Pod) -> bool:
    """Any ipBlock counts, and so does any selector of namespaces that does not name kube-system alone."""
    number = pod.ports.get((_UDP, "dns"), 53)
    values = [port.value for port in rule.ports or () if port.protocol == _UDP]
    has_port = rule.ports is None or any(
        pod.ports.get((_UDP, value)) == number if isinstance(value, str) else value[0] <= number <= value[1]
        for value in values
    )
    has_peer = rule.peers is None or any(
        not isinstance(peer, PodPeer) or not (peer.namespace or peer.namespaces == _ONLY_KUBE_SYSTEM)
        for peer in rule.peers
    )
    return has_port and has_peer
