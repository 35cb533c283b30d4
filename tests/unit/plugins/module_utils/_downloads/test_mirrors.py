# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The parsers of kube_mirrors and kube_http_proxy, and the URLs that result."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.module_utils._downloads.mirrors import (
    Downloads,
    containerd_files,
    parse_mirrors,
    parse_proxy,
)
from ansible_collections.quorum.kube.plugins.module_utils._downloads.releases import PROJECTS, release_archive


def test_daocloud_serves_every_archive_and_the_images():
    downloads = Downloads(parse_mirrors("daocloud"))
    urls = [release_archive(project, "1.2.3", "x86_64").url for project in PROJECTS]

    assert [[url.replace("https://", "https://files.m.daocloud.io/")] for url in urls] == [
        [source.url for source in downloads.file_sources(url)] for url in urls
    ]
    assert [
        "https://k8s.m.daocloud.io/v2/pause/manifests/1?ns=registry.k8s.io",
        "https://registry.k8s.io/v2/pause/manifests/1",
    ] == [source.url for source in downloads.manifest_sources("registry.k8s.io/pause:1")]


def test_daocloud_serves_the_files_of_a_repository():
    sources = Downloads(parse_mirrors("daocloud")).file_sources("https://raw.githubusercontent.com/a/b/v1/c.yaml")

    assert ["https://files.m.daocloud.io/raw.githubusercontent.com/a/b/v1/c.yaml"] == [source.url for source in sources]


@pytest.mark.parametrize(
    ("value", "expected"),
    [
        ("daocloud", ["registry.k8s.io"]),
        (
            ["daocloud", "daocloud-workloads"],
            ["registry.k8s.io", "docker.io", "gcr.io", "ghcr.io", "nvcr.io", "quay.io"],
        ),
        ([], []),
    ],
)
def test_containerd_gets_only_the_registries_that_the_presets_name(value, expected):
    assert expected == [path.split("/")[-2] for path in containerd_files(Downloads(parse_mirrors(value)))]


def test_the_preset_for_workloads_gets_one_warning_about_pull_secrets():
    warning = Downloads(parse_mirrors("daocloud-workloads")).login_warning(["docker.io", "quay.io"])

    assert "kube_mirrors has docker.m.daocloud.io for docker.io, quay.m.daocloud.io for quay.io;" in warning


def test_a_later_entry_replaces_the_urls_of_a_host():
    first = {"a.test": ["https://1.test", "https://2.test"], "b.test": "https://3.test"}

    mirrors = parse_mirrors([first, {"a.test": ["https://4.test", "https://1.test"]}])

    assert [("a.test", "https://4.test"), ("a.test", "https://1.test"), ("b.test", "https://3.test")] == [
        (mirror.upstream, mirror.url) for mirror in mirrors
    ]


@pytest.mark.parametrize(
    ("value", "expected"),
    [
        ("aliyun", "'aliyun'"),
        ("daocloud, daocloud-workloads", "'daocloud, daocloud-workloads'"),
        (["daocloud", "aliyun"], "'aliyun'"),
        (["https://u:s3c@m.test"], "another value"),
        ([["daocloud"]], "another value"),
        ([{"docker.io": "u:s3c@m.test"}, "daocloud-workloads"], "docker.io: an invalid URL"),
        ("https://u:s3c@m.test", "another value"),
        ({"..": "https://m.test"}, "the key '..'"),
        ({"docker.io/library": "https://m.test"}, "the key 'docker.io/library'"),
        ({"deb.example.org": "https://m.test"}, "deb.example.org, which serves packages"),
        ({"docker.io": "u:s3c@m.test"}, "docker.io: an invalid URL"),
        ({"docker.io": []}, "docker.io: an invalid URL"),
        ({"docker.io": 'https://m.test/"]'}, "docker.io: an invalid URL"),
        ({"docker.io": "https://m.test:99999"}, "docker.io: an invalid URL"),
        ({"docker.io": "https://u:s3c@m.test/hub"}, "docker.io: a path without /v2"),
        ({"github.com": "http://u:s3c@m.test"}, "github.com: http with a login"),
        ({"github.com": ["https://m.test", "https://u:s3c@m.test/"]}, "github.com: a duplicate"),
    ],
)
def test_an_invalid_mirror_is_one_problem_without_its_password(value, expected):
    with pytest.raises(InputError) as raised:
        parse_mirrors(value)

    assert [expected] == [problem.found for problem in raised.value.problems]
    assert "s3c" not in str(raised.value)


@pytest.mark.parametrize(
    "value", ["proxy:3128", "socks5://proxy:1080", "http://u:s3c#@proxy", "http://proxy/s3c", 3128]
)
def test_an_invalid_proxy_is_not_shown(value):
    with pytest.raises(InputError, match=r"^kube_http_proxy: an invalid URL \(expected [^)]*\)$"):
        parse_proxy(value)


def test_a_login_is_decoded_and_encoded_again():
    proxy = parse_proxy("http://corp%5Cme:p%23w@d@proxy:3128/")

    assert ("http://proxy:3128", "corp\\me", "p#w@d") == proxy[:3]
    assert "http://corp%5Cme:p%23w%40d@proxy:3128" == Downloads(proxy=proxy).environment()["https_proxy"]


@pytest.mark.parametrize(
    ("hostname", "expected"),
    [("10.1.2.3", False), ("11.1.2.3", True), ("a.corp.test", False), ("corp.test", False), ("notcorp.test", True)],
)
def test_no_proxy_has_subnets_and_domains(hostname, expected):
    downloads = Downloads(proxy=parse_proxy("http://proxy:3128"), no_proxy=["10.0.0.0/8", "::1", ".Corp.test"])

    assert expected == downloads.uses_proxy(hostname)


def test_a_registry_uses_its_own_mirrors_or_else_those_for_all_and_each_keeps_its_path():
    downloads = Downloads(parse_mirrors({"docker.io": "https://a.test/v2/hub", "_default": "https://b.test:65535"}))

    assert [["https://a.test/v2/hub"], ["https://b.test:65535/v2"]] == [
        [mirror.url for mirror in downloads.registry_mirrors(registry)] for registry in ("docker.io", "quay.io")
    ]


def test_a_server_without_a_user_gets_no_login_and_no_proxy_sets_no_variable():
    assert ("", {}) == (parse_proxy("http://proxy:3128").login, Downloads().environment())
