# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A snapshot whose end is missing does not pass for a cluster."""

from __future__ import annotations

import io
import json
from types import SimpleNamespace

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube_api.snapshot_writer import write_pages
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.updates import app, node, quota, resource

PAGES = [
    ("v1", "Node", [node("n1")]),
    ("v1", "Pod", []),
    ("v1", "Namespace", [resource("v1", "Namespace", "default")]),
    ("v1", "ResourceQuota", [quota(pods="1")]),
]


@pytest.fixture
def lines():
    file = io.BytesIO()
    write_pages(SimpleNamespace(snapshot_pages=lambda *_arguments: PAGES, version=lambda: "1.34.3"), file)
    return file.getvalue().decode().splitlines(keepends=True)


@pytest.mark.parametrize("command", ["-f web.json", "why", "--survive 1"])
def test_a_snapshot_is_refused_wherever_it_ends_early(kubectl_gate, lines, command):
    for count in range(1, len(lines)):
        files = {"web.json": json.dumps(app(2)), "cut.json": "".join(lines[:count])}

        code, _output, errors = kubectl_gate(f"{command} --snapshot cut.json", files)

        assert (2, True) == (code, "snapshot: cut.json: the snapshot was cut short" in errors)


def test_a_whole_snapshot_does_not_complete_another_one(kubectl_gate, lines):
    files = {"web.json": json.dumps(app(2)), "cut.json": lines[0], "whole.json": "".join(lines)}

    assert 2 == kubectl_gate("-f web.json --snapshot cut.json --snapshot whole.json", files)[0]


@pytest.mark.parametrize("start", [0, 1], ids=["with the opening", "without it"])
def test_a_whole_snapshot_shows_the_quota(kubectl_gate, lines, start):
    files = {"web.json": json.dumps(app(2)), "whole.json": "".join(lines[start:])}

    code, output, _errors = kubectl_gate("-f web.json --snapshot whole.json", files)

    assert (1, True) == (code, "quota-exceeded" in output)


def test_an_empty_snapshot_is_refused(kubectl_gate):
    assert 2 == kubectl_gate("-f web.json --snapshot empty.json", {"web.json": json.dumps(app(2)), "empty.json": ""})[0]
