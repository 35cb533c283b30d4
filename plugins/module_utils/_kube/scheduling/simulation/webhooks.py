# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The admission webhooks of a cluster that guard pods, and the pods that serve them."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import chain
from typing import NamedTuple, Optional

from ...api.objects import NAMESPACE_NAME, Object, field_at, mapping, mappings, string_map, text
from ...api.webhooks import WEBHOOK_KINDS, guards_pods, selects_pod, service_of
from ..cluster.cache import Cluster
from ..cluster.node_set import NodeSet, node_set
from ..cluster.pod import Pod
from ..cluster.snapshot import Snapshot, namespaced_name


class _Webhook(NamedTuple):
    document: Object
    namespace: str
    selector: dict[str, str]  # of its Service


class Webhooks:
    """A webhook counts if the snapshot would show its pods. One with `matchConditions` may spare any pod."""

    def __init__(self, cluster: Cluster) -> None:
        self._cluster, snapshot = cluster, cluster.snapshot
        documents = (
            each for kind in WEBHOOK_KINDS for found in snapshot.of(kind) for each in mappings(found.get("webhooks"))
        )
        guarding = [each for each in documents if guards_pods(each) and not each.get("matchConditions")]
        services = {namespaced_name(service): service for service in snapshot.of("Service")} if guarding else {}
        self._namespaces = snapshot.by_name("Namespace") if guarding else {}
        self._webhooks = []
        for document in guarding:
            spec = mapping(field_at(services.get(service_of(document)), "spec"))
            webhook = _Webhook(document, service_of(document)[0], string_map(spec.get("selector")))
            if webhook.selector and not spec.get("publishNotReadyAddresses") and _shows_pods(snapshot, webhook):
                self._webhooks.append(webhook)
        self.exist = bool(self._webhooks)

    def nodes(self) -> NodeSet:
        """Return the nodes on which a webhook runs."""
        return node_set(number for webhook in self._webhooks for _pod, number in self._servers(webhook))

    def without_server(self, pod: Pod, leaving: Optional[Pod] = None) -> str:
        """Return the name of a webhook that must admit a pod, and has no ready pod of its own but `leaving`; or ""."""
        for webhook in self._webhooks:
            if all(server is leaving for server, _number in self._servers(webhook)):
                labels = string_map(field_at(self._namespaces.get(pod.namespace), "metadata.labels"))
                if selects_pod(webhook.document, pod.pod_info.labels, {NAMESPACE_NAME: pod.namespace, **labels}):
                    return text(webhook.document.get("name")) or "without a name"
        return ""

    def _servers(self, webhook: _Webhook) -> Iterator[tuple[Pod, int]]:
        """Yield each ready pod with its node."""
        cluster, wanted = self._cluster, webhook.selector.items()
        dead = cluster.lost | cluster.unreachable
        for pod, number in cluster.pods.with_labels([max(wanted)]):
            is_selected = pod.namespace == webhook.namespace and wanted <= pod.pod_info.labels.items()
            if is_selected and pod.ready and not pod.terminating and not dead >> number & 1:
                yield pod, number


def _shows_pods(snapshot: Snapshot, webhook: _Webhook) -> bool:
    """The snapshot of another tool may lack a namespace."""
    if snapshot.header or snapshot.complete:
        return True
    pods = (
        pod
        for pod in chain(snapshot.of("Pod"), *snapshot.replaced.values())
        if namespaced_name(pod)[0] == webhook.namespace
    )
    return any(webhook.selector.items() <= string_map(field_at(pod, "metadata.labels")).items() for pod in pods)
