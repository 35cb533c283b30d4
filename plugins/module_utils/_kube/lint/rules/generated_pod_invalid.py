# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A valid workload whose pods or claims the API server rejects, because it validates templates less strictly.

Source: Kubernetes pkg/apis/core/validation ValidatePodCreate, pkg/controller/statefulset (1.28 - 1.38).
"""

from __future__ import annotations

from collections.abc import Iterator

from ...api.findings import IMPOSSIBLE
from ...api.names import dns1123_label_errors
from ...api.objects import mapping, mappings, text
from ...validation.context import ValidationContext
from ...validation.field import ErrorList, FieldError
from ...validation.pod.volume_claims import validate_claim_spec
from ...validation.validator import Validator
from ..framework.context import CheckContext
from ..framework.objects import Object, Workload, indexed
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.claims import claim_template_names


def check(context: CheckContext) -> Diagnostics:
    validator = Validator(context.gates)
    for workload in context.workloads:
        if not workload.ref.is_pod and validator.supports(workload.owner.value) and _may_differ(workload):
            errors = list(_errors(validator, workload))
            if errors and not validator.validate(workload.owner.value):
                for field, error in errors:
                    message = f"no pod is created: FailedCreate: {error.text.removeprefix(f'{error.field}: ')}"
                    yield Diagnostic(workload, IMPOSSIBLE, field, message, "correct the field")


def _may_differ(workload: Workload) -> bool:
    """Return whether the template has a field with other rules in a pod. This saves validating everything twice."""
    if workload.kind == "StatefulSet":  # generated-name-invalid reports these names.
        return not any(name and dns1123_label_errors(name) for name in claim_template_names(workload.owner))
    images = (text(container.get("image")) for _path, container in workload.containers)
    terms = [*(term.value for term in workload.pod_terms()), *mappings(workload.spec.get("topologySpreadConstraints"))]
    return (
        any(map(workload.spec.get, ("hostNetwork", "resources", "schedulingGates")))
        or any(image != image.strip() for image in images)
        or any("image" in volume for volume in mappings(workload.spec.get("volumes")))
        or any("matchLabelKeys" in term or "mismatchLabelKeys" in term for term in terms)
        or any("apparmor" in text(name) for name in mapping(workload.ref.metadata.get("annotations")))
    )


def _errors(validator: Validator, workload: Workload) -> Iterator[tuple[str, FieldError]]:
    metadata = {"name": "pod", **{name: workload.ref.metadata.get(name) for name in ("annotations", "labels")}}
    pod = {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": _pod_spec(workload)}
    yield from ((f"{workload.ref.path}.{error.field}", error) for error in validator.validate(pod))
    if workload.kind == "StatefulSet":
        claims = ValidationContext(validator.options, ErrorList())
        for path, claim in indexed(workload.owner.spec, "volumeClaimTemplates", "spec"):
            validate_claim_spec(claims, mapping(claim.get("spec")), f"{path}.spec")
        yield from ((error.field, error) for error in claims.errors)


def _pod_spec(workload: Workload) -> Object:
    """Return the spec that the controller sends, with the volumes of the template at their own indexes."""
    if workload.kind != "StatefulSet":
        return workload.spec
    names = claim_template_names(workload.owner)
    claims = {name: {"name": name, "persistentVolumeClaim": {"claimName": "claim"}} for name in names}
    volumes = [claims.pop(text(volume.get("name")), volume) for _path, volume in workload.indexed("volumes")]
    return {**workload.spec, "hostname": None, "subdomain": None, "volumes": [*volumes, *claims.values()]}


RULE = Rule("generated-pod-invalid", scope=RELEASE, check=check)
