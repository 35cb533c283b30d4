# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""How the options, the variables and a kubeconfig select the cluster, the login and the proxy."""

from __future__ import annotations

import base64
import importlib
import json
import os
import sys
import urllib.request
from urllib.parse import urlsplit

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.module_utils._kube_api import kubeconfig, proxies
from ansible_collections.quorum.kube.plugins.module_utils._kube_api.access import ClusterAccess
from ansible_collections.quorum.kube.plugins.module_utils._kube_api.client import MAX_TEXT
from ansible_collections.quorum.kube.plugins.module_utils._kube_api.kube_api import connect, kubectl_access
from ansible_collections.quorum.kube.plugins.module_utils._kube_api.proxies import proxy_from_environment


def config(url, **user):
    return {
        "current-context": "c",
        "clusters": [{"name": "c", "cluster": {"server": url}}],
        "users": [{"name": "u", "user": user}],
        "contexts": [{"name": "c", "context": {"cluster": "c", "user": "u"}}],
    }


def get(*paths, **options):
    with connect(ClusterAccess.from_params(options)) as client:
        for path in paths:
            client.get(path, {})


def test_a_redirect_is_not_followed(server):
    server.codes = {"/stats": [307]}

    with pytest.raises(InputError, match="307 Temporary Redirect"):
        get("/stats", kubeconfig=config(server.url))

    assert ["/stats"] == [path for path, _headers in server.requests]


def test_no_path_leaves_its_api(server):
    with pytest.raises(InputError, match="leaves its API"):
        get("/apis/a/v1/things/..%2F..", kubeconfig=config(server.url))

    assert [] == server.requests


@pytest.mark.parametrize(
    ("expected", "user", "options"),
    [
        ("Bearer a", {"token": "a"}, {}),
        ("Bearer b", {"token": "a"}, {"api_key": "b"}),
        ("Basic YTpi", {}, {"username": "a", "password": "b"}),
        ("Bearer e30.e30.c", {"auth-provider": {"name": "oidc", "config": {"id-token": "e30.e30.c"}}}, {}),
        (None, {}, {}),
    ],
)
def test_the_login(server, tmp_path, expected, user, options):
    (tmp_path / "config").write_text(json.dumps(config(server.url, **user), indent="\t" if "token" in user else None))

    get("/", kubeconfig=str(tmp_path / "config"), **options)

    assert expected == server.requests[0][1]["Authorization"]


def test_the_variables_replace_only_options_that_are_not_set(server, monkeypatch):
    variables = {"HOST": server.url, "API_KEY": "a", "IMPERSONATE_USER": "u", "IMPERSONATE_GROUPS": "g,h"}
    for name, value in variables.items():
        monkeypatch.setenv(f"K8S_AUTH_{name}", value)

    get("/", api_key="b")

    names = ("Authorization", "Impersonate-User", "Impersonate-Group")
    assert [["Bearer b"], ["u"], ["g", "h"]] == list(map(server.requests[0][1].get_all, names))


def test_an_expired_token_is_renewed(server):
    plugin = "import json, os; print(json.dumps({'status': {'token': str(os.getpid())}}))"
    server.codes = {"/b": [401]}

    get("/a", "/b", kubeconfig=config(server.url, exec={"command": sys.executable, "args": ["-c", plugin]}))

    first, _readyz, expired, renewed = (headers["Authorization"] for _path, headers in server.requests)
    assert first == expired != renewed


@pytest.mark.parametrize(("is_proxied", "no_proxy"), [(True, None), (False, "127.0.0.0/8")])
def test_the_options_proxy_and_no_proxy(plain_server, is_proxied, no_proxy):
    server = plain_server

    get("/a", kubeconfig=config(server.url), proxy=server.url.replace("//", "//a:b@"), no_proxy=no_proxy)

    path, headers = server.requests[0]
    assert ((f"{server.url}/a", "Basic YTpi") if is_proxied else ("/a", None)) == (path, headers["Proxy-Authorization"])


@pytest.mark.parametrize(
    ("is_proxied", "no_proxy"),
    [(True, ""), (True, "*.example.org"), (False, "a, *.example.com"), (False, ".example.com"), (False, "a,*")],
)
def test_the_exceptions_of_the_environment(monkeypatch, is_proxied, no_proxy):
    monkeypatch.setenv("HTTPS_PROXY", "http://proxy.invalid")
    monkeypatch.setenv("NO_PROXY", no_proxy)

    assert is_proxied == bool(proxy_from_environment(urlsplit("https://api.example.com:6443")))


def test_the_proxy_of_the_system_settings_is_not_used(monkeypatch):
    """On macOS, `getproxies` also returns that proxy, but not its exceptions."""
    monkeypatch.setattr(os, "environ", {})
    monkeypatch.setattr(urllib.request, "getproxies", lambda: {"https": "http://system.invalid"})
    on_macos = importlib.reload(proxies).proxy_from_environment

    assert "" == on_macos(urlsplit("https://api.example.com:6443"))


def test_a_pod_gets_its_own_cluster_only_without_a_kubeconfig(monkeypatch, tmp_path):
    monkeypatch.setattr(kubeconfig, "SERVICE_ACCOUNT", tmp_path)
    monkeypatch.setenv("KUBERNETES_SERVICE_HOST", "::1")
    monkeypatch.setenv("KUBERNETES_SERVICE_PORT", "1")
    for name, content in (("token", "t"), ("namespace", "ci"), ("config", json.dumps(config("https://localhost")))):
        (tmp_path / name).write_text(content)

    own = kubeconfig.read_context(None, None)
    assert ("[::1]:1", "ci", "t") == (own.url.netloc, own.namespace, kubeconfig.credentials_of(own).token)
    monkeypatch.setenv("KUBECONFIG", str(tmp_path / "config"))
    assert "localhost" == kubeconfig.read_context(None, None).url.netloc
    monkeypatch.setenv("KUBECONFIG", str(tmp_path / "mistyped"))
    with pytest.raises(InputError, match="mistyped does not exist"):
        kubeconfig.read_context(None, None)


def test_a_broken_kubeconfig_is_not_quoted(tmp_path):
    (tmp_path / "config").write_text("users:\n- token: secret: x\n")

    with pytest.raises(InputError) as raised:
        get("/", kubeconfig=str(tmp_path / "config"))

    assert f"{tmp_path}/config:2: invalid YAML (expected a kubeconfig)" == str(raised.value)


@pytest.mark.parametrize("user", [{"token": "a"}, {"username": "a", "password": "b"}, {"exec": {"command": "false"}}])
def test_no_login_goes_over_http(plain_server, user):
    get("/a", kubeconfig=config(plain_server.url, **user))

    assert {None} == {headers["Authorization"] for _path, headers in plain_server.requests}


def test_only_an_auth_provider_needs_the_library_kubernetes(server, monkeypatch):
    for name in ("kubernetes", "kubernetes.client"):
        monkeypatch.setitem(sys.modules, name, None)

    get("/", kubeconfig=config(server.url, username="a", password="b"))
    with pytest.raises(InputError, match=r"auth-provider: .* pip install kubernetes"):
        get("/", kubeconfig=config(server.url, **{"auth-provider": {"name": "oidc"}}))


def test_the_command_ignores_the_variables_of_the_modules(server, tmp_path, monkeypatch):
    (tmp_path / "config").write_text(json.dumps(config(server.url, token="a")))
    monkeypatch.setenv("K8S_AUTH_API_KEY", "b")

    with connect(kubectl_access(str(tmp_path / "config"), None)) as client:
        client.get("/", {})

    assert "Bearer a" == server.requests[0][1]["Authorization"]


SECRET = json.dumps(config("https://127.0.0.1:1", token="hunter2" * 20))


@pytest.mark.parametrize("option", ["kubeconfig", "client_key", "K8S_AUTH_KUBECONFIG", "KUBECONFIG"])
@pytest.mark.parametrize(
    "content",
    [
        SECRET,
        "-----BEGIN KEY-----\nhunter2\n",
        "users: - user: token: hunter2",
        base64.b64encode(SECRET.encode()).decode(),
    ],
    ids=["json", "lines", "folded", "base64"],
)
def test_content_in_place_of_a_path_is_not_quoted(monkeypatch, option, content):
    options = {option: content} if option.islower() else {}
    if not options:
        monkeypatch.setenv(option, content)

    with pytest.raises(InputError) as raised:
        get("/", **options)

    assert ["text that looks like the content of a file"] == [problem.found for problem in raised.value.problems]
    assert set(options.values()) == ClusterAccess.from_params(options).secrets()


def test_a_list_is_no_kubeconfig():
    with pytest.raises(InputError, match=r"^kubeconfig: a list \(expected the path"):
        get("/", kubeconfig=[SECRET])

    assert {SECRET} == ClusterAccess.from_params({"kubeconfig": [SECRET]}).secrets()


@pytest.mark.parametrize("proxy", ["http://a:hunter/2@127.0.0.1:1", "ftp://a:hunter2@127.0.0.1:1"])
def test_an_invalid_proxy_is_not_quoted(server, proxy):
    with pytest.raises(InputError, match=r"^proxy: an invalid URL \("):
        get("/", kubeconfig=config(server.url), proxy=proxy)


def test_a_log_is_read_up_to_a_limit_and_a_deep_object_completely(server):
    body = b'{"kind": "Deployment", "fieldsV1": ' + b'{"a":' * 20000 + b"{}" + b"}" * 20001
    server.codes = {"/log": [(200, b"x" * (MAX_TEXT + 1))], "/deep": [(200, body)]}

    with connect(ClusterAccess.from_params({"kubeconfig": config(server.url)})) as client:
        assert MAX_TEXT == len(client.get_text("/log", {}))
        assert "Deployment" == client.get("/deep", {})["kind"]
