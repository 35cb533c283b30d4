# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate a ReplicationController (kubernetes `pkg/apis/core/validation/validation.go`)."""

from __future__ import annotations

from ...api.objects import Object, integer
from ..context import ValidationContext
from ..metadata import validate_declarative_meta, validate_object_meta
from ..pod.spec import validate_pod_template_spec
from .workload import add_selector_mismatch, template_labels, validate_long_running


def validate_replication_controller(context: ValidationContext, controller: Object) -> None:
    """Validate the controller; its selector and labels default to the template's (pkg/apis/core/v1/defaults.go)."""
    errors, spec = context.errors, controller.get("spec") or {}
    labels = template_labels(spec) or {}
    declarative = context.declarative
    if context.gates.has("names of replication controllers in bytes"):
        validate_declarative_meta(context, controller, default_labels=labels)
    else:
        validate_object_meta(context, controller, default_labels=labels)
    declarative.non_negative("spec.replicas", integer(spec.get("replicas")))
    declarative.non_negative("spec.minReadySeconds", spec.get("minReadySeconds"))
    selector = spec.get("selector") or labels
    if not selector:
        errors.required("spec.selector")
    if spec.get("template") is None:
        errors.required("spec.template")
    else:
        if any(labels.get(key) != (value or "") for key, value in selector.items()):
            add_selector_mismatch(context, spec)
        validate_pod_template_spec(context, spec["template"], "spec.template")
        validate_long_running(context, spec, "ReplicationController")
