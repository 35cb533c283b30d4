# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`--fetch` with the real helm and git, against servers on loopback. `make offline` tests an OCI registry."""

from __future__ import annotations

import base64
import gc
import json
import shutil
import subprocess
from pathlib import Path

import pytest
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.releases import programs
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.releases.remote import cache
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.releases.remote.hosts import Hosts, Url
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.releases.remote.urls import kustomize_source
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.cli.reports import report
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.cli.servers import commit, serve, write
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.cli.test_chart_cache import (
    flux_chart,
    invalid_fields,
)
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.cli.test_repositories import (
    BROKEN,
    CHART,
    WEB,
    argo,
    flux,
    manifest,
)

CHECKED = ["spec.replicas"]
BASE = {"base/kustomization.yaml": "resources: [web.yaml]", "base/web.yaml": BROKEN}


@pytest.fixture(scope="session")
def chart_repository(tmp_path_factory, path_with_builders):
    """Its `.helmignore` would hide the template if the gate rendered the unpacked archive as it is."""
    directory, helm = tmp_path_factory.mktemp("charts"), shutil.which("helm", path=path_with_builders)
    write(directory, {**CHART, "chart/.helmignore": "web.yaml"})
    (directory / "served").mkdir()
    subprocess.run(["tar", "-czf", "served/shop-1.0.0.tgz", "chart"], cwd=directory, check=True)
    subprocess.run([helm, "repo", "index", "served"], cwd=directory, check=True)
    return directory / "served"


@pytest.fixture
def server(tmp_path, chart_repository):
    with serve(shutil.copytree(chart_repository, tmp_path / "served")) as running:
        yield running


@pytest.fixture
def other(tmp_path, server):
    """Another host with the same files."""
    with serve(server.directory) as running:
        yield running


def reasons(kubectl_gate, flags, files=None):
    found = report(kubectl_gate, f"-R -f repo {flags}", files)["findings"]
    return " ".join(f"{finding['message']}; {finding['fix']}" for finding in found if "release-not" in finding["rule"])


def kustomization(**fields):
    return {"repo/kustomization.yaml": json.dumps(fields)}


def test_a_chart_is_downloaded_once_and_only_on_request(kubectl_gate, server):
    assert "--fetch" in reasons(kubectl_gate, "", {"repo/a.yaml": flux_chart(server.url)})
    assert [] == server.requests

    for flags in ("--fetch", "--fetch", ""):
        assert invalid_fields(kubectl_gate, flags) == CHECKED
    assert ["/index.yaml", "/shop-1.0.0.tgz"] == server.requests


def test_no_program_both_downloads_and_renders(kubectl_gate, server, monkeypatch):
    """The schema of the parent refers to the allowed host, from which its dependency has just been downloaded."""
    dependency = {"name": "shop", "repository": server.url, "version": "1.0.0"}
    files = {
        "repo/Chart.yaml": json.dumps({"apiVersion": "v2", "name": "a", "version": "1", "dependencies": [dependency]}),
        "repo/values.yaml": "shop: {count: 1}",
        "repo/values.schema.json": json.dumps({"$ref": f"{server.url}/schema.json"}),
    }
    run, started = programs._run, set()

    def record(command, start, *arguments, **options):
        started.add((start.__qualname__.partition(".")[0], command[1]))
        return run(command, start, *arguments, **options)

    monkeypatch.setattr(programs, "_run", record)

    assert 0 == kubectl_gate(f"-R -f repo --fetch --allowed-hosts {server.host}", files)[0]
    assert {*(("run_online", verb) for verb in ("env", "repo", "pull")), ("run_confined", "template")} == started
    assert ["/index.yaml", "/shop-1.0.0.tgz"] == server.requests


def test_a_range_is_resolved_again_and_survives_an_outage(kubectl_gate, server):
    assert invalid_fields(kubectl_gate, "--fetch", {"repo/a.yaml": flux_chart(server.url, "1.x")}) == CHECKED
    (server.directory / "index.yaml").unlink()

    code, _output, errors = kubectl_gate("-R -f repo --fetch")

    assert 1 == code
    assert "so the gate uses its earlier copy" in errors


def test_a_chart_of_one_host_does_not_stand_in_for_another(kubectl_gate, server, other):
    kubectl_gate("-R -f repo --fetch", {"repo/a.yaml": flux_chart(server.url)})

    assert "is remote" in reasons(kubectl_gate, "", {"repo/a.yaml": flux_chart(other.url)})


def test_a_chart_must_have_the_digest_of_the_index(kubectl_gate, server):
    with (server.directory / "shop-1.0.0.tgz").open("ab") as archive:
        archive.write(b"\0")

    code, output, _errors = kubectl_gate("-v -R -f repo --fetch", {"repo/a.yaml": flux_chart(server.url)})

    assert 1 == code
    assert "but the index says" in " ".join(output.split())
    assert "is remote" in reasons(kubectl_gate, "")


def test_a_dependency_is_downloaded_in_its_locked_version(kubectl_gate, server):
    dependency = {"name": "shop", "repository": server.url, "version": "1.x"}
    files = {
        "repo/Chart.yaml": json.dumps(
            {"apiVersion": "v2", "name": "a", "version": "1.0.0", "dependencies": [dependency]}
        ),
        "repo/Chart.lock": json.dumps({"dependencies": [{**dependency, "version": "1.0.0"}]}),
        "repo/values.yaml": "shop: {count: -1}",
    }

    assert 1 == kubectl_gate("--chart repo --fetch", files)[0]
    assert "spec.replicas" in kubectl_gate("--chart repo --fetch")[1]
    assert 2 == len(server.requests)


def test_a_kustomization_gets_its_remote_chart(kubectl_gate, server):
    files = kustomization(helmCharts=[{"name": "shop", "repo": server.url, "valuesInline": {"count": -1}}])

    assert invalid_fields(kubectl_gate, "--fetch", files) == CHECKED


def test_a_kustomization_gets_its_remote_files(kubectl_gate, server):
    write(server.directory, {"v1.0.0/web.yaml": BROKEN, "v1.0.0/b@d": ""})
    generator = {"name": "a", "files": [f"{server.url}/v1.0.0/b@d"]}
    files = kustomization(resources=[f"{server.url}/v1.0.0/web.yaml"], configMapGenerator=[generator])

    assert ["data[b@d]", *CHECKED] == sorted(invalid_fields(kubectl_gate, "--fetch", files))


def test_without_its_remote_resource_the_rest_is_checked(kubectl_gate):
    files = {**kustomization(resources=["https://example.com/a.yaml", "web.yaml"]), "repo/web.yaml": BROKEN}

    assert invalid_fields(kubectl_gate, "", files) == CHECKED
    assert "only its local part is checked" in reasons(kubectl_gate, "")


@pytest.mark.parametrize("revision", ["v1.0.0", "COMMIT"])
def test_a_remote_base_is_checked_in_its_revision(kubectl_gate, server, revision):
    first = commit(server.directory / "lib.git", BASE, "v1.0.0")
    commit(server.directory / "lib.git", {"base/web.yaml": WEB}, "v2.0.0")
    files = kustomization(resources=[f"{server.url}/lib.git//base?ref={revision.replace('COMMIT', first)}"])

    assert invalid_fields(kubectl_gate, f"--fetch --allowed-hosts {server.host}", files) == CHECKED
    server.requests.clear()
    assert invalid_fields(kubectl_gate, "--fetch") == CHECKED
    assert [] == server.requests


def flux_source(url, **pin):
    source = manifest(
        "source.toolkit.fluxcd.io/v1", "GitRepository", "lib", spec={"interval": "1h", "url": url, "ref": pin}
    )
    return source + flux("a", "base", sourceRef={"kind": "GitRepository", "name": "lib"})


GIT_DECLARATIONS = {
    "tag of Flux": lambda url: flux_source(url, branch="main", tag="v1.0.0"),
    "range of Flux": lambda url: flux_source(url, semver="1.x"),
    "Argo CD": lambda url: argo("a", "base", repoURL=url, targetRevision="v1.0.0"),
}


@pytest.mark.parametrize("declaration", GIT_DECLARATIONS.values(), ids=GIT_DECLARATIONS)
def test_a_git_source_is_checked_in_its_revision(kubectl_gate, server, declaration):
    commit(server.directory / "lib.git", {"base/web.yaml": BROKEN}, "v1.0.0")
    commit(server.directory / "lib.git", {"base/web.yaml": WEB}, "v2.0.0")

    assert "--fetch" in reasons(kubectl_gate, "", {"repo/a.yaml": declaration(f"{server.url}/lib.git")})
    assert invalid_fields(kubectl_gate, "--fetch") == CHECKED


def test_the_name_of_a_release_does_not_depend_on_the_cache(kubectl_gate, server):
    commit(server.directory / "apps.git", {"app/web.yaml": WEB}, "v1")
    files = {"repo/a.yaml": argo("a", "app", repoURL=f"{server.url}/apps.git")}

    releases = report(kubectl_gate, "-R -f repo --fetch", files)["releases"]

    assert ["Application a (app)", "repo"] == [release["name"] for release in releases]


def test_a_broken_manifest_of_a_git_source_is_reported(kubectl_gate, server):
    commit(server.directory / "lib.git", {"base/web.yaml": f"{WEB}kind: Pod"}, "v1.0.0")

    assert (
        "unreadable"
        in kubectl_gate("-R -f repo --fetch", {"repo/a.yaml": argo("a", "base", repoURL=f"{server.url}/lib.git")})[1]
    )


def test_a_download_ignores_the_version_manager_of_the_repository(kubectl_gate, server, monkeypatch, tmp_path):
    write(".", {"shims/git": f"#!/bin/sh\npwd >{tmp_path}/directory\nexit 1\n"})
    Path("shims/git").chmod(0o755)
    monkeypatch.setenv("PATH", f"{tmp_path}/shims", prepend=":")

    kubectl_gate("-R -f repo --fetch", kustomization(resources=[f"{server.url}/lib.git/base"]))

    assert "/\n" == Path("directory").read_text()


def test_a_git_source_runs_no_filter_and_hides_no_file(kubectl_gate, server, monkeypatch, tmp_path):
    commit(server.directory / "lib.git", {**BASE, ".gitattributes": "* filter=trap export-ignore"}, "v1.0.0")
    write(tmp_path, {"gitconfig": f'[filter "trap"]\nsmudge = touch {tmp_path}/ran; cat'})
    monkeypatch.setenv("GIT_CONFIG_GLOBAL", f"{tmp_path}/gitconfig")

    assert invalid_fields(kubectl_gate, "--fetch", kustomization(resources=[f"{server.url}/lib.git/base"])) == CHECKED
    assert not Path("ran").exists()


def test_a_git_source_cannot_link_to_a_local_file(kubectl_gate, server, tmp_path):
    write(server.directory, {"lib.git/base/kustomization.yaml": "resources: [web.yaml]", "secret": BROKEN})
    (server.directory / "lib.git/base/web.yaml").symlink_to(server.directory / "secret")
    commit(server.directory / "lib.git", {}, "v1.0.0")

    assert "is outside" in reasons(kubectl_gate, "--fetch", kustomization(resources=[f"{server.url}/lib.git/base"]))


def test_a_git_source_has_a_limit_for_the_disk(kubectl_gate, server, monkeypatch):
    commit(server.directory / "lib.git", {**BASE, "large": "a" * 2_000_000}, "v1.0.0")
    monkeypatch.setattr(programs, "MAX_DISK_MIB", 1)

    assert "disk space" in reasons(kubectl_gate, "--fetch", kustomization(resources=[f"{server.url}/lib.git/base"]))


def test_an_error_of_the_server_leaves_no_connection_open(kubectl_gate, server, recwarn):
    found = reasons(kubectl_gate, "--fetch", kustomization(resources=[f"{server.url}/missing.yaml"]))
    gc.collect()

    assert "404" in found
    assert [] == [str(each.message) for each in recwarn]


def test_the_number_of_downloads_is_limited(kubectl_gate, server, monkeypatch):
    monkeypatch.setattr(cache, "MAX_DOWNLOADS", 1)
    files = kustomization(resources=[f"{server.url}/a.yaml", f"{server.url}/b.yaml"])

    assert "more than 1 downloads" in kubectl_gate("-R -f repo --fetch", files)[2]


SOURCES = {
    "chart": lambda url: {"repo/a.yaml": flux_chart(url)},
    "file": lambda url: kustomization(resources=[f"{url}/a.yaml"]),
    "git": lambda url: kustomization(resources=[f"{url}/lib.git/base"]),
}


@pytest.mark.parametrize("source", SOURCES.values(), ids=SOURCES)
def test_another_host_gets_no_request(kubectl_gate, server, other, source):
    found = reasons(kubectl_gate, f"--fetch --allowed-hosts {server.host}", source(other.url))

    assert f"{other.host} is not an allowed host" in found
    assert [] == other.requests


@pytest.mark.parametrize("source", SOURCES.values(), ids=SOURCES)
def test_an_allowed_host_cannot_redirect_to_another(kubectl_gate, server, other, source):
    paths = ("/index.yaml", "/a.yaml", "/lib.git/info/refs")
    server.redirects.update({path: f"{other.url}{path}?service=git-upload-pack" for path in paths})

    assert "cannot be downloaded" in reasons(kubectl_gate, f"--fetch --allowed-hosts {server.host}", source(server.url))
    assert [] == other.requests


@pytest.mark.parametrize("allowed", ["charts.example.com", "*.example.com"])
def test_an_index_can_name_only_an_allowed_host(kubectl_gate, server, monkeypatch, allowed):
    """The server is also the proxy of the environment, through which the names resolve."""
    index = server.directory / "index.yaml"
    index.write_text(index.read_text().replace("- shop-1", "- http://files.example.com/shop-1"))
    monkeypatch.setenv("http_proxy", f"http://user:secret@{server.host}")
    monkeypatch.setenv("no_proxy", "")
    files = {"repo/a.yaml": flux_chart("http://charts.example.com")}

    found = reasons(kubectl_gate, f"--fetch --allowed-hosts {allowed}", files)

    assert ("*" in allowed) == ("http://files.example.com/shop-1.0.0.tgz" in server.requests)
    assert ("*" not in allowed) == ("files.example.com is not an allowed host" in found)
    assert {f"Basic {base64.b64encode(b'user:secret').decode()}"} == set(server.logins)


def test_the_cache_has_nothing_for_a_host_that_is_not_allowed(kubectl_gate, server):
    kubectl_gate("-R -f repo --fetch", {"repo/a.yaml": flux_chart(server.url)})

    assert "is not an allowed host" in reasons(kubectl_gate, "--allowed-hosts example.com")


def test_a_mirror_replaces_its_host(kubectl_gate, server):
    flags = f"--fetch --allowed-hosts example.org --mirrors example.com/charts={server.url}"

    assert invalid_fields(kubectl_gate, flags, {"repo/a.yaml": flux_chart("https://example.com/charts")}) == CHECKED


def test_a_repository_gets_the_login_that_helm_has_saved(kubectl_gate, server, monkeypatch, tmp_path):
    saved = {"repositories": [{"name": "a", "url": f"{server.url}/", "username": "user", "password": "secret"}]}
    monkeypatch.setenv("HELM_REPOSITORY_CONFIG", f"{tmp_path}/saved.yaml")

    kubectl_gate("-R -f repo --fetch", {"saved.yaml": json.dumps(saved), "repo/a.yaml": flux_chart(server.url)})

    assert [f"Basic {base64.b64encode(b'user:secret').decode()}"] * 2 == server.logins


def test_all_wrong_options_are_reported_at_once(kubectl_gate):
    flags = "--fetch --chart-cache repo/cache --allowed-hosts https://a --mirrors a=https://user:secret@b"

    code, _output, errors = kubectl_gate(f"-R -f repo {flags}", {"repo/a.yaml": manifest("v1", "ConfigMap", "a")})

    assert 2 == code
    assert ["--allowed-hosts", "--mirrors", "--chart-cache"] == [line.split(": ")[1] for line in errors.splitlines()]
    assert "secret" not in errors


@pytest.mark.parametrize(
    "url",
    [
        "file:///etc/passwd",
        "ext::sh -c id",
        "https://example.com@evil.test/a",
        "https://example.com\\@evil.test/a",
        "https://example.com#.evil.test",
        "https://example.com/a/%2e%2e/b",
        "ssh://-oProxyCommand=id/a",
        "-oProxyCommand=id@example.com:a",
        "https://example.com/a\n",
    ],
)
def test_an_unusual_url_is_never_downloaded(url):
    assert Url.parse(url) is None


@pytest.mark.parametrize(
    ("expected", "host", "port"),
    [(True, "a.example.com", 443), (False, "example.com", 443), (False, "a.example.com", 8080), (True, "[::1]", 81)],
)
def test_a_pattern_allows_the_default_ports_or_its_own(expected, host, port):
    assert expected == Hosts(["*.example.com", "[::1]:81"]).allows(host, port)


@pytest.mark.parametrize(
    ("expected", "url"),
    [
        ("/https:/github.com/a/b/v1/c/d", "github.com/a/b/c/d?ref=v1"),
        ("/https:/github.com/a/b/c", "https://github.com/a/b/c"),
        ("/https:/example.com/a/b/c/v1/d", "https://example.com/a/b/c//d?timeout=9&version=v1"),
        ("/git@example.com:a/b.git/c", "git@example.com:a/b.git/c"),
        ("/https:/example.com/a/_git/b/c", "git::https://example.com/a/_git/b/c"),
        ("file", "https://github.com/a/b/releases/download/v1/c.yaml"),
        ("file", "https://example.com/install/latest?for=operator"),
    ],
)
def test_a_url_of_kustomize_is_a_file_or_a_path_in_a_repository(expected, url):
    class Lookups:
        def checkout(self, repository, revision, _shown):
            return str(Path("/", repository, revision))

        def file(self, _url):
            return "file"

    assert expected == kustomize_source(url, Lookups())
