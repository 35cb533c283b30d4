# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whom a download trusts, and who gets a password. The servers are real, on loopback."""

from __future__ import annotations

import errno
import gc
import hashlib
import ssl
import threading
from contextlib import ExitStack
from http.server import BaseHTTPRequestHandler, HTTPServer

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.module_utils._downloads.host import download
from ansible_collections.quorum.kube.plugins.module_utils._downloads.host.artifacts import (
    check_archive,
    check_image,
    fetch_archive,
    host_archive,
    missing_images,
    pull_image,
)
from ansible_collections.quorum.kube.plugins.module_utils._downloads.host.download import (
    Downloader,
    DownloadError,
    SourceError,
)
from ansible_collections.quorum.kube.plugins.module_utils._downloads.mirrors import Downloads, Server
from ansible_collections.quorum.kube.tests.unit.plugins.modules.cluster_pki import add_certificate
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_host import USUAL, Fail

DIGEST = hashlib.sha256(b"archive").hexdigest()


class Handler(BaseHTTPRequestHandler):
    """Responds with the next of `server.answers`: a body, or a status, its headers and optionally a body."""

    def do_GET(self):
        self.server.seen.append(self.headers)
        self.server.paths.append(self.path)
        answer = self.server.answers.pop(0) if len(self.server.answers) > 1 else self.server.answers[0]
        status, headers, body = (200, {}, answer) if isinstance(answer, bytes) else (*answer, b"")[:3]
        self.send_response(status)
        for name, value in {"Content-Length": len(body), **headers}.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(body)

    do_CONNECT = do_GET

    def log_message(self, *_args):
        pass


@pytest.fixture
def serve(host, monkeypatch):
    """Return a function that starts a server. The system trusts no CA, which also saves the time to load them."""
    monkeypatch.setenv("SSL_CERT_FILE", "/dev/null")
    with ExitStack() as stack:

        def start(*answers, name=""):
            server = stack.enter_context(HTTPServer(("127.0.0.1", 0), Handler))
            server.answers, server.seen, server.paths = list(answers), [], []
            server.url = f"http{'s' if name else ''}://127.0.0.1:{server.server_port}"
            if name:
                add_certificate(host, "/server", name)
                context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
                context.load_cert_chain(host.file("/server.crt"), host.file("/server.key"))
                server.socket = context.wrap_socket(server.socket, server_side=True)
            threading.Thread(target=server.serve_forever, args=(0.005,), daemon=True).start()
            stack.callback(server.shutdown)
            return server

        yield start


def redirect(url):
    return 302, {"Location": url}


def get(host, source, **settings):
    with Downloader(Downloads(**settings), host.clock).open(source) as response:
        return response.read()


def test_a_password_follows_a_redirect_only_to_the_same_server(host, serve):
    storage = serve(b"file")
    mirror = serve(redirect("/moved"), redirect(storage.url))

    assert b"file" == get(host, Server(mirror.url, "user", "password"))
    assert [True, True, False] == ["Authorization" in headers for headers in mirror.seen + storage.seen]


def test_a_source_without_a_login_gets_none(host, serve):
    mirror = serve(b"file")

    get(host, Server(mirror.url))

    assert "Authorization" not in mirror.seen[0]


@pytest.mark.parametrize(
    ("name", "is_trusted", "location", "message"),
    [
        pytest.param("IP:127.0.0.1", False, "/", "is invalid", id="an unknown CA"),
        pytest.param("DNS:other", True, "/", "is invalid", id="another name"),
        pytest.param(
            "IP:127.0.0.1", True, "http://127.0.0.1:1", "a redirect from https to http", id="a redirect without TLS"
        ),
        pytest.param(
            "IP:127.0.0.1", True, "https://:1", "a redirect from https to https", id="a redirect without a host"
        ),
    ],
)
def test_a_server_is_not_trusted(host, serve, name, is_trusted, location, message):
    mirror = serve(redirect(location), name=name)

    with pytest.raises(SourceError, match=message) as raised:
        get(host, Server(mirror.url), ca_cert=host.read("/server.crt") if is_trusted else "")

    assert download.UNTRUSTED == raised.value.kind


def test_a_redirect_loop_ends(host, serve):
    with pytest.raises(SourceError, match="too many redirects"):
        get(host, Server(serve(redirect("/")).url))


@pytest.mark.parametrize(("no_proxy", "uses_proxy"), [([], True), (["127.0.0.0/8"], False), (["*"], False)])
def test_only_the_proxy_gets_its_password(host, serve, no_proxy, uses_proxy):
    proxy, mirror = serve(b"proxy"), serve(b"direct")

    body = get(host, Server(mirror.url), proxy=Server(proxy.url, "user", "password"), no_proxy=no_proxy)

    assert (uses_proxy, [uses_proxy]) == (
        body == b"proxy",
        ["Proxy-Authorization" in headers for headers in proxy.seen + mirror.seen],
    )


@pytest.mark.filterwarnings("ignore::ResourceWarning")  # Python 3.11.2 does not close the response of a failed tunnel.
def test_a_tunnel_hides_the_password_of_the_mirror_from_the_proxy(host, serve):
    proxy = serve((407, {}))

    with pytest.raises(SourceError, match="the proxy returns HTTP 407"):
        get(host, Server("https://mirror", "user", "password"), proxy=Server(proxy.url, "proxy", "password"))
    gc.collect()  # or the warning would fail a later test

    assert ["Proxy-Authorization"] == [name for name in proxy.seen[0] if "Auth" in name]


def test_a_full_disk_is_not_the_fault_of_the_mirror(host, serve):
    with pytest.raises(OSError, match="full"), Downloader(Downloads(), host.clock).open(Server(serve(b"file").url)):
        raise OSError(errno.ENOSPC, "full")


@pytest.mark.parametrize(
    ("kind", "patience", "attempts"),
    [(download.UNREACHABLE, 1800, 5), (download.UNREACHABLE, 0, 2), (download.DAMAGED, 1800, 1)],
)
def test_only_an_unreachable_source_is_tried_again(host, serve, kind, patience, attempts):
    tried = []

    def attempt(source):
        tried.append(source)
        raise SourceError("failed", kind)

    with pytest.raises(DownloadError):
        Downloader(Downloads(), host.clock, patience).first([Server("a")], attempt)

    assert (attempts, sum(download.PAUSES[: attempts - 1])) == (len(tried), host.clock.elapsed)


def mirrored(server, upstream="github.com"):
    return Downloads([Server(server.url, upstream=upstream)])


@pytest.mark.parametrize(("cached", "is_new"), [("archive", False), ("forged", True)])
def test_a_cached_archive_is_verified_again(host, serve, cached, is_new):
    archive = host_archive("containerd", "2.9.0", f"sha256:{DIGEST}")
    path = f"/cache/{archive.name.replace('/', '-')}"
    host.write(path, cached)

    assert (path, is_new) == fetch_archive(host, mirrored(serve(b"archive")), archive, "/cache")
    assert "archive" == host.read(path)


@pytest.mark.parametrize(
    ("checksum", "answers"),
    [
        pytest.param("", [b"0" * 64, b"archive"], id="the published checksum differs"),
        pytest.param("", [b"<html>", b"archive"], id="no checksum is published"),
        pytest.param("", [f"{DIGEST}  other.tar.gz".encode(), b"archive"], id="only that of another file"),
        pytest.param("sha256:" + "0" * 64, [b"archive"], id="the checksum of the user differs"),
    ],
)
def test_an_archive_that_cannot_be_verified_is_not_kept(host, serve, checksum, answers):
    with pytest.raises(InputError, match="container_runtime_checksums"):
        fetch_archive(host, mirrored(serve(*answers)), host_archive("containerd", "2.9.0", checksum), "/cache")

    assert {} == host.files("/cache")


@pytest.mark.parametrize(
    ("answer", "checksum", "place"),
    [((404, {}), f"sha256:{DIGEST}", "container_runtime_version"), (b"archive", "", "container_runtime_checksums")],
)
def test_preflight_needs_the_archive_and_its_checksum(host, serve, answer, checksum, place):
    with pytest.raises(InputError, match=f"^{place}"):
        check_archive(host, mirrored(serve(answer)), host_archive("containerd", "2.9.0", checksum))


def test_preflight_accepts_a_registry_that_asks_for_a_token_but_not_one_that_rejects_the_login(host, serve):
    downloads = mirrored(serve((401, {"WWW-Authenticate": "Bearer realm=a"}), (401, {})), "127.0.0.1:1")

    check_image(host, downloads, "127.0.0.1:1/pause:1")
    with pytest.raises(InputError, match="HTTP 401"):
        check_image(host, downloads, "127.0.0.1:1/pause:1")


def test_a_pull_is_repeated_after_pauses_and_then_fails(server):
    server.on("pull", Fail(), USUAL, Fail("ctr: not found"))

    pull_image(server, Downloads(), "a")
    with pytest.raises(InputError, match="b: not found"):
        pull_image(server, Downloads(), "b")

    assert (2 + 5, 1 + 35) == (len(server.asked("pull")), server.clock.elapsed)


def test_a_runtime_that_does_not_respond_lacks_no_image_but_fails(server):
    server.on("^ctr --namespace=k8s.io images list", "a", Fail())

    assert ["b"] == missing_images(server, ["a", "b"])
    with pytest.raises(OSError, match="refused"):
        missing_images(server, ["a"])
