# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A relative input comes from the first directory with a match, and an output goes beside the playbook."""

from __future__ import annotations

from pathlib import Path

import pytest
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.request.options import GATE_ARGUMENT_SPEC
from ansible_collections.quorum.kube.plugins.plugin_utils._run.task_paths import TaskPaths
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.gated import CHECKOUT

DEFAULTS = {name: spec.get("default") for name, spec in GATE_ARGUMENT_SPEC.items()}


@pytest.fixture
def paths(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    for name in ("role[1]/files/a.yml", "infra/a.yml", "infra/files/b.yml", "infra/b.yml", "infra/c.yml", "d.yml"):
        Path(name).parent.mkdir(parents=True, exist_ok=True)
        Path(name).touch()
    return TaskPaths([str(tmp_path / "role[1]")], str(tmp_path / "infra"))


@pytest.mark.parametrize(
    ("given", "expected"),
    [
        ("a.yml", "role[1]/files/a.yml"),
        ("b.yml", "infra/files/b.yml"),
        ("c.yml", "infra/c.yml"),
        ("d.yml", "infra/d.yml"),
        ("a*.yml", "role[[]1]/files/a*.yml"),
        ("c*.yml", "infra/c*.yml"),
        ("/a.yml", "/a.yml"),
        ("~/a.yml", "~/a.yml"),
    ],
)
def test_an_input(paths, given, expected):
    assert expected == paths.input(given)


def test_each_option_that_names_an_input_finds_the_files_of_the_role(paths):
    names = {name for name, spec in GATE_ARGUMENT_SPEC.items() if "path" in (spec["type"], spec.get("elements"))}
    names = {*names, "policy", "scheduler_config", "values"} - {"chart_cache"}

    resolved = paths.resolve({**DEFAULTS, **dict.fromkeys(names, "a.yml"), "values": ["a.yml"]})

    expected = {**dict.fromkeys(names, "role[1]/files/a.yml"), "values": ["role[1]/files/a.yml"]}
    assert expected == {name: resolved[name] for name in names}


def test_outputs_patterns_and_content_are_not_searched(paths):
    kept = {"policy": [{"name": "a.yml"}], "scheduler_config": {"kind": "a.yml"}, "exclude": ["a.yml"]}
    outputs = {"chart_cache": "a.yml", "report": ["a.yml", {"format": "json", "path": "b.yml"}, "/dev/stdout"]}

    resolved = paths.resolve({**DEFAULTS, **kept, **outputs})

    reports = ["infra/a.yml", {"format": "json", "path": "infra/b.yml"}, "/dev/stdout"]
    assert {**DEFAULTS, **kept, "chart_cache": "infra/a.yml", "report": reports} == resolved


def test_a_hook_in_a_playbook_of_the_collection_has_its_own_files_and_those_of_the_shell(paths, tmp_path):
    hook = TaskPaths([str(tmp_path / "infra")], str(CHECKOUT / "playbooks/plays"))

    assert ["infra/c.yml", "d.yml", "gate.html"] == [hook.input("c.yml"), hook.input("d.yml"), hook.output("gate.html")]
