# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A label selector that matches no pod, and the workload that it was meant for."""

from __future__ import annotations

import re
from collections.abc import Callable, Container, Mapping
from typing import NamedTuple, Optional

from ...api.selectors import Requirement, Selector, selector_text
from ..framework.context import CheckContext
from ..framework.objects import CONTROLLER_LABELS, InputObject, Workload, name_of
from .messages import is_typo, misspelled_label, namespace_fix, no_pod_matches, without_pods
from .partners import UNKNOWN, Candidate, Wanted, likely_partner, nearby

_MAX_NAMESPACES = 20
_MAX_LABELS = 3
# A pod gets such a label while it runs: from Patroni, Vault or Sentinel, or from the controller of a rollout.
_RUN_TIME_LABEL = re.compile(r"(?i)role|leader|primary|replica|standby|active|ready|state|status|hash")
_NAME_LABELS = ("app", "app.kubernetes.io/component", "app.kubernetes.io/name", "component", "k8s-app", "name")
_OWNER_LABELS = ("created-by", "managed-by", "part-of")


class Unmatched(NamedTuple):
    """The message for a selector without matches, and whether the release shows that it is a mistake.

    It has a `fix` only if the selector itself may be right.
    """

    message: str
    is_mistake: bool
    fix: str = ""


class Search(NamedTuple):
    """What a rule knows about the workloads that a selector may be meant for.

    `used` are those that another selector of its kind matches. `owner` is the object that has the selector, if that is
    usually named after its workload. `fit` returns how well a workload suits it.
    """

    used: Container[Workload] = ()
    owner: Optional[InputObject] = None
    fit: Callable[[Workload], str] = lambda _workload: UNKNOWN


def unmatched(context: CheckContext, namespace: str, selector: Selector, effect: str, search: Search) -> Unmatched:
    """Describe a selector that matches no pod. The message names its likely partner, or else the closest workload."""
    message = no_pod_matches(context, namespace, selector, effect)
    if misspelled_label(context, namespace, selector):
        return Unmatched(message, is_mistake=True)
    workload = _partner(context, namespace, selector, search)
    if workload is None:
        return Unmatched(message, is_mistake=False)
    if search.owner and workload.namespace != namespace:
        fix = namespace_fix(search.owner, workload.namespace) or namespace_fix(workload.owner, namespace)
        return Unmatched(message, is_mistake=True, fix=fix or f"put it and {workload} into the same namespace")
    hint = f"{workload} has {shown_labels(selector, workload.labels)}"
    if search.owner and workload not in search.used:
        hint += f", and no {search.owner.kind} selects it"
    return Unmatched(f"{without_pods(context, namespace, selector, effect)}; {hint}", is_mistake=True)


def match_elsewhere(
    context: CheckContext, searched: frozenset[str], selector: Selector, effect: str
) -> tuple[str, str]:
    """Return a namespace in which an affinity term would find a pod, and the message for that. Otherwise two ""."""
    for other in dict.fromkeys([*context.pods.namespaces, *context.existing_pods.namespaces]):
        names = [str(workload) for workload in context.pods.select(other, selector)]
        names += (f"Pod {other}/{name_of(pod.value)}" for pod in context.existing_pods.select(other, selector)[:1])
        if names:
            place = f" in namespace {' or '.join(sorted(searched))}" if searched else " in the selected namespaces"
            message = without_pods(context, min(searched, default=other), selector, effect, place)
            return other, f"{message}; {names[0]} matches, but is in namespace {other}"
    return "", ""


def failed_requirements(selector: Selector, labels: Mapping[str, str]) -> list[Requirement]:
    """Return the requirements that the labels do not meet."""
    return [each for each in selector or () if not each.matches(labels)]


def wanted_name(selector: Selector) -> str:
    """Return the value of a selector that most likely names a workload."""
    values = {each.key: each.values[0] for each in selector or () if each.values and each.operator in ("In", "=")}
    for key in (*_NAME_LABELS, *values):
        if key in values and not key.endswith(_OWNER_LABELS):
            return values[key]
    return ""


def shown_labels(selector: Selector, labels: Mapping[str, str]) -> str:
    """Return the labels that a reader must compare with a selector, such as `tier=frontend`."""
    failed = failed_requirements(selector, labels)
    keys = [each.key for each in failed]
    if not all(key in labels for key in keys):
        values = {value for each in failed for value in each.values}
        keys = [key for key in labels if labels[key] in values]
        if not keys and len(failed) < len(selector or ()):
            return f"no label {next(each.key for each in failed if each.key not in labels)}"
    own = [key for key in labels if key not in CONTROLLER_LABELS]
    keys = keys or [key for key in own if key in _NAME_LABELS] or own
    return selector_text(tuple(Requirement(key, "=", (labels[key],)) for key in keys[:_MAX_LABELS])) or "no labels"


def _partner(context: CheckContext, namespace: str, selector: Selector, search: Search) -> Optional[Workload]:
    name, owner = wanted_name(selector), search.owner.name if search.owner else ""
    names, by_name = context.workloads_by_name(namespace)
    candidates: dict[Candidate, Workload] = {}
    for workload in (by_name[each] for each in nearby(owner or name, names)):
        failed = failed_requirements(selector, workload.labels)
        if any(_has_misspelled_key(each, workload.labels) for each in failed) and len(failed) == 1:
            return workload
        if not workload.is_job:
            if _may_match_at_run_time(selector, workload.labels):
                return None
            fit = search.fit(workload)
            candidates[Candidate(workload.kind, namespace, workload.name, workload in search.used, fit)] = workload
    if search.owner:
        for other in context.pods.namespaces[:_MAX_NAMESPACES]:
            for workload in context.pods.select(other, selector)[:1]:
                candidate = Candidate(workload.kind, other, workload.name, workload in search.used, is_elsewhere=True)
                candidates[candidate] = workload
    # A value that some workload has, such as the name of the chart, does not distinguish them.
    unmet = tuple(each for each in selector or () if not context.pods.select(namespace, (each,)))
    wanted = Wanted("Pod", namespace, wanted_name(unmet), owner)
    partner = likely_partner(context, wanted, candidates, is_name=False)
    return candidates[partner.candidate] if partner else None


def _has_misspelled_key(requirement: Requirement, labels: Mapping[str, str]) -> bool:
    return any(is_typo(requirement.key, key) and value in requirement.values for key, value in labels.items())


def _may_match_at_run_time(selector: Selector, labels: Mapping[str, str]) -> bool:
    failed = failed_requirements(selector, labels)
    if len(failed) == len(selector or ()):  # The other labels must show whose role it is.
        return False
    return all(each.key not in labels and _RUN_TIME_LABEL.search(str(each)) for each in failed)
