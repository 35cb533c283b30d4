# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validating the paths of reports, and writing them."""

from __future__ import annotations

import json
import os

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError, Problem, ProblemCollector
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.request.report_files import (
    DIRECTORY,
    UNUSED_FILE,
    WRITABLE_FILE,
    ReportFile,
    create_directories,
    parse_reports,
    write_reports,
)
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.request.request import read_request
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.run import run_gate
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.gated import gated, options

POD = '{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "p"}, "spec": {}}'
NODE = '{"apiVersion": "v1", "kind": "Node", "metadata": {"name": "n"}}'


@pytest.fixture
def directory(tmp_path, monkeypatch):
    """A working directory with a manifest, a cluster and a policy."""
    monkeypatch.chdir(tmp_path)
    for name, text in {"pod.json": POD, "cluster.json": NODE, "policy.json": "{}"}.items():
        (tmp_path / name).write_text(text)
    (tmp_path / "directory.html").mkdir()
    return tmp_path


def prepared(*reports):
    given = {"src": ["pod.json"], "snapshot": ["cluster.json"], "policy": "policy.json", "report": reports}
    create_directories(read_request(options(**given)).reports)


def parse(*entries):
    collector = ProblemCollector()
    return list(parse_reports(entries, (), collector)), collector.problems


def test_the_suffix_of_a_path_chooses_the_format():
    entries = [
        "gate.html",
        "gate.json",
        "gate.SARIF",
        {"path": "gate.xml"},
        "gate.txt",
        {"format": "sarif", "path": "gate.out"},
    ]
    formats = ("html", "json", "sarif", "junit", "text", "sarif")
    paths = ("gate.html", "gate.json", "gate.SARIF", "gate.xml", "gate.txt", "gate.out")
    places = [f"report[{index}]" for index in range(6)]

    assert (list(map(ReportFile, formats, paths, places)), []) == parse(*entries)


def test_every_problem_of_the_option_is_reported_beside_what_is_right():
    suffixes = "a path that ends in .html, .json, .sarif, .txt, .xml"
    formats = f"format: codequality, github, html, json, junit, sarif, text; or {suffixes}"

    assert (
        [ReportFile("html", "gate.html", "report[4]")],
        [
            Problem("report[0]", "unknown format 'gate.pdf'", formats),
            Problem("report[1]", "unknown format 'pdf'", formats),
            Problem("report[2]", "a mapping without a path", "a path, or a mapping with format and path"),
            Problem("report[3]", "a number without a path", "a path, or a mapping with format and path"),
            Problem("report[5].to", "no such option", "format and path"),
            Problem("report[6]", "the format is a list", formats),
            Problem("report[7]", "a mapping without a path", "a path, or a mapping with format and path"),
        ],
    ) == parse(
        "gate.pdf",
        {"format": "pdf", "path": "a"},
        {"format": "html"},
        4,
        "gate.html",
        {"path": "a.xml", "to": "b"},
        {"format": ["html"], "path": "a"},
        {"format": "html", "path": ["a"]},
    )


def test_the_directories_of_reports_are_created(directory):
    prepared("a/b/gate.html", "gate.json")

    assert (directory / "a" / "b").is_dir()


def test_a_report_overwrites_no_input_and_no_other_report(directory):
    with pytest.raises(InputError) as caught:
        prepared("gate.json", "pod.json", "./cluster.json", "policy.json", "./gate.json", "directory.html")

    assert (
        Problem("report[1]", "pod.json is already in use", UNUSED_FILE),
        Problem("report[2]", "./cluster.json is already in use", UNUSED_FILE),
        Problem("report[3]", "policy.json is already in use", UNUSED_FILE),
        Problem("report[4]", "./gate.json is already in use", UNUSED_FILE),
        Problem("report[5]", "directory.html cannot be written", WRITABLE_FILE),
    ) == caught.value.problems


@pytest.mark.parametrize("path", ["pod.json/gate.html", "pod.json/a/gate.html", "a\0.html"])
def test_a_directory_that_cannot_be_created_is_reported(directory, path):
    with pytest.raises(InputError, match=rf"report\[0\].*\(expected {DIRECTORY}\)"):
        prepared(path)


def test_what_keeps_a_report_from_being_written_is_returned(directory):
    path = "x" * 300

    assert [f"cannot write the report {path}: File name too long"] == write_reports(
        [ReportFile("json", path, "report[0]")], gated(definition=POD)
    )


@pytest.mark.parametrize("format_", ["html", "json", "junit", "sarif", "text"])
def test_names_that_are_no_text_can_be_reported(directory, format_):
    file = os.fsdecode(b"\xff.json")
    with open(file, "w", encoding="utf-8") as manifest:
        manifest.write(POD.replace('"p"', json.dumps("a\ud800")))

    run_gate(options(src=[file], report=[{"format": format_, "path": "gate"}]), None, False)

    assert (directory / "gate").read_text(encoding="utf-8")
