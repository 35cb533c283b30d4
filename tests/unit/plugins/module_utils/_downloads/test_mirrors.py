# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The parsers of kube_mirrors and kube_http_proxy, and the URLs that result."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.module_utils._downloads.mirrors import (
    Downloads,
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


@pytest.mark.parametrize(
    ("value", "expected"),
    [
        ("aliyun", "'aliyun'"),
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
