# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

from contextlib import nullcontext
from types import SimpleNamespace

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.module_utils._nodes.host import labels
from ansible_collections.quorum.kube.plugins.module_utils._nodes.host.labels import rehearse
from ansible_collections.quorum.kube.tests.unit.plugins.module_utils._kube.scheduling.clusters import node, pod

BEFORE = node("n", labels={"a": "1"}, taints=["old:NoExecute"])


@pytest.mark.parametrize(
    ("after", "new_nodes"),
    [
        pytest.param(node("n", labels={"a": "1", "b": "2"}, taints=["old:NoExecute"]), [], id="a new label"),
        pytest.param(node("n", labels={"a": "1"}, taints=["new:PreferNoSchedule"]), [], id="a preference"),
        pytest.param(node("n", taints=["new:NoExecute"]), ["n"], id="a new node"),
    ],
)
def test_a_harmless_change_does_not_use_the_client(host, after, new_nodes):
    rehearse(host, None, {"disruptions": "fail", "new_nodes": new_nodes}, [(BEFORE, after)])

    assert [] == host.warnings


@pytest.mark.parametrize(("expected", "version"), [([True], "1.99.0"), ([], "1.34.3")])
def test_a_rehearsal_warns_about_an_unknown_version(host, monkeypatch, expected, version):
    monkeypatch.setattr(labels, "reader_of", lambda _client: SimpleNamespace(lists_of=lambda _resources: [BEFORE]))
    monkeypatch.setattr(labels, "cluster_version", lambda _client: version)

    rehearse(host, None, {"disruptions": "fail", "new_nodes": []}, [(BEFORE, node("n", taints=["new:NoExecute"]))])

    assert expected == [f"no rules for Kubernetes {version}" in each for each in host.warnings]


@pytest.mark.parametrize("disruptions", ["fail", "warn"])
def test_a_taint_that_evicts_a_pod_fails_or_warns(host, monkeypatch, disruptions):
    objects = [BEFORE, pod("web", on="n")]
    monkeypatch.setattr(labels, "reader_of", lambda _client: SimpleNamespace(lists_of=lambda _resources: objects))
    monkeypatch.setattr(labels, "cluster_version", lambda _client: "1.34.3")
    changes = [(BEFORE, node("n", taints=["new:NoExecute"]))]

    with pytest.raises(InputError, match="web") if disruptions == "fail" else nullcontext():
        rehearse(host, None, {"disruptions": disruptions, "new_nodes": []}, changes)

    assert (disruptions == "warn") == bool(host.warnings)
