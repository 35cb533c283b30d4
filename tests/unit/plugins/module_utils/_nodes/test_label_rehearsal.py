# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._nodes.host.labels import rehearse
from ansible_collections.quorum.kube.tests.unit.plugins.module_utils._kube.scheduling.clusters import node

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
