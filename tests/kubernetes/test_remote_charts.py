# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Charts of add-ons from a repository that needs a login, with the real helm."""

from __future__ import annotations

import base64
import functools
import hashlib
import http.server
import os
import subprocess
import threading
from pathlib import Path

import pytest
from ansible.errors import AnsibleFilterError
from ansible_collections.quorum.kube.plugins.filter.internal.addon_downloads import addon_downloads
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.addons.build import build_addon
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.inventory.variables.addons import parse_addons
from ansible_collections.quorum.kube.tests.kubernetes.test_addons import FETCH, config, write

ARCHIVE = "shop-2.0.0.tgz"


class WithLogin(http.server.SimpleHTTPRequestHandler):
    def do_GET(self):
        if self.headers["Authorization"] == "Basic " + base64.b64encode(b"reader:hunter/2").decode():
            super().do_GET()
        else:
            self.send_error(401, "\x1b]52;c;eA==\x07##vso[a]")


@pytest.fixture(name="url")
def repository(tmp_path, monkeypatch):
    """Yield its URL with the login. The file `commands` gets each command line of helm."""
    helm = Path(subprocess.check_output([FETCH, "helm"], text=True).strip(), "helm")
    files = {"shop/Chart.yaml": {"apiVersion": "v2", "name": "shop", "version": "2.0.0"}}
    spy = f'#!/bin/sh\necho "$@" >>{tmp_path}/commands\nexec {helm} "$@"\n'
    write(tmp_path, {**files, "shop/templates/a.yaml": config("a"), "bin/helm": spy})
    (tmp_path / "bin/helm").chmod(0o755)
    monkeypatch.setenv("PATH", f"{tmp_path}/bin:{os.environ['PATH']}")
    monkeypatch.setenv("HELM_CACHE_HOME", str(tmp_path / "cache"))
    for arguments in (["package", "shop"], ["repo", "index", "."]):
        subprocess.run([helm, *arguments], cwd=tmp_path, check=True, capture_output=True)
    with http.server.HTTPServer(("127.0.0.1", 0), functools.partial(WithLogin, directory=tmp_path)) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield f"http://reader:hunter%2F2@127.0.0.1:{server.server_port}"
        server.shutdown()


def source(url, form):
    return {"repo": url, "chart": "shop", "version": "2.0.0"} if form == "repo" else {"chart": f"{url}/{ARCHIVE}"}


def kinds(**entry):
    with build_addon(parse_addons([{"name": "shop", **entry}])[0], "1.34.3") as built:
        return [document.value["kind"] for document in built.documents]


@pytest.mark.parametrize("form", ["repo", "archive"])
def test_a_login_is_neither_on_a_command_line_nor_in_an_error(url, form, tmp_path):
    assert ["ConfigMap"] == kinds(**source(url, form))
    with pytest.raises(InputError) as error:
        kinds(**source(url.replace("%2F", "3"), form))

    assert "hunter" not in f"{error.value}{(tmp_path / 'commands').read_text()}"


def test_the_text_of_a_repository_is_escaped_in_the_error_of_a_bundle(url):
    with pytest.raises(AnsibleFilterError) as error:
        addon_downloads([{"name": "shop", **source(url.replace("reader:hunter%2F2@", ""), "repo")}], ["1.34.3"])

    assert r"\x1b]52;c;eA==\x07\x23#vso[a]" in str(error.value)


def test_a_chart_with_another_checksum_is_not_rendered(url, tmp_path):
    checksum = f"sha256:{hashlib.sha256((tmp_path / ARCHIVE).read_bytes()).hexdigest()}"

    with pytest.raises(InputError, match=f"{checksum} .expected sha256:0;"):
        kinds(**source(url, "repo"), checksum="sha256:0")
    assert "template" not in (tmp_path / "commands").read_text().split()
    assert ["ConfigMap"] == kinds(**source(url, "repo"), checksum=checksum)


def test_the_login_follows_an_absolute_url_of_the_index_only_to_the_same_server(url, tmp_path):
    own = url.replace("reader:hunter%2F2@", "")
    subprocess.run(["helm", "repo", "index", f"--url={own}", tmp_path], check=True)
    assert ["ConfigMap"] == kinds(**source(url, "repo"))

    subprocess.run(["helm", "repo", "index", f"--url={own.replace('127.0.0.1', 'localhost')}", tmp_path], check=True)
    with pytest.raises(InputError, match="401"):
        kinds(**source(url, "repo"))
