# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Send the objects of a release, and the pods of its workloads, through the admission policies and webhooks."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from functools import lru_cache
from typing import NamedTuple, Optional, Union

from ...api.cel import EvaluationError
from ...api.objects import Object, field_at, items, mapping, mappings, text
from ...api.selectors import selects
from ...api.snapshot_fields import is_partial
from ...scheduling.cluster.pod_answers import PodAnswer
from ...scheduling.cluster.terms import pod_selector
from ...scheduling.cluster.updates import contains
from ...validation.admission.matching import Request, labels_of, match_doubts
from ...validation.admission.policies import Expressions
from ..framework.context import CheckContext
from ..framework.objects import InputObject, Workload, name_of
from .admission_requests import requests_of

GROUP = "admissionregistration.k8s.io"
POLICY, MUTATING_POLICY = "ValidatingAdmissionPolicy", "MutatingAdmissionPolicy"
MUTATING_WEBHOOKS, VALIDATING_WEBHOOKS = "MutatingWebhookConfiguration", "ValidatingWebhookConfiguration"

Target = Union[InputObject, Workload]


class Violation(NamedTuple):
    """What a policy says about an object, or about the pods of a workload. It only counts if all `doubts` hold."""

    target: Target
    policy: str
    binding: str
    denies: bool
    message: str
    doubts: list[str]


class Unchecked(NamedTuple):
    """A webhook or policy that matches, and the reason why its response is unknown."""

    target: Target
    source: str
    reason: str


class AdmissionResult(NamedTuple):
    violations: list[Violation]
    unchecked: list[Unchecked]


@lru_cache(1)
def run_admission(context: CheckContext) -> AdmissionResult:
    """Return the result for the release. Of its own webhooks and policies, only the validating policies count."""
    result = AdmissionResult([], [])
    policies = _bound(context.after_apply(POLICY, GROUP), context.after_apply(f"{POLICY}Binding", GROUP))
    mutating = _bound(context.existing(MUTATING_POLICY), context.existing(f"{MUTATING_POLICY}Binding"))
    for target, request in requests_of(context):
        answer = context.pod_answers.get(target.key) if isinstance(target, Workload) else None
        if answer and answer.is_answered:
            _evaluate_after_dry_run(context, target, request, policies, answer, result)
            continue
        mutators = list(_webhooks(context, MUTATING_WEBHOOKS, request))
        mutators += (
            f"{MUTATING_POLICY} {name_of(policy)}"
            for policy, binding in mutating
            if _policy_doubts(policy, binding, request) is not None and _may_apply(context, policy["spec"], request)
        )
        validators = _webhooks(context, VALIDATING_WEBHOOKS, request)
        result.unchecked.extend(Unchecked(target, each, "it can change or reject objects") for each in mutators)
        result.unchecked.extend(Unchecked(target, each, "it can reject objects") for each in validators)
        unchanged = [f"{each} does not correct it" for each in mutators[:1]]
        if isinstance(target, Workload) and not target.owner.is_built_in:
            unchanged.append("the operator does not correct it")
        for policy, binding in policies:
            if (doubts := _policy_doubts(policy, binding, request)) is not None:
                _evaluate(context, target, request, (policy, binding), doubts + unchanged, result)
    return result


def _evaluate_after_dry_run(
    context: CheckContext,
    target: Target,
    request: Request,
    policies: list[tuple[Object, Object]],
    answer: PodAnswer,
    result: AdmissionResult,
) -> None:
    """The server has run the policies of the cluster. Only those that the release changes may still deny the pod."""
    for pair in policies:
        if (doubts := _policy_doubts(*pair, request)) is None:
            continue
        if _is_changed(context, *pair):
            if answer.changes:
                doubts.append("admission does not correct it")
            _evaluate(context, target, request, pair, doubts, result)
        elif "Warn" in items(pair[1]["spec"].get("validationActions")):
            warned = AdmissionResult([], [])
            _evaluate(context, target, request, pair, doubts, warned)
            result.violations.extend(each for each in warned.violations if not each.denies)


def _is_changed(context: CheckContext, policy: Object, binding: Object) -> bool:
    """Return whether the release may change a policy, its binding or its parameters."""
    for value in (policy, binding):
        stored = context.existing(text(value.get("kind"))).get(("", name_of(value)), {})
        if stored is not value and not contains(stored.get("spec"), value["spec"]):
            return True
    return bool(context.of_kind(text(field_at(policy, "spec.paramKind.kind"))))


def _bound(
    policies: dict[tuple[str, str], Object], bindings: dict[tuple[str, str], Object]
) -> list[tuple[Object, Object]]:
    pairs = ((policies.get(("", text(field_at(each, "spec.policyName")))), each) for each in bindings.values())
    return [
        (policy, each)
        for policy, each in pairs
        if field_at(each, "spec.policyName") and policy and field_at(policy, "spec.matchConstraints.resourceRules")
    ]


def _policy_doubts(policy: Object, binding: Object, request: Request) -> Optional[list[str]]:
    doubts: list[str] = []
    for criteria in map(mapping, (policy["spec"]["matchConstraints"], binding["spec"].get("matchResources"))):
        found = match_doubts(criteria, criteria.get("resourceRules"), request)
        if found is None or "AdmissionPolicy" in text(request.value.get("kind")):  # Policies are exempt.
            return None
        doubts += found
    return doubts


def _webhooks(context: CheckContext, kind: str, request: Request) -> Iterator[str]:
    if request.group_and_version[0] == GROUP:
        return
    for configuration in context.existing(kind).values():
        for webhook in mappings(configuration.get("webhooks")):
            matches = webhook.get("rules") and match_doubts(webhook, webhook["rules"], request) is not None
            if matches and _may_apply(context, webhook, request):
                yield f"the webhook {text(webhook.get('name'))}"


def _may_apply(context: CheckContext, owner: Object, request: Request) -> bool:
    with suppress(EvaluationError):
        return Expressions(context.catalog.evaluate, owner, request).condition_doubts() is not None
    return True


def _evaluate(
    context: CheckContext,
    target: Target,
    request: Request,
    pair: tuple[Object, Object],
    doubts: list[str],
    result: AdmissionResult,
) -> None:
    policy, binding = pair
    actions, source = items(binding["spec"].get("validationActions")), f"{POLICY} {name_of(policy)}"
    if "Deny" not in actions and "Warn" not in actions:
        return
    if any(("", name_of(each)) not in context.existing(text(each.get("kind"))) for each in pair):
        doubts = [*doubts, "the policy, which this release adds, is in effect by then"]
    skipped: list[str] = []
    for params in _parameters(context, policy, binding, request, skipped):
        for denial in Expressions(context.catalog.evaluate, policy["spec"], request, params).denials(skipped):
            names = name_of(policy), name_of(binding)
            result.violations.append(
                Violation(target, *names, "Deny" in actions, denial.message, doubts + denial.doubts)
            )
    result.unchecked.extend(Unchecked(target, source, reason) for reason in dict.fromkeys(skipped))


def _parameters(
    context: CheckContext, policy: Object, binding: Object, request: Request, skipped: list[str]
) -> list[Optional[Object]]:
    kind, reference = text(field_at(policy, "spec.paramKind.kind")), mapping(binding["spec"].get("paramRef"))
    if not (kind and reference):
        return [None]
    group = text(field_at(policy, "spec.paramKind.apiVersion")).rpartition("/")[0]
    namespace, name = text(reference.get("namespace")) or request.namespace, text(reference.get("name"))
    found: list[Optional[Object]] = [
        (custom.resource if (custom := context.catalog.check(value)) else None) or value
        for key, value in context.after_apply(kind, group).items()
        if not is_partial(value)
        and (key[0] == namespace or context.catalog.is_cluster_scoped(value))
        and (key[1] == name if name else selects(pod_selector(reference.get("selector")), labels_of(value)))
    ]
    if not found:
        skipped.append(f"its parameters, {f'{kind} {name}'.strip()}, are not in the manifests or the snapshot")
    return found
