# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The examples of the gate on the front page."""

from __future__ import annotations

import re

from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.gated import CHECKOUT


def test_the_gate_prints_what_the_readme_shows(kubectl_gate, monkeypatch):
    readme = (CHECKOUT / "README.md").read_text(encoding="utf-8")
    ((arguments, output),) = re.findall(r"(?s)\$ kubectl-gate (-f [^\n]+)\n(.*?)```", readme)
    monkeypatch.chdir(CHECKOUT)
    monkeypatch.setenv("COLUMNS", "88")  # As in `make docs`, which rewrites the output.

    assert (0, output, "") == kubectl_gate(arguments)
    assert all(word in output for word in ("Guaranteed", "node-1", "warning", "fix:"))


def test_the_capacity_example_of_the_readme_needs_no_cluster(kubectl_gate, monkeypatch):
    readme = (CHECKOUT / "README.md").read_text(encoding="utf-8")
    (arguments,) = re.findall(r"`kubectl-gate (--survive .+?)`", readme)
    monkeypatch.chdir(CHECKOUT)

    code, output, errors = kubectl_gate(arguments)

    assert (0, "") == (code, errors)
    assert "removable?" in output
