# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate a Namespace (kubernetes 1.37 `pkg/apis/core/validation/validation.go`)."""

from __future__ import annotations

from ...api.names import dns1123_label_errors
from ...api.objects import NAMESPACE_NAME, Object
from ..context import ValidationContext
from ..field import strings
from ..metadata import unqualified_finalizer_errors, validate_object_meta


def validate_namespace(context: ValidationContext, namespace: Object) -> None:
    """Validate the name also as the label that defaulting copies it to."""
    metadata = namespace.get("metadata") or {}
    if metadata.get("name"):
        metadata = {**metadata, "labels": {**(metadata.get("labels") or {}), NAMESPACE_NAME: metadata["name"]}}
    validate_object_meta(context, {**namespace, "metadata": metadata}, dns1123_label_errors)
    for name in strings((namespace.get("spec") or {}).get("finalizers")):
        context.errors.check_format("spec.finalizers", name, context.label_key_errors)
        context.errors.check_format("spec.finalizers", name, unqualified_finalizer_errors)
