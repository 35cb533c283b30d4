# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run the lint rules, which find settings that are valid but harmful."""

from __future__ import annotations

from collections.abc import Container
from typing import NamedTuple

from ..api.findings import Finding, sort_findings
from .framework.context import CheckContext
from .framework.objects import PATCH, Workload
from .framework.rule import OBJECT, RELEASE, Diagnostic, Rule
from .rules import (
    absent_label_key,
    admission_denied,
    admission_not_checked,
    affinity_selects_nothing,
    annotation_too_long,
    anti_affinity_selects_nothing,
    api_warning,
    apply_conflict,
    apply_keeps_field,
    apply_rejects_value,
    autoscaler_and_replicas,
    autoscaler_bounds,
    autoscaler_disabled,
    autoscaler_exceeds_domains,
    autoscaler_selects_other_pods,
    autoscaler_without_requests,
    autoscaler_without_target,
    backend_missing,
    budget_allows_no_disruption,
    budget_selects_nothing,
    budget_without_scale,
    cel_not_evaluated,
    claim_missing,
    claim_never_binds,
    claim_of_one_node,
    claim_shared,
    claim_template_without_mount,
    configuration_key_missing,
    configuration_missing,
    container_never_starts,
    crd_missing,
    duplicate_object,
    empty_node_term,
    empty_pod_resources,
    everything_repels,
    field_dropped,
    fraction_of_a_byte,
    generated_name_invalid,
    generated_pod_invalid,
    governing_service_missing,
    governing_service_without_names,
    hook_dependency_missing,
    host_port,
    host_port_conflict,
    immutable_field,
    ingress_route_conflict,
    job_never_completes,
    kubelet_rejects_pod,
    label_not_set_by_kubelets,
    limit_range_changes_class,
    limit_range_refuses,
    limit_unreachable,
    long_name,
    loss_not_survived,
    monitor_not_selected,
    monitor_selects_nothing,
    namespace_missing,
    network_policy_blocks_backend,
    network_policy_blocks_dns,
    network_policy_matches_nothing,
    network_policy_not_enforced,
    node_name,
    node_name_beside_selection,
    node_selection_contradiction,
    node_without_hostname,
    node_without_pods,
    null_selector,
    number_of_gt_and_lt,
    ordinal_waits_for_later,
    pod_security,
    pod_under_two_budgets,
    preference_never_matches,
    priority_class_conflict,
    priority_class_missing,
    probe_port_missing,
    quota_exceeded,
    quota_needs_amounts,
    reference_missing,
    reference_not_granted,
    replicas_exceed_domains,
    replicas_reset,
    retired_label,
    role_grants_nothing,
    rollout_exceeds_quota,
    rollout_needs_free_domain,
    rollout_service_mismatch,
    rollout_stuck,
    route_not_attached,
    runtime_class_conflict,
    runtime_class_missing,
    schema_unknown,
    service_account_missing,
    service_address_conflict,
    service_port_missing,
    service_selects_nothing,
    service_selects_other_pods,
    spread_misses_own_pod,
    spread_over_everything,
    spread_selects_nothing,
    sysctl_forbidden,
    target_under_two_autoscalers,
    tolerates_everything,
    toleration_of_empty_value,
    toleration_without_taint,
    toleration_without_time,
    topology_key_without_node,
    unknown_field,
    update_held_back,
    variable_not_expanded,
    webhook_blocks_own_pods,
)
from .support.rollouts import unless_held

# Rules of the scope OBJECT come first, in the order of an object's warnings. The others are sorted by name.
RULES: tuple[Rule, ...] = (
    unknown_field.RULE,
    long_name.RULE,
    node_without_pods.RULE,
    node_without_hostname.RULE,
    node_selection_contradiction.RULE,
    empty_node_term.RULE,
    number_of_gt_and_lt.RULE,
    retired_label.RULE,
    null_selector.RULE,
    everything_repels.RULE,
    spread_over_everything.RULE,
    spread_misses_own_pod.RULE,
    spread_selects_nothing.RULE,
    absent_label_key.RULE,
    tolerates_everything.RULE,
    toleration_of_empty_value.RULE,
    toleration_without_time.RULE,
    node_name.RULE,
    host_port.RULE,
    fraction_of_a_byte.RULE,
    empty_pod_resources.RULE,
    api_warning.RULE,
    admission_denied.RULE,
    admission_not_checked.RULE,
    affinity_selects_nothing.RULE,
    annotation_too_long.RULE,
    anti_affinity_selects_nothing.RULE,
    apply_conflict.RULE,
    apply_keeps_field.RULE,
    apply_rejects_value.RULE,
    autoscaler_and_replicas.RULE,
    autoscaler_bounds.RULE,
    autoscaler_disabled.RULE,
    autoscaler_exceeds_domains.RULE,
    autoscaler_selects_other_pods.RULE,
    autoscaler_without_requests.RULE,
    autoscaler_without_target.RULE,
    backend_missing.RULE,
    budget_allows_no_disruption.RULE,
    budget_selects_nothing.RULE,
    budget_without_scale.RULE,
    cel_not_evaluated.RULE,
    claim_missing.RULE,
    claim_never_binds.RULE,
    claim_of_one_node.RULE,
    claim_shared.RULE,
    claim_template_without_mount.RULE,
    configuration_key_missing.RULE,
    configuration_missing.RULE,
    container_never_starts.RULE,
    crd_missing.RULE,
    duplicate_object.RULE,
    field_dropped.RULE,
    generated_name_invalid.RULE,
    generated_pod_invalid.RULE,
    governing_service_missing.RULE,
    governing_service_without_names.RULE,
    hook_dependency_missing.RULE,
    host_port_conflict.RULE,
    immutable_field.RULE,
    ingress_route_conflict.RULE,
    job_never_completes.RULE,
    kubelet_rejects_pod.RULE,
    label_not_set_by_kubelets.RULE,
    limit_range_changes_class.RULE,
    limit_range_refuses.RULE,
    limit_unreachable.RULE,
    loss_not_survived.RULE,
    monitor_not_selected.RULE,
    monitor_selects_nothing.RULE,
    namespace_missing.RULE,
    network_policy_blocks_backend.RULE,
    network_policy_blocks_dns.RULE,
    network_policy_matches_nothing.RULE,
    network_policy_not_enforced.RULE,
    node_name_beside_selection.RULE,
    ordinal_waits_for_later.RULE,
    pod_security.RULE,
    pod_under_two_budgets.RULE,
    preference_never_matches.RULE,
    priority_class_conflict.RULE,
    priority_class_missing.RULE,
    probe_port_missing.RULE,
    quota_exceeded.RULE,
    quota_needs_amounts.RULE,
    reference_missing.RULE,
    reference_not_granted.RULE,
    replicas_exceed_domains.RULE,
    replicas_reset.RULE,
    role_grants_nothing.RULE,
    rollout_exceeds_quota.RULE,
    rollout_needs_free_domain.RULE,
    rollout_service_mismatch.RULE,
    rollout_stuck.RULE,
    route_not_attached.RULE,
    runtime_class_conflict.RULE,
    runtime_class_missing.RULE,
    schema_unknown.RULE,
    service_account_missing.RULE,
    service_address_conflict.RULE,
    service_port_missing.RULE,
    service_selects_nothing.RULE,
    service_selects_other_pods.RULE,
    sysctl_forbidden.RULE,
    target_under_two_autoscalers.RULE,
    toleration_without_taint.RULE,
    topology_key_without_node.RULE,
    update_held_back.RULE,
    variable_not_expanded.RULE,
    webhook_blocks_own_pods.RULE,
)
FINDING_RULES = frozenset(rule.id for rule in RULES if not rule.group)
"""The rule IDs that appear in findings, besides the group TRAP."""
_ABOUT_RUNNING_PODS = (pod_under_two_budgets.RULE,)


class LintResult(NamedTuple):
    """The sorted findings of all rules, and the results of the OBJECT rules by the `id()` of their document."""

    findings: list[Finding]
    warnings: dict[int, list[tuple[Rule, Diagnostic]]]


def run_rules(context: CheckContext, scopes: Container[str] = (OBJECT, RELEASE)) -> LintResult:
    """Run each rule of the scopes once."""
    findings = []
    warnings: dict[int, list[tuple[Rule, Diagnostic]]] = {}
    for rule in RULES:
        for found in rule.check(context) if rule.scope in scopes else ():
            diagnostic = found if rule in _ABOUT_RUNNING_PODS else unless_held(context, found)
            # A kustomize patch is incomplete, so it gets findings only from the rules of the group TRAP.
            if rule.group or PATCH not in diagnostic.target.document.value:
                findings.append(to_finding(rule, diagnostic))
            if rule.scope == OBJECT and not diagnostic.finding_only:
                warnings.setdefault(id(diagnostic.target.document), []).append((rule, diagnostic))
    return LintResult(sort_findings(findings), warnings)


def to_finding(rule: Rule, diagnostic: Diagnostic) -> Finding:
    """Return the finding for a diagnostic. The message of a grouped rule starts with its ID."""
    target, certainty, field, message, fix, note, *_for_warnings = diagnostic
    subject = (target.owner if isinstance(target, Workload) else target).subject
    message = f"{rule.id}: {message}" if rule.group else message
    return Finding.from_certainty(rule.group or rule.id, certainty, subject, message, fix, field, note=note)
