# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Evaluate a ValidatingAdmissionPolicy for one request.

Upstream (0.30 - 0.37): k8s.io/apiserver `pkg/admission/plugin/{cel,policy/validating,webhook/matchconditions}`.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Any, NamedTuple, Optional

from ...api.cel import (
    NO_RUNTIME,
    Evaluate,
    EvaluationError,
    NotEvaluatedError,
    evaluate_message,
    paths_in,
    replace_paths,
    with_bindings,
)
from ...api.objects import Object, mappings, text
from ...api.snapshot_fields import is_kept_annotation
from ...api.workloads import WORKLOADS
from .matching import Request

_UNKNOWN_INPUTS = ("authorizer", "request.options", "request.userInfo")
_ANNOTATION = re.compile(r"""['"]([-\w.]+/[-\w.]+)['"]""")


class Denial(NamedTuple):
    """A violated validation. It only counts if all `doubts`, which are conditions in words, hold."""

    message: str
    doubts: list[str]


class Expressions:
    """Evaluates the expressions of one policy or webhook. What the gate does not know never decides a result."""

    def __init__(self, evaluate: Evaluate, owner: Object, request: Request, params: Optional[Object] = None) -> None:
        self._evaluate = evaluate
        self._request = request
        self._definitions = {
            text(each.get("name")): text(each.get("expression")) for each in mappings(owner.get("variables"))
        }
        self._owner = owner
        self._inputs = {
            "namespaceObject": request.namespace_object,
            "object": request.value,
            "oldObject": request.stored,
            "params": params,
            "request": _admission_request(request),
        }

    def condition_doubts(self) -> Optional[list[str]]:
        """Return None if a match condition is false, and otherwise a doubt for each one that cannot be evaluated.

        Raise `EvaluationError` if one fails and none is false.
        """
        doubts, failure = [], None
        for condition in mappings(self._owner.get("matchConditions")):
            try:
                if self._result(text(condition.get("expression"))) is not True:
                    return None
            except EvaluationError as error:  # noqa: PERF203
                failure = error
            except NotEvaluatedError:
                doubts.append(f"its match condition {text(condition.get('name'))} holds")
        if failure and not doubts:
            raise failure
        return doubts

    def denials(self, skipped: list[str]) -> Iterator[Denial]:
        """Yield the violated validations, and add the reason to `skipped` for each one that cannot be evaluated."""
        fails_closed = self._owner.get("failurePolicy") != "Ignore"
        try:
            doubts = self.condition_doubts()
        except EvaluationError as error:
            yield from [Denial(str(error), [])] if fails_closed else ()
            return
        if doubts is None:
            return
        for validation in mappings(self._owner.get("validations")):
            expression = text(validation.get("expression")).strip()
            try:
                if self._result(expression) is not True:
                    yield Denial(self._message(validation) or f"failed expression: {expression}", doubts or [])
            except EvaluationError as error:
                yield from [Denial(str(error), doubts or [])] if fails_closed else ()
            except NotEvaluatedError as reason:
                skipped.append(str(reason))

    def _message(self, validation: Object) -> str:
        message = ""
        if (expression := text(validation.get("messageExpression"))) and self._request.resource != "secrets":
            source = self._source(expression, [])
            message = evaluate_message(self._evaluate, source, self._variables(source))
        return message or text(validation.get("message")).strip()

    def _result(self, expression: str) -> object:
        unknown: list[str] = []
        source = self._source(expression, unknown)
        try:
            return self._evaluate(source, self._variables(source))
        except (EvaluationError, NotEvaluatedError) as error:
            if unknown and str(error) != NO_RUNTIME:
                raise NotEvaluatedError(f"it reads {unknown[0]}") from None
            if isinstance(error, NotEvaluatedError):
                raise
            detail = "an error" if self._request.resource == "secrets" else f"error: {error}"  # It may quote a value.
            raise EvaluationError(f"expression '{expression}' resulted in {detail}") from None

    def _variables(self, source: str) -> dict[str, Any]:
        return {name: value for name, value in self._inputs.items() if name in source}

    def _source(self, expression: str, unknown: list[str]) -> str:
        """Bind the policy's variables that the expression needs. Each can use only the earlier ones."""
        source, bindings = self._without_unknowns(expression, unknown), []
        needed = set(paths_in(source))
        for name, definition in reversed(self._definitions.items()):
            if any(path.split(".")[0] == f"variables_{name}" for path in needed):
                bindings.append((f"variables_{name}", f"dyn({self._without_unknowns(definition, unknown)}\n)"))
                needed.update(paths_in(bindings[-1][1]))
        return with_bindings(reversed(bindings), source)

    def _without_unknowns(self, expression: str, unknown: list[str]) -> str:
        """Replace what is unknown by a variable without a value, which `true || x` and `false && x` ignore."""

        def replacement(written: str) -> str:
            path = re.sub(r"[\s?]", "", written)
            if self._is_unknown(path, expression):
                unknown.append(path.removeprefix("."))
                return (
                    f"{written}.unknown()"
                    if path[0] == "."
                    else "unknown.?field"
                    if "?" in written
                    else "unknown.field"
                )
            return re.sub(r"^variables\s*\.", "variables_", written)

        return replace_paths(expression, replacement)

    def _is_unknown(self, path: str, expression: str) -> bool:
        request, (root, *names) = self._request, path.split(".")
        if f"{path}.".startswith(tuple(f"{each}." for each in _UNKNOWN_INPUTS)) or path in request.unknown:
            return True
        if root == "oldObject" or path == "request.operation":
            is_saved = request.stored is None or root == "request" or _is_saved(request.stored, names, expression)
            return request.may_update or not is_saved
        if root == "namespaceObject" and request.namespace:
            return request.namespace_object is None or not _is_saved(request.namespace_object, names, expression)
        return root not in ("params", "request") and not request.unknown.isdisjoint(names[root == "variables" :])


def _is_saved(stored: Object, names: list[str], expression: str) -> bool:
    """Return whether a snapshot has a field as the cluster does. `names` is its path."""
    if not names:
        return all(
            re.match(r"\s*[!=]=\s*null", rest)
            for rest in re.split(r"\b(?:old|namespace)Object\b(?!\s*\.)", expression)[1:]
        )
    if names[:2] == ["metadata", "annotations"]:
        keys = _ANNOTATION.findall(expression)
        return len(names) == 2 and bool(keys) and all(map(is_kept_annotation, keys))
    if names[0] == "metadata":
        return names[1:2] in (["labels"], ["name"], ["namespace"], ["ownerReferences"])
    return stored.get("kind") not in WORKLOADS or names[1:2] in (["replicas"], ["selector"])


def _admission_request(request: Request) -> dict[str, Any]:
    group, version = request.group_and_version
    kind = {"group": group, "version": version, "kind": request.value.get("kind")}
    resource = {"group": group, "version": version, "resource": request.resource}
    is_namespace = request.resource == "namespaces" and not request.namespace
    names = {"name": request.name, "namespace": request.name if is_namespace else request.namespace}
    return {
        **{field: value for field, value in names.items() if value},
        "dryRun": False,
        "kind": kind,
        "operation": request.operation,
        "requestKind": kind,
        "requestResource": resource,
        "resource": resource,
    }
