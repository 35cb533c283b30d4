# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests of the module release_binaries."""

from __future__ import annotations

import io
import tarfile

import pytest
from ansible_collections.quorum.kube.plugins.modules import release_binaries


def install(host, sources, **options):
    releases = [{"source": source, "binaries": binaries, "dest": "/bin"} for source, binaries in sources.items()]
    return host.run_module(release_binaries, releases=releases, **options)


def directory(host, path, **binaries):
    for name, text in binaries.items():
        host.write(f"{path}/bin/{name}", text)


def archive(host, path, **binaries):
    with tarfile.open(host.path(path), "w:gz") as content:
        for name, text in binaries.items():
            entry = tarfile.TarInfo(f"./bin/{name}")
            entry.size = len(text)
            content.addfile(entry, io.BytesIO(text.encode()))


@pytest.mark.parametrize("create", [directory, archive])
def test_only_new_and_changed_binaries_are_installed(host, create):
    results = []
    for number, shim in enumerate("112"):
        create(host, f"/source{number}", ctr="1", shim=shim)
        results.append(install(host, {f"/source{number}": ["bin/ctr", "bin/shim"]}))

    assert [["ctr", "shim"], [], ["shim"]] == [result["installed"] for result in results]
    assert [True, False, True] == [result["changed"] for result in results]
    assert {"ctr": "1", "shim": "2"} == host.files("/bin")
    assert {0o100755} == {file.stat().st_mode for file in host.file("/bin").iterdir()}


def test_a_running_process_keeps_its_old_file(host):
    host.write("/bin/ctr", "old")
    directory(host, "/source", ctr="new")

    with host.file("/bin/ctr").open() as running:
        install(host, {"/source": ["bin/ctr"]})

        assert ("old", "new") == (running.read(), host.read("/bin/ctr"))


def test_check_mode_writes_nothing(host):
    directory(host, "/source", ctr="1")

    assert {"changed": True, "installed": ["ctr"]} == install(host, {"/source": ["bin/ctr"]}, check_mode=True)
    assert not host.exists("/bin")


def test_all_missing_binaries_are_reported_and_nothing_is_installed(host):
    directory(host, "/complete", ctr="1")
    archive(host, "/partial.tgz", ctr="1")

    result = install(host, {"/complete": ["bin/ctr"], "/partial.tgz": ["bin/ctr", "bin/a", "bin/b"], "/missing": ["c"]})

    expected = ["bin/a is not in /partial.tgz", "bin/b is not in /partial.tgz", "/missing is not on the host"]
    assert expected == [problem["found"] for problem in result["problems"]]
    assert not host.exists("/bin")


@pytest.mark.parametrize("size", [0, 40, -20], ids=["empty", "in the first binary", "at the end"])
def test_a_truncated_archive_is_reported_and_nothing_is_installed(host, size):
    archive(host, "/release.tgz", ctr="1")
    file = host.file("/release.tgz")
    file.write_bytes(file.read_bytes()[:size])

    result = install(host, {"/release.tgz": ["bin/ctr"]})

    assert ["a complete archive"] == [problem["expected"] for problem in result["problems"]]
    assert not host.exists("/bin")
