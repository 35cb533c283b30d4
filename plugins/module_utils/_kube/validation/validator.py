# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Predict the errors that kube-apiserver returns when a pod, a workload or a node is created.

This is the entry point. `schema/` checks the types, `objects/` has one file per kind, and `pod/` one per field of a pod
spec. Each file names the upstream code that it ports, and covers all supported Kubernetes versions.
"""

from __future__ import annotations

from functools import partial
from typing import Any, Optional

from ..api.objects import Object, field_at, text
from ..api.versions import FeatureGates
from ..api.workloads import WORKLOADS
from .context import ObjectValidator, ValidationContext
from .field import ErrorList
from .metadata import defer_owner_errors
from .objects.any_object import decode_and_validate, not_served_errors
from .objects.on_demand import validator
from .objects.served_apis import not_served_hint
from .options import options_for
from .pod.declarative import validate_declarative_spec
from .pod.spec import validate_pod_template_spec
from .schema.check import SchemaCache, schema_errors

_VALIDATORS: dict[tuple[str, str], ObjectValidator] = {
    ("apps/v1", "DaemonSet"): validator("daemon_set.validate_daemon_set"),
    ("apps/v1", "Deployment"): validator("deployment.validate_deployment"),
    ("apps/v1", "ReplicaSet"): validator("replica_set.validate_replica_set"),
    ("apps/v1", "StatefulSet"): validator("stateful_set.validate_stateful_set"),
    ("batch/v1", "CronJob"): validator("cron_job.validate_cron_job"),
    ("batch/v1", "Job"): validator("job.validate_job"),
    ("v1", "Node"): validator("node.validate_node"),
    ("v1", "Pod"): validator("pod.validate_pod"),
    ("v1", "PodTemplate"): validator("pod.validate_pod_template"),
    ("v1", "ReplicationController"): validator("replication_controller.validate_replication_controller"),
}
KINDS = frozenset(kind for _version, kind in _VALIDATORS)


class Validator:
    """Validates the objects of one input for one Kubernetes version."""

    def __init__(self, gates: FeatureGates, schemas: Optional[SchemaCache] = None) -> None:
        self.options = options_for(gates)
        self._schemas = schemas

    def supports(self, manifest: Object) -> bool:
        """Return whether the object has one of `KINDS`, in the API version that is served."""
        return (text(manifest.get("apiVersion")), text(manifest.get("kind"))) in _VALIDATORS

    def validate(self, manifest: Object) -> ErrorList:
        """Return the errors of an object. As in the API server, a wrong type hides all other errors."""
        version, kind = text(manifest.get("apiVersion")), text(manifest.get("kind"))
        if (version, kind) not in _VALIDATORS:
            return not_served_errors(manifest, not_served_hint(version, kind, self.options.gates))
        validate = partial(_validate, _VALIDATORS[version, kind])
        return decode_and_validate(self.options, self._schemas or SchemaCache(), manifest, kind, validate)

    def validate_template(self, template: Any, path: str) -> ErrorList:
        """Return the errors of the pod template at `path` in a custom resource."""
        errors = ErrorList()
        schema_errors(template, "PodTemplateSpec", errors, path)
        if errors:
            errors.readable = False
            return errors
        context = ValidationContext(self.options, errors)
        validate_pod_template_spec(context, template, path)
        validate_declarative_spec(context, context.spec, f"{path}.spec")
        errors.extend(context.deferred)
        return errors.unique() if self.options.gates.has("repeated errors are reported once") else errors


def _validate(validate: ObjectValidator, context: ValidationContext, manifest: Object) -> None:
    validate(context, manifest)
    defer_owner_errors(context, manifest)
    if manifest["kind"] in WORKLOADS:  # even if the handwritten rules skip the template
        path = ".".join([*WORKLOADS[manifest["kind"]].path, "spec"])
        validate_declarative_spec(context, field_at(manifest, path) or {}, path)
