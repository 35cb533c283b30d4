# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The expressions of an admission policy with the real runtime: what docs/gate_coverage.md promises."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.admission.matching import (
    Request,
    match_doubts,
)
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.admission.policies import Expressions
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.cel.runtime import evaluate

WEB = {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"}, "spec": {"replicas": 1}}
FAILING = "object.spec.missing == 1"


def outcome(validation, conditions=(), **settings):
    """Return the denials of an update, and the reasons for which validations are not evaluated."""
    policy = {
        "matchConditions": [{"name": "a", "expression": condition} for condition in conditions],
        "validations": [{"expression": validation, "message": "violated"}],
        **settings,
    }
    skipped = []
    request = Request(WEB, "deployments", "shop", stored=WEB, namespace_object={"metadata": {"name": "shop"}})
    return [denial.message for denial in Expressions(evaluate, policy, request).denials(skipped)], skipped


def test_a_match_condition_that_fails_denies_the_request():
    (message,), skipped = outcome("true", [FAILING])

    assert (True, []) == (message.startswith(f"expression '{FAILING}' resulted in error"), skipped)


@pytest.mark.parametrize(
    ("conditions", "settings"),
    [([FAILING], {"failurePolicy": "Ignore"}), ([FAILING, "false"], {})],
    ids=["failures are ignored", "another condition is false"],
)
def test_a_policy_is_skipped_despite_a_match_condition_that_fails(conditions, settings):
    assert ([], []) == outcome("false", conditions, **settings)


@pytest.mark.parametrize(
    "path",
    ["oldObject.spec.paused", "oldObject.metadata.finalizers", "namespaceObject.metadata.finalizers"],
)
def test_a_field_that_a_snapshot_omits_decides_nothing(path):
    assert ([], [f"it reads {path}"]) == outcome(f"has({path})")


def test_a_field_that_a_snapshot_keeps_decides():
    assert (["violated"], []) == outcome("oldObject.spec.replicas > 1")


def verdict(expression, request=(), **policy):
    """Return `holds`, the denial with its doubts, or why the validation is not evaluated, for a new object."""
    validation = expression if isinstance(expression, dict) else {"expression": expression, "message": "violated"}
    given, skipped = Request(WEB, "deployments", "shop")._replace(**dict(request)), []
    denials = list(Expressions(evaluate, {"validations": [validation], **policy}, given).denials(skipped))
    return "; ".join([*(text for denial in denials for text in (denial.message, *denial.doubts)), *skipped]) or "holds"


UPDATE, SECRET = {"stored": WEB}, {"resource": "secrets"}
NAMESPACE = {"resource": "namespaces", "namespace": ""}
KEPT = "'kubernetes.io/ingress.class'"
ANNOTATED = {"stored": {**WEB, "metadata": {"annotations": {"kubernetes.io/ingress.class": "a"}}}}
BY_USER = {"name": "a", "expression": "request.userInfo.username == 'a'"}
QUOTING = {"expression": "false", "message": "violated", "messageExpression": "object.metadata.name"}


@pytest.mark.parametrize(
    ("expression", "given", "expected"),
    [
        ("request.userInfo.username == 'a'", {}, "it reads request.userInfo.username"),
        ("request.options.fieldManager == 'a'", {}, "it reads request.options.fieldManager"),
        ("true || request.userInfo.username == 'a'", {}, "holds"),
        ("false && request.userInfo.username == 'a'", {}, "violated"),
        ("request.name == 'a'", {"unknown": frozenset({"request.name"})}, "it reads request.name"),
        ("has(object.metadata.uid)", {"unknown": frozenset({"uid"})}, "it reads object.metadata.uid"),
        ("[object][0].uid == 'a'", {"unknown": frozenset({"uid"})}, "it reads uid"),
        ("request.name == 'web'", {"unknown": frozenset({"name"})}, "holds"),
        ("request.operation == 'CREATE' && oldObject == null", {}, "holds"),
        ("oldObject == null || oldObject.spec.paused", {}, "holds"),
        ("request.operation == 'UPDATE' && oldObject != null", UPDATE, "holds"),
        ("request.operation == 'CREATE'", {"may_update": True}, "it reads request.operation"),
        ("oldObject == null", {"may_update": True}, "it reads oldObject"),
        ("oldObject != null && oldObject == object", UPDATE, "it reads oldObject"),
        ("has(oldObject.metadata.annotations)", UPDATE, "it reads oldObject.metadata.annotations"),
        ("'a.test/b' in oldObject.metadata.annotations", UPDATE, "it reads oldObject.metadata.annotations"),
        (f"{KEPT} in oldObject.metadata.annotations", ANNOTATED, "holds"),
        (
            f"[{KEPT}, 'a.test/b'].all(a, a in oldObject.metadata.annotations)",
            ANNOTATED,
            "it reads oldObject.metadata.annotations",
        ),
        (f"oldObject.metadata.annotations.a == {KEPT}", ANNOTATED, "it reads oldObject.metadata.annotations.a"),
        ("has(oldObject.spec.paused)", {"stored": {**WEB, "kind": "Pool"}}, "violated"),
        ("namespaceObject.metadata.name == 'shop'", {}, "it reads namespaceObject.metadata.name"),
        ("namespaceObject == null && request.namespace == 'web'", NAMESPACE, "holds"),
        ("has(request.namespace)", {"namespace": ""}, "violated"),
        (FAILING, SECRET, f"expression '{FAILING}' resulted in an error"),
        (QUOTING, SECRET, "violated"),
        (QUOTING, {}, "web"),
        ({**QUOTING, "messageExpression": "'two\\nlines'"}, {}, "violated"),
        ({**QUOTING, "messageExpression": "true"}, {}, "violated"),
        ({**QUOTING, "messageExpression": f"'{'a' * 5121}'"}, {}, "violated"),
        ({"expression": "false"}, {}, "failed expression: false"),
    ],
)
def test_only_what_the_gate_knows_decides_and_no_message_quotes_a_secret(expression, given, expected):
    assert expected == verdict(expression, given)


@pytest.mark.parametrize(
    ("expression", "policy", "expected"),
    [
        (FAILING, {}, f"expression '{FAILING}' resulted in error: no such key: missing"),
        (FAILING, {"failurePolicy": "Ignore"}, "holds"),
        ("[1]", {}, "its result is neither a boolean nor a string"),
        ("false", {"matchConditions": [BY_USER]}, "violated; its match condition a holds"),
        ("true", {"matchConditions": [{"expression": FAILING}, BY_USER]}, "holds"),
        (
            "variables.b",
            {"variables": [BY_USER, {"name": "b", "expression": "variables.a"}]},
            "it reads request.userInfo.username",
        ),
        ("[1]", {"variables": [BY_USER]}, "its result is neither a boolean nor a string"),
    ],
)
def test_the_failure_policy_the_conditions_and_the_variables_of_a_policy(expression, policy, expected):
    assert expected == verdict(expression, **policy)


RULE = {"operations": ["CREATE", "UPDATE"], "apiGroups": ["apps"], "apiVersions": ["v1"], "resources": ["deployments"]}
TEAM = {"matchLabels": {"team": "a"}}
LABELED = {**WEB, "metadata": {"name": "web", "labels": {"team": "a"}}}
MATCHES = {
    "everything fits": ({}, {}, {}, []),
    "wildcards": ({name: ["*"] for name in RULE}, {}, {}, []),
    "all subresources": ({"resources": ["pods", "deployments/*"]}, {}, {}, []),
    "another operation": ({"operations": ["CREATE"]}, {}, UPDATE, None),
    "another group": ({"apiGroups": [""]}, {}, {}, None),
    "another resource": ({"resources": ["deployments/scale"]}, {}, {}, None),
    "another scope": ({"scope": "Cluster"}, {}, {}, None),
    "another name": ({"resourceNames": ["db"]}, {}, {}, None),
    "its name": ({"resourceNames": ["web"]}, {}, {}, []),
    "exactly another version": ({"apiVersions": ["v2"]}, {"matchPolicy": "Exact"}, {}, None),
    "an equivalent version": (
        {"apiVersions": ["v2"]},
        {},
        {},
        ["the object is the same in the API version that it names"],
    ),
    "an excluded resource": ({}, {"excludeResourceRules": [{**RULE, "apiGroups": [""]}, RULE]}, {}, None),
    "the object may exist": ({"operations": ["CREATE"]}, {}, {"may_update": True}, ["the object is new"]),
    "that does not matter": ({}, {}, {"may_update": True}, []),
    "other labels": ({}, {"objectSelector": TEAM}, {}, None),
    "the labels of the stored object": ({}, {"objectSelector": TEAM}, {"stored": LABELED}, []),
    "an unknown namespace": ({}, {"namespaceSelector": TEAM}, {}, ["its namespaceSelector matches the namespace shop"]),
    "its name is known": ({}, {"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "a"}}}, {}, None),
    "a namespace with other labels": ({}, {"namespaceSelector": TEAM}, {"namespace_object": WEB}, None),
    "a namespace with the labels": ({}, {"namespaceSelector": TEAM}, {"namespace_object": LABELED}, []),
    "no namespace": ({}, {"namespaceSelector": TEAM}, {"namespace": ""}, []),
    "a Namespace with other labels": ({"resources": ["*"]}, {"namespaceSelector": TEAM}, NAMESPACE, None),
    "a Namespace with the labels": (
        {"resources": ["*"]},
        {"namespaceSelector": TEAM},
        {**NAMESPACE, "value": LABELED},
        [],
    ),
}


@pytest.mark.parametrize(("rule", "criteria", "given", "expected"), MATCHES.values(), ids=MATCHES)
def test_a_policy_matches_a_request_or_not_or_under_conditions(rule, criteria, given, expected):
    request = Request(WEB, "deployments", "shop")._replace(**given)

    assert expected == match_doubts(criteria, [{**RULE, **rule}], request)
