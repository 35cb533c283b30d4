# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Different workloads that use the same ReadWriteOnce or ReadWriteOncePod claim."""

from __future__ import annotations

from collections.abc import Iterable

from ...api.findings import BLOCKED, FRAGILE
from ...api.objects import HOSTNAME, PodTerm, field_at, fields_at, text
from ...api.selectors import EVERYTHING, selects
from ...scheduling.cluster.node_set import NodeSet, node_count
from ...scheduling.cluster.storage import MANY_NODES, Claim
from ...scheduling.cluster.volume_binder import reachable_nodes
from ..framework.context import CheckContext
from ..framework.objects import Object, Workload, name_of
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.claims import or_shared_claim, used_claims
from ..support.domains import eligible_nodes

SEPARATE = "use separate claims"
KEEP_TOGETHER = "keep the pods on one node with required pod affinity, or use separate claims"


def check(context: CheckContext) -> Diagnostics:
    users: dict[Claim, dict[Workload, str]] = {}
    for workload, field, _volume, claim in used_claims(context):
        runs = workload.replicas != 0 and context.by_key[workload.key] is workload
        if runs and claim.access_modes and not claim.access_modes & MANY_NODES:
            users.setdefault(claim, {})[workload] = field
    running = _running_users(context, {claim.namespace for claim in users})
    for claim, fields in users.items():
        first = next((each for each in fields if not _finishes(each.spec)), None)  # Other pods can take turns.
        for workload, field in fields.items():
            if first and workload is not first:
                yield from _check_pair(context, claim, first, workload, field)
            elif pod := running.get((claim.namespace, claim.name)):
                yield from _check_running(context, claim, pod, workload, field)


def _check_pair(context: CheckContext, claim: Claim, first: Workload, second: Workload, field: str) -> Diagnostics:
    pairs, attaches = ((first, second), (second, first)), context.storage.attaches_to_one_node(claim)
    if "ReadWriteOncePod" in claim.access_modes:
        message = f"{first} also uses the ReadWriteOncePod claim {claim.name}, so only one of them can run"
        fix = SEPARATE + or_shared_claim(context, claim)
        yield Diagnostic(second, FRAGILE if _finishes(second.spec) else BLOCKED, field, message, fix)
    elif attaches is not False and not (_follows_pods(first) or _follows_pods(second)):
        own, others = _nodes(context, claim, first), _nodes(context, claim, second)
        if node_count(own | others) == 1 or _pinned_to(first) == _pinned_to(second) != "":
            return
        apart = (own and others and not own & others) or any(
            _selects(context, one.pod_info.anti_affinity, other) for one, other in pairs
        )
        fails = apart and attaches and not _finishes(second.spec)
        fix = (SEPARATE if apart else KEEP_TOGETHER) + or_shared_claim(context, claim)
        yield Diagnostic(second, BLOCKED if fails else FRAGILE, field, _multi_attach(str(first), claim), fix)


def _check_running(context: CheckContext, claim: Claim, pod: Object, workload: Workload, field: str) -> Diagnostics:
    """The scheduler itself checks ReadWriteOncePod. The tool that applies the release may delete the other pod."""
    attaches = "ReadWriteOncePod" not in claim.access_modes and context.storage.attaches_to_one_node(claim)
    if context.cluster and attaches and not _follows_pods(workload):
        node = text(field_at(pod, "spec.nodeName"))
        if node and _nodes(context, claim, workload) & ~context.cluster.with_names([node]):
            message = _multi_attach(f"Pod {name_of(pod)} on {node}", claim)
            yield Diagnostic(workload, FRAGILE, field, message, KEEP_TOGETHER + or_shared_claim(context, claim))


def _running_users(context: CheckContext, namespaces: Iterable[str]) -> dict[tuple[str, str], Object]:
    """Return a lasting pod of the cluster for the namespace and name of each claim in use."""
    return {
        (namespace, text(name)): pod.value
        for namespace in namespaces
        for pod in context.existing_pods.select(namespace, EVERYTHING)
        for _path, name in fields_at(pod.value, "", "spec.volumes[].persistentVolumeClaim.claimName")
        if not (_finishes(pod.value["spec"]) or field_at(pod.value, "metadata.deletionTimestamp"))
    }


def _nodes(context: CheckContext, claim: Claim, workload: Workload) -> NodeSet:
    """Return the nodes on which the workload can use the claim, or none if the nodes are unknown."""
    cluster, volume, name = context.cluster, context.storage.volumes.get(claim.volume), workload.pod_info.node_name
    if cluster is None:
        return 0
    nodes = cluster.with_names([name]) if name else eligible_nodes(cluster, workload)
    return nodes & reachable_nodes(cluster, volume) if volume else nodes


def _multi_attach(user: str, claim: Claim) -> str:
    return f"{user} also uses the ReadWriteOnce claim {claim.name}, so a pod on another node gets a Multi-Attach error"


def _selects(context: CheckContext, terms: Iterable[PodTerm], other: Workload) -> bool:
    matching = (term for term in terms if selects(term.selector, other.labels))
    return any(other.namespace in context.term_namespaces(term) for term in matching)


def _follows_pods(workload: Workload) -> bool:
    return any(term.topology_key == HOSTNAME for term in workload.pod_info.affinity)


def _pinned_to(workload: Workload) -> str:
    return workload.pod_info.node_name or workload.pod_info.node_selector.get(HOSTNAME, "")


def _finishes(spec: Object) -> bool:
    return spec.get("restartPolicy") in ("Never", "OnFailure")


RULE = Rule("claim-shared", scope=RELEASE, check=check)
