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
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import ControlPlane
from ansible_collections.quorum.kube.tests.unit.plugins.fake_host import FakeHost

RECORD = "node-labels.quorum.kube/inventory"
DENIED = "a node may not change the annotations of quorum.kube"
AS_NODE = ("--as=system:node:n1", "--as-group=system:masters", "--dry-run=server")


def create(host, name, annotations, *flags):
    node = {"apiVersion": "v1", "kind": "Node", "metadata": {"name": name, "annotations": annotations}}
    return host.run(["kubectl", "create", "--filename=-", "--validate=false", *flags], stdin=json.dumps(node)).error


@pytest.fixture(scope="module")
def host(binaries, tmp_path_factory):
    with ControlPlane(binaries, scheduler=False) as plane:
        node, binary = FakeHost(tmp_path_factory.mktemp("host")), binaries.kube_apiserver.with_name("kubectl")
        node.add_script("kubectl", f'exec {binary} "$@" --kubeconfig={plane.write_kubeconfig()} --cache-dir=cache')
        node.clock = time
        enforce_policy(node, NODE_RECORDS_NAME, NODE_RECORDS)
        assert DENIED in node.poll(lambda: create(node, "n1", {RECORD: "{}"}, *AS_NODE), bool, 120, interval=0.5)
        assert "" == create(node, "n1", {RECORD: "{}"})
        yield node


@pytest.mark.parametrize("subresource", ["", "status"])
def test_a_node_changes_only_other_annotations(host, subresource):
    def patch(annotations):
        flags = (f"--subresource={subresource}", f"--patch={json.dumps({'metadata': {'annotations': annotations}})}")
        return host.run(["kubectl", "patch", "node/n1", "--type=merge", *flags, *AS_NODE]).error

    edits = [None, {RECORD: None, "a": "b"}, {RECORD: "[]"}, {"quorum.kube/cordoned": ""}]

    assert edits == [edit for edit in edits if DENIED in patch(edit)]
    assert "" == patch({"a": "b"})


def test_a_node_registers(host):
    assert ["", ""] == [create(host, "n2", annotations, *AS_NODE) for annotations in (None, {"a": "b"})]


def test_only_the_first_real_run_changes_the_policy(host):
    def run(check_mode):
        host.check_mode = check_mode
        return enforce_policy(host, "another", NODE_RECORDS)

    assert [True, True, False, False] == list(map(run, (True, False, False, True)))
