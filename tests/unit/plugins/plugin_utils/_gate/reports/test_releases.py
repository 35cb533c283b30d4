# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the reports say about the releases of a repository."""

from __future__ import annotations

import json
from xml.etree import ElementTree as ET

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.findings import Place
from ansible_collections.quorum.kube.plugins.module_utils._kube.results.gate import NO_MANIFEST, ReleaseResult
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.reports import text
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.reports.page_data import page_data
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.reports.releases import by_source_line, unchecked_groups
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.reports.wording import incompleteness
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.reports.findings import (
    finding,
    render,
    result,
    waived,
)

GOOD = ReleaseResult("good", 2)
DEPLOYED = ReleaseResult("Application shop (apps/shop)", 1, is_deployed=True)
REMOTE = [ReleaseResult(name, 0, f"its source is remote: {name}", "fetch") for name in "abc"]
ENTRY = "entry_points:\n  - {path: %d}"
GUESSED = [ReleaseResult(f"chart-{number}", 0, f"reason {number}", "", ENTRY % number) for number in range(4)]
OPTIONAL = ReleaseResult("optional", 0, "it needs a plugin", "pipe", is_optional=True)


@pytest.mark.parametrize(
    ("expected", "changes"),
    [
        ([["a", "b"]], {"name": "prod-web", "file": "./web.yml"}),
        ([["a"], ["b"]], {"line": 5}),
        ([["a"], ["b"]], {"file": "db.yml"}),
        ([["a"], ["b"]], {"source": Place("patch.yml", 4)}),
        ([["a"], ["b"]], {"field": "spec.paused"}),
        ([["a"], ["b"]], {"rule": "invalid"}),
        ([["a"], ["b"]], {"severity": "error"}),
        ([["a"], ["b"]], {"message": "another"}),
        ([["a"], ["b"]], {"waived": waived()}),
    ],
    ids=str,
)
def test_releases_share_a_finding_only_for_the_same_fault_in_the_same_line(expected, changes):
    assert expected == list(by_source_line([finding(release="a"), finding(release="b", **changes)]).values())


@pytest.mark.parametrize("changes", [{}, {"release": "a", "source": Place("web.yml", None)}])
def test_the_findings_of_two_objects_stay_apart_without_a_release_or_a_line(changes):
    assert 2 == len(by_source_line([finding(**changes), finding(name="db", **changes)]))


@pytest.mark.parametrize(
    ("expected", "releases"),
    [
        ("", []),
        ("3 of 4 releases not checked; fix: fetch", REMOTE),
        ("5 of 6 releases not checked; for 3 of them: fetch", [GUESSED[0]._replace(fix="name"), *REMOTE, OPTIONAL]),
        ("1 of 2 releases not checked", GUESSED[:1]),
        ("1 of 2 releases not checked, as configured", [OPTIONAL]),
    ],
)
def test_the_last_line_counts_the_unchecked_releases(expected, releases):
    assert expected == incompleteness(result(releases=[GOOD, *releases]))


def test_one_screen_has_the_largest_groups_of_unchecked_releases():
    skipped = {"a.yml": NO_MANIFEST, "b.yml": "no release uses it"}
    note = finding("release-not-checked", "note", release="a")
    repository = result(note, releases=[GOOD, *GUESSED, *REMOTE, OPTIONAL], skipped_files=skipped)

    assert [
        "not checked  3 releases: its source is remote; fix: fetch",
        "not checked  chart-0: reason 0",
        "not checked  chart-1: reason 1",
        "not checked  2 more, for other reasons; -v names them",
        "Proposal for .kubectl-gate.yaml:",
        "  entry_points:",
        *(f"    - {{path: {number}}}" for number in range(4)),
        "",
        "9 releases: 1 accepted, 8 not checked",
        "2 files skipped: 1 with manifests that are not checked; -v names them",
    ] == text.render_brief(repository).splitlines()[:-2]


def test_releases_with_the_same_reason_keep_its_details():
    assert ["its source is remote: a"] == [group.reason for group in unchecked_groups([REMOTE[0], REMOTE[0]])]


def test_the_objects_of_a_template_are_told_apart_by_their_number():
    found = [finding(release=name, line=None, document=number) for name, number in (("a", 1), ("b", 1), ("c", 2))]

    assert [["a", "b"], ["c"]] == list(by_source_line(found).values())


def test_different_remote_dependencies_are_one_reason():
    releases = [ReleaseResult(name, 0, f"its dependency {name} is remote: oci://{name}") for name in "ab"]

    assert [("a dependency is remote", "", releases)] == unchecked_groups(releases)


def test_the_whole_report_lists_every_release_and_skipped_file():
    found = [finding(severity="error", release="bad"), finding("release-not-checked", "note", release="chart-0")]
    repository = result(*found, releases=[ReleaseResult("bad", 1), *GUESSED, GOOD], skipped_files={"./a.yml": "why"})

    lines = text.render(repository).splitlines()

    assert ["accepted     good  2 objects", "not checked  chart-0  reason 0"] == lines[:2]
    assert "rejected     bad  1 object, 1 error" == lines[5]
    assert {"skipped: a.yml (why)", "not checked  chart-3", "    - {path: 3}"} <= set(lines)
    assert not any("release-not-checked" in line for line in lines)


def screen(*found, releases=(GOOD, DEPLOYED)):
    return text.render_brief(result(*found, releases=list(releases))).splitlines()


def test_an_error_of_a_repository_is_one_line():
    error = finding("invalid", "error", release=DEPLOYED.name)

    assert screen(error)[0] == (
        "error    web.yml:4  Deployment shop/web: spec.replicas: one is none; fix: set it to 2 "
        "[invalid, in Application shop (apps/shop)]"
    )


def test_the_errors_of_deployed_releases_come_first():
    found = [finding(release=DEPLOYED.name), finding("invalid", "error", file="guess.yml", release=GOOD.name)]
    found.append(finding("invalid", "error", file="real.yml", release=DEPLOYED.name))

    assert ["real.yml:4", "guess.yml:4", "web.yml:4"] == [line.split()[1] for line in screen(*found)[:3]]


def test_an_error_that_repeats_does_not_push_another_off_the_screen():
    found = [finding("invalid", "error", file=f"{number}.yml", release=GOOD.name) for number in range(50)]

    lines = screen(*found, finding("invalid", "error", message="rare", release=GOOD.name))

    assert "rare" in lines[1]
    assert "31 more errors: 31 invalid" in lines


def test_a_line_that_several_releases_share_counts_once():
    found = [finding("invalid", "error", release=release.name) for release in (GOOD, DEPLOYED)]

    assert "gate: rejected (1 error)" == screen(*found)[-1]


def test_a_kustomization_that_fails_in_several_releases_counts_once():
    failure = finding("release-not-built", "error", source=Place("base/kustomization.yaml", None))

    assert "gate: rejected (1 error)" == screen(*(failure._replace(release=name) for name in "ab"))[-1]


def test_the_proposal_waits_until_there_is_no_error():
    lines = screen(finding("invalid", "error", release=GOOD.name), releases=[GOOD, GUESSED[0]])

    assert "Proposal for .kubectl-gate.yaml:" not in lines


def test_a_release_that_a_policy_requires_is_shown_as_an_error():
    repository = result(finding("release-not-checked", "error", release="a"), releases=REMOTE[:1])

    assert "error    release-not-checked" in text.render_brief(repository)
    assert "1 release: 1 rejected" in text.render_brief(repository)


@pytest.mark.parametrize("name", ["codequality", "github", "junit", "sarif"])
def test_a_release_that_may_stay_unchecked_makes_no_report_incomplete(name):
    note = finding("release-not-checked", "note", release=OPTIONAL.name)

    assert "incomplete" not in render(name, result(note, releases=[GOOD, OPTIONAL]))


def test_the_reports_for_ci_say_what_is_not_checked():
    found = [finding("release-not-checked", "note", release="a"), finding(release="a")]
    repository = result(*found, releases=[GOOD, REMOTE[0]])

    junit = ET.fromstring(render("junit", repository)).find("testsuite[@name='incomplete']/testcase[@name='a']/error")
    (notification,) = json.loads(render("sarif", repository))["runs"][0]["invocations"][0]["toolExecutionNotifications"]
    issues = json.loads(render("codequality", repository))

    assert ("its source is remote: a", "fix: fetch") == (junit.get("message"), junit.text)
    assert "incomplete: 1 of 2 releases not checked; fix: fetch" == notification["message"]["text"]
    assert [("major", "incomplete"), ("minor", "Deployment")] == [
        (issue["severity"], issue["description"][:10]) for issue in issues
    ]


@pytest.mark.parametrize("name", ["codequality", "github", "sarif"])
def test_a_review_gets_one_comment_for_a_line_of_several_releases(name):
    report = render(name, result(finding(release="a"), finding(release="b")))

    assert 1 == report.count("one is none")
    assert name == "sarif" or "(in 2 releases: a, b)" in report


def test_the_page_has_the_releases_and_what_was_skipped():
    data = page_data(result(releases=[GUESSED[0], OPTIONAL, REMOTE[0]], skipped_files={"a.yml": "why"}))

    releases = [[*(data["texts"][index] for index in row[:5]), *row[5:]] for row in data["releases"]]

    assert ["optional", "not checked", "", "it needs a plugin", "pipe", 0, 1] == releases[1]
    assert ["entry_points:", "  - {path: 0}"] == data["proposal"]
    assert "3 of 3 releases not checked" == data["unchecked"]
    assert [["a.yml", "why"]] == [[data["texts"][index] for index in row] for row in data["skipped_files"]]
