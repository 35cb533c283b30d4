# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the mistakes with which a JMESPath expression compiles, but never selects what its author means."""

from __future__ import annotations

import operator
import re
from collections.abc import Container, Iterator, Mapping, Sequence
from difflib import get_close_matches
from itertools import product
from typing import Any, NamedTuple

from ....module_utils._kube.api.workloads import WORKLOADS
from ....module_utils._kube.validation.objects.served_apis import BUILT_IN_KINDS
from ....module_utils._kube.validation.schema.check import fields_of, has_schema
from .enums import ENUMS
from .field import Field, closest, suggest

Node = Mapping[str, Any]  # of the syntax tree of the library jmespath
Types = tuple[str, ...]  # the type codes that a value can have (see validation/schema/check.py); none if unknown

MAX_ALTERNATIVES = 256
_CLASSES = ("BestEffort", "Burstable", "Guaranteed")
_MIRRORED = {"gt": "lt", "gte": "lte", "lt": "gt", "lte": "gte"}
_COMPARE = {
    "eq": operator.eq,
    "ne": operator.ne,
    "gt": operator.gt,
    "gte": operator.ge,
    "lt": operator.lt,
    "lte": operator.le,
}
_COMMON_FIELDS = {"apiVersion": "s", "kind": "s", "metadata": "ObjectMeta"}
_WORKLOAD_FIELDS = {"pod": "PodTemplateSpec", "qos": "s", "replicas": "i"}
_ROOT = "$"  # starts the type code of an object as a rule sees it; the kind follows, if it is known
_ANYTHING = "j"  # the type code of a value without a schema
_LITERALS: Mapping[str, tuple[type, str]] = {
    "b": (bool, "`true` or `false` in backticks"),
    "i": (int, "a number in backticks"),
    "l": (int, "a number in backticks"),
    "s": (str, "a string in single quotes"),
}


class _Fact(NamedTuple):
    path: str
    comparator: str
    value: Any  # a number, the string itself for the kind, or else its repr()


def check_expressions(expressions: Sequence[tuple[Field, Node]], needs_pods: bool) -> frozenset[str]:
    """Report why the expressions of a rule are never true together. Return the kinds that they allow, or none for any.

    With `needs_pods`, the rule applies only to workloads.
    """
    alternatives: list[frozenset[_Fact]] = [frozenset()]
    for field, node in expressions:
        if alternatives and not (alternatives := _both(alternatives, _alternatives(node))):
            field.report("the rule can never match", "conditions that can be true together")
    named = [next((each.value for each in facts if each[:2] == ("kind", "eq")), "") for facts in alternatives]
    kinds = frozenset(named) if all(named) else frozenset()
    # A custom resource can have the name of a built-in kind.
    is_custom = any(field_path(each) == "apiVersion" for _field, node in expressions for each in descendants(node))
    if needs_pods and kinds and not is_custom and kinds <= BUILT_IN_KINDS - WORKLOADS.keys():
        found = f"the rule can never match: require applies to workloads, and {min(kinds)} has no pods"
        expressions[0][0].report(found, "a workload kind, or deny instead of require")
    is_typed = kinds and not is_custom and all(each in BUILT_IN_KINDS and has_schema(each) for each in kinds)
    for field, node in expressions:
        check = _TypeCheck(field, is_custom, {}, {})
        check.of(node, tuple(_ROOT + kind for kind in (sorted(kinds) if is_typed else [""])))
        if not _alternatives(node, check.never_true):
            for found, expected in check.never_true.values():
                field.report(f"the rule can never match: {found}", expected)
    return kinds


def descendants(node: Any) -> Iterator[Node]:
    """Yield a node and all below it."""
    if isinstance(node, Mapping):
        yield node
        for child in node["children"]:
            yield from descendants(child)


def field_path(node: Node) -> str:
    """Return the path of an expression such as `spec.type`, or an empty string for any other."""
    if node["type"] == "field":
        return str(node["value"])
    parts = [field_path(each) for each in node["children"]] if node["type"] == "subexpression" else []
    return ".".join(parts) if all(parts) else ""


def _alternatives(node: Node, never_true: Container[int] = ()) -> list[frozenset[_Fact]]:
    """Return sets of comparisons, one of which holds completely whenever the expression is true."""
    kind, children = node["type"], node["children"]
    if id(node) in never_true or (kind == "filter_projection" and not _alternatives(children[2], never_true)):
        return []
    if kind == "and_expression":
        return _both(*(_alternatives(child, never_true) for child in children))
    if kind == "or_expression":
        return [each for child in children for each in _alternatives(child, never_true)]
    if kind == "literal":
        return [] if node["value"] is False or node["value"] in (None, "", [], {}) else [frozenset()]
    return [frozenset([each]) for each in _facts(node) if each.path] or [frozenset()]


def _facts(node: Node) -> Iterator[_Fact]:
    for path, value in _comparisons(node):
        key = str(value) if path == "kind" else value if _is_number(value) else repr(value)
        yield _Fact(path, "ne" if node["value"] == "ne" else "eq", key)
    if node["type"] == "comparator" and node["value"] in _MIRRORED:
        left, right = node["children"]
        for operand, comparator, bound in ((left, node["value"], right), (right, _MIRRORED[node["value"]], left)):
            if bound["type"] == "literal" and _is_number(bound["value"]):
                yield _Fact(field_path(operand), comparator, bound["value"])


def _is_number(value: object) -> bool:
    return type(value) in (int, float)


def _last_step(node: Node) -> Node:
    return _last_step(node["children"][-1]) if node["type"] in ("subexpression", "pipe") else node


def _comparisons(node: Node) -> Iterator[tuple[str, Any]]:
    """Yield the path and each literal of `path == literal`, `path != literal` and `contains(list, path)`."""
    children = node["children"]
    if node["type"] == "comparator" and node["value"] in ("eq", "ne"):
        yield from ((field_path(a), b["value"]) for a, b in (children, children[::-1]) if b["type"] == "literal")
    elif node["type"] == "function_expression" and node["value"] == "contains" and len(children) == 2:
        values, path = children[0], field_path(children[1])
        if values["type"] == "multi_select_list" and all(each["type"] == "literal" for each in values["children"]):
            yield from ((path, each["value"]) for each in values["children"])
        elif values["type"] == "literal" and isinstance(values["value"], list):
            yield from ((path, each) for each in values["value"])


def _both(left: list[frozenset[_Fact]], right: list[frozenset[_Fact]]) -> list[frozenset[_Fact]]:
    if len(left) * len(right) > MAX_ALTERNATIVES:
        return [frozenset()]
    return [a | b for a, b in product(left, right) if not any(_contradict(*pair) for pair in product(a, b))]


def _contradict(a: _Fact, b: _Fact) -> bool:
    if a.path != b.path:
        return False
    if {a.comparator, b.comparator} & _MIRRORED.keys() and not (_is_number(a.value) and _is_number(b.value)):
        return False
    a_allows_b, b_allows_a = _COMPARE[a.comparator](b.value, a.value), _COMPARE[b.comparator](a.value, b.value)
    if "eq" in (a.comparator, b.comparator):
        return not (b_allows_a if a.comparator == "eq" else a_allows_b)
    return {a.comparator[:2], b.comparator[:2]} == {"gt", "lt"} and not (a_allows_b and b_allows_a)


class _TypeCheck(NamedTuple):
    """Follows an expression through the schemas of the API, and reports fields and values that no object has."""

    field: Field
    is_custom: bool
    # Both are by the ID of a node.
    enums: dict[int, Sequence[str]]
    never_true: dict[int, tuple[str, str]]  # what was found, and what is expected

    def of(self, node: Node, types: Types) -> Types:
        kind, children = node["type"], node["children"]
        if kind == "field":
            if len(types) == 1:
                self.enums[id(node)] = ENUMS.get(f"{types[0].lstrip(_ROOT)}.{node['value']}", ())
            return self._field(node["value"], types)
        if kind in ("identity", "current", "slice"):
            return types
        if kind == "index":
            return _items(types)
        if kind in ("subexpression", "index_expression", "pipe"):
            for child in children:
                types = self.of(child, types)
            return types
        if kind in ("projection", "filter_projection"):
            item = _items(self.of(children[0], types))
            results = [self.of(each, item) for each in children[1:]]
            return tuple(f"[{each}" for each in results[0])
        results = [self.of(each, () if kind in ("expref", "value_projection") else types) for each in children]
        if kind == "flatten":
            return tuple(f"[{each.lstrip('[')}" for each in results[0])
        self._check_values(node, types, results)
        if kind == "comparator" and node["value"] != "ne":
            self.never_true.update((id(node), each) for each in self._mismatches(node, types, results))
        return ()

    def _mismatches(self, node: Node, types: Types, results: Sequence[Types]) -> Iterator[tuple[str, str]]:
        """Yield the reasons why a comparison is never true."""
        for operand, other, codes in zip(node["children"], reversed(node["children"]), results, strict=True):
            value, last, starts = other.get("value"), _last_step(operand), {each[0] for each in codes}
            # Other fields may be missing, and then equal a field that does not exist.
            is_always_set = types == (_ROOT,) and field_path(operand) in ("apiVersion", "kind")
            if is_always_set and other["type"] == "field" and re.match(r"[A-Z]|v\d", value):
                yield f"{value} without quotes is the name of a field", f"'{value}' in single quotes"
            if other["type"] != "literal" or not isinstance(value, (str, int, float)):
                continue
            allowed = self.enums.get(id(last)) if node["value"] == "eq" and isinstance(value, str) else None
            if starts == {"["} or last["type"].endswith("projection"):
                yield f"a list is compared with {value!r}", "contains(), or a filter such as [?name == 'x']"
            elif starts and all(each == "{" or each.isupper() for each in starts):
                yield f"a mapping is compared with {value!r}", "a comparison of one of its fields"
            elif allowed and str(value).isalnum() and value not in allowed:  # It may be empty, or a ${VARIABLE}.
                yield f"{value} is no valid value of {last['value']}", suggest(str(value), allowed)

    def _field(self, name: str, types: Types) -> Types:
        """Return the types that a field of a value with `types` can have. Report a field that cannot exist."""
        types_in_maps = [code.removeprefix("{") for code in types if code.startswith("{")]  # A map can have any key.
        if name in ("true", "false", "null") and not types_in_maps:
            self.field.report(f"{name} without backticks is the name of a field", f"`{name}`")
            return ()
        if not types or _ANYTHING in types:
            return ()
        types_in_structs = [fields[name] for fields in map(_fields, types) if name in fields]
        if not types_in_structs and not types_in_maps:
            self._report_missing_field(name, types)
        return tuple(dict.fromkeys([*types_in_structs, *types_in_maps]))

    def _report_missing_field(self, name: str, types: Types) -> None:
        known = sorted({field for code in types for field in _fields(code)})
        if types == (_ROOT,):  # The kind is unknown and can have any field, so only a likely mistake counts.
            similar = f"metadata.{name}" if name in fields_of("ObjectMeta") else closest(name, [*known, "spec"], 0.8)
            if similar not in ("", name):
                self.field.report(f"objects have no field {name}", similar)
        elif types[0].startswith("["):
            self.field.report(f"a list has no field {name}", f"[].{name} or a filter such as [?{name} == 'x']")
        else:
            owner = " or ".join(map(_type_name, types))
            self.field.report(f"{owner} has no field {name}", closest(name, known) or "a field of the Kubernetes API")

    def _check_values(self, node: Node, types: Types, results: Sequence[Types]) -> None:
        if types and types[0][0] == _ROOT:
            for path, value in _comparisons(node):
                if path == "qos" and value is not None and value not in _CLASSES:
                    self.field.report(
                        f"no QoS class is named {value}", closest(str(value), _CLASSES) or ", ".join(_CLASSES)
                    )
                elif path == "kind" and not self.is_custom and (similar := _misspelled_kind(str(value))):
                    self.field.report(
                        f"no built-in kind is named {value}", f"{similar}, or also a condition on apiVersion"
                    )
        if node["type"] == "comparator":
            for other, codes in zip(reversed(node["children"]), results, strict=True):
                expected = _LITERALS.get(codes[0]) if len(codes) == 1 and other["type"] == "literal" else None
                if expected and other["value"] is not None and type(other["value"]) not in (expected[0], float):
                    self.field.report(f"the field never has the type of {other['value']!r}", expected[1])


def _fields(type_code: str) -> Mapping[str, str]:
    if type_code[0] != _ROOT:
        return fields_of(type_code) if has_schema(type_code) else {}
    kind = type_code[1:]
    own = fields_of(kind) if kind else _COMMON_FIELDS
    return {**own, **_WORKLOAD_FIELDS} if not kind or kind in WORKLOADS else own


def _type_name(type_code: str) -> str:
    """Return a type for a message. The code of a scalar is one letter, which would mean nothing to the reader."""
    if len(type_code) > 1 and type_code[-1].isalpha():
        return type_code.lstrip(_ROOT)
    return "this value"


def _items(types: Types) -> Types:
    return tuple(each[1:] for each in types) if all(each[0] == "[" for each in types) else ()


def _misspelled_kind(name: str) -> str:
    by_lowercase = {each.lower(): each for each in sorted(BUILT_IN_KINDS) if abs(len(each) - len(name)) <= 1}
    similar = [] if name in BUILT_IN_KINDS else get_close_matches(name.lower(), by_lowercase, 1, 0.85)
    return by_lowercase[similar[0]] if similar else ""
