# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""No action prints a control character or a command for a CI server."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
from ansible.utils.display import Display
from ansible_collections.quorum.kube.plugins.plugin_utils._run import output

PLUGINS = Path(output.__file__).parents[2]
HOSTILE = "a\x1b]52;c;aGk=\x07\rb\n::error::c\t##vso[d]"
ESCAPED = "a\\x1b]52;c;aGk=\\x07\\rb\n\\x3a:error::c\t\\x23#vso[d]"


@pytest.fixture
def printed(monkeypatch):
    texts = []
    for method in ("display", "warning"):
        monkeypatch.setattr(Display, method, lambda _self, text, **_options: texts.append(text))
    return texts


def test_lines_warnings_and_messages_are_escaped(printed):
    output.show(HOSTILE)
    output.warn(HOSTILE)
    result = output.escapes_message(lambda: {"failed": True, "msg": HOSTILE})()

    assert ([ESCAPED, ESCAPED], {"failed": True, "msg": ESCAPED}) == (printed, result)


def test_only_a_report_keeps_its_colors(printed):
    output.show("\x1b[31ma\x1b[2J", has_colors=True)
    output.show("\x1b[31ma")

    assert ["\x1b[31ma\\x1b[2J", "\\x1b[31ma"] == printed


def test_each_action_prints_through_these_functions():
    files = {*PLUGINS.glob("action/**/*.py"), *PLUGINS.glob("plugin_utils/_run/**/*.py")} - {Path(output.__file__)}
    bypass = re.compile(
        r"[dD]isplay(\(\))?\.(display|warning|error|banner)\(|(?<!@escapes_message\n)    def run\(self, tmp"
    )

    assert [] == [file.name for file in files if bypass.search(file.read_text())]
