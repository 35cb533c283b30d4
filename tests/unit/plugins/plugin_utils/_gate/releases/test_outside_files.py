# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""No report depends on a file outside the given directories."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
from ansible_collections.quorum.kube.plugins.plugin_utils._gate import run
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.releases.test_as_deployed import (
    CHART,
    GOOD,
)

WRONG = GOOD + "token: 1\n"
PATCHED = "patches: [{path: ../../outside/a.yaml, target: {kind: Pod}}]\npatches: []\nresources: [web.yaml]"
# The files of a repository, its links, and a content of the outside file that would change the report.
REPOSITORIES = {
    "a patch that kustomize ignores": ({"app/kustomization.yaml": PATCHED, "app/web.yaml": WRONG}, {}, "token: a"),
    "the type of a chart": ({**CHART, "b/values.yaml": ""}, {"b/Chart.yaml": "../../outside/a.yaml"}, "type: library"),
    "a template": (CHART, {"a.yaml": "../outside/a.yaml"}, "{{ a }}"),
}


@pytest.mark.parametrize(("files", "links", "content"), REPOSITORIES.values(), ids=REPOSITORIES)
def test_the_content_of_an_outside_file_changes_nothing(kubectl_gate, files, links, content):
    kubectl_gate("-R -f repo", {f"repo/{name}": text for name, text in files.items()})
    for name, target in links.items():
        Path("repo", name).symlink_to(target)

    first = kubectl_gate("-R -f repo -o json", {"outside/a.yaml": "a: b"})

    assert first == kubectl_gate("-R -f repo -o json", {"outside/a.yaml": content})


def test_a_link_does_not_list_the_names_in_an_outside_directory(kubectl_gate):
    kubectl_gate("-R -f repo", {"outside/hunter2.yaml": "", **{f"repo/{name}": text for name, text in CHART.items()}})
    Path("repo/chart/values").symlink_to("../../outside")

    assert "hunter2" not in kubectl_gate("-R -f repo -v")[1]


def test_only_known_places_open_a_file_without_the_repository():
    """Each of them checks the path itself. New code uses `Repository.read`."""
    gate = Path(run.__file__).parent
    opens = re.compile(r"\bopen\(|\.read_bytes\(|\.read_text\(encoding")
    files = [file for package in ("checks", "releases") for file in (gate / package).rglob("*.py")]

    assert {"budget", "chart_files", "downloads", "files", "helm", "repository", "workspace"} == {
        file.stem for file in files if opens.search(file.read_text(encoding="utf-8"))
    }
