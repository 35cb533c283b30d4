# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The download of an add-on's manifest, and its place in a bundle. The servers are real, on loopback."""

from __future__ import annotations

import gc
import hashlib

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.module_utils._bundle.host.download import download_manifests
from ansible_collections.quorum.kube.plugins.module_utils._downloads.host.download import PAUSES, Downloader
from ansible_collections.quorum.kube.plugins.module_utils._downloads.host.manifests import download_manifest
from ansible_collections.quorum.kube.plugins.module_utils._downloads.mirrors import Downloads, Server
from ansible_collections.quorum.kube.tests.unit.plugins.module_utils._downloads.host import test_download

serve = test_download.serve
UPSTREAM = "raw.githubusercontent.com"
URL, TEXT = f"https://{UPSTREAM}/owner/project/v1/all.yaml", "# Grüße\r\nkind: Namespace\n"
CONTENT = TEXT.encode()
SHA256 = hashlib.sha256(CONTENT).hexdigest()
FILE = f"manifests/{SHA256}.yaml"
TRUNCATED = (200, {"Content-Length": 9})


def mirrors(*servers):
    return Downloads([Server(server.url, upstream=UPSTREAM) for server in servers])


def download(host, downloads):
    return download_manifest(Downloader(downloads, host.clock), URL, SHA256)


def add_to_bundle(host, server):
    params = {"directory": "/b", "manifests": {URL: SHA256}, "downloads": mirrors(server).as_option()}
    return download_manifests(host, params)


def test_a_mirror_is_asked_for_the_path_of_upstream(host, serve):
    mirror = serve(CONTENT)

    download(host, mirrors(mirror))

    assert ["/owner/project/v1/all.yaml"] == mirror.paths


def test_a_truncated_response_is_requested_again(host, serve):
    assert TEXT == download(host, mirrors(serve(TRUNCATED, CONTENT)))


def test_a_mirror_that_always_truncates_fails_after_the_last_pause(host, serve):
    with pytest.raises(InputError, match="9 bytes too early"):
        download(host, mirrors(serve(TRUNCATED)))

    assert sum(PAUSES) == host.clock.elapsed


@pytest.mark.parametrize("answer", [b"forged", b"\xff", (404, {})], ids=["other text", "no text", "no file"])
def test_the_next_mirror_follows_one_without_the_manifest(host, serve, answer):
    assert TEXT == download(host, mirrors(serve(answer), serve(CONTENT)))


@pytest.mark.parametrize("size", [6, 9 * 2**20], ids=["small", "beyond the limit"])
def test_other_content_is_rejected_and_not_requested_again(host, serve, size):
    mirror = serve(b"x" * size)

    with pytest.raises(InputError, match=f"it has the checksum sha256:\\w+, not {SHA256} .*kube_mirrors"):
        download(host, mirrors(mirror))

    assert 1 == len(mirror.seen)


@pytest.mark.filterwarnings("ignore::ResourceWarning")  # Python 3.11.2 does not close the response of a failed tunnel.
def test_a_rejected_login_is_a_problem_of_the_proxy(host, serve):
    proxy = Server(serve((407, {})).url, "user", "password")

    with pytest.raises(InputError, match=r"^kube_http_proxy: the proxy .* rejects the login"):
        download(host, Downloads(proxy=proxy))
    gc.collect()  # or the warning would fail a later test


def test_a_bundle_gets_the_exact_bytes_under_their_checksum(host, serve):
    add_to_bundle(host, serve(CONTENT))

    assert CONTENT == host.file(f"/b/{FILE}").read_bytes()


@pytest.mark.parametrize(("saved", "expected"), [(TEXT, []), ("damaged", [FILE])], ids=["intact", "damaged"])
def test_a_saved_manifest_is_downloaded_only_if_it_is_damaged(host, serve, saved, expected):
    host.write(f"/b/{FILE}", saved)

    assert expected == add_to_bundle(host, serve(CONTENT))


def test_a_bundle_keeps_nothing_of_a_rejected_manifest(host, serve):
    with pytest.raises(InputError, match="checksum"):
        add_to_bundle(host, serve(b"forged"))

    assert {} == host.files("/b")


def test_check_mode_names_the_missing_manifest_and_asks_no_server(host, serve):
    host.check_mode, mirror = True, serve(CONTENT)

    assert [FILE] == add_to_bundle(host, mirror)
    assert [] == mirror.seen
