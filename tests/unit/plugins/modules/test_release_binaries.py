# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module release_binaries, with web servers on loopback. The scenario cloud adds TLS and a real proxy."""

from __future__ import annotations

import hashlib
import io
import os
import tarfile
import threading
from contextlib import ExitStack
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._downloads.host import download
from ansible_collections.quorum.kube.plugins.module_utils._downloads.mirrors import (
    Downloads,
    parse_mirrors,
    parse_proxy,
)
from ansible_collections.quorum.kube.plugins.modules.internal import container_runtime_info, release_binaries

DEAD = "http://127.0.0.1:1"
SILENCE, CUT = "silence", "cut"


def archive(**binaries):
    buffer = io.BytesIO()
    with tarfile.open(fileobj=buffer, mode="w:gz") as content:
        for name, text in binaries.items():
            entry = tarfile.TarInfo(f"./bin/{name}")
            entry.size = len(text)
            content.addfile(entry, io.BytesIO(text.encode()))
    return buffer.getvalue()


ARCHIVE = archive(ctr="1")


class Mirror(BaseHTTPRequestHandler):
    """Responds with `server.script`, and repeats its last entry: a body, a status, a URL, SILENCE or CUT."""

    def do_GET(self):
        script = self.server.script
        self.server.requests.append((self.path, self.headers))
        step = script.pop(0) if len(script) > 1 else script[0]
        if step == SILENCE:
            self.rfile.read(1)
            return
        body = ARCHIVE if step == CUT else step if isinstance(step, bytes) else b""
        self.send_response(200 if body else step if isinstance(step, int) else 302)
        self.send_header("Location", str(step))
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body[:20] if step == CUT else body)

    def log_message(self, *_args):
        pass


@pytest.fixture
def serve():
    with ExitStack() as stack:

        def start(*script):
            server = stack.enter_context(ThreadingHTTPServer(("127.0.0.1", 0), Mirror))
            server.script, server.requests, server.url = list(script), [], f"http://127.0.0.1:{server.server_port}"
            threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
            stack.callback(server.shutdown)
            return server

        yield start


def release(**fields):
    checksum = f"sha256:{hashlib.sha256(ARCHIVE).hexdigest()}"
    return {"project": "containerd", "version": "2.9.0", "checksum": checksum, "binaries": ["ctr"], **fields}


def fetch(host, *urls, proxy="", check_mode=False, dest="/bin", **fields):
    downloads = Downloads(parse_mirrors({"github.com": list(urls)}), proxy=parse_proxy(proxy)).as_option()
    releases = [release(**fields, **({"dest": dest} if dest else {}))]
    return host.run_module(release_binaries, releases=releases, downloads=downloads, check_mode=check_mode)


def install(host, *sources, **options):
    releases = [release(source_dir=source, binaries=binaries, dest="/bin") for source, binaries in sources]
    return host.run_module(release_binaries, releases=releases, **options)


@pytest.mark.parametrize("fault", [503, 429, CUT, SILENCE])
def test_a_passing_fault_is_retried_and_a_dead_mirror_skipped(host, serve, monkeypatch, fault):
    monkeypatch.setattr(download, "SILENT_SECONDS", 3 if fault == SILENCE else 300)

    assert {"changed": True, "installed": ["ctr"]} == fetch(host, DEAD, serve(fault, ARCHIVE).url)
    assert ({"ctr": "1"}, False) == (host.files("/bin"), host.exists("/var/cache/quorum.kube"))


def test_a_redirect_may_have_any_name(host, serve):
    assert ["ctr"] == fetch(host, serve(f"{serve(ARCHIVE).url}/blobs/0123").url)["installed"]


def test_a_damaged_copy_is_replaced_by_that_of_the_next_mirror(host, serve):
    forged = serve(archive(ctr="forged"))

    fetch(host, forged.url, serve(ARCHIVE).url)

    assert ({"ctr": "1"}, 1) == (host.files("/bin"), len(forged.requests))


def test_without_a_pinned_checksum_the_published_one_applies(host, serve):
    server = serve(hashlib.sha256(ARCHIVE).hexdigest().encode(), ARCHIVE)

    assert ["ctr"] == fetch(host, server.url, checksum="")["installed"]
    assert [".sha256sum", ".gz"] == [os.path.splitext(path)[1] for path, _headers in server.requests]


@pytest.mark.parametrize(
    ("script", "place", "found", "requests"),
    [
        ([archive(ctr="forged")], "container_runtime_checksums", "bytes have the checksum", 1),
        ([ARCHIVE[:-20]], "container_runtime_checksums", f"its {len(ARCHIVE) - 20} bytes", 1),
        ([404], "container_runtime_version", "HTTP 404", 1),
        ([503], "kube_mirrors", "HTTP 503", 5),
        ([CUT], "kube_mirrors", "the connection ended after 20 bytes", 5),
    ],
    ids=["wrong checksum", "truncated", "no such version", "always busy", "always cut"],
)
def test_a_failure_names_the_url_and_the_variable_and_leaves_nothing(host, serve, script, place, found, requests):
    server = serve(*script)

    (problem,) = fetch(host, server.url)["problems"]

    assert (place, requests, {}) == (problem["place"], len(server.requests), host.files("/"))
    assert problem["found"].startswith(f"{server.url}/containerd/containerd/releases/download/v2.9.0/")
    assert found in problem["found"]


def test_the_proxy_gets_its_login_and_that_of_the_environment_is_ignored(host, serve, monkeypatch):
    monkeypatch.setenv("http_proxy", DEAD)
    proxy = serve(ARCHIVE)

    fetch(host, "http://mirror.invalid", proxy=proxy.url.replace("//", "//u:s3c@"))

    assert [("http://mirror.invalid/containerd", "Basic dTpzM2M=")] == [
        (path[:32], headers["Proxy-Authorization"]) for path, headers in proxy.requests
    ]


def test_a_rejected_login_is_not_retried_or_shown(host, serve):
    proxy = serve(407)

    result = fetch(host, "http://mirror.invalid", proxy=proxy.url.replace("//", "//u:s3c@"))

    assert (["kube_http_proxy"], 1) == ([problem["place"] for problem in result["problems"]], len(proxy.requests))
    assert "s3c" not in str(result)


def test_an_archive_without_a_destination_waits_for_its_installation(host, serve):
    server = serve(ARCHIVE)

    changes = [fetch(host, server.url, dest=dest)["changed"] for dest in ("", "", "/bin")]
    files = host.files("/")
    del files["var/lib/quorum.kube/ctr.sha256"]

    assert ([True, False, True], 1, {"bin/ctr": "1"}) == (changes, len(server.requests), files)


def test_check_mode_downloads_nothing(host):
    assert ({"changed": True, "installed": ["ctr"]}, {}) == (fetch(host, DEAD, check_mode=True), host.files("/"))


def test_only_new_and_changed_binaries_are_installed(host):
    results = []
    for shim in "112":
        host.write("/source/containerd-v2.9.0/ctr", "1")
        host.write("/source/containerd-v2.9.0/shim", shim)
        results.append(install(host, ("/source", ["ctr", "shim"])))

    assert [["ctr", "shim"], [], ["shim"]] == [result["installed"] for result in results]
    assert {"ctr": "1", "shim": "2"} == host.files("/bin")
    assert {0o100755} == {file.stat().st_mode for file in host.file("/bin").iterdir()}


def test_a_running_process_keeps_its_old_file(host):
    host.write("/bin/ctr", "old")
    host.write("/source/containerd-v2.9.0/ctr", "new")

    with host.file("/bin/ctr").open() as running:
        install(host, ("/source", ["ctr"]))

        assert ("old", "new") == (running.read(), host.read("/bin/ctr"))


def test_all_missing_binaries_are_reported_and_nothing_is_installed(host):
    host.write("/source/containerd-v2.9.0/ctr", "1")

    result = install(host, ("/source", ["ctr"]), ("/source", ["a"]), ("/missing", ["c"]))

    expected = ["a is not in /source/containerd-v2.9.0", "/missing/containerd-v2.9.0 is not on the host"]
    assert (expected, False) == ([problem["found"] for problem in result["problems"]], host.exists("/bin"))


@pytest.mark.parametrize(("response", "problem"), [(ARCHIVE, ""), (404, "container_runtime_crictl_version")])
def test_crictl_is_downloaded_only_from_a_mirror_that_has_it(host, serve, response, problem):
    downloads = Downloads(parse_mirrors({"github.com": serve(response).url})).as_option()
    crictl = {"version": "1.37.0", "checksum": release()["checksum"]}

    result = host.run_module(container_runtime_info, crictl=crictl, downloads=downloads)

    assert problem == result["crictl_problem"].partition(":")[0]
    assert (not problem) == result["installs_crictl"]
