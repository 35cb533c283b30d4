# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`make pins`, with a server on loopback as upstream."""

from __future__ import annotations

import hashlib
import re
import runpy
import shutil
from functools import partial
from urllib.parse import parse_qs, urlsplit

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.minors import DEFAULT, MINORS
from ansible_collections.quorum.kube.plugins.module_utils._downloads.host.download import Downloader, DownloadError
from ansible_collections.quorum.kube.plugins.module_utils._downloads.pins import PINS
from ansible_collections.quorum.kube.plugins.module_utils._downloads.releases import release_archive
from ansible_collections.quorum.kube.plugins.module_utils._system_pods import metrics_server
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.inventory.variables.named_addons import NAMED_ADDONS
from ansible_collections.quorum.kube.tests.unit.plugins.fake_host import FakeClock, FakeHost
from ansible_collections.quorum.kube.tests.unit.plugins.module_utils._downloads.host import test_download
from quorum_ci import pins

serve = test_download.serve
INDEX = {"Content-Type": "application/vnd.oci.image.index.v1+json"}
IMAGE, SCOPE, TOKEN = "127.0.0.1:1/library/web:1", "repository:library/web:pull", b'{"token": "anonymous"}'
MANIFEST = "https://github.com/a.yaml"
OFFICIAL, OLD = "docker.io/library/web:1", f"sha256:{hashlib.sha256(b'old').hexdigest()}"


class LoopbackDownloader(Downloader):
    """Asks only the mirror, and never Docker Hub itself."""

    def first(self, sources, attempt):
        return super().first(sources[:1], attempt)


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


def test_only_a_row_on_which_upstream_agrees_loses_its_note(tmp_path):
    table = tmp_path / "pins.py"
    rows = "a  (unconfirmed)\n    sha256:1\nb  (unconfirmed)\n    sha256:2\n"
    table.write_text(re.sub(r'(?s)(?<=_TABLE = """\n).*?(?=""")', rows, pins.TABLE.read_text(), count=1))

    pins.update(table, {"a": lambda: "sha256:1", "b": lambda: "sha256:other"})

    assert {"a": "", "b": "  (unconfirmed)"} == runpy.run_path(str(table))["NOTES"]


def test_upstream_is_asked_for_every_row_of_the_table():
    assert set() == PINS.keys() - {*pins.images(), *(archive.name for archive in pins.archives())}


def test_a_mirror_chooses_no_image_of_the_default_version():
    [default] = [minor for minor in MINORS.values() if minor.kubernetes == DEFAULT]
    names = [f"kube-{name}:v{default.kubernetes}" for name in ("apiserver", "controller-manager", "proxy", "scheduler")]
    names += [f"coredns/coredns:v{default.coredns}", f"etcd:{default.etcd}-0", f"pause:{default.pause}"]

    assert set() == {*(f"registry.k8s.io/{name}" for name in names), metrics_server.image({})} - PINS.keys()


@pytest.mark.parametrize("machine", ["x86_64", "aarch64"])
@pytest.mark.parametrize("static", [False, True])
def test_a_mirror_chooses_no_archive_of_the_default_versions(machine, static):
    versions = {"kubernetes": DEFAULT, **pins.default_versions()}

    unpinned = [name for name in versions if not release_archive(name, versions[name], machine, static).digest]

    # docs/mirrors.md names this one exception, until `make pins` adds its rows.
    assert [] == [name for name in unpinned if (name, versions[name]) != ("containerd", "2.4.4")]


def test_an_image_is_pinned_by_the_content_of_its_index(serve):
    answers = (200, INDEX), (200, {}), (200, {**INDEX, "Docker-Content-Digest": "sha256:other"})
    downloader = Downloader(test_download.mirrored(serve(*answers), "127.0.0.1:1"), FakeClock())

    assert f"sha256:{hashlib.sha256().hexdigest()}" == pins.image_pin(downloader, "127.0.0.1:1/pause:1")
    for message in ("no index", "another digest"):
        with pytest.raises(DownloadError, match=message):
            pins.image_pin(downloader, "127.0.0.1:1/pause:1")


def pin_again(registry, image):
    """Return the pin of an image whose index was `old`, and is now empty."""
    downloads = test_download.mirrored(registry, "docker.io")
    return pins.image_pin(LoopbackDownloader(downloads, FakeClock()), image, OLD)


def test_a_rebuilt_image_keeps_its_pin(serve):
    assert OLD == pin_again(serve((200, INDEX), (200, INDEX, b"old")), OFFICIAL)


def test_the_pin_of_a_rebuilt_image_is_requested_by_its_digest(serve):
    registry = serve((200, INDEX), (200, INDEX, b"old"))

    pin_again(registry, OFFICIAL)

    assert ["1", OLD] == [urlsplit(path).path.rpartition("/")[2] for path in registry.paths]


def test_a_pin_that_has_vanished_is_a_problem(serve):
    with pytest.raises(DownloadError, match=f"{OLD}.*HTTP 404"):
        pin_again(serve((200, INDEX), (404, {})), OFFICIAL)


def test_the_tag_of_any_other_image_must_not_move(serve):
    registry = serve((200, INDEX), (200, INDEX, b"old"))

    assert f"sha256:{hashlib.sha256().hexdigest()}" == pin_again(registry, "docker.io/rancher/web:1")


def test_an_incomplete_index_is_not_pinned(serve):
    downloader = Downloader(
        test_download.mirrored(serve((200, {**INDEX, "Content-Length": 9})), "127.0.0.1:1"), FakeClock()
    )

    with pytest.raises(DownloadError, match="9 bytes too early"):
        pins.image_pin(downloader, "127.0.0.1:1/pause:1")


def test_upstream_is_asked_for_the_images_of_the_named_addons():
    assert set() == {image for addon in NAMED_ADDONS.values() for image in addon.images} - set(pins.images())


def challenge(realm):
    return 401, {"WWW-Authenticate": f'Bearer realm="{realm.url}/token",service="registry",scope="{SCOPE}"'}


def pin_with_token(registry):
    return pins.image_pin(pins.TokenDownloader(test_download.mirrored(registry, "127.0.0.1:1"), FakeClock()), IMAGE)


def test_a_registry_that_asks_for_a_token_is_pinned(serve):
    registry = serve(challenge(serve(TOKEN)), (200, INDEX))

    assert f"sha256:{hashlib.sha256().hexdigest()}" == pin_with_token(registry)


def test_the_token_is_requested_for_the_service_and_the_scope_of_the_challenge(serve):
    realm = serve(TOKEN)

    pin_with_token(serve(challenge(realm), (200, INDEX)))

    assert [{"service": ["registry"], "scope": [SCOPE]}] == [parse_qs(urlsplit(path).query) for path in realm.paths]


def test_only_the_server_that_has_asked_gets_the_token(serve):
    storage = serve((200, INDEX))
    registry = serve(challenge(serve(TOKEN)), test_download.redirect(storage.url))

    pin_with_token(registry)

    assert [None, "Bearer anonymous", None] == [headers["Authorization"] for headers in registry.seen + storage.seen]


@pytest.mark.parametrize(
    ("answer", "message"),
    [
        pytest.param((403, {}), "no token from .*/token: HTTP 403", id="the request is denied"),
        pytest.param(b"<html>", "no token from", id="the response is no JSON"),
        pytest.param(b"{}", "no token from", id="the response has no token"),
        pytest.param(TOKEN, "HTTP 401", id="the registry rejects the token"),
    ],
)
def test_without_a_valid_token_nothing_is_pinned(serve, answer, message):
    with pytest.raises(DownloadError, match=message):
        pin_with_token(serve(challenge(serve(answer))))


def test_a_response_that_only_offers_a_token_is_used(serve):
    realm = serve(TOKEN)

    pin_with_token(serve((200, {**INDEX, **challenge(realm)[1]})))

    assert [] == realm.seen


def test_a_registry_that_asks_for_a_password_is_a_problem(serve):
    with pytest.raises(DownloadError, match=r"ns=127\.0\.0\.1:1: HTTP 401"):
        pin_with_token(serve((401, {"WWW-Authenticate": 'Basic realm="private"'})))


@pytest.mark.parametrize(("content", "is_confirmed"), [(b"manifest", True), (b"changed", False)])
def test_a_manifest_is_confirmed_by_its_checksum(serve, content, is_confirmed):
    downloader = Downloader(test_download.mirrored(serve(content)), FakeClock())

    problems = pins.manifest_problems(downloader, {MANIFEST: hashlib.sha256(b"manifest").hexdigest()})

    assert is_confirmed == (problems == [])
