# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`make pins`, with a server on loopback as upstream."""

from __future__ import annotations

import hashlib
import runpy
import shutil
from functools import partial

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._downloads.host.download import Downloader, DownloadError
from ansible_collections.quorum.kube.plugins.module_utils._downloads.pins import PINS
from ansible_collections.quorum.kube.tests.unit.plugins.fake_host import FakeClock, FakeHost
from ansible_collections.quorum.kube.tests.unit.plugins.module_utils._downloads.host import test_download
from quorum_ci import pins

serve = test_download.serve
INDEX = {"Content-Type": "application/vnd.oci.image.index.v1+json"}


@pytest.fixture
def host(tmp_path):
    return FakeHost(tmp_path)


def test_new_rows_are_added_and_a_changed_one_is_a_problem(serve, tmp_path):
    table = shutil.copy(pins.TABLE, tmp_path / "pins.py")
    downloader = Downloader(test_download.mirrored(serve(b"a" * 128), "dl.k8s.io"), FakeClock())
    archives = [archive for archive in pins.archives() if "kubernetes" in archive.name]

    problems = pins.update(
        table, {archive.name: partial(pins.archive_pin, downloader, archive) for archive in archives}
    )

    names = {archive.name for archive in archives}
    assert {**dict.fromkeys(names, "sha512:" + "a" * 128), **PINS} == runpy.run_path(str(table))["PINS"]
    assert names & set(PINS) == {problem.partition(":")[0] for problem in problems}


def test_an_image_is_pinned_by_the_content_of_its_index(serve):
    answers = (200, INDEX), (200, {}), (200, {**INDEX, "Docker-Content-Digest": "sha256:other"})
    downloader = Downloader(test_download.mirrored(serve(*answers), "127.0.0.1:1"), FakeClock())

    assert f"sha256:{hashlib.sha256().hexdigest()}" == pins.image_pin(downloader, "127.0.0.1:1/pause:1")
    for message in ("no index", "another digest"):
        with pytest.raises(DownloadError, match=message):
            pins.image_pin(downloader, "127.0.0.1:1/pause:1")


def test_an_incomplete_index_is_not_pinned(serve):
    downloader = Downloader(
        test_download.mirrored(serve((200, {**INDEX, "Content-Length": 9})), "127.0.0.1:1"), FakeClock()
    )

    with pytest.raises(DownloadError, match="9 bytes too early"):
        pins.image_pin(downloader, "127.0.0.1:1/pause:1")
