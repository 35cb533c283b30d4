# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which errors count as an answer, and how long a request is repeated. tests/kubernetes has the real API server."""

from __future__ import annotations

import io
from types import SimpleNamespace

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.module_utils._kube_api import session
from ansible_collections.quorum.kube.plugins.module_utils._kube_api.access import ClusterAccess
from ansible_collections.quorum.kube.plugins.module_utils._kube_api.api_reader import OutageError, StatusError
from ansible_collections.quorum.kube.plugins.module_utils._kube_api.kube_api import connect, reader_of
from ansible_collections.quorum.kube.plugins.module_utils._kube_api.snapshot_writer import write_pages

LOG, POD = "/api/v1/namespaces/a/pods/b/log", "/api/v1/namespaces/a/pods/b"
ALWAYS = 999


@pytest.fixture
def pauses(monkeypatch):
    slept = []
    monkeypatch.setattr(session, "time", SimpleNamespace(sleep=slept.append, monotonic=lambda: sum(slept)))
    return slept


@pytest.fixture
def client(server, pauses):
    with connect(ClusterAccess.from_params({"host": server.url, "api_key": "a"})) as connected:
        yield connected


def count(server, path):
    return [each for each, _headers in server.requests].count(path)


@pytest.mark.parametrize("error", [401, 403, 404, 500, 502, 503, None])
@pytest.mark.parametrize("path", [POD, LOG])
def test_any_error_is_repeated_while_the_server_is_not_ready(server, client, pauses, error, path):
    client.get("/first", {})
    server.codes = {path: [error] * 12, "/readyz": [500] * (6 if error == 401 else 12)}

    assert {} == client.get(path, {})
    assert sum(pauses) > session.FIRST_CONTACT_SECONDS


def test_an_outage_ends_a_request_after_a_minute_and_the_next_one_sooner(server, client, pauses):
    client.get("/first", {})
    server.codes = {POD: [403] * ALWAYS, "/readyz": [500] * ALWAYS}

    for expected in (59.75, 3.75):
        pauses.clear()
        with pytest.raises(OutageError, match="not ready, or accepts no request: 403"):
            client.find(POD)
        assert expected == sum(pauses)


def test_a_refusal_counts_only_if_the_server_was_ready_before_it(server, client, pauses):
    server.codes = {"/late": [403], "/denied": [403] * ALWAYS}

    assert {} == client.get("/late", {})
    with pytest.raises(StatusError, match="403"):
        client.get("/denied", {})

    assert ([], 1) == (pauses, count(server, "/denied"))


@pytest.mark.parametrize("status", [403, 404, 503])
def test_readyz_is_ignored_if_it_fails_while_other_requests_succeed(server, client, pauses, status):
    server.codes = {"/readyz": [status] * ALWAYS, "/denied": [403] * ALWAYS, POD: [502] * 9}
    client.get("/first", {})

    with pytest.raises(StatusError, match="403"):
        client.get("/denied", {})
    assert [] == pauses
    server.codes["/version"] = [502] * 9
    assert {} == client.get(POD, {})


@pytest.mark.parametrize(("attempts", "path"), [(5, POD), (1, LOG), (1, "/apis/metrics.k8s.io/v1beta1/pods")])
def test_the_error_of_a_ready_server_has_few_attempts(server, client, attempts, path):
    server.codes = {path: [503] * ALWAYS}

    with pytest.raises(StatusError, match="503"):
        client.get(path, {})

    assert attempts == count(server, path)


def test_retry_after_is_honored_and_a_closed_connection_is_repeated(server, client, pauses):
    client.get("/first", {})
    server.codes = {POD: [429, None]}

    assert {} == client.get(POD, {})
    assert [7, 0.5] == pauses


@pytest.mark.parametrize(("attempts", "error"), [(2, 403), (1, 503), (1, None)])
def test_in_an_outage_a_creation_is_repeated_only_if_it_had_no_effect(server, client, attempts, error):
    client.get("/first", {})
    server.codes = {"/new": [error], "/readyz": [500]}

    if attempts == 1:
        with pytest.raises((StatusError, InputError)):
            client.request("POST", "/new", body={})
    else:
        client.request("POST", "/new", body={})

    assert attempts == count(server, "/new")


def test_a_404_needs_the_name_of_the_object_or_the_discovery(server, client):
    server.codes = {
        POD: [(404, {"details": {"name": "b"}})] * 2 + [404] * ALWAYS,
        "/api/v1/things": [404] * 2,
        "/api/v1": [(200, {"resources": [{"name": "pods"}]})] * ALWAYS,
    }

    assert {} == client.find(POD)
    assert {} == client.find("/api/v1/things")
    with pytest.raises(InputError, match=f"serves {POD}, but returns 404"):
        client.find(POD)


def test_a_server_without_a_list_of_apis_proves_no_absence(server, client):
    server.codes = {"/apis/apps/v1": [404] * ALWAYS}

    with pytest.raises(InputError, match="is no API server"):
        client.resource("apps/v1", "Deployment")


@pytest.mark.parametrize("path", ["/api/v1/services", "/api/v1/events", "/apis/metrics.k8s.io/v1beta1/pods"])
def test_an_outage_in_any_list_fails_a_snapshot(server, client, path):
    client.get("/first", {})
    server.codes = {f"{path}?limit=500": [403] * ALWAYS, "/readyz": [500] * ALWAYS}

    with pytest.raises(OutageError):
        write_pages(reader_of(client), io.BytesIO(), time="now")
