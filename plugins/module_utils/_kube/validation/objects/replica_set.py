# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate a ReplicaSet (kubernetes `pkg/apis/apps/validation/validation.go` ValidateReplicaSet)."""

from __future__ import annotations

from ...api.objects import Object, integer
from ..context import ValidationContext
from ..label_selectors import format_selector
from ..metadata import validate_object_meta
from ..pod.spec import validate_pod_template_spec
from .workload import validate_long_running, validate_selector, validate_selector_match, validate_workload_annotations


def validate_replica_set(context: ValidationContext, replica_set: Object) -> None:
    spec = replica_set.get("spec") or {}
    validate_object_meta(context, replica_set)
    context.errors.non_negative("spec.replicas", integer(spec.get("replicas")))
    context.errors.non_negative("spec.minReadySeconds", spec.get("minReadySeconds"))
    validate_selector_and_template(context, spec)
    validate_workload_annotations(context, replica_set)


def validate_selector_and_template(context: ValidationContext, spec: Object) -> None:
    """Validate the part that a Deployment has too; upstream's messages mix the two kinds."""
    validate_selector(context, spec.get("selector"), "deployment")
    if validate_selector_match(context, spec):
        validate_pod_template_spec(context, spec.get("template"), "spec.template")
        validate_long_running(context, spec, "ReplicaSet")
    else:
        context.errors.invalid("spec.selector", format_selector(spec["selector"]), "invalid label selector")
