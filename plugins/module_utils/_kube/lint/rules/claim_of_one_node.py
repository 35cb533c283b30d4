# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Several pods that share a ReadWriteOnce or ReadWriteOncePod claim."""

from __future__ import annotations

from ...api.findings import BLOCKED, FRAGILE
from ...api.objects import HOSTNAME
from ...api.selectors import selects
from ...scheduling.cluster.node_set import node_count
from ...scheduling.cluster.storage import MANY_NODES, Claim
from ...scheduling.cluster.volume_binder import reachable_nodes
from ...scheduling.simulation.rollout_limits import deployment_limits
from ..framework.context import CheckContext
from ..framework.objects import Workload
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.applying import stop_before_start
from ..support.claims import claim_references, or_shared_claim
from ..support.domains import eligible_domains, one_per_domain
from ..support.rollouts import hanging_rollout


def check(context: CheckContext) -> Diagnostics:
    for workload, field, name in claim_references(context):
        claim = context.storage.claims.get((workload.namespace, name))
        # The pods of a Job can take turns.
        if claim and claim.access_modes and not claim.access_modes & MANY_NODES and not workload.is_job:
            if workload.replicas is None or workload.replicas > 1:
                yield from _check_replicas(context, workload, field, claim)
            elif (
                workload.kind == "Deployment" and workload.replicas and not deployment_limits(workload.ref).unavailable
            ):
                yield from _check_rollout(context, workload, field, claim)


def _check_replicas(context: CheckContext, workload: Workload, field: str, claim: Claim) -> Diagnostics:
    pods = "the pods on all nodes" if workload.replicas is None else f"{workload.replicas} replicas"
    fix = f"use a StatefulSet with volumeClaimTemplates{or_shared_claim(context, claim)}"
    if "ReadWriteOncePod" in claim.access_modes:
        message = f"{pods} share the ReadWriteOncePod claim {claim.name}, so only one of them can run"
        yield Diagnostic(workload, BLOCKED, field, message, fix)
    elif not _runs_on_one_node(context, workload, claim):
        message = f"{pods} share the ReadWriteOnce claim {claim.name}, which only one node can mount"
        apart = workload.replicas is None or any(one_per_domain(context, workload))
        fails = apart and context.storage.attaches_to_one_node(claim)
        yield Diagnostic(workload, BLOCKED if fails else FRAGILE, field, message, fix)


def _check_rollout(context: CheckContext, workload: Workload, field: str, claim: Claim) -> Diagnostics:
    fix, rollout = stop_before_start(context, workload.owner), context.rollouts.get(workload.key)
    attaches = context.storage.attaches_to_one_node(claim)
    if "ReadWriteOncePod" in claim.access_modes:
        message = (
            f"a rollout hangs: the new pod cannot start while the old one uses ReadWriteOncePod claim {claim.name}"
        )
        yield hanging_rollout(context, workload, message, fix)._replace(field=field)
    elif attaches is not False and not (rollout and rollout.stuck) and not _runs_on_one_node(context, workload, claim):
        cause = f"the old pod keeps ReadWriteOnce claim {claim.name} attached (Multi-Attach error)"
        yield Diagnostic(workload, FRAGILE, field, f"a rollout hangs if the new pod gets another node: {cause}", fix)


def _runs_on_one_node(context: CheckContext, workload: Workload, claim: Claim) -> bool:
    volume, cluster = context.storage.volumes.get(claim.volume), context.cluster
    if workload.pod_info.node_name or (volume and cluster and node_count(reachable_nodes(cluster, volume)) == 1):
        return True
    return eligible_domains(context, workload, HOSTNAME) == 1 or any(
        selects(term.selector, workload.labels) and workload.namespace in context.term_namespaces(term)
        for term in workload.pod_info.affinity
        if term.topology_key == HOSTNAME
    )


RULE = Rule("claim-of-one-node", scope=RELEASE, check=check)
