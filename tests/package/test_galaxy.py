# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What Ansible Galaxy makes of the tarball, with its own importer."""

from __future__ import annotations

import html
import json
import os
import re
import subprocess
from pathlib import Path
from urllib.parse import unquote

import pytest

ROOT = Path(__file__).parents[2]
ADDRESS = re.compile(r"/ui/repo/published/quorum/kube/(?P<route>[\w/-]+)/\?version=[\d.]+(#(?P<anchor>.+))?")


@pytest.fixture(scope="module")
def imported(tmp_path_factory):
    """Return the log and the result of the importer. `.ci/ansible-lint` does what its slowest step would."""
    (tarball,) = Path(os.environ["QUORUM_KUBE_DIST"]).glob("quorum-kube-*.tar.gz")
    directory = tmp_path_factory.mktemp("importer")
    command = [f"{os.environ['QUORUM_KUBE_PACKAGE_TOOLS']}/bin/python", "-m", "galaxy_importer.main", tarball]
    environment = {key: value for key, value in os.environ.items() if not key.startswith("ANSIBLE")}
    environment["GALAXY_IMPORTER_RUN_ANSIBLE_LINT"] = "false"
    process = subprocess.run(
        command, cwd=directory, env=environment, input="", capture_output=True, text=True, check=False
    )
    assert 0 == process.returncode, process.stdout + process.stderr
    return process.stdout + process.stderr, json.loads((directory / "importer_result.json").read_bytes())


@pytest.fixture(scope="module")
def pages(imported):
    """Return the HTML of each page by its route."""
    blob = imported[1]["docs_blob"]
    roles = [each for each in blob["contents"] if each["content_type"] == "role"]
    return {
        "docs": blob["collection_readme"]["html"],
        **{f"docs/{each['name'].removesuffix('.md')}": each["html"] for each in blob["documentation_files"]},
        **{f"content/role/{each['content_name']}": each["readme_html"] for each in roles},
    }


def test_the_importer_has_no_warning(imported):
    assert [] == re.findall(r"(?m)^(?:WARNING|ERROR).*", imported[0])


def test_galaxy_has_every_page(pages):
    sources = [*ROOT.glob("*.md"), *ROOT.glob("docs/**/*.md"), *ROOT.glob("roles/*/README.md")]

    assert len(sources) == len(pages)
    assert {"docs/guides-troubleshooting", "docs/zh-guides-private-cloud"} <= set(pages)


def test_every_link_leads_to_a_page_and_its_heading(pages):
    def is_alive(route, link):
        if link.startswith("#"):
            return f'id="{link[1:]}"' in pages[route]
        address = ADDRESS.fullmatch(link)
        if not address or address["route"] not in pages:
            return link.startswith("https://")
        return not address["anchor"] or f'id="{address["anchor"]}"' in pages[address["route"]]

    links = [
        (route, unquote(html.unescape(link)))
        for route, page in pages.items()
        for link in re.findall(r'<(?:a|img) [^>]*?(?:href|src)="([^"]*)"', page)
    ]

    assert [] == [link for link in links if not is_alive(*link)]


def test_no_markdown_is_left_in_the_text(pages):
    texts = {route: re.sub(r"(?s)<code>.*?</code>", "", page) for route, page in pages.items()}
    markup = re.compile(r"```|\]\(|\|-+\||\\[.,]|(?<!>)\n *(?:-|\d+\.) ")

    assert [] == [(route, match[0]) for route, text in texts.items() for match in markup.finditer(text)]


def test_a_code_block_in_a_list_stays_one(pages):
    assert re.search(r"(?s)<li>(?:(?!</li>).)*<pre>", "".join(pages.values()))
