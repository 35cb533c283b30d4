# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests of the module remove_files."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.modules.internal import remove_files


@pytest.fixture
def remove(host):
    for path in ("/service.d/managed.conf", "/service.d/other.conf", "/role/pki/ca.crt", "/elsewhere/data"):
        host.write(path, "text")
    host.file("/role/link").symlink_to(host.path("/elsewhere"))

    def run(files, directories, **options):
        result = host.run_module(remove_files, files=files, directories=directories, **options)
        assert result["changed"] == bool(result["removed"])
        return result["removed"]

    return run


def test_a_directory_with_unmanaged_files_stays(host, remove):
    files = ["/service.d/managed.conf", "/role/pki", "/role/link", "/missing/file"]
    directories = ["/service.d", "/role/", "/missing"]

    assert [*files[:3], "/role"] == remove(files, directories)
    assert ["elsewhere/data", "service.d/other.conf"] == sorted(host.files("/"))
    assert [] == remove(files, directories)


def test_check_mode_predicts_the_result_and_removes_nothing(host, remove):
    before = host.files("/")
    files, directories = ["/role/pki/ca.crt", "/role/link"], ["/role/pki", "/role"]

    assert files + directories == remove(files, [*directories, "/service.d"], check_mode=True)
    assert before == host.files("/")
    assert files + directories == remove(files, directories)


def test_an_empty_path_is_not_the_working_directory(remove):
    assert [] == remove([""], [""], check_mode=True)


def test_a_file_may_be_inside_a_removed_directory(host, remove):
    remove(["/role", "/role/pki/ca.crt"], ["/role"])

    assert not host.exists("/role")
