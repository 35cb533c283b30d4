# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run `kubectl-gate` in a temporary directory, with the real helm and kustomize."""

from __future__ import annotations

import io
import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
from ansible_collections.quorum.kube.plugins.plugin_utils.cli import command

BUILDERS = ("helm", "kustomize")
FETCH = Path(__file__).resolve().parents[4] / "assets" / "fetch"


@pytest.fixture(scope="session")
def path_with_builders():
    """Return a PATH with helm and kustomize. They are downloaded once if they are not installed."""
    if all(map(shutil.which, BUILDERS)):
        return os.environ["PATH"]
    return os.pathsep.join([*subprocess.check_output([FETCH, *BUILDERS], text=True).splitlines(), os.environ["PATH"]])


@pytest.fixture
def kubectl_gate(tmp_path, monkeypatch, capsys, path_with_builders):
    """Return a function that writes `files`, runs the command, and returns its exit code, output and errors."""
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("PATH", path_with_builders)
    monkeypatch.setenv("COLUMNS", "120")

    def run(arguments, files=None, stdin=""):
        for name, content in (files or {}).items():
            Path(name).parent.mkdir(parents=True, exist_ok=True)
            Path(name).write_text(content, encoding="utf-8")
        monkeypatch.setattr(sys, "stdin", io.TextIOWrapper(io.BytesIO(stdin.encode())))
        return command.run(arguments.split() if isinstance(arguments, str) else arguments), *capsys.readouterr()

    return run
