# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The kernel also denies the calls that a shell cannot make."""

from __future__ import annotations

import os
from concurrent.futures import ThreadPoolExecutor

import pytest
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.sandbox import kernel


@pytest.mark.skipif(kernel.landlock_version() < 3, reason="Landlock denies truncation since Linux 6.2")
def test_a_confined_program_cannot_truncate_a_file(tmp_path):
    (tmp_path / "own").write_text("content")

    def truncate():
        """Only this thread loses its rights. truncate(2) does not open the file for writing."""
        kernel.confine(kernel.Access(read=[str(tmp_path)]))
        os.truncate(tmp_path / "own", 0)

    with ThreadPoolExecutor(1) as thread, pytest.raises(PermissionError):
        thread.submit(truncate).result()
