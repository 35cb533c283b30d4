# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The bytecode cache of the lab's hosts must not stop a sandboxed service."""

from __future__ import annotations

import subprocess
import sys
import zipfile
from pathlib import Path

GUEST = Path(__file__).parents[3] / "molecule" / "lab" / "guest"


def test_a_program_runs_if_it_cannot_write_or_read_the_cache(tmp_path):
    program, cache = tmp_path / "program.pyz", tmp_path / "cache"
    with zipfile.ZipFile(program, "w") as archive:
        archive.writestr("program.py", "print('runs')")
    code = f"import bytecode, sys; bytecode.FOLDER = {str(cache)!r}; sys.path.append({str(program)!r}); import program"

    def run():
        return subprocess.run([sys.executable, "-Bc", code], cwd=GUEST, stdout=subprocess.PIPE, check=True).stdout

    assert b"runs\n" == run()
    cache.mkdir()
    assert b"runs\n" == run()
    [entry] = cache.iterdir()
    entry.unlink()
    entry.mkdir()  # Not even root can read or replace it.
    assert b"runs\n" == run()
