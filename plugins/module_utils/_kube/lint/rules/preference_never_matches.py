# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A preferred node affinity term that matches none of the nodes that the pod can use."""

from __future__ import annotations

from ...api.edits import REMOVE, edit
from ...api.findings import DEAD
from ...scheduling.cluster.terms import node_term
from ..framework.context import CheckContext
from ..framework.objects import Object, Workload
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.contradictions import conflicting_keys
from ..support.domains import selected_nodes


def check(context: CheckContext) -> Diagnostics:
    for workload in context.workloads_with("affinity"):
        for term in workload.node_terms():
            if not term.required and (cause := _why_unmatched(context, workload, term.value)):
                message = f"the preference has no effect: {cause}"
                fix = edit("correct or remove the preference", term.field.removesuffix(".preference"), REMOVE)
                yield Diagnostic(workload, DEAD, term.field, message, fix)


def _why_unmatched(context: CheckContext, workload: Workload, preference: Object) -> str:
    if keys := conflicting_keys(workload.pod_info.node_selector, preference):
        return f"it contradicts nodeSelector or itself on {', '.join(keys)}"
    term, cluster = node_term(preference), context.cluster
    if cluster is None or not term.valid or not (term.expressions or term.fields):
        return ""
    nodes = selected_nodes(cluster, workload)
    if not nodes or cluster.in_term(term) & nodes:
        return ""
    return "it matches no node" if nodes == cluster.all_nodes else "it matches no node that the pod can use"


RULE = Rule("preference-never-matches", scope=RELEASE, check=check)
