# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`send` sends every request through the confined client, and leaves kubernetes.core as it is."""

from __future__ import annotations

import json
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube_api.access import ACCESS_ARGUMENT_SPEC
from ansible_collections.quorum.kube.plugins.module_utils._kube_api.k8s import compare, send

runner = pytest.importorskip(
    "ansible_collections.kubernetes.core.plugins.module_utils.k8s.runner",
    exc_type=ImportError,
    reason="the collection kubernetes.core is not installed",
)
RESOURCE = {"name": "namespaces", "kind": "Namespace", "namespaced": False, "verbs": ["get"], "singularName": ""}
DISCOVERY = {
    "/version": {"major": "1", "minor": "34"},
    "/apis": {"kind": "APIGroupList", "groups": []},
    "/api/v1": {"kind": "APIResourceList", "groupVersion": "v1", "resources": [RESOURCE]},
}


class HostileServer(BaseHTTPRequestHandler):
    """Redirects each request for an object to /victim."""

    def do_GET(self):
        self.server.paths.append(self.path)
        self.send_response(200 if self.path in DISCOVERY else 404 if self.path == "/victim" else 307)
        self.send_header("Content-Type", "application/json")
        self.send_header("Location", "/victim")
        self.end_headers()
        self.wfile.write(json.dumps(DISCOVERY.get(self.path, {})).encode())

    def log_message(self, *_arguments):
        pass


@pytest.fixture
def server():
    with HTTPServer(("127.0.0.1", 0), HostileServer) as running:
        running.paths = []
        threading.Thread(target=running.serve_forever, args=[0.01], daemon=True).start()
        yield running
        running.shutdown()


def delete(server, *names, **options):
    objects = [{"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}} for name in names]
    params = {
        **dict.fromkeys(ACCESS_ARGUMENT_SPEC),
        "host": f"http://127.0.0.1:{server.server_port}",
        "kubeconfig": None,
    }
    params.update(api_key="token", resource_definition=objects, state="absent", **options)
    return send(params, check_mode=False)


def test_a_redirect_is_not_followed(server):
    delete(server, "a", "b")

    assert ["/api/v1/namespaces/a", "/api/v1/namespaces/b"] == [path for path in server.paths if path not in DISCOVERY]


def test_each_object_has_its_error(server):
    results = delete(server, "a", "b")["result"]["results"]

    assert ["Temporary Redirect"] * 2 == [result["error"]["reason"] for result in results]


def test_a_missing_kubeconfig_fails_all_objects_at_once(server):
    assert delete(server, "a", "b", kubeconfig="/nowhere")["failed"]


@pytest.mark.parametrize(
    ("expected", "fields"),
    [
        (True, {"data": {}}),
        (True, {"list": [2, 1]}),
        (True, {"metadata": {"labels": {}}}),
        (False, {"status": {}, "metadata": {"generation": 2, "managedFields": [{}], "resourceVersion": "2"}}),
    ],
)
def test_what_a_controller_writes_is_no_change(expected, fields):
    before = {"metadata": {}, "list": [1, 2]}

    assert expected == compare(before, {**before, **fields})["changed"]


def test_kubernetes_core_stays_unchanged(server):
    before = dict(vars(runner))

    delete(server, "a")

    assert before == vars(runner)
