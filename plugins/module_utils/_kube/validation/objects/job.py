# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate a Job (kubernetes `pkg/apis/batch/validation/validation.go` ValidateJobCreate, validateJobSpec)."""

from __future__ import annotations

from ...api.names import dns1123_label_errors
from ...api.objects import Object
from ..context import ValidationContext
from ..label_selectors import format_selector, selector_matches, validate_label_selector
from ..metadata import object_name, validate_object_meta
from ..pod.spec import validate_pod_template_spec
from .domains import validate_domain_prefixed_path
from .job_policies import validate_pod_failure_policy, validate_success_policy
from .workload import (
    DEFERS_WORKLOADS,
    format_labels,
    template_labels,
    validate_selector_match,
    validate_workload_annotations,
)

_PREFIX = "batch.kubernetes.io/"
_UID = "uid-of-the-job"  # the real UID is unknown before the Job exists
_MAX_INDEXES = 100_000
_MAX_FOR_HIGH_COMPLETIONS = 10_000


def validate_job(context: ValidationContext, job: Object) -> None:
    name, spec = object_name(job), job.get("spec") or {}
    generated = {"job-name": name, f"{_PREFIX}job-name": name, "controller-uid": _UID, f"{_PREFIX}controller-uid": _UID}
    # A Job without labels shares those of its template, generated ones included (pkg/apis/batch/v1/defaults.go).
    shares_labels = template_labels(spec) is not None
    if spec.get("completions") is None and spec.get("parallelism") is None:
        spec = {**spec, "completions": 1}
    if not spec.get("manualSelector"):
        spec = _generate_selector(spec, generated)
    validate_object_meta(context, job, default_labels=template_labels(spec) if shares_labels else None)
    if not spec.get("manualSelector"):
        _validate_generated_selector(context, spec, generated)
    validate_job_spec(context, spec, "spec")
    if spec.get("selector") is None:
        context.errors.required("spec.selector")
    validate_label_selector(context, spec.get("selector"), "spec.selector")
    validate_selector_match(context, spec)
    validate_workload_annotations(context, job)
    if spec.get("completionMode") == "Indexed" and (spec.get("completions") or 0) > 0:
        hostname = f"{name}-{spec['completions'] - 1}"
        if dns1123_label_errors(hostname):
            detail = f"will not able to create pod with invalid DNS label: {hostname}"
            context.errors.invalid("metadata.name", name, detail)


def _generate_selector(spec: Object, generated: Object) -> Object:
    """Return the spec with the generated labels and selector (pkg/registry/batch/job/strategy.go)."""
    template, selector = spec.get("template") or {}, spec.get("selector") or {}
    metadata = {**(template.get("metadata") or {}), "labels": {**generated, **(template_labels(spec) or {})}}
    selector = {**selector, "matchLabels": {f"{_PREFIX}controller-uid": _UID, **(selector.get("matchLabels") or {})}}
    return {**spec, "template": {**template, "metadata": metadata}, "selector": selector}


def _validate_generated_selector(context: ValidationContext, spec: Object, generated: Object) -> None:
    """Reject the labels and selector of another Job, as an exported manifest has them."""
    labels = template_labels(spec) or {}
    for key in ("controller-uid", "job-name", f"{_PREFIX}controller-uid", f"{_PREFIX}job-name"):
        if (labels[key] or "") != generated[key]:
            path = f"spec.template.metadata.labels[{key}]"
            context.errors.invalid(path, format_labels(context, labels), f"must be '{generated[key]}'")
    if selector_matches(context, spec["selector"], generated) is False:
        context.errors.invalid("spec.selector", format_selector(spec["selector"]), "`selector` not auto-generated")


def validate_job_spec(context: ValidationContext, spec: Object, path: str, is_template: bool = False) -> None:
    """Validate the spec of a Job or of a CronJob's job template, which keeps the fields of disabled feature gates."""
    keeps = context.gates.exists if is_template else context.gates.enabled
    errors, gates, failure_policy = context.errors, context.gates, spec.get("podFailurePolicy")
    for name in ("parallelism", "completions", "activeDeadlineSeconds", "backoffLimit", "ttlSecondsAfterFinished"):
        errors.non_negative(f"{path}.{name}", spec.get(name))
    if gates.enabled("JobBackoffLimitPerIndex"):
        errors.non_negative(f"{path}.backoffLimitPerIndex", spec.get("backoffLimitPerIndex"))
        errors.non_negative(f"{path}.maxFailedIndexes", spec.get("maxFailedIndexes"))
        if spec.get("maxFailedIndexes") is not None and spec.get("backoffLimitPerIndex") is None:
            detail = "when maxFailedIndexes is specified"
            if gates.has(DEFERS_WORKLOADS):
                detail = "must be set when maxFailedIndexes is set"
            context.declarative_since(DEFERS_WORKLOADS).required(f"{path}.backoffLimitPerIndex", detail)
    if spec.get("managedBy") is not None and keeps("JobManagedBy"):
        _validate_managed_by(context, spec["managedBy"], f"{path}.managedBy")
    _validate_completion_mode(context, spec, path)
    if failure_policy is not None:
        validate_pod_failure_policy(context, spec, f"{path}.podFailurePolicy")
    if spec.get("successPolicy") is not None and keeps("JobSuccessPolicy"):
        validate_success_policy(context, spec, f"{path}.successPolicy")
    if keeps("JobPodReplacementPolicy"):
        policies = ("Failed", "TerminatingOrFailed") if failure_policy is None else ("Failed",)
        errors.enum(f"{path}.podReplacementPolicy", spec.get("podReplacementPolicy"), policies)
    validate_pod_template_spec(context, spec.get("template"), f"{path}.template")
    policy, policy_path = context.spec.get("restartPolicy") or "Always", f"{path}.template.spec.restartPolicy"
    if policy == "Always":
        errors.required(policy_path, 'valid values: "OnFailure", "Never"')
    elif policy == "OnFailure" and failure_policy is not None:
        errors.invalid(policy_path, policy, 'only "Never" is supported when podFailurePolicy is specified')
    else:
        errors.enum(policy_path, policy, ("OnFailure", "Never"))


def _validate_managed_by(context: ValidationContext, name: str, path: str) -> None:
    validate_domain_prefixed_path(context, name, path)
    context.errors.max_bytes(path, name, 63)


def _validate_completion_mode(context: ValidationContext, spec: Object, path: str) -> None:
    mode = spec.get("completionMode")
    context.errors.enum(f"{path}.completionMode", mode, ("NonIndexed", "Indexed"))
    if mode == "Indexed":
        _validate_indexed_job(context, spec, path)
    if mode in (None, "NonIndexed") and context.gates.enabled("JobBackoffLimitPerIndex"):
        for name in ("backoffLimitPerIndex", "maxFailedIndexes"):
            if spec.get(name) is not None:
                context.errors.invalid(f"{path}.{name}", spec[name], "requires indexed completion mode")


def _validate_indexed_job(context: ValidationContext, spec: Object, path: str) -> None:
    errors = context.errors
    completions, parallelism = spec.get("completions"), spec.get("parallelism")
    max_failed = spec.get("maxFailedIndexes") if context.gates.enabled("JobBackoffLimitPerIndex") else None
    if completions is None:
        errors.required(f"{path}.completions", "when completion mode is Indexed")
    if parallelism is not None and parallelism > _MAX_INDEXES:
        detail = f"must be less than or equal to {_MAX_INDEXES} when completion mode is Indexed"
        errors.invalid(f"{path}.parallelism", parallelism, detail)
    if completions is not None and max_failed is not None and max_failed > completions:
        errors.invalid(f"{path}.maxFailedIndexes", max_failed, "must be less than or equal to completions")
    if max_failed is not None and max_failed > _MAX_INDEXES:
        errors.invalid(f"{path}.maxFailedIndexes", max_failed, f"must be less than or equal to {_MAX_INDEXES}")
    if completions is None or completions <= _MAX_INDEXES or spec.get("backoffLimitPerIndex") is None:
        return
    if max_failed is None:
        errors.required(f"{path}.maxFailedIndexes", f"must be specified when completions is above {_MAX_INDEXES}")
    for name, value in (("parallelism", parallelism), ("maxFailedIndexes", max_failed)):
        if value is not None and value > _MAX_FOR_HIGH_COMPLETIONS:
            condition = f"completions are above {_MAX_INDEXES} and used with backoff limit per index"
            detail = f"must be less than or equal to {_MAX_FOR_HIGH_COMPLETIONS} when {condition}"
            errors.invalid(f"{path}.{name}", value, detail)
