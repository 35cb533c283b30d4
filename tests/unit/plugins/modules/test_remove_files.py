# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module remove_files as Ansible runs it."""

from __future__ import annotations

import json
import os
import pathlib
from typing import Any

import pytest
from ansible.module_utils.testing import patch_module_args
from ansible_collections.quorum.kube.plugins.modules import remove_files


@pytest.fixture
def host(tmp_path: pathlib.Path) -> pathlib.Path:
    """A service's folder with a file of ours and one of the host's, a folder of ours alone, and a link out of it."""
    for name in ("service.d/ours.conf", "service.d/theirs.conf", "own/pki/ca.crt", "elsewhere/data"):
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(name)
    (tmp_path / "own/link").symlink_to(tmp_path / "elsewhere")
    return tmp_path


def run(
    capsys: pytest.CaptureFixture[str], host: pathlib.Path, files: list[str], folders: list[str], **options: Any
) -> list[str]:
    """What the module removed, seen from the folder that is the host."""
    paths = {"files": [f"{host}/{name}" for name in files], "folders": [f"{host}/{name}" for name in folders]}
    with patch_module_args({**paths, **options}), pytest.raises(SystemExit):
        remove_files.main()
    result = json.loads(capsys.readouterr().out)
    assert result["changed"] == bool(result["removed"])
    return [os.path.relpath(path, host) for path in result["removed"]]


def left(host: pathlib.Path) -> list[str]:
    return sorted(str(path.relative_to(host)) for path in host.rglob("*") if path.is_file())


def test_a_folder_stays_as_long_as_somebody_has_files_in_it(
    capsys: pytest.CaptureFixture[str], host: pathlib.Path
) -> None:
    files, folders = ["service.d/ours.conf", "own/pki", "own/link", "never/there"], ["service.d", "own/", "never"]

    assert ["service.d/ours.conf", "own/pki", "own/link", "own"] == run(capsys, host, files, folders)

    assert ["elsewhere/data", "service.d/theirs.conf"] == left(host)
    assert [] == run(capsys, host, files, folders)


def test_check_mode_foretells_what_goes_and_removes_nothing(
    capsys: pytest.CaptureFixture[str], host: pathlib.Path
) -> None:
    before = left(host)
    files, folders = ["own/pki/ca.crt", "own/link"], ["own/pki", "own"]

    foretold = run(capsys, host, files, folders, _ansible_check_mode=True)

    assert before == left(host)
    assert foretold == run(capsys, host, files, folders) == ["own/pki/ca.crt", "own/link", "own/pki", "own"]


def test_an_empty_path_is_none(
    capsys: pytest.CaptureFixture[str], host: pathlib.Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(host)
    with patch_module_args({"files": [""], "folders": [""]}), pytest.raises(SystemExit):
        remove_files.main()

    assert [] == json.loads(capsys.readouterr().out)["removed"]
    assert left(host)


def test_what_stands_in_a_folder_that_goes_is_no_mistake(
    capsys: pytest.CaptureFixture[str], host: pathlib.Path
) -> None:
    run(capsys, host, ["own", "own/pki/ca.crt"], ["own"])

    assert not (host / "own").exists()
