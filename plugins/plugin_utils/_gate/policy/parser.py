# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parse a policy file into a `Policy`."""

from __future__ import annotations

import fnmatch
import re
from collections import Counter
from collections.abc import Collection, Iterator, Mapping
from pathlib import Path
from typing import Any

from ....module_utils._base.errors import InputError, Problem
from ....module_utils._input.text import parse_settings
from ....module_utils._input.yaml_text import parse_yaml
from ....module_utils._kube.api.findings import ERROR, SEVERITIES
from .expressions import check_expressions, descendants, field_path
from .field import Field, closest, suggest
from .model import ALWAYS_ERRORS, CONFIGURABLE_RULES, POLICY_PREFIX, Policy, PolicyTest, Rule
from .requirements import REQUIREMENTS

try:
    import jmespath
except ImportError:
    jmespath = None

VERSION = 1
PRESETS_FILE = Path(__file__).with_name("presets.yml")
_KEYS = (
    "extends",
    "findings",
    "longest_waiver_days",
    "policy_test",
    "rules",
    "unchecked_kinds",
    "unwaivable",
    "version",
)
_RULE_NAME = re.compile(r"[a-z0-9]+(-[a-z0-9]+)*")
_DOUBLE_QUOTED_OPERAND = re.compile(r'[=!]=\s*"([^"]*)"')


def read_policy(source: Any) -> Policy:
    """Return the policy for a path, a mapping, a list of rules, or None. Raise one `InputError` with all problems."""
    if source is None:
        return Policy()
    name, separator, value = (source, ": ", _load(source)) if isinstance(source, str) else ("policy", ".", source)
    problems: list[Problem] = []
    policy = _parse_policy(Field({"rules": value} if isinstance(value, list) else value, "", problems))
    if problems:
        raise InputError([each._replace(place=separator.join(filter(None, (name, each.place)))) for each in problems])
    return policy


def _load(path: str) -> Any:
    try:
        documents = parse_settings(Path(path).read_bytes())
    except OSError as error:
        raise InputError([Problem("policy", f"{path}: {error.strerror or error}", "a policy file")]) from None
    problems = [Problem(f"{path}:{each.line}", each.message, "valid YAML") for each in documents if each.message]
    if problems or len(documents) != 1:
        raise InputError(problems or [Problem(path, f"{len(documents)} documents", "one document with a policy")])
    return documents[0].value


def _parse_policy(field: Field) -> Policy:
    field.mapping(_KEYS)
    version, days = field.get("version", VERSION), field.get("longest_waiver_days")
    version.require(version.value == VERSION, str(VERSION))
    inherited, declared = list(_preset_rules(field.get("extends"))), list(_parse_rules(field.get("rules")))
    for name, count in sorted(Counter(rule.name for rule in declared).items()):
        if count > 1:
            field.get("rules").report(f'two rules are named "{name}"', "unique names")
    rules = {rule.name: rule for rule in inherited + declared}  # A later rule replaces an earlier one.
    rule_ids = CONFIGURABLE_RULES | {rule.id for rule in rules.values()}
    return Policy(
        rules=tuple(rules.values()),
        severities=dict(_parse_severities(field.get("findings"), rule_ids)),
        longest_waiver_days=None if days.value is None else days.positive_int(),
        test_cases=tuple(_parse_tests(field.get("policy_test"), rules)),
        unwaivable=_parse_unwaivable(field.get("unwaivable"), rule_ids),
        unchecked_kinds=field.get("unchecked_kinds").kinds(),
    )


def _parse_unwaivable(field: Field, rule_ids: Collection[str]) -> tuple[str, ...]:
    patterns = () if field.value is None else field.strings()
    for pattern in patterns:
        if not fnmatch.filter([*rule_ids, *ALWAYS_ERRORS], pattern):  # After a typo, the rule could still be waived.
            field.report(f'no rule matches "{pattern}"', closest(pattern, rule_ids) or "a rule such as policy/NAME")
    return patterns


def _preset_rules(field: Field) -> Iterator[Rule]:
    if field.value is not None:
        presets = _load(str(PRESETS_FILE))
        for name in field.choices(presets):
            yield from _parse_rules(Field(presets[name], name, []))


def _parse_rules(field: Field) -> Iterator[Rule]:
    for rule in field.elements():
        if not rule.mapping(("deny", "match", "name", "reason", "require", "severity")):
            continue
        name, require = rule.get("name"), rule.get("require")
        valid_name = isinstance(name.value, str) and _RULE_NAME.fullmatch(name.value)
        name.require(valid_name, "lowercase words with hyphens, such as not-best-effort")
        severity = rule.get("severity", ERROR).choice(SEVERITIES)
        reason = rule.get("reason").string() if "reason" in rule.value else ""
        compiled = {key: _parse_expression(rule.get(key)) for key in ("match", "deny") if key in rule.value}
        match, deny = compiled.get("match"), compiled.get("deny")
        kinds = check_expressions(
            [(rule.get(key), each.parsed) for key, each in compiled.items() if each], needs_pods="deny" not in compiled
        )
        has_requirements = "require" in rule.value or "deny" not in compiled
        if "deny" in compiled and has_requirements:
            require.report("set together with deny", "one of them; write two rules")
        keys = require.value if has_requirements and require.mapping(REQUIREMENTS, allow_empty=False) else ()
        requirements = tuple(REQUIREMENTS[key](require.get(key)) for key in keys if key in REQUIREMENTS)
        if valid_name:
            yield Rule(name.value, severity, reason, match, requirements, deny, _first_field(deny), kinds)


def _first_field(expression: Any) -> str:
    """Return the first path below `spec` that an expression reads."""
    paths = (field_path(each) for each in descendants(expression and expression.parsed))
    return next((each for each in paths if each.startswith("spec.")), "")


def _parse_expression(field: Field) -> Any:
    text = "`true`" if field.value is True and field.path.endswith(".deny") else field.string()
    if jmespath is None:
        field.report("jmespath is not installed", "the Python package jmespath on the controller")
    if jmespath is None or not text:
        return None
    try:
        expression = jmespath.compile(text)
    except jmespath.exceptions.JMESPathError as error:
        reason = " ".join(str(error).partition("\n")[0].split())
        field.report(f'"{text}": {reason}', "a JMESPath expression such as kind == 'Deployment'")
        return None
    # Both of these compile, but fail or never match when they are evaluated.
    functions = jmespath.functions.Functions.FUNCTION_TABLE
    called = {each["value"] for each in descendants(expression.parsed) if each["type"] == "function_expression"}
    for function in sorted(called - set(functions)):
        field.report(f"JMESPath has no function {function}()", suggest(function, functions))
    if quoted := _DOUBLE_QUOTED_OPERAND.search(text):
        field.report(f'"{quoted[1]}" in double quotes is the name of a field', f"'{quoted[1]}' in single quotes")
        return None
    return expression


def _parse_severities(field: Field, rule_ids: Collection[str]) -> Iterator[tuple[str, str]]:
    if field.value is None or not field.require(isinstance(field.value, Mapping), "a mapping such as {trap: error}"):
        return
    for pattern in map(str, field.value):
        severity = field.get(pattern)
        if pattern in ALWAYS_ERRORS:
            severity.report("this rule is always an error", f"a rule other than {', '.join(sorted(ALWAYS_ERRORS))}")
        elif not fnmatch.filter(rule_ids, pattern):
            severity.report("no such rule", closest(pattern, rule_ids) or "a rule from docs/lint_rules.md")
        else:
            yield pattern, severity.choice(SEVERITIES)


def _parse_tests(field: Field, rule_names: Collection[str]) -> Iterator[PolicyTest]:
    for case in field.elements():
        if not case.mapping(("cluster", "expect", "name", "objects")):
            continue
        name = case.get("name").string()
        objects, cluster = _parse_objects(case.get("objects")), _parse_objects(case.get("cluster"))
        if not objects:
            case.get("objects").report("no object", "manifests as a list or as text")
        case.get("expect").require("expect" in case.value, "the rules that report a finding, or []")
        expect = frozenset(_parse_rule_id(each, rule_names) for each in case.get("expect").elements())
        yield PolicyTest(name, objects, cluster, expect)


def _parse_objects(field: Field) -> list[Mapping[str, Any]]:
    if isinstance(field.value, str):
        documents = list(parse_yaml(field.value.encode()))
        for document in documents:
            if document.message:
                field.report(f"line {document.line}: {document.message}", "valid YAML")
        field = field._replace(value=[each.value for each in documents if not each.message and each.value is not None])
    return [each.value for each in field.elements() if each.require(isinstance(each.value, Mapping), "a manifest")]


def _parse_rule_id(field: Field, rule_names: Collection[str]) -> str:
    """Return a full rule ID. The prefix of policy rules is optional in the input."""
    name = field.string()
    if name.startswith(POLICY_PREFIX) or name in rule_names:
        return POLICY_PREFIX + field._replace(value=name.removeprefix(POLICY_PREFIX)).choice(rule_names)
    return name
