# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the gate refuses from a server. cli/test_fetch.py downloads with the real helm and git."""

from __future__ import annotations

import hashlib
import io
import json
import socket
import tarfile
from contextlib import ExitStack, nullcontext
from pathlib import Path
from types import SimpleNamespace
from urllib.request import Request

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.releases.budget import Budget
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.releases.model import (
    BuildError,
    RemoteChart,
    UnavailableError,
)
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.releases.remote import cache as cache_module
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.releases.remote import downloads
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.releases.remote.hosts import Hosts, Url
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.releases.remote.proxy import filtering_proxy
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.releases.remote.urls import kustomize_source
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.releases.remote.versions import best_version

COMMIT = "a" * 40


def archive(name="web/values.yaml", kind=tarfile.REGTYPE, size=0):
    buffer = io.BytesIO()
    with tarfile.open(fileobj=buffer, mode="w:gz") as tar:
        entry = tarfile.TarInfo("web/Chart.yaml")
        entry.size = len(b"version: 1.0.0")
        tar.addfile(entry, io.BytesIO(b"version: 1.0.0"))
        entry = tarfile.TarInfo(name)
        entry.type, entry.linkname, entry.size = kind, "/etc/passwd", size
        tar.addfile(entry, io.BytesIO(bytes(size)))
    return buffer.getvalue()


ARCHIVE = archive()
DIGEST = hashlib.sha256(ARCHIVE).hexdigest()


@pytest.fixture
def remote(monkeypatch, tmp_path):
    """Stands in for helm and git. A test sets the `archive`, the `entries` of the index, or the `commit`."""
    state = SimpleNamespace(archive=ARCHIVE, entries={}, commit=COMMIT, calls=[], target=tmp_path / "scratch/target")
    state.target.parent.mkdir()

    def run(command, _seconds=0, environment=(), **_options):
        state.calls.append(SimpleNamespace(command=command, environment=environment))
        if command[:3] == ["helm", "repo", "update"]:
            Path(command[-1].partition("=")[2], "source-index.yaml").write_text(json.dumps({"entries": state.entries}))
        elif "pull" in command:
            state.target.with_name("web.tgz").write_bytes(state.archive)
        elif "init" in command:
            state.target.with_name("git").mkdir()
        return state.commit.encode() if "rev-parse" in command else b""

    monkeypatch.setattr(downloads, "_run", run)
    with ExitStack() as resources:
        state.downloader = downloads.Downloader(Hosts(), resources)
        yield state


def refusal(text):
    return pytest.raises(BuildError, match=text) if text else nullcontext()


def pull(remote, url="oci://example.com/web", repository="oci://example.com", version="1.0.0", digest=""):
    remote.downloader.chart(RemoteChart(repository, "web", version, digest), Url.parse(url), remote.target)


@pytest.mark.parametrize(
    "entry",
    [
        {"name": "web/../../outside"},
        {"name": "web\\..\\..\\outside"},
        {"name": "web//outside"},
        {"kind": tarfile.SYMTYPE},
        {"kind": tarfile.LNKTYPE},
        {"size": 10_000},
    ],
    ids=str,
)
def test_an_archive_has_no_link_and_stays_in_its_directory_and_its_limit(remote, monkeypatch, entry):
    monkeypatch.setattr(downloads, "_MAX_CHART_BYTES", 10_000)
    remote.archive = archive(**entry)

    with refusal("too large, or has a link or a path that leads out"):
        pull(remote)


@pytest.mark.parametrize(
    "entry", [{"name": "web/.helmignore"}, {"name": "web/templates", "kind": tarfile.DIRTYPE}], ids=str
)
def test_an_archive_cannot_hide_its_files_from_helm(remote, entry):
    remote.archive = archive(**entry)

    pull(remote)

    assert ["Chart.yaml"] == [path.name for path in remote.target.iterdir()]


@pytest.mark.parametrize(
    ("entries", "expected"),
    [
        ({"web": [{"version": "v1.0.0", "digest": f"sha256:{DIGEST}"}]}, ""),
        ({"web": [{"version": "1.0.0"}]}, ""),
        ({"web": [{"version": "1.0.0", "digest": "0"}, {"version": "2.0.0", "digest": DIGEST}]}, "the index says 0"),
        ({"web": [{"version": "2.0.0"}], "other": [{"version": "1.0.0"}]}, "which the index does not list"),
    ],
    ids=["its digest", "no digest", "the digest of another version", "the version of another chart"],
)
def test_a_chart_must_be_the_one_that_the_index_lists(remote, entries, expected):
    remote.entries = entries

    with refusal(expected):
        pull(remote, "https://example.com/web", "https://example.com")


@pytest.mark.parametrize(
    ("options", "expected"),
    [
        ({}, "--version=1.0.0 -- oci://example.com/web"),
        ({"digest": "sha256:1"}, "-- oci://example.com/web@sha256:1"),
        ({"version": "latest"}, "-- oci://example.com/web:latest"),
        ({"url": "http://mirror/v2/a/web"}, "--plain-http --version=1.0.0 -- oci://mirror/a/web"),
    ],
)
def test_helm_gets_the_pinned_digest_and_uses_tls_unless_the_mirror_has_none(remote, options, expected):
    pull(remote, **options)

    assert [expected] == [" ".join(call.command[3:]) for call in remote.calls]


@pytest.mark.parametrize(
    ("revision", "expected"),
    [
        ("b" * 40, f"the server sends the commit {COMMIT}"),
        ("--upload-pack=id", "is not a branch, a tag or a commit"),
        ("main:refs/heads/a", "is not a branch, a tag or a commit"),
        ("semver 9.x", "no tag matches"),
    ],
)
def test_git_checks_out_nothing_but_the_requested_revision(remote, revision, expected):
    with refusal(expected):
        remote.downloader.checkout(Url.parse("https://example.com/a.git"), revision, remote.target)

    assert not remote.target.exists()


def test_git_gets_neither_other_protocols_nor_the_repository_of_a_hook(remote, monkeypatch):
    monkeypatch.setenv("GIT_INDEX_FILE", "/checkout/.git/index")

    with ExitStack() as resources:
        downloads.Downloader(Hosts(), resources).checkout(Url.parse("https://example.com/a.git"), COMMIT, remote.target)

    assert {(None, "http:https:ssh")} == {
        (call.environment.get("GIT_INDEX_FILE"), call.environment["GIT_ALLOW_PROTOCOL"]) for call in remote.calls
    }


@pytest.mark.parametrize(
    ("url", "missing_bytes", "limits", "expected"),
    [
        ("https://example.com/a", 0, {}, ""),
        ("https://example.com/a", 1, {}, "only a part"),
        ("https://example.com/a", 0, {"MAX_OUTPUT_MIB": 0}, "more than 0 MiB"),
        ("https://example.com/a", 0, {"BUILD_SECONDS": -1}, "or -1 seconds"),
        ("ssh://example.com/a", 0, {}, "needs an HTTP URL"),
    ],
)
def test_a_file_must_arrive_whole_and_within_its_limits(remote, monkeypatch, url, missing_bytes, limits, expected):
    answer = SimpleNamespace(read1=io.BytesIO(b"a: b").read1, length=missing_bytes)
    opener = SimpleNamespace(open=lambda *_arguments, **_options: nullcontext(answer))
    for name, value in {"build_opener": lambda _handler: opener, **limits}.items():
        monkeypatch.setattr(downloads, name, value)

    with refusal(expected):
        remote.downloader.file(Url.parse(url), remote.target)


@pytest.mark.parametrize(
    ("url", "expected"),
    [
        ("https://example.com/b?signature=a;b", ""),
        ("https://example.com:8443/b", "example.com:8443 is not an allowed host"),
        ("ftp://example.com/b", "an unusual URL"),
        ("ssh://example.com/b", "an unusual URL"),
    ],
)
def test_a_redirect_leads_only_to_an_allowed_port_with_http(url, expected):
    redirects = downloads._Redirects(Hosts(["example.com"]))

    with refusal(expected):
        redirects.redirect_request(Request("https://example.com/a"), None, 302, "", {}, url)


@pytest.mark.parametrize(
    ("line", "proxy", "expected"),
    [
        ("CONNECT 127.0.0.1:{port} HTTP/1.1", "", "200"),
        ("CONNECT localhost:{port} HTTP/1.1", "", "403"),
        ("CONNECT 127.0.0.1:99999 HTTP/1.1", "", "403"),
        ("GET http://127.0.0.1@localhost:{port}/ HTTP/1.1", "", "400"),
        ("CONNECT 127.0.0.1:{port} HTTP/1.1", "socks5://127.0.0.1:{port}", "502"),
    ],
)
def test_the_proxy_opens_a_tunnel_only_to_an_allowed_host(monkeypatch, line, proxy, expected):
    with socket.create_server(("127.0.0.1", 0)) as server:
        port = server.getsockname()[1]
        monkeypatch.setenv("no_proxy", "other" if proxy else "*")
        monkeypatch.setenv("https_proxy", proxy.format(port=port) or "socks5://bypassed")
        with (
            filtering_proxy(lambda host, _port: host == "127.0.0.1") as proxy_port,
            socket.create_connection(("127.0.0.1", proxy_port), timeout=60) as client,
        ):
            client.sendall(f"{line.format(port=port)}\r\n\r\n".encode())

            assert f"HTTP/1.1 {expected}" == client.recv(4096)[:12].decode()


@pytest.mark.parametrize(
    "url", ["https://user@example.com/a", "https://example.com:65536/a", "https://a:b@example.com"]
)
def test_a_url_with_a_login_or_an_invalid_port_has_no_location(url):
    with pytest.raises(UnavailableError, match="only from plain"):
        Hosts().locate(url)


def test_a_mirror_has_a_plain_host_as_its_key_and_an_http_url():
    mirrors = {"a b": "https://mirror", "ghcr.io": "ssh://mirror", "quay.io": "http://mirror:65535"}

    assert ['the key "a b"', "ghcr.io: an invalid URL"] == [problem.found for problem in Hosts((), mirrors).problems()]


def test_only_an_allowed_host_on_loopback_opens_a_port_beside_the_proxy():
    assert [81, 80, 443] == Hosts(["127.0.0.1:81", "localhost", "example.com:82"]).loopback_ports()


@pytest.mark.parametrize(
    ("url", "expected"),
    [
        ("https://example.com/a/b/c?ref=v1", "/checkout/c"),
        ("ssh://example.com/a/b/c", "/checkout/c"),
        ("https://example.com/a/b.yaml?ref=v1", "file"),
        ("https://example.com", "file"),
    ],
)
def test_a_remote_base_stays_in_its_repository(url, expected):
    cache = SimpleNamespace(checkout=lambda *_arguments: "/checkout", file=lambda _url: "file")

    assert expected == kustomize_source(url, cache)
    with pytest.raises(UnavailableError, match="outside its Git repository"):
        kustomize_source("https://example.com/a.git//../b", cache)


@pytest.mark.parametrize(
    ("wanted", "expected"),
    [
        ("~1.2.3", "1.2.3"),
        ("^1.2.3", "1.2.3"),
        ("~1.2.4", None),
        ("^1.2.4", None),
        ("<=1.2.3-rc.1", "1.0.0"),
        ("9.x ||", None),
    ],
)
def test_a_range_has_a_lower_bound_and_a_release_follows_its_candidates(wanted, expected):
    assert expected == best_version(["nightly", "1.0.0", "1.2.3"], wanted)


@pytest.fixture
def runs(monkeypatch, tmp_path):
    """Return a function that repeats a lookup in two runs with `fetch`, and returns the number of downloads."""
    targets = []

    def download(_downloader, *arguments):
        targets.append(arguments[-1])
        arguments[-1].write_text("content")

    for name in ("chart", "checkout", "file"):
        monkeypatch.setattr(downloads.Downloader, name, download)

    def run(*lookups):
        for _run in range(2):
            with cache_module.Cache(str(tmp_path), True, Hosts(), Budget()) as cache:
                for name, *arguments in lookups * 2:
                    getattr(cache, name)(*arguments)
        return len(targets)

    return run


URL, PINNED = "https://example.com/a", f"sha256:{DIGEST}"


@pytest.mark.parametrize(
    ("lookup", "count"),
    [
        (("chart", RemoteChart(URL, "web", "1.0.0")), 1),
        (("chart", RemoteChart(URL, "web", "1.x", PINNED)), 1),
        (("chart", RemoteChart(URL, "web", "1.x")), 2),
        (("checkout", URL, COMMIT), 1),
        (("checkout", URL, "refs/tags/stable"), 1),
        (("checkout", URL, "v1.0.0"), 1),
        (("checkout", URL, "main"), 2),
        (("file", f"{URL}/v1.0.0/a.yaml"), 1),
        (("file", f"{URL}/latest/a.yaml"), 2),
    ],
)
def test_what_is_pinned_is_downloaded_once_and_anything_else_once_in_each_run(runs, lookup, count):
    assert count == runs(lookup)


def test_a_chart_at_the_top_of_the_cache_does_not_stand_in_for_a_digest(runs, tmp_path):
    (tmp_path / "web-1.0.0.tgz").touch()

    assert [0, 1] == [runs(("chart", RemoteChart(URL, "web", "", digest))) for digest in ("", PINNED)]


@pytest.mark.parametrize("chart", [RemoteChart(URL, "--help"), RemoteChart(URL, "web", "", "md5:1")])
def test_a_chart_with_an_invalid_name_or_digest_is_not_downloaded(runs, chart):
    with pytest.raises(UnavailableError, match="the name or the digest of the chart is invalid"):
        runs(("chart", chart))


def test_the_downloads_of_a_run_have_a_limit_for_their_size(runs, monkeypatch):
    monkeypatch.setattr(cache_module, "MAX_DOWNLOADED_MIB", 0)

    with pytest.raises(InputError, match="or 0 MiB"):
        runs(("file", f"{URL}/a"), ("file", f"{URL}/b"))
