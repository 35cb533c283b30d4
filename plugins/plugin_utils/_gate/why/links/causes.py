# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The part of the audit for the objects that are no workloads and no nodes. Each cause appears once."""

from __future__ import annotations

from collections.abc import Container, Iterator, Sequence

from .....module_utils._kube.api.objects import mappings
from .....module_utils._kube.api.workloads import WorkloadKey
from .....module_utils._kube.scheduling.plans.obstacles import listed
from ..answers import HINT, Entry, title
from ..claims import CLAIM
from ..containers import TERMINATING
from ..records import Records
from .chain import links_of
from .findings import WEBHOOKS, LinkFindings
from .objects import CONDITION, claim_users, object_entries
from .services import ADDRESS

AUDITED_KINDS = (
    *("APIService", "ClusterIssuer", "ClusterSecretStore", "CustomResourceDefinition", "Gateway", "GatewayClass"),
    *("HTTPRoute", "HorizontalPodAutoscaler", "Ingress", "Issuer", "Namespace", "PersistentVolume"),
    *("PersistentVolumeClaim", "SecretStore", "Service", *WEBHOOKS),
)
_METRICS_API = ("APIService", "", "v1beta1.metrics.k8s.io")


def object_problems(
    state: Records, namespace: str, others: Sequence[Entry], troubled: set[WorkloadKey]
) -> Iterator[Entry]:
    """Yield what certainly does not work in a namespace, by default in all. For one, add the hints on its sites.

    Omit what follows from the `others` of the audit, or from the `troubled` workloads.
    """
    findings = LinkFindings(state, with_hints=bool(namespace))
    keys = [key for kind in AUDITED_KINDS for key in state.objects(kind)]
    keys = [key for key in keys if namespace in ("", key[1]) or key == ("Namespace", "", namespace)]
    entries = [entry for key in keys for entry in object_entries(state, findings, key)]
    problems = [entry for entry in entries if entry.is_problem]
    hints = [entry for entry in entries if entry.topic == HINT and entry.subject[0] in ("Ingress", "Service")]
    broken = troubled | {entry.subject for entry in problems}
    by_cause: dict[tuple[str, ...], list[Entry]] = {}
    for entry in [*problems, *hints] if namespace else problems:
        if not _is_consequence(state, findings, entry, others, broken):
            place = "" if entry.topic in (ADDRESS, CONDITION) else entry.subject[1]
            cause = entry.subject if entry.topic in (CLAIM, TERMINATING) else (entry.subject[0], place, entry.summary)
            by_cause.setdefault(cause, []).append(entry)
    for first, *same in by_cause.values():
        also = f" (also {listed(title(entry.subject) for entry in same)})" if same else ""
        yield first._replace(summary=first.summary + also)


def _is_consequence(
    state: Records, findings: LinkFindings, entry: Entry, others: Sequence[Entry], broken: Container[WorkloadKey]
) -> bool:
    key = entry.subject
    if entry.topic == CLAIM:
        return bool(claim_users(state, key))
    if entry.topic == TERMINATING:
        return ("Namespace", "", key[1]) in broken
    if entry.topic == CONDITION:
        return _leads_to(state, findings, key, broken)
    names = [f'webhook "{each.get("name")}"' for each in mappings(state.document(*key).get("webhooks"))]
    return any(name in other.summary for name in names for other in others)  # The API server names it in a rejection.


def _leads_to(state: Records, findings: LinkFindings, key: WorkloadKey, broken: Container[WorkloadKey]) -> bool:
    links = [link.key for link in links_of(state, findings, key)]
    if key[0] == "HorizontalPodAutoscaler":  # An autoscaler may even name itself.
        return any(link in broken for link in (*links, _METRICS_API) if link != key)
    return any(link in broken or _leads_to(state, findings, link, broken) for link in links)
