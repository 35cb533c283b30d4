# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The line that a slow command shows on a terminal."""

from __future__ import annotations

import os

import pytest
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.cli import command, progress
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.gated import CHECKOUT

ERASE = "\r\x1b[K"


@pytest.fixture
def terminal(monkeypatch):
    """Yield a real terminal, and a function that returns what it has shown."""
    monkeypatch.setenv("TERM", "xterm")
    reader, writer = os.openpty()
    with open(writer, "w", encoding="utf-8") as stream, open(reader, encoding="utf-8", newline="") as screen:

        def shown():
            print(file=stream, flush=True)
            text = ""
            while not text.endswith("\n"):
                text += screen.read(1)
            return text.removesuffix("\r\n")

        yield stream, shown


def steps(stream, *times):
    with progress.progress_line(stream, iter((0, *times)).__next__) as show:
        for number, _time in enumerate(times):
            show(f"step {number}")


def test_a_fast_command_shows_nothing(terminal):
    stream, shown = terminal

    steps(stream, 0.5, 1.9)

    assert "" == shown()


def test_a_slow_command_rewrites_one_line_and_erases_it(terminal):
    stream, shown = terminal

    steps(stream, 1, 2, 2.01, 3)

    assert f"{ERASE}step 1 (2 s){ERASE}step 3 (3 s){ERASE}" == shown()


def test_a_log_gets_no_progress(tmp_path):
    with open(tmp_path / "log", "w", encoding="utf-8") as stream:
        steps(stream, 5)

    assert "" == (tmp_path / "log").read_text()


def test_the_table_names_its_steps(terminal, monkeypatch, capsys):
    stream, shown = terminal
    monkeypatch.setattr(progress, "QUIET_SECONDS", 0)
    monkeypatch.setattr(progress, "PAUSE_SECONDS", 0)
    monkeypatch.setattr("sys.stderr", stream)

    command.run(["--survive=1", f"--snapshot={CHECKOUT}/examples/gate/capacity.yml"])

    lines = [line.partition(" (")[0] for line in shown().split(ERASE)]
    assert {"simulating failure 5 of 5", "checking the removal of node 1 of 5"} <= set(lines)
    assert "" == lines[-1]
    assert ERASE not in capsys.readouterr().out
