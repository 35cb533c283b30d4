# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate a Pod or a PodTemplate (kubernetes `pkg/apis/core/validation/validation.go` ValidatePodCreate)."""

from __future__ import annotations

from ...api.objects import Object
from ..context import ValidationContext
from ..field import indexed
from ..metadata import validate_object_meta
from ..pod.annotations import validate_annotations_match_fields, validate_pod_annotations
from ..pod.containers import validate_image_whitespace
from ..pod.spec import validate_pod_spec, validate_pod_template_spec


def validate_pod(context: ValidationContext, pod: Object) -> None:
    context.enter_pod(pod, is_template=False)
    validate_object_meta(context, pod)
    validate_pod_annotations(context, "metadata.annotations")
    validate_pod_spec(context, "spec")
    for field in ("containers", "initContainers"):
        for container, path in indexed(context.spec.get(field), f"spec.{field}"):
            validate_image_whitespace(context, container, path)
    if context.spec.get("ephemeralContainers"):
        context.errors.forbidden("spec.ephemeralContainers", "cannot be set on create")
    if context.spec.get("nodeName") and context.spec.get("schedulingGates"):
        context.errors.forbidden("spec.nodeName", "cannot be set until all schedulingGates have been cleared")
    validate_annotations_match_fields(context, "spec")


def validate_pod_template(context: ValidationContext, pod_template: Object) -> None:
    validate_object_meta(context, pod_template)
    validate_pod_template_spec(context, pod_template.get("template"), "template")
