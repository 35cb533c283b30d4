# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Evaluate the CEL rules of a CRD, `x-kubernetes-validations`, for a custom resource.

Upstream (1.37): apiextensions-apiserver `pkg/apiserver/schema/cel/validation.go`; apiserver `pkg/cel/escaping.go` and
`pkg/cel/common`. The cost of a rule is not computed.
"""

from __future__ import annotations

import json
import re
from base64 import b64decode
from typing import Any, NamedTuple

from ...api.cel import Evaluate, EvaluationError, Literal, NotEvaluatedError, evaluate_message, paths_in, with_bindings
from ...api.objects import Object, items, mapping, mappings, text
from ...api.versions import FeatureGates
from ..field import OMITTED, ErrorList, go_json
from .decoding import LIST_KEYS, LIST_TYPE, RULES
from .pruning import child_path, field_schema

UNKNOWN = object()
"""Stands for a stored object that may exist, but that the gate does not have."""

_RESERVED = frozenset(["as", "break", "const", "continue", "else", "false", "for", "function", "if", "import"]).union(
    ["in", "let", "loop", "namespace", "null", "package", "return", "true", "var", "void", "while"]
)
_ESCAPES = {"__": "__underscores__", ".": "__dot__", "-": "__dash__", "/": "__slash__"}
_BLOCKING = ("Required value", "Too long", "Too many", "Unsupported value")
_GO_DURATION = re.compile(r"[-+]?(0|([0-9]+(\.[0-9]+)?(ns|us|ms|s|m|h))+)")
_FIELD_STEP = re.compile(r"\.([^.\[]+)|\['((?:\\.|[^'\\])*)'\]")


class CelRule(NamedTuple):
    """A rule that the gate has not evaluated. `text` is its message or, without one, its expression."""

    path: str
    text: str
    reason: str = ""


def cel_rules(schema: Object, path: str) -> list[CelRule]:
    """Return the rules of one schema."""
    return [CelRule(path, _title(rule)) for rule in schema.get(RULES, ())]


def blocks_rules(errors: ErrorList) -> bool:
    """Return whether the API server skips all rules because of other errors (hasBlockingErr)."""
    return any(each.type in _BLOCKING or " in body must be of type " in f" {each.message}" for each in errors)


class RuleValidator:
    """Adds the violated rules of one custom resource to `errors`, and collects the `skipped` ones."""

    def __init__(self, errors: ErrorList, evaluate: Evaluate, gates: FeatureGates) -> None:
        self.skipped: list[CelRule] = []
        self._errors = errors
        self._evaluate = evaluate
        self._ratchets = gates.enabled("CRDValidationRatcheting")

    def validate(self, value: Any, old: Any, schema: Object, path: str = "", is_unchanged: bool = False) -> None:
        """Validate a pruned and defaulted value. `old` is the stored value, None if there is none, or `UNKNOWN`."""
        if value is None:
            return
        is_unchanged = is_unchanged or (self._ratchets and value == old)
        for rule in schema.get(RULES, ()):
            try:
                self._check(rule, value, old, schema, path, is_unchanged)
            except EvaluationError as error:  # noqa: PERF203
                self._errors.invalid(
                    path or "<nil>", schema.get("type", ""), f"{error} evaluating rule: {_title(rule)}"
                )
            except NotEvaluatedError as reason:
                self.skipped.append(CelRule(path, _title(rule), str(reason)))
            except (OverflowError, TypeError, ValueError):  # A stored value may be older than the schema.
                self.skipped.append(CelRule(path, _title(rule), "a value does not have the type of its schema"))
        if "items" in schema:
            for index, item in enumerate(items(value)):
                self.validate(item, _old_item(item, old, schema), schema["items"], f"{path}[{index}]", is_unchanged)
        for name, item in mapping(value).items():
            if field := field_schema(schema, name):
                at = child_path(path, name) if name in schema.get("properties", ()) else f"{path}[{name}]"
                previous = old if old is UNKNOWN else mapping(old).get(name)
                self.validate(item, previous, field, at, is_unchanged)

    def _check(self, rule: Object, value: Any, old: Any, schema: Object, path: str, is_unchanged: bool) -> None:
        expression = rule.get("rule", "")
        is_transition = "oldSelf" in expression and any(
            each.split(".")[0] == "oldSelf" for each in paths_in(expression)
        )
        if is_transition and old is UNKNOWN:
            raise NotEvaluatedError("it needs the stored object, which the snapshot lacks")
        if is_transition and rule.get("optionalOldSelf"):
            optional = "optional.none()" if old is None else "optional.of(oldSelf)"
            expression = with_bindings([("oldSelf", f"dyn({optional})")], expression)
        elif (old is None) if is_transition else is_unchanged:
            return
        values = {"self": _merged(value, old), "oldSelf": old} if is_transition else {"self": value}
        variables = {name: _typed(each, schema, ordered=True) for name, each in values.items()}
        if self._holds(expression, variables, {name: _typed(each, schema, False) for name, each in values.items()}):
            return
        message = evaluate_message(self._evaluate, rule.get("messageExpression", ""), variables)
        message = message or rule.get("message", "").strip() or f"failed rule: {_title(rule)}"
        field = _field_path(path, rule.get("fieldPath", ""), schema) or "<nil>"
        shown = OMITTED if schema.get("type") in ("array", "object") else value
        if rule.get("reason") == "FieldValueDuplicate":
            self._errors.duplicate(field, shown)
        elif rule.get("reason") == "FieldValueForbidden":
            self._errors.forbidden(field, message)
        elif rule.get("reason") == "FieldValueRequired":
            self._errors.required(field, message)
        else:
            self._errors.invalid(field, shown, message)

    def _holds(self, expression: str, variables: Object, with_sorted_lists: Object) -> bool:
        """In Kubernetes, `==` ignores the order of a list of the type set or map. The runtime has no such lists."""
        result = self._evaluate(expression, variables)
        if with_sorted_lists != variables and re.search("[=!]=", expression):
            other = self._evaluate(expression, with_sorted_lists)
            if other != result and re.fullmatch(r"\s*(self\s*==\s*oldSelf|oldSelf\s*==\s*self)\s*", expression):
                return other is True
            if other != result:
                raise NotEvaluatedError("it depends on the order of a list of the type set or map")
        return result is True


def _title(rule: Object) -> str:
    return text(rule.get("message") or rule.get("rule")).strip()


def _old_item(item: Any, old: Any, schema: Object) -> Any:
    """Only the items of a list of the type map have a predecessor."""
    if schema.get(LIST_TYPE) != "map":
        return None
    keys = schema.get(LIST_KEYS, ())
    namesakes = (each for each in mappings(old) if all(each.get(key) == mapping(item).get(key) for key in keys))
    return old if old is UNKNOWN else next(namesakes, None)


def _merged(value: Any, old: Any) -> Any:
    """Keep the fields that the manifest omits, because a controller may have set them."""
    if not (isinstance(value, dict) and isinstance(old, dict)):
        return value
    return {**old, **{name: _merged(each, old.get(name)) for name, each in value.items()}}


def _typed(value: Any, schema: Object, ordered: bool) -> Any:
    """Return a value as a rule sees it. Unless `ordered`, sort the lists whose order does not matter."""
    if isinstance(value, dict):
        return _typed_object(value, schema, ordered)
    if isinstance(value, list):
        if not ordered and schema.get(LIST_TYPE) in ("map", "set"):
            value = sorted(value, key=lambda item: go_json([*map(mapping(item).get, schema.get(LIST_KEYS, ())), item]))
        return [_typed(item, mapping(schema.get("items")), ordered) for item in value]
    if isinstance(value, str) and "format" in schema:
        return _typed_string(value, schema["format"])
    return float(value) if value is not None and schema.get("type") == "number" else value


def _typed_object(value: Object, schema: Object, ordered: bool) -> dict[str, Any]:
    if "properties" not in schema:
        return {key: _typed(item, mapping(schema.get("additionalProperties")), ordered) for key, item in value.items()}
    fields = {}
    for name, item in value.items():
        if item is not None:
            escaped = re.sub(r"__|[-./]", lambda match: _ESCAPES[match[0]], name)
            fields[escaped] = _typed(item, schema["properties"].get(name, {}), ordered)
            if name in _RESERVED:  # Both spellings work since 1.31.
                fields[f"__{name}__"] = fields[name]
    return fields


def _typed_string(value: str, format_: str) -> Any:
    if format_ == "byte":
        return Literal('b"' + "".join(f"\\x{byte:02x}" for byte in b64decode(value)) + '"')
    if format_ in ("date", "date-time"):
        return Literal(f"timestamp({json.dumps(value.upper() + ('T00:00:00Z' if format_ == 'date' else ''))})")
    if format_ == "duration" and not _GO_DURATION.fullmatch(value):
        raise NotEvaluatedError(f"the duration {value} has an unusual form")
    return Literal(f'duration("{value}")') if format_ == "duration" else value


def _field_path(path: str, field_path: str, schema: Object) -> str:
    """Append the `fieldPath` of a rule. The key of a map is in brackets."""
    suffix = ""
    for plain, quoted in _FIELD_STEP.findall(field_path):
        name = plain or re.sub(r"\\(.)", r"\1", quoted)
        suffix = child_path(suffix, name) if "properties" in schema else f"{suffix}[{name}]"
        schema = field_schema(schema, name) or {}
    return child_path(path, suffix) if suffix else path
