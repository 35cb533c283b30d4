# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whether kube-apiserver accepts an object, with its errors and warnings."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from copy import copy
from typing import Any, NamedTuple, Optional

from ..api.documents import Document
from ..api.findings import DEAD, ERROR, NOTE, WARNING, Finding, Subject
from ..api.objects import field_at, mapping, text
from ..api.operator_pods import malformed_counts
from ..api.operators import custom_kind
from ..api.time_zones import zone_meant
from ..api.versions import FeatureGates
from ..api.workloads import TemplatePaths, api_group, pod_templates
from ..lint.engine import LintResult, run_rules
from ..lint.framework.context import CheckContext
from ..lint.framework.rule import OBJECT, Diagnostic, Rule
from ..validation.context import ValidationContext
from ..validation.custom.catalog import Catalog
from ..validation.field import ErrorList, FieldError, SkippedField
from ..validation.metadata import validate_labels
from ..validation.objects.any_object import IsServed, validate_any_object
from ..validation.schema.check import SchemaCache
from ..validation.service_network import UNKNOWN_NETWORK, ServiceNetwork
from ..validation.validator import Validator

_WORKLOAD_GROUPS = ("", "apps", "batch", "extensions")
# These rules have a different public name in `warnings` than in `findings`.
_WARNING_TYPES = {
    "node-selection-contradiction": "contradiction",
    "retired-label": "deprecated-label",
    "spread-misses-own-pod": "spread-misses-itself",
    "spread-selects-nothing": "spread-misses-itself",
}


class ValidityResult(NamedTuple):
    """The errors and warnings of one object. Only a `decoded` object, whose field types are right, gets warnings."""

    document: Document
    subject: Subject
    errors: Sequence[FieldError]
    decoded: bool = False
    warnings: Sequence[tuple[Rule, Diagnostic]] = ()
    skipped: Sequence[SkippedField] = ()

    @property
    def valid(self) -> bool:
        return not self.errors

    def with_warnings(self, lint: LintResult) -> ValidityResult:
        """Return a copy with the warnings that the lint rules have found in this object."""
        warnings = lint.warnings.get(id(self.document))
        return self._replace(warnings=warnings) if warnings and self.decoded else self

    def error_findings(self) -> Iterator[Finding]:
        """Yield one finding for each error."""
        for error in self.errors:
            message = error.text.removeprefix(f"{error.field}: ")
            zone = (
                zone_meant(text(field_at(self.document.value, error.field))) if error.field == "spec.timeZone" else ""
            )
            yield Finding("invalid", ERROR, self.subject, message, f"use {zone}" if zone else "", error.field)

    def skipped_findings(self) -> Iterator[Finding]:
        """Yield one finding for the fields that were not validated for the same reason."""
        by_reason: dict[str, list[SkippedField]] = {}
        for skipped in self.skipped:
            by_reason.setdefault(skipped.reason, []).append(skipped)
        for first, *others in by_reason.values():
            more = f" (also {', '.join(each.field for each in others)})" if others else ""
            severity, fix = NOTE, "check it with kubectl apply --dry-run=server"
            if first.fails_by_default:
                severity, fix = WARNING, "change it, or check the flags of kube-apiserver"
            yield Finding("unknown", severity, self.subject, f"not validated: {first.reason}{more}", fix, first.field)

    def as_dict(self) -> dict[str, Any]:
        """Return an entry of `objects`."""
        return {
            **self.subject.as_dict(),
            "valid": self.valid,
            "errors": [error._asdict() for error in self.errors],
            "warnings": [_warning_as_dict(rule, diagnostic) for rule, diagnostic in self.warnings],
            "message": _status_message(self.document.value, self.errors) if self.errors else "",
        }


class ValidityChecker:
    """Validates objects for one Kubernetes version. `namespace` applies to objects that have none."""

    def __init__(
        self,
        gates: FeatureGates,
        template_paths: TemplatePaths,
        namespace: str,
        schemas: Optional[SchemaCache] = None,
        catalog: Optional[Catalog] = None,
        service_network: ServiceNetwork = UNKNOWN_NETWORK,
    ) -> None:
        self._schemas = schemas or SchemaCache()
        self._validator = Validator(gates, self._schemas)
        self._catalog = catalog or Catalog((), gates)
        self._service_network = service_network
        self._gates = gates
        self._paths = template_paths
        self._namespace = namespace

    def check(self, documents: Sequence[Document]) -> list[ValidityResult]:
        """Validate workloads and Nodes, and add the warnings of the OBJECT rules."""
        results = [self.validate(document) for document in documents]
        decoded = [result.document for result in results if result.decoded]
        context = CheckContext(
            decoded,
            None,
            self._gates,
            template_paths=self._paths,
            namespace=self._namespace,
            schemas=self._schemas,
            decoded=decoded,
        )
        lint = run_rules(context, scopes=[OBJECT])
        return [result.with_warnings(lint) for result in results]

    def validate(self, document: Document) -> ValidityResult:
        """Validate a workload, a Node, or the metadata and pod templates of a custom resource."""
        value = document.value
        errors = self._validator.validate(value) if api_group(value) in _WORKLOAD_GROUPS else self._custom_errors(value)
        return self._result(document, errors, decoded=errors.readable)

    def validate_other(self, document: Document, is_served: IsServed = lambda _version, _kind: False) -> ValidityResult:
        """Validate an object of any other kind."""
        return self._result(document, self._other_errors(document.value, is_served))

    def _other_errors(self, value: Mapping[str, Any], is_served: IsServed) -> ErrorList:
        if custom := self._catalog.check(value):
            return copy(custom.errors)
        return validate_any_object(self._validator.options, self._schemas, value, is_served, self._service_network)

    def validate_labels(self, document: Document) -> ValidityResult:
        """Validate bare labels, given as `{"kind": "Labels", "labels": ...}`."""
        errors, labels = ErrorList(), document.value["labels"]
        for key, value in labels.items():
            if not isinstance(value, str):
                errors.invalid(f"labels[{key}]", value, "must be a string")
        if not errors:
            validate_labels(ValidationContext(self._validator.options, errors), labels, "labels")
        return ValidityResult(document, Subject.from_object(document.value, document.source), errors.unique())

    def _custom_errors(self, value: Mapping[str, Any]) -> ErrorList:
        errors = self._other_errors(value, lambda _version, _kind: True)
        if (known := custom_kind(api_group(value), value["kind"])) and known.defaulted:
            absent = (each for each in errors if each.type == "Required value")
            filled = [each for each in absent if re.sub(r"\[\d+\]", "[]", each.field) in known.defaulted]
            errors[:] = [each for each in errors if each not in filled]
        for path, count in malformed_counts(value):
            if all(error.field != path for error in errors):  # Its CRD, if known, has the words of the API server.
                errors.invalid(path, count, "must be of type integer")
        for ref in pod_templates(value, self._paths, self._namespace):
            if ref.is_derived:
                continue
            template = {"metadata": ref.written.get("metadata"), "spec": ref.spec}
            template_errors = self._validator.validate_template(template, ref.path)
            errors.readable = errors.readable and template_errors.readable
            errors.extend(template_errors)
        return errors

    def _result(self, document: Document, errors: ErrorList, decoded: bool = False) -> ValidityResult:
        subject = Subject.from_object(document.value, document.source, self._namespace)
        if self._catalog.is_cluster_scoped(document.value):
            subject = subject._replace(namespace="")
        return ValidityResult(document, subject, errors, decoded, skipped=errors.skipped)


def _warning_as_dict(rule: Rule, diagnostic: Diagnostic) -> dict[str, Any]:
    name, message = _WARNING_TYPES.get(rule.id, rule.id), diagnostic.message
    return {
        "field": diagnostic.field,
        "type": name,
        "value": diagnostic.value,
        "message": message,
        "text": f"{diagnostic.field}: {name}: {message}",
        "severity": "dead rule" if diagnostic.certainty == DEAD else diagnostic.certainty,
    }


def _status_message(value: Mapping[str, Any], errors: Sequence[FieldError]) -> str:
    """Return the message of kube-apiserver's response (apimachinery errors.NewInvalid)."""
    lines = list(dict.fromkeys(error.text for error in errors))
    kind = f"{value.get('kind')}.{api_group(value)}" if api_group(value) else value.get("kind")
    name = mapping(value.get("metadata")).get("name") or ""
    causes = lines[0] if len(lines) == 1 else f"[{', '.join(lines)}]"
    return f'{kind} "{name}" is invalid: {causes}'
