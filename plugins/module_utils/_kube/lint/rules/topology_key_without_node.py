# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A topologyKey that no node has as a label (kube-scheduler plugins InterPodAffinity and PodTopologySpread)."""

from __future__ import annotations

from ...api.findings import DEAD
from ...api.objects import text
from ..framework.context import CheckContext
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.messages import did_you_mean, similar_name


def check(context: CheckContext) -> Diagnostics:
    if context.cluster is None:
        return
    labels = sorted({label for node in context.cluster.nodes for label in node.labels})
    for workload in context.workloads_with("affinity", "topologySpreadConstraints"):
        # Required affinity and DoNotSchedule make the pod unschedulable, which the scheduler reports.
        terms = [(term.field, term.value) for term in workload.pod_terms("podAffinity") if not term.required]
        terms += [(term.field, term.value) for term in workload.pod_terms("podAntiAffinity")]
        spread = workload.indexed("topologySpreadConstraints")
        terms += [(path, each) for path, each in spread if each.get("whenUnsatisfiable") == "ScheduleAnyway"]
        for path, term in terms:
            if (key := text(term.get("topologyKey"))) and not context.cluster.having(key):
                hint = did_you_mean(similar_name(key, labels, cutoff=0.8))
                message = f"no node has the label {key}, so the constraint has no effect{hint}"
                yield Diagnostic(workload, DEAD, f"{path}.topologyKey", message, "set topologyKey to a node label")


RULE = Rule("topology-key-without-node", scope=RELEASE, check=check)
