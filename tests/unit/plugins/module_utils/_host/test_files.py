# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Files that are replaced as a whole or not at all."""

from __future__ import annotations

import pathlib

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._host.files import replacing, write_managed_file


def test_an_own_file_has_its_folder_its_text_and_its_mode(tmp_path: pathlib.Path) -> None:
    path = tmp_path / "new" / "admin.conf"

    write_managed_file(str(path), "first")
    write_managed_file(str(path), "second", 0o600)

    assert ("second", 0o600) == (path.read_text(), path.stat().st_mode & 0o777)


def test_after_an_error_the_file_is_as_it_was_and_alone(tmp_path: pathlib.Path) -> None:
    path = tmp_path / "record.json"
    path.write_text("before")

    with pytest.raises(RuntimeError), replacing(str(path)) as file:
        file.write(b"half")
        raise RuntimeError

    assert {"record.json": "before"} == {found.name: found.read_text() for found in tmp_path.iterdir()}
