# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests the rules for pages, the issue templates and the execution environment."""

from __future__ import annotations

import re
import subprocess

import pytest
from quorum_docs import ROOT
from quorum_docs.blocks import find_blocks
from quorum_docs.commands import skip_reason
from quorum_docs.pages import evaluate, navigation


def test_a_command_that_fails_is_a_problem():
    assert "exits with 2" in evaluate("    kubectl-gate --no-such-option\n").problems[0]


def test_outdated_output_is_replaced():
    assert "```console\n$ jq -n 1+1\n2\n```\n" == evaluate("```console\n$ jq -n 1+1\n3\n```\n").recorded


@pytest.mark.parametrize(
    ("commands", "labels"),
    [
        ("jq -n 1", [("run", "Works without a cluster")]),
        ("cd a\njq -n 1", [("run", "Works without a cluster (command 2)")]),
        ("ansible-playbook site.yml", [("not-run", "Needs hosts")]),
        ("kubectl-gate --live", [("not-run", "Needs a cluster")]),
        (
            "ansible-playbook site.yml\nkubectl get pods",
            [("not-run", "Needs hosts (command 1)"), ("not-run", "Needs a cluster (command 2)")],
        ),
    ],
)
def test_a_label_says_what_the_reader_needs(commands, labels):
    assert labels == re.findall(r'<span class="(.+?)">(.+?)</span>', evaluate(f"```sh\n{commands}\n```\n").labeled)


@pytest.mark.parametrize("line", ["jq -n 1 && false", "tail -n 1 a", "pip install .", "make demo"])
def test_other_commands_are_not_run_and_get_no_label(line):
    page = evaluate(f"```sh\n{line}\n```\n")

    assert ([], f"```bash\n{line}\n```") == (page.problems, page.labeled.strip())


def test_a_block_that_does_not_run_gets_its_specific_reason():
    assert '"not-run">Needs a cluster</span></div>' in evaluate("```sh\ncd a\nkubectl get pods\n```\n").labeled


def test_an_unlisted_page_is_in_the_sidebar():
    sections = navigation("### Start\n\n- [Old](old.md)\n", ["new.md", "old.md"])

    assert "# More\n\n```{toctree}\n:maxdepth: 1\n\n/new.md\n```\n" == sections["sections/more.md"]


@pytest.mark.parametrize("guide", sorted(ROOT.glob("docs/guides/*.md")), ids=lambda path: path.stem)
def test_the_build_generates_all_output_in_a_guide(guide):
    blocks = find_blocks(guide.read_text(encoding="utf-8"))
    shown = [(block, command.line) for block in blocks for command in block.commands if command.output]

    assert [] == [line for block, line in shown if block.skip_reason or skip_reason(line)]


def test_pages_name_only_playbooks_and_targets_that_exist():
    text = "".join(path.read_text(encoding="utf-8") for path in [ROOT / "README.md", *ROOT.glob("docs/**/*.md")])
    playbooks = {path.stem for path in ROOT.glob("playbooks/*.yml")}
    targets = set(re.findall(r"(?m)^([a-z-]+):", (ROOT / "Makefile").read_text(encoding="utf-8")))

    assert set() == set(re.findall(r"ansible-playbook (?:-i \S+ )?quorum\.kube\.([a-z_]+)", text)) - playbooks
    assert set() == set(re.findall(r"(?m)(?:^|`|\$ )make ([a-z-]+)", text)) - targets


def test_issue_templates_match_their_schema():
    templates = ROOT.glob(".github/ISSUE_TEMPLATE/*.yml")

    subprocess.run(["check-jsonschema", "--builtin-schema", "github-issue-forms", *templates], check=True)


def test_the_context_of_the_execution_environment_installs_the_collection(tmp_path):
    create = ["ansible-builder", "create", "-f", "examples/execution-environment.yml", "--context", tmp_path]
    install = ["ansible-galaxy", "collection", "install", "-r", "requirements.yml", "--no-deps", "-f", "-p", tmp_path]
    subprocess.run(create, cwd=ROOT, check=True)
    subprocess.run(install, cwd=tmp_path / "_build", check=True)

    assert "netaddr" in subprocess.check_output(["ansible-builder", "introspect", tmp_path], text=True)
    assert "cel-expr-python" in (tmp_path / "_build/requirements.txt").read_text()
