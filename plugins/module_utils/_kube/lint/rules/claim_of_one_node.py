# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Several pods that share a ReadWriteOnce or ReadWriteOncePod claim."""

from __future__ import annotations

from ...api.findings import BLOCKED, FRAGILE
from ...api.objects import HOSTNAME, items, mapping
from ...api.selectors import selects
from ...scheduling.simulation.rollout_limits import deployment_limits
from ..framework.context import CheckContext
from ..framework.objects import Workload
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.claims import CLAIM, claim_references
from ..support.domains import eligible_domains


def check(context: CheckContext) -> Diagnostics:
    claims = context.after_apply(CLAIM)
    for workload, field, name in claim_references(context) if claims else ():
        modes = items(mapping(claims.get((workload.namespace, name), {}).get("spec")).get("accessModes"))
        # The pods of a Job can take turns.
        if not modes or "ReadOnlyMany" in modes or "ReadWriteMany" in modes or workload.is_job:
            continue
        replicas, one_pod = workload.replicas, "ReadWriteOncePod" in modes
        shared = workload.kind == "DaemonSet" or (replicas or 0) > 1
        pods = "the pods on all nodes" if replicas is None else f"{replicas} replicas"
        if one_pod and shared:
            message = f"{pods} share the ReadWriteOncePod claim {name}, so only one of them can run"
            yield Diagnostic(workload, BLOCKED, field, message, "run one replica, or use a ReadWriteMany claim")
        elif shared and not _runs_on_one_node(context, workload):
            message = f"{pods} share the ReadWriteOnce claim {name}, which only one node can mount"
            fix = "use a StatefulSet with volumeClaimTemplates, or a ReadWriteMany claim"
            yield Diagnostic(workload, FRAGILE, field, message, fix)
        elif one_pod and workload.kind == "Deployment" and replicas and not deployment_limits(workload.ref).unavailable:
            message = f"a rollout hangs: the new pod cannot start while the old one uses ReadWriteOncePod claim {name}"
            yield Diagnostic(workload, BLOCKED, field, message, "set spec.strategy.type to Recreate")


def _runs_on_one_node(context: CheckContext, workload: Workload) -> bool:
    return eligible_domains(context, workload, HOSTNAME) == 1 or any(
        selects(term.selector, workload.labels) and workload.namespace in context.term_namespaces(term)
        for term in workload.pod_info.affinity
        if term.topology_key == HOSTNAME
    )


RULE = Rule("claim-of-one-node", scope=RELEASE, check=check)
