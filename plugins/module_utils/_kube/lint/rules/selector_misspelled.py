# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A typing error in a selector of a webhook, an admission policy or an aggregated ClusterRole.

These selectors often match nothing on purpose, because they wait for an object that opts in.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping

from ...api.findings import DEAD
from ...api.objects import fields_at
from ...api.selectors import Selector
from ...scheduling.cluster.terms import pod_selector
from ...validation.admission.matching import labels_of
from ..framework.context import CheckContext
from ..framework.objects import InputObject
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.messages import did_you_mean, misspelled_name
from ..support.references import ADMISSION, RBAC

# Where each kind has its namespaceSelector and objectSelector.
MATCHERS = {
    "MutatingAdmissionPolicy": "spec.matchConstraints",
    "MutatingAdmissionPolicyBinding": "spec.matchResources",
    "MutatingWebhookConfiguration": "webhooks[]",
    "ValidatingAdmissionPolicy": "spec.matchConstraints",
    "ValidatingAdmissionPolicyBinding": "spec.matchResources",
    "ValidatingWebhookConfiguration": "webhooks[]",
}


def check(context: CheckContext) -> Diagnostics:
    for role in context.of_kind("ClusterRole", RBAC):
        if "aggregationRule" in role.value:
            labels = map(labels_of, context.after_apply("ClusterRole", RBAC).values())
            yield from _check(role, "aggregationRule.clusterRoleSelectors[]", "ClusterRole", labels)
    for kind, path in MATCHERS.items():
        for obj in context.of_kind(kind, ADMISSION):
            names = {name for _scope, name in context.after_apply("Namespace")} | {"kube-system"}
            yield from _check(obj, f"{path}.namespaceSelector", "Namespace", map(context.namespace_labels, names))
            pods = (each.labels for each in context.workloads)
            others = (labels_of(each.value) for each in context.objects)
            yield from _check(obj, f"{path}.objectSelector", "object", [*pods, *others])


def _check(obj: InputObject, pattern: str, selected: str, labels: Iterable[Mapping[str, str]]) -> Diagnostics:
    known: dict[str, set[str]] = {}
    for key, value in (pair for each in labels for pair in each.items()):
        known.setdefault(key, set()).add(value)
    for field, selector in fields_at(obj.value, "", pattern):
        for written, meant in _typos(pod_selector(selector), known):
            message = f"no known {selected} has the label {written}{did_you_mean(meant)}"
            yield Diagnostic(obj, DEAD, field, message, "correct the selector, or the label")


def _typos(selector: Selector, known: Mapping[str, set[str]]) -> Iterator[tuple[str, str]]:
    for requirement in selector or ():
        if (key := requirement.key) not in known:
            if meant := misspelled_name(key, sorted(known)):
                yield key, meant
            continue
        for value in sorted(set(requirement.values) - known[key]):
            if meant := misspelled_name(value, sorted(known[key] - set(requirement.values))):
                yield f"{key}={value}", meant


RULE = Rule("selector-misspelled", scope=RELEASE, check=check)
