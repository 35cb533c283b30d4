# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A pod anti-affinity term that matches no pod."""

from __future__ import annotations

from ...api.edits import REMOVE, Edit, either
from ...api.findings import DEAD
from ..framework.context import CheckContext
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.messages import no_pod_matches
from ..support.selectors import affinity_selectors, selecting_itself


def check(context: CheckContext) -> Diagnostics:
    for workload in context.workloads_with("affinity"):
        for term, selector, namespaces in affinity_selectors(context, workload, "podAntiAffinity"):
            if not any(context.matches_any_pod(namespace, selector) for namespace in namespaces):
                message = no_pod_matches(context, workload.namespace, selector, "the anti-affinity has no effect")
                own = {f"{term.field}.{name}": REMOVE for name in ("namespaceSelector", "namespaces")}
                own.update(selecting_itself(workload, f"{term.field}.labelSelector"))
                separate = Edit("use the pod's labels to separate the replicas", own)
                fix = either("correct the term's labelSelector or namespaces", separate)
                note = any(context.may_match_later(namespace, selector) for namespace in namespaces)
                yield Diagnostic(workload, DEAD, term.field, message, fix, note)


RULE = Rule("anti-affinity-selects-nothing", scope=RELEASE, check=check)
