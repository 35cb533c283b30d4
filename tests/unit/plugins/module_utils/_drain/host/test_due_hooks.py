# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The record of the hook that a node still needs."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._drain.drain import HOOK_ANNOTATION
from ansible_collections.quorum.kube.plugins.modules.internal import node_drain
from ansible_collections.quorum.kube.tests.unit.plugins.module_utils._nodes.host.test_cluster_view import wait_for_nodes
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_host import Fail, error
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_node import items, kube_object


@pytest.mark.parametrize("options", [{"due_hook": "after_uncordon"}, {}])
def test_the_node_gets_or_loses_the_record(node, options):
    node.run_module(node_drain, name="n1", state="annotated", **options)

    assert [True] == [json.dumps({HOOK_ANNOTATION: options.get("due_hook")}) in change for change in node.changes]


def test_a_record_that_cannot_be_written_fails(node):
    node.on("patch node", Fail("refused"))

    assert "refused" in error(node.run_module(node_drain, name="n1", state="annotated"))


@pytest.mark.parametrize(("value", "expected"), [("after_uncordon", {"n1": "after_uncordon"}), ("../a", {})])
def test_only_the_name_of_a_hook_is_due(server, value, expected):
    nodes = items(kube_object("Node", "n1", annotations={HOOK_ANNOTATION: value}))

    assert expected == wait_for_nodes(server, nodes, check_mode=True)["due_hooks"]
