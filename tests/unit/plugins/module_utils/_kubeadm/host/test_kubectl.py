# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which requests of kubectl are repeated."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.host.kubectl import kubectl
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_host import Fail

ELECTION = "Error from server: etcdserver: leader changed"


def test_a_read_survives_an_election_of_etcd(node):
    node.on("pod/web", Fail(ELECTION), "found")

    assert "found" == kubectl(node, "get", "pod/web")


@pytest.mark.parametrize(("verb", "message"), [("delete", ELECTION), ("get", "refused")])
def test_no_other_request_is_repeated(node, verb, message):
    node.on("pod/web", Fail(message), "found")

    with pytest.raises(OSError, match=message):
        kubectl(node, verb, "pod/web")
