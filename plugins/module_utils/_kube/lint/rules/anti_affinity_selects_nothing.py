# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A pod anti-affinity term that matches no pod."""

from __future__ import annotations

from functools import partial

from ...api.edits import REMOVE, Edit, either
from ...api.findings import DEAD
from ...api.selectors import Selector
from ..framework.context import CheckContext
from ..framework.objects import Workload
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.partners import FITS, UNKNOWN
from ..support.selectors import affinity_selectors, selecting_itself
from ..support.unmatched import Search, match_elsewhere, unmatched


def check(context: CheckContext) -> Diagnostics:
    for workload in context.workloads_with("affinity"):
        for term, selector, namespaces in affinity_selectors(context, workload, "podAntiAffinity"):
            if not any(context.matches_any_pod(namespace, selector) for namespace in namespaces):
                effect, search = "the anti-affinity has no effect", Search(fit=partial(_fit, workload, selector))
                message, is_mistake, _fix = unmatched(context, workload.namespace, selector, effect, search)
                is_mistake = is_mistake and namespaces == {workload.namespace}
                other, elsewhere = match_elsewhere(context, namespaces, selector, effect)
                if other and not is_mistake:
                    message = elsewhere
                own = {f"{term.field}.{name}": REMOVE for name in ("namespaceSelector", "namespaces")}
                own.update(selecting_itself(workload, f"{term.field}.labelSelector"))
                separate = Edit("use the pod's labels to separate the replicas", own)
                fix = either("correct the term's labelSelector or namespaces", separate)
                is_open = any(context.may_match_later(namespace, selector) for namespace in namespaces)
                yield Diagnostic(workload, DEAD, term.field, message, fix, note=is_open and not is_mistake)


def _fit(owner: Workload, selector: Selector, workload: Workload) -> str:
    """The only term of a workload with several replicas is nearly always meant to separate them."""
    is_only_term = len(list(owner.pod_terms("podAntiAffinity"))) == 1
    has_keys = all(each.key in owner.labels for each in selector or ())
    return FITS if workload is owner and is_only_term and has_keys and (owner.replicas or 0) > 1 else UNKNOWN


RULE = Rule("anti-affinity-selects-nothing", scope=RELEASE, check=check)
