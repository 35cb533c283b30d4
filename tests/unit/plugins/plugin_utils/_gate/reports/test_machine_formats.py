# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The reports for machines: JSON by its schema, SARIF by its standard, JUnit by what readers of it know."""

from __future__ import annotations

import json
import re
from xml.etree import ElementTree

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.results.apply import ObjectResult
from ansible_collections.quorum.kube.plugins.module_utils._kube.results.gate import GateResult
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.gated import (
    CHECKOUT,
    MANIFESTS,
    gated,
    with_excerpts,
)
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.reports.findings import (
    finding,
    render,
    result,
    waived,
)

jsonschema = pytest.importorskip("jsonschema", reason="the JSON report is compared with its schema by jsonschema")

SCHEMA = json.loads((CHECKOUT / "docs" / "report-1.schema.json").read_text(encoding="utf-8"))


def everything() -> GateResult:
    """A result with something in every part."""
    actual = gated([str(MANIFESTS)], survive=1, rollout=True, mode="sequence")
    odd = [
        finding(waived=waived()),
        finding("x", "error", waived=waived(expired=True)),
        finding("y", "note", line=None),
    ]
    unreadable = [{"file": "a.yml", "document": 2, "line": 3, "message": "a tab"}]
    return with_excerpts(actual.with_findings(odd)._replace(unreadable=unreadable, skipped_kinds={"Service": 1}))


def test_json_fits_its_schema() -> None:
    jsonschema.Draft202012Validator.check_schema(SCHEMA)

    report = json.loads(render("json", everything()))

    jsonschema.Draft202012Validator(SCHEMA).validate(report)
    assert {"name": "quorum.kube", "version": 1} == report["report"]
    assert len(report["findings"]) == len(everything().findings) >= 6
    assert report["eviction"]


@pytest.mark.parametrize("broken", ["summary", "findings", "report"])
def test_the_schema_rejects_what_is_not_a_report(broken: str) -> None:
    report = json.loads(render("json", everything()))
    del report[broken]

    assert not jsonschema.Draft202012Validator(SCHEMA).is_valid(report)


def test_json_names_what_was_applied_without_its_content() -> None:
    secret = {"kind": "Secret", "metadata": {"name": "login", "namespace": "shop"}, "data": {"password": "aHVudGVy"}}
    actual = result(applied=[ObjectResult(finding(kind="Secret", name="login").object, secret, True, "create", secret)])

    report = render("json", actual)

    expected = {"kind": "Secret", "namespace": "shop", "name": "login"}
    assert [{**expected, "method": "create", "error": "", "changed": True}] == json.loads(report)["applied"]
    assert "aHVudGVy" not in report


def test_sarif_has_what_the_standard_demands() -> None:
    log = json.loads(render("sarif", everything()))

    assert "2.1.0" == log["version"]
    (run,) = log["runs"]
    rules = [rule["id"] for rule in run["tool"]["driver"]["rules"]]
    assert sorted(set(rules)) == rules
    for actual in run["results"]:
        assert actual["ruleId"] == rules[actual["ruleIndex"]]
        assert actual["level"] in ("error", "warning", "note")
        assert actual["message"]["text"]
        for location in actual["locations"]:
            physical = location["physicalLocation"]
            assert re.fullmatch(r"(file:///|[^/:?#])[^ \\]*", physical["artifactLocation"]["uri"])
            assert physical["region"]["startLine"] >= 1


@pytest.mark.filterwarnings("error")
def test_sarif_has_a_file_uri_for_an_absolute_path() -> None:
    log = json.loads(render("sarif", result(finding(file="/srv/a b/web.yml"))))

    (location,) = log["runs"][0]["results"][0]["locations"]
    assert "file:///srv/a%20b/web.yml" == location["physicalLocation"]["artifactLocation"]["uri"]


def test_sarif_result() -> None:
    log = json.loads(render("sarif", result(finding(waived=waived(), file="a b/web.yml"))))

    (actual,) = log["runs"][0]["results"]
    fingerprint = actual.pop("partialFingerprints")["finding/v1"]
    logical = {"fullyQualifiedName": "Deployment shop/web spec.replicas", "name": "web", "kind": "resource"}
    physical = {"artifactLocation": {"uri": "a%20b/web.yml"}, "region": {"startLine": 4}}
    assert {
        "ruleId": "trap",
        "ruleIndex": 0,
        "level": "warning",
        "message": {
            "text": "Deployment shop/web: one is none (warning waived until 2027-01-31: until the move) "
            "Fix: set it to 2"
        },
        "locations": [{"logicalLocations": [logical], "physicalLocation": physical}],
        "properties": {"certainty": "fragile", "field": "spec.replicas"},
        "suppressions": [
            {"kind": "inSource", "status": "accepted", "justification": "until the move (until 2027-01-31)"}
        ],
    } == actual
    assert re.fullmatch("[0-9a-f]{32}", fingerprint)


def test_sarif_lowers_a_waived_error_because_github_ignores_suppressions() -> None:
    (run,) = json.loads(render("sarif", result(finding(severity="error", waived=waived()))))["runs"]

    assert "warning" == run["results"][0]["level"]
    assert {"level": "warning"} == run["tool"]["driver"]["rules"][0]["defaultConfiguration"]


@pytest.mark.parametrize(("file", "uri"), [("", "cluster"), ("<stdin>", "%3Cstdin%3E"), ("definition", "definition")])
def test_sarif_has_a_file_for_each_result(file: str, uri: str) -> None:
    (actual,) = json.loads(render("sarif", result(finding(file=file, line=None))))["runs"][0]["results"]

    expected = {"artifactLocation": {"uri": uri}, "region": {"startLine": 1}}
    assert expected == actual["locations"][0]["physicalLocation"]


PAGES = {
    "claim-missing": "lint_rules.md#claim-missing",
    "policy/mine": "policy.md",
    "waiver-expired": "policy.md",
    "trap": "lint_rules.md#trap",
    "unschedulable": "gate_coverage.md#scheduling",
    "rollout-hangs": "gate_in_ansible.md",
}


@pytest.mark.parametrize(("rule", "page"), PAGES.items())
def test_rules_name_the_page_that_explains_them(rule: str, page: str) -> None:
    log = json.loads(render("sarif", result(finding(rule))))

    (actual,) = log["runs"][0]["tool"]["driver"]["rules"]
    name = actual["help"]["text"].rpartition(" docs/")[2]
    assert page == name
    file, _separator, anchor = name.partition("#")
    text = (CHECKOUT / "docs" / file).read_text(encoding="utf-8")
    assert not anchor or f"\n## {anchor}\n" in text.lower()


def test_sarif_fingerprint_stays_when_lines_move() -> None:
    prints = [
        json.loads(render("sarif", result(finding(line=line))))["runs"][0]["results"][0]["partialFingerprints"]
        for line in (4, 40)
    ]

    assert prints[0] == prints[1]


JUNIT = """\
<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="quorum.kube" tests="3" failures="1" errors="0" skipped="1">
  <testsuite name="web.yml" tests="3" failures="1" errors="0" skipped="1">
    <testcase classname="web.yml" name="Deployment shop/web">
      <failure message="one is none" type="invalid">web.yml:4: error: invalid: spec.replicas: one is none
  fix: set it to 2</failure>
    </testcase>
    <testcase classname="web.yml" name="Deployment shop/old">
      <skipped message="waived until 2027-01-31: until the move"/>
      <system-out>web.yml:4: error: x: spec.replicas: one is none
  fix: set it to 2</system-out>
    </testcase>
    <testcase classname="web.yml" name="Deployment shop/small">
      <system-out>web.yml:4: note: trap: spec.replicas: one is none
  fix: set it to 2</system-out>
    </testcase>
  </testsuite>
</testsuites>
"""


def test_junit() -> None:
    actual = result(
        finding("invalid", "error"),
        finding("x", "error", name="old", waived=waived()),
        finding(severity="note", name="small"),
    )

    assert render("junit", actual) == JUNIT


def test_junit_counts_every_object() -> None:
    tree = ElementTree.fromstring(render("junit", gated([str(MANIFESTS)])))

    assert ("6", "2", "0") == tuple(tree.get(name) for name in ("tests", "failures", "skipped"))


def test_junit_is_xml_whatever_the_names() -> None:
    text = "<&>\"'\x00\x1b\ud800\ufffe]]>"
    report = render("junit", result(finding("x", "error", name=text, message=text, file=text)))

    failure = ElementTree.fromstring(report.encode("utf-8", "replace")).find(".//failure")

    assert failure is not None
    assert failure.get("message", "").startswith("<&>\"'\\x00\\x1b\\ud800\\ufffe")
