# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The admission policy that keeps a node from editing its records, with a real API server."""

from __future__ import annotations

import json
import time

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._security.host.admission_policies import (
    NODE_RECORDS,
    NODE_RECORDS_NAME,
    enforce_policy,
)
from ansible_collections.quorum.kube.tests.kubernetes.shared_plane import blank_plane
from ansible_collections.quorum.kube.tests.unit.plugins.fake_host import FakeHost

RECORD = "node-labels.quorum.kube/inventory"
DENIED = "a node may not change the annotations of quorum.kube"
FINALIZERS = "a node may not change metadata.finalizers"
OWNERS = "a node may not change metadata.ownerReferences"
OWNER = {"apiVersion": "v1", "kind": "Namespace", "name": "gone", "uid": "1"}
CONTROLLED = {"finalizers": ["example.com/controller"], "ownerReferences": [OWNER]}
AS_NODE = ("--as=system:node:n1", "--as-group=system:masters", "--dry-run=server")


def create(host, name, metadata, *flags, **fields):
    item = {"apiVersion": "v1", "kind": "Node", "metadata": {"name": name, **metadata}, **fields}
    return denial(host.run(["kubectl", "create", "--filename=-", "--validate=false", *flags], stdin=json.dumps(item)))


def patch(host, target, subresource, metadata):
    flags = (f"--subresource={subresource}", f"--patch={json.dumps({'metadata': metadata})}")
    return denial(host.run(["kubectl", "patch", target, "--type=merge", *flags, *AS_NODE]))


def denial(result):
    """Return the message of the policy, any other error, or ""."""
    return result.error.rpartition("denied request: ")[2]


@pytest.fixture(scope="module")
def host(binaries, tmp_path_factory):
    with blank_plane(binaries, scheduler=False) as plane:
        node, binary = FakeHost(tmp_path_factory.mktemp("host")), binaries.kube_apiserver.with_name("kubectl")
        node.add_script("kubectl", f'exec {binary} "$@" --kubeconfig={plane.write_kubeconfig()} --cache-dir=cache')
        node.clock = time
        enforce_policy(node, NODE_RECORDS_NAME, NODE_RECORDS)
        recorded = {"annotations": {RECORD: "{}"}}
        assert DENIED == node.poll(lambda: create(node, "n1", recorded, *AS_NODE), bool, 120, interval=0.5)
        assert ["", ""] == [create(node, "n1", recorded), create(node, "controlled", CONTROLLED)]
        pod = {"kind": "Pod", "spec": {"nodeName": "n1", "containers": [{"name": "c", "image": "i"}]}}
        assert ["", ""] == [create(node, "n1", {}, **pod), create(node, "controlled", CONTROLLED, **pod)]
        yield node


@pytest.mark.parametrize("subresource", ["", "status"])
def test_a_node_changes_only_other_annotations(host, subresource):
    edits = [None, {RECORD: None, "a": "b"}, {RECORD: "[]"}, {"quorum.kube/cordoned": ""}, {"a": "b"}]

    assert [*[DENIED] * 4, ""] == [patch(host, "node/n1", subresource, {"annotations": edit}) for edit in edits]


@pytest.mark.parametrize(("kind", "subresource"), [("node", ""), ("node", "status"), ("pod", "status")])
def test_a_node_neither_adds_nor_removes_a_finalizer(host, kind, subresource):
    edits = [("n1", ["example.com/stay"]), ("controlled", ["example.com/stay"]), ("controlled", None)]

    assert [FINALIZERS] * 3 == [patch(host, f"{kind}/{name}", subresource, {"finalizers": new}) for name, new in edits]
    assert "" == patch(host, f"{kind}/controlled", subresource, {"annotations": {"a": "b"}})


@pytest.mark.parametrize("subresource", ["", "status"])
def test_a_node_neither_adds_nor_removes_an_owner(host, subresource):
    edits = [("node/n1", [OWNER]), ("node/controlled", [{**OWNER, "uid": "2"}]), ("node/controlled", None)]

    assert [OWNERS] * 3 == [patch(host, node, subresource, {"ownerReferences": new}) for node, new in edits]


def test_a_node_registers_without_finalizers_and_owners(host):
    cases = [{}, {"annotations": {"a": "b"}}, {"finalizers": ["example.com/stay"]}, {"ownerReferences": [OWNER]}]

    assert ["", "", FINALIZERS, OWNERS] == [create(host, "n2", metadata, *AS_NODE) for metadata in cases]


def test_only_the_first_real_run_changes_the_policy(host):
    def run(check_mode):
        host.check_mode = check_mode
        return enforce_policy(host, "another", NODE_RECORDS)

    assert [True, True, False, False] == list(map(run, (True, False, False, True)))
