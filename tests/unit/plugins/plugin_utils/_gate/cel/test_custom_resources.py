# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rules of a CRD with the real runtime (docs/gate_coverage.md). tests/kubernetes compares the messages."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.versions import parse_feature_gates
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.custom.rules import (
    UNKNOWN,
    RuleValidator,
    blocks_rules,
)
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.field import ErrorList
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.cel.runtime import evaluate

NUMBER = {"type": "integer"}
STRINGS = {"type": "array", "items": {"type": "string"}, "x-kubernetes-list-type": "set"}


def ruled(schema, rule, **settings):
    return {**schema, "x-kubernetes-validations": [{"rule": rule, **settings}]}


def properties(**fields):
    return {"type": "object", "properties": fields}


def outcome(schema, value, old=None, version=None):
    """Return the errors, then the reasons for which rules are not evaluated."""
    errors = ErrorList()
    validator = RuleValidator(errors, evaluate, parse_feature_gates(version, None))
    validator.validate(value, old, schema, "spec")
    return [*(error.text for error in errors), *(rule.reason for rule in validator.skipped)]


@pytest.mark.parametrize(
    ("expected", "settings"),
    [
        ("spec: Invalid value: failed rule: self.a > 1", {}),
        ("spec: Invalid value: too few", {"message": "too few"}),
        ("spec: Invalid value: only 1", {"message": "too few", "messageExpression": "'only ' + string(self.a)"}),
        ("spec.a: Forbidden: no", {"message": "no", "reason": "FieldValueForbidden", "fieldPath": ".a"}),
        ("spec: Required value: no", {"message": "no", "reason": "FieldValueRequired"}),
        ("spec: Duplicate value", {"reason": "FieldValueDuplicate"}),
    ],
)
def test_a_violated_rule_has_the_message_of_the_api_server(expected, settings):
    schema = ruled(properties(a=NUMBER), "self.a > 1", **settings)

    assert [expected] == outcome(schema, {"a": 1})
    assert [] == outcome(schema, {"a": 2})


@pytest.mark.parametrize(
    ("count", "old", "version"),
    [(0, {"a": 1, "b": 5}, None), (1, {"a": 0}, None), (1, None, None), (1, UNKNOWN, None), (1, {"a": 1}, "1.29")],
    ids=["unchanged", "changed", "new", "unknown", "before ratcheting"],
)
def test_an_unchanged_field_may_keep_violating_a_rule(count, old, version):
    assert count == len(outcome(properties(a=ruled(NUMBER, "self > 1"), b=NUMBER), {"a": 1, "b": 2}, old, version))


@pytest.mark.parametrize(("count", "old"), [(0, [1]), (1, [1, 2])])
def test_the_items_of_a_list_are_unchanged_only_with_the_whole_list(count, old):
    assert count == len(outcome({"type": "array", "items": ruled(NUMBER, "self > 1")}, [1], old))


@pytest.mark.parametrize(
    ("expected", "old"),
    [
        ([], None),
        ([], 0),
        (["spec: Invalid value: 1: failed rule: self > oldSelf"], 1),
        (["it needs the stored object, which the snapshot lacks"], UNKNOWN),
    ],
)
def test_a_transition_rule_needs_the_stored_value(expected, old):
    assert expected == outcome(ruled(NUMBER, "self > oldSelf"), 1, old)


@pytest.mark.parametrize(("count", "old"), [(1, None), (0, 5)])
def test_an_optional_old_value_lets_a_transition_rule_see_a_new_object(count, old):
    assert count == len(outcome(ruled(NUMBER, "oldSelf.hasValue()", optionalOldSelf=True), 1, old))


@pytest.mark.parametrize(("count", "list_type", "name"), [(1, "map", "a"), (0, "map", "b"), (0, "atomic", "a")])
def test_only_an_item_of_a_map_has_a_predecessor(count, list_type, name):
    item = properties(name={"type": "string"}, size=ruled(NUMBER, "self == oldSelf"))
    schema = {
        "type": "array",
        "items": item,
        "x-kubernetes-list-type": list_type,
        "x-kubernetes-list-map-keys": ["name"],
    }

    assert count == len(outcome(schema, [{"name": "a", "size": 1}], [{"name": name, "size": 2}]))


def test_a_field_that_a_controller_has_set_is_no_change():
    assert [] == outcome(ruled(properties(a=NUMBER, b=NUMBER), "self == oldSelf"), {"a": 1}, {"a": 1, "b": 2})


@pytest.mark.parametrize(
    ("expected", "rule"),
    [([], "self == oldSelf"), (["it depends on the order of a list of the type set or map"], "self == ['a', 'b']")],
)
def test_the_order_of_a_set_is_never_the_reason_for_an_error(expected, rule):
    assert expected == outcome(ruled(STRINGS, rule), ["b", "a"], ["a", "b"])


@pytest.mark.parametrize(
    ("rule", "name", "schema", "value"),
    [
        ("self.a__dash__b__dot__c == 1", "a-b.c", NUMBER, 1),
        ("self.__namespace__ == 1", "namespace", NUMBER, 1),
        ("self.a / 2.0 == 0.5", "a", {"type": "number"}, 1),
        ("self.a == b'hi'", "a", {"type": "string", "format": "byte"}, "aGk="),
        ("self.a > duration('1m')", "a", {"type": "string", "format": "duration"}, "90s"),
        ("self.a == 'b'", "a", {"type": "string", "format": "hostname"}, "b"),
        ("self.a == 1", "a", {"type": "integer", "format": "duration"}, 1),
        ("self.a.getFullYear() == 2026", "a", {"type": "string", "format": "date"}, "2026-01-02"),
        ("!has(self.a)", "a", ruled(NUMBER, "false"), None),
    ],
)
def test_a_rule_sees_the_names_and_types_of_kubernetes(rule, name, schema, value):
    assert [] == outcome(ruled(properties(**{name: schema}), rule), {name: value})


def test_an_unknown_object_has_unknown_fields_and_items():
    item = properties(size=ruled(NUMBER, "self == oldSelf"), count=ruled(NUMBER, "self > 0", optionalOldSelf=True))
    schema = properties(a={"type": "array", "items": item, "x-kubernetes-list-type": "map"})

    assert ["it needs the stored object, which the snapshot lacks"] == outcome(
        schema, {"a": [{"size": 1, "count": 1}]}, UNKNOWN
    )


def test_the_word_old_self_in_a_string_makes_no_transition_rule():
    assert 1 == len(outcome(ruled({"type": "string"}, "self == 'oldSelf'"), "a"))


def test_an_ordinary_list_keeps_its_order():
    assert [] == outcome(ruled({**STRINGS, "x-kubernetes-list-type": "atomic"}, "self == ['b', 'a']"), ["b", "a"])


def test_a_null_is_not_validated():
    assert [] == outcome(ruled(NUMBER, "false"), None, 1)


def test_the_keys_of_a_map_are_not_escaped():
    assert [] == outcome(ruled({"type": "object", "additionalProperties": NUMBER}, "self['a-b'] == 1"), {"a-b": 1})


def test_a_violation_names_a_nested_field():
    schema = properties(a=properties(b=ruled(properties(c=properties(d=NUMBER)), "false", fieldPath=".c['d']")))

    assert outcome(schema, {"a": {"b": {}}})[0].startswith("spec.a.b.c.d: ")


def test_a_rule_that_fails_is_an_error():
    (error,) = outcome(ruled(properties(a=NUMBER), "self.a > 1"), {})

    assert error.endswith("no such key: a evaluating rule: self.a > 1")


def test_the_value_of_a_map_is_named_by_its_key():
    schema = {"type": "object", "additionalProperties": ruled(NUMBER, "self > 1")}

    assert ["spec[a]: Invalid value: 1: failed rule: self > 1"] == outcome(schema, {"a": 1})


@pytest.mark.parametrize(
    "rule",
    [
        "format.named('uri').hasValue()",
        "{'a': 1}.transformMap(k, v, v).size() == 1",
        "{'a': 1}.transformMapEntry(k, v, {k: v}).size() == 1",
        "['a'].includes('a')",
        "'a'.findAll('^a').size() == 1",
    ],
)
def test_a_function_that_the_gate_lacks_is_never_guessed(rule):
    validator = RuleValidator(errors := ErrorList(), evaluate, parse_feature_gates(None, None))

    validator.validate(1, None, ruled(NUMBER, rule))

    assert ([], [rule]) == (list(errors), [skipped.text for skipped in validator.skipped])


def test_a_wrong_type_keeps_the_api_server_from_evaluating_rules():
    errors = ErrorList()
    errors.invalid("spec.a", "string", 'spec.a in body must be of type integer: "string"')

    assert blocks_rules(errors)


def test_a_missing_field_keeps_the_api_server_from_evaluating_rules():
    errors = ErrorList()
    errors.invalid("spec.a", 1, "too small")
    assert not blocks_rules(errors)

    errors.required("spec.b", "")
    assert blocks_rules(errors)


def test_the_predecessor_of_an_item_has_all_its_keys():
    item = properties(a=NUMBER, b=NUMBER, size=ruled(NUMBER, "self == oldSelf"))
    schema = {"type": "array", "items": item, "x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": ["a", "b"]}

    assert [] == outcome(schema, [{"a": 1, "b": 1, "size": 1}], [{"a": 1, "b": 2, "size": 2}])


@pytest.mark.parametrize(
    ("expected", "schema", "value", "old"),
    [
        (["a value does not have the type of its schema"], ruled({"type": "number"}, "self > oldSelf"), 1, "a"),
        (["the duration 1d has an unusual form"], ruled({"type": "string", "format": "duration"}, "false"), "1d", None),
        ([], ruled(STRINGS, "self.size() == 2"), ["b", "a"], None),
        ([], ruled(STRINGS, "self[0] > self[1]"), ["b", "a"], None),
        ([], ruled(properties(a=NUMBER), "self != oldSelf"), {"a": 1}, "text"),
    ],
    ids=["an older type", "a duration in days", "the order does not matter", "no comparison", "an older shape"],
)
def test_an_unusual_value_is_never_the_reason_for_an_error(expected, schema, value, old):
    assert expected == outcome(schema, value, old)


def test_an_unchanged_field_is_no_transition_although_its_rule_has_an_optional_old_value():
    assert [] == outcome(ruled(NUMBER, "self > 1", optionalOldSelf=True), 1, 1)


def test_a_field_path_names_the_key_of_a_map_in_brackets():
    schema = ruled(properties(a={"type": "object", "additionalProperties": NUMBER}), "false", fieldPath=".a.b")

    assert outcome(schema, {})[0].startswith("spec.a[b]: ")
