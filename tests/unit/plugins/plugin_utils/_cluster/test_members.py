# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A run stops at a host that has another name or role than in the inventory, or that another tool has set up."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._identity.identity import Identity
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.identity import Expected, parse_identity

CONTROL_PLANE, WORKER = "control plane node", "worker node"


def found(identities, **allowed):
    findings = Expected("prod", "", **allowed).findings(identities, ["master-1"], ["master-1", "node-1", "node-2"])
    return [(finding.check, finding.host, finding.found) for finding in findings]


def test_blank_hosts_and_hosts_that_agree_with_the_inventory_pass():
    identities = {
        "master-1": Identity("prod", inventory_name="master-1", node_role=CONTROL_PLANE),
        "node-1": Identity("prod", inventory_name="node-1", node_role=WORKER),
        "node-2": Identity(),
        "lb-1": Identity("prod", inventory_name="lb-1"),
    }

    assert [] == found(identities)


def test_an_address_that_leads_to_another_member_is_reported():
    assert [("other-host", "node-2", "the host is node-1")] == found({"node-2": Identity(inventory_name="node-1")})


def test_of_two_hosts_with_one_name_only_the_clone_is_reported():
    identities = dict.fromkeys(("node-1", "node-2"), Identity(inventory_name="node-1"))

    assert [("other-host", "node-2", "the host is node-1, or a clone of it")] == found(identities)


@pytest.mark.parametrize(("host", "role"), [("master-1", WORKER), ("node-1", CONTROL_PLANE), ("lb-1", WORKER)])
def test_a_node_cannot_change_its_role_but_can_be_reset(host, role):
    identities = {host: Identity(node_role=role)}

    assert [("other-host", host, f"the host has joined as a {role}")] == found(identities)
    assert [] == found(identities, allows_other_role=True)


def test_the_node_of_another_tool_is_reported_only_if_the_collection_runs_kubeadm():
    identities = {"node-1": Identity(node_role="unmanaged")}

    assert ["unmanaged-node"] == [check for check, _host, _text in found(identities)]
    assert [] == found(identities, allows_unmanaged=True)


def test_a_host_of_another_cluster_has_only_that_finding():
    identities = {"node-1": Identity("staging", inventory_name="web-1", node_role=CONTROL_PLANE)}

    assert ["other-cluster"] == [check for check, _host, _text in found(identities)]


def test_a_name_or_role_with_other_text_never_reaches_a_message():
    identity = parse_identity({"inventory_name": "a\x1b[2J", "node_role": "{{ x }}"})

    assert ("(invalid)", "(invalid)") == (identity.inventory_name, identity.node_role)


def test_two_hosts_with_swapped_addresses_are_no_clones():
    identities = {"node-1": Identity(inventory_name="node-2"), "node-2": Identity(inventory_name="node-1")}

    assert ["the host is node-2", "the host is node-1"] == [text for _check, _host, text in found(identities)]
