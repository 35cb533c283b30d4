# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Access to a live cluster: options, missing libraries, and paging."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError, Problem
from ansible_collections.quorum.kube.plugins.module_utils._input.schedule_options import (
    SCHEDULE_ARGUMENT_SPEC,
)
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.snapshot_fields import snapshot_header
from ansible_collections.quorum.kube.plugins.module_utils._kube_api import access, api_reader, kube_api, transport
from ansible_collections.quorum.kube.plugins.module_utils._kube_api.api_reader import StatusError
from ansible_collections.quorum.kube.plugins.modules import schedule_info

DEFAULTS = {
    "src": [],
    "namespace": "default",
    "kubernetes_version": None,
    "feature_gates": None,
    "pod_template_paths": None,
    **{name: option.get("default") for name, option in SCHEDULE_ARGUMENT_SPEC.items()},
}
POD = {"kind": "Pod", "metadata": {"name": "a"}, "spec": {"containers": [{"name": "c", "image": "i"}]}}
NODE = {"kind": "Node", "metadata": {"name": "n"}, "status": {"allocatable": {"pods": "1"}}}


def bare(options):
    """Return only the types and aliases."""
    kept = {
        name: {"type": option.get("type", "str"), "aliases": option.get("aliases", [])}
        for name, option in options.items()
    }
    nested = {name: bare(option["options"]) for name, option in options.items() if "options" in option}
    return kept, nested


def test_the_options_are_those_of_kubernetes_core():
    name = "ansible_collections.kubernetes.core.plugins.module_utils.args_common"
    upstream = pytest.importorskip(name, exc_type=ImportError, reason="the collection kubernetes.core is not installed")

    assert bare(upstream.AUTH_ARG_SPEC) == bare(access.ACCESS_ARGUMENT_SPEC)


def test_only_a_live_cluster_needs_the_library(monkeypatch):
    monkeypatch.setattr(transport, "HAS_LIBRARY", False)

    given = schedule_info.work(
        None, {**DEFAULTS, "definition": POD, "cluster_objects": [NODE], "kubeconfig": "/nowhere"}
    )
    with pytest.raises(InputError) as raised:
        schedule_info.work(None, {**DEFAULTS, "definition": POD, "kubeconfig": "/nowhere"})

    assert {"yes": 1, "no": 0, "unknown": 0, "waiting": 0} == given["summary"]
    missing = "is missing on the host that connects to the cluster"
    assert [
        Problem("live", f"the Python library urllib3 {missing}", "it to be installed: pip install urllib3"),
        Problem("kubeconfig", "/nowhere does not exist", "the path of a kubeconfig"),
    ] == list(raised.value.problems)


@pytest.mark.parametrize(
    ("is_live", "options"),
    [
        (False, {"cluster_objects": [NODE]}),
        (False, {"cluster_objects": [NODE], "context": "c"}),
        (False, {"live": False, "context": "c", "cluster_objects": [NODE]}),
        (True, {"live": True}),
        (True, {"host": "https://example.com"}),
        (True, {"kubeconfig": {}}),
    ],
)
def test_when_the_live_cluster_is_read(monkeypatch, is_live, options):
    calls = []

    def lists(params):
        calls.append(params)
        return kube_api.LiveObjects([{"kind": "NodeList", "items": [NODE]}], ["a warning"])

    monkeypatch.setattr(kube_api, "live_objects", lists)
    monkeypatch.setattr(transport, "check_access", lambda _params: None)

    found = schedule_info.work(None, {**DEFAULTS, "definition": POD, **options})

    assert is_live is bool(calls)
    assert (["a warning"] if is_live else None) == found.get("warnings")
    assert ["n"] == found["results"][0]["feasible"]


@pytest.mark.parametrize(("expected", "version"), [(True, None), (False, "1.33")])
def test_schedule_info_warns_about_a_cluster_of_an_unknown_version(expected, version):
    objects = [snapshot_header(["Node"], "1.99.0"), NODE]

    found = schedule_info.work(
        None, {**DEFAULTS, "definition": POD, "cluster_objects": objects, "kubernetes_version": version}
    )

    assert expected is ("no rules for Kubernetes 1.99.0" in str(found.get("warnings")))


def test_objects_and_a_running_cluster_exclude_each_other():
    with pytest.raises(InputError, match="live: true together with cluster_objects"):
        schedule_info.work(None, {**DEFAULTS, "definition": POD, "cluster_objects": [NODE], "live": True})


def test_secrets_of_a_kubeconfig_mapping():
    users = [{"name": "u", "user": {"token": "t", "exec": {"env": []}, "auth-provider": {"config": {"id-token": "i"}}}}]

    assert {"t", "i"} == access.ClusterAccess.from_params(
        {"kubeconfig": {"users": users, "clusters": [{"name": "c"}]}}
    ).secrets()
    assert set() == access.ClusterAccess.from_params({"kubeconfig": "/path"}).secrets()


def failure(status, body="", **headers):
    return StatusError(status, "", headers, body)


class Pods:
    """A fake resource that returns or raises its pages in turn, and records the requests."""

    def __init__(self, *pages):
        self.pages, self.requests = list(pages), []

    def get(self, _path, options):
        self.requests.append(options)
        page = self.pages.pop(0)
        if isinstance(page, StatusError):
            raise page
        return page


def page(*names, token=None):
    return {"items": [{"metadata": {"name": name}} for name in names] or None, "metadata": {"continue": token}}


def names(pods):
    return [item["metadata"]["name"] for found in api_reader.ApiReader(pods.get).pages("/pods", {}) for item in found]


def test_an_expired_list_continues_with_the_new_token():
    gone = failure(410, json.dumps({"metadata": {"continue": "newer"}}))
    pods = Pods(page("a", token="older"), gone, page("b", token="more"), page())

    assert ["a", "b"] == names(pods)
    every = {"limit": api_reader.PAGE_SIZE}
    tokens = [{}, {"continue": "older"}, {"continue": "newer"}, {"continue": "more"}]
    assert [{**every, **token} for token in tokens] == pods.requests


@pytest.mark.parametrize(
    "error",
    [
        failure(410, "{}"),
        failure(410, "no JSON"),
        failure(410, json.dumps({"metadata": {"continue": "older"}})),
        failure(500, json.dumps({"metadata": {"continue": "newer"}})),
    ],
)
def test_a_list_without_a_new_token_fails(error):
    with pytest.raises(StatusError):
        names(Pods(page("a", token="older"), error))
