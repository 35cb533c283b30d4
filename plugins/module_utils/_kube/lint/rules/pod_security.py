# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Pods that violate the Pod Security Standard of their namespace. The messages are kube-apiserver's."""

from __future__ import annotations

from ...._base.text import plural
from ...api.findings import BLOCKED, FRAGILE
from ...api.objects import field_at, mapping, string_map
from ...validation.pod_security.default_level import DEFAULT_LEVEL_LABEL, EXEMPT_NAMESPACE
from ...validation.pod_security.policy import LABEL, LEVELS, PRIVILEGED, NamespacePolicies, Policy, namespace_policies
from ..framework.context import CheckContext
from ..framework.objects import InputObject, Workload
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.rollouts import rejected_pods


def check(context: CheckContext) -> Diagnostics:
    stored = context.existing("Namespace").items()
    labels = {name: string_map(field_at(value, "metadata.labels")) for (_namespace, name), value in stored}
    recorded = labels.get(EXEMPT_NAMESPACE, {}).get(DEFAULT_LEVEL_LABEL, "")
    default, exempt = (recorded, EXEMPT_NAMESPACE) if recorded in LEVELS else (PRIVILEGED, None)
    policies = {name: namespace_policies(each, default) for name, each in labels.items()}
    for obj in context.of_kind("Namespace", ""):
        # Applying a Namespace keeps the labels that others have set.
        new = namespace_policies({**labels.get(obj.name, {}), **string_map(obj.metadata.get("labels"))}, default)
        for error in new.errors:
            message = error.text.removeprefix(f"{error.field}: ")
            yield Diagnostic(obj, BLOCKED, error.field, message, "correct the label")
        if obj.name in labels and obj.name != exempt:
            yield from _check_existing_pods(context, obj, policies[obj.name].enforce, new.enforce)
        policies[obj.name] = new
    for workload in context.workloads:
        if workload.namespace in policies and workload.namespace != exempt:
            yield from _check_workload(context, workload, policies[workload.namespace])


def _check_workload(context: CheckContext, workload: Workload, policies: NamespacePolicies) -> Diagnostics:
    def details(policy: Policy, template: bool) -> str:
        found = policy.violations(workload.ref.metadata, workload.spec, context.gates, template)
        return ", ".join(f"{reason} ({detail})" for reason, detail in found.items())

    field = workload.ref.spec_path
    fix = f"change these fields, or the labels {LABEL}* of the Namespace {workload.namespace}"
    creates_pods = workload.replicas != 0 and workload.kind != "PodTemplate"
    if not context.admitted_pod(workload) and (found := details(policies.enforce, template=False)):
        message = f"violates PodSecurity {policies.enforce}: {found}"
        is_custom = not workload.owner.is_built_in  # An operator may complete the template.
        certainty = BLOCKED if creates_pods else FRAGILE
        yield rejected_pods(context, Diagnostic(workload, certainty, field, message, fix, note=is_custom))
    elif found := details(policies.warn, template=not workload.ref.is_pod):
        yield Diagnostic(workload, FRAGILE, field, f"would violate PodSecurity {policies.warn}: {found}", fix)


def _check_existing_pods(context: CheckContext, namespace: InputObject, old: Policy, new: Policy) -> Diagnostics:
    if new.version == old.version and LEVELS.index(new.level) <= LEVELS.index(old.level):
        return
    by_reasons: dict[str, list[str]] = {}
    for (pod_namespace, name), pod in context.existing("Pod").items():
        if pod_namespace == namespace.name and not context.schemas.of(pod, "Pod")[0]:
            found = new.violations(mapping(pod.get("metadata")), mapping(pod.get("spec")), context.gates, template=True)
            by_reasons.setdefault(", ".join(found), []).append(name)
    lines = sorted(
        min(names) + (f" (and {plural(len(names) - 1, 'other pod')})" if names[1:] else "") + f": {reasons}"
        for reasons, names in by_reasons.items()
        if reasons
    )
    if lines:
        summary = f'existing pods in namespace "{namespace.name}" violate the new PodSecurity enforce level {new}'
        fix = "update their workloads first: these pods keep running, but cannot be replaced"
        yield Diagnostic(namespace, FRAGILE, f"metadata.labels[{LABEL}enforce]", "; ".join([summary, *lines]), fix)


RULE = Rule("pod-security", scope=RELEASE, check=check)
