# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""kube_ha_mode: none, and the changes from and to that mode."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.inventory.hostvars import read_inventory
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.inventory.nodes import parse_nodes
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.preflight import endpoint_change
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.preflight.checks import endpoint, groups
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.preflight.context import PreflightContext
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.preflight.engine import (
    HOST_CHECKS,
    check_inventory,
)
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.preflight.probes import api_endpoint
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.topology_fact import as_fact

VIP = "10.0.0.100"
NONE = {"kube_ha_mode": "none"}
NODE = {**NONE, "kube_ha_address": "10.0.0.1"}
KEEPALIVED = {"kube_ha_mode": "keepalived", "kube_ha_address": VIP, "kube_ha_name": "api"}
THREE = ("m1", "m2", "m3")
CHECKS = (endpoint.unresolved_name, endpoint.unserved_port, endpoint_change.obstacles, groups.last_schedulable_node)


def inventory(settings, names=("m1",), **more_groups):
    hostvars = {name: {"ansible_host": f"10.0.0.{name[-1] if name[-1].isdigit() else 9}", **settings} for name in names}
    return read_inventory(hostvars, {"kube_control_plane": list(names), **more_groups})


def node(ports=(6443,), roles=(), lines=(), has=("10.0.0.1",), **state):
    """Return the result of host_info for a control plane node that has joined."""
    defaults = {
        "managed": True,
        "ca_cert_hash": "sha256:1",
        "differences": [],
        "servers": ["https://10.0.0.1:6443"],
        "binds": [],
        "vrids": {},
        "busy_methods": [],
        "load_balancer_error": "",
        "lacks_endpoint": False,
        "maps_name": False,
        "resolved": ["10.0.0.1"],
        "unmanaged_services": [],
    }
    return {
        "interfaces": [{"addresses": [{"address": address} for address in has]}],
        "listening": [{"protocol": "tcp", "port": port, "process": "any"} for port in ports],
        "installed_roles": roles,
        "roles": {"hosts": {"lines": lines}, "kubeadm": {"state": "joined" if ports else "clean"}},
        "endpoint": {**defaults, **state},
    }


def moving(**state):
    return node(differences=["old becomes new"], **state)


def managed(**state):
    defaults = {"binds": [{"address": "*", "port": 8443}], "vrids": {VIP: 7}, "servers": ["https://api:8443"]}
    return moving(ports=(6443, 8443), roles=["haproxy", "keepalived"], **{**defaults, **state})


BLANK = node(ports=(), has=(), managed=False, ca_cert_hash="", servers=[])


def context(settings, workers=THREE, **infos):
    parsed = inventory(settings, list(infos), kube_node=[name for name in infos if name in workers])
    return PreflightContext(check_inventory(parsed)[0], infos)


ENDPOINTS = {
    "one host and nothing else": ({}, "10.0.0.1", 6443),
    "the address of the node": (NODE, "10.0.0.1", 6443),
    "another load balancer": ({**NONE, "kube_ha_address": VIP, "kube_ha_port": 16443}, VIP, 16443),
    "a name": ({**NONE, "kube_ha_name": "api"}, "api", 6443),
    "the name of the node": ({**NONE, "kube_ha_name": "m1"}, "m1", 6443),
}


@pytest.mark.parametrize(("settings", "name", "port"), ENDPOINTS.values(), ids=ENDPOINTS)
def test_nodes_and_controller_use_one_endpoint_that_no_role_maps(settings, name, port):
    topology, findings = check_inventory(inventory(settings))
    fact = as_fact(topology)

    assert [] == findings
    assert ("none", name, f"https://{name}:{port}") == (fact["mode"], fact["name"], fact["url"])
    assert ["m1"] == [entry["name"] for entry in fact["hosts_entries"]]


@pytest.mark.parametrize(("name", "expected"), [("api", ["api"]), ("m2", ["10.0.0.2"])])
def test_only_the_name_of_a_host_has_a_known_address(name, expected):
    topology = check_inventory(inventory({**NONE, "kube_ha_name": name}, THREE))[0]

    assert expected == api_endpoint(topology, "m1")["name_addresses"]


BOTH = ["kube_ha_address", "kube_ha_name"]
INVALID = {
    "three hosts need a mode": (inventory({}, THREE), BOTH),
    "a forgotten name": (inventory({"kube_ha_address": VIP}), ["kube_ha_name"]),
    "a group of load balancers": (inventory({}, kube_load_balancer=["m1"]), BOTH),
    "a router ID": (inventory({**NONE, "kube_ha_vrid": 7}), ["kube_ha_vrid"]),
    "localhost": (inventory({}, ["localhost"]), ["inventory_hostname"]),
    "a VIP with an unmanaged /etc/hosts": (
        inventory({**KEEPALIVED, "kube_unmanaged": ["hosts"], "kube_adopted": True}),
        ["kube_unmanaged"],
    ),
    "no VIP with an unmanaged /etc/hosts": (inventory({"kube_unmanaged": ["hosts"], "kube_adopted": True}), []),
}


@pytest.mark.parametrize(("given", "variables"), INVALID.values(), ids=INVALID)
def test_an_inventory_that_contradicts_its_mode_is_rejected(given, variables):
    assert variables == [finding.variable for finding in check_inventory(given)[1] if finding.severity == "error"]


@pytest.mark.parametrize(
    ("given", "expected"),
    [
        pytest.param(inventory({}), True, id="alone"),
        pytest.param(inventory({"kube_control_plane_schedulable": False}), False, id="turned off"),
        pytest.param(inventory({"kube_bootstrap": "none"}), False, id="the cluster of another tool"),
        pytest.param(inventory(NONE, THREE), False, id="three"),
    ],
)
def test_the_only_node_runs_workloads(given, expected):
    assert expected == parse_nodes(given)[0].is_schedulable


NAMED = {**NONE, "kube_ha_name": "api"}
FOREIGN = {"servers": ["https://api:16443"], "unmanaged_services": ["haproxy"]}
CASES = {
    "a blank host": (context({}, m1=BLANK), []),
    "a running cluster": (context({}, m1=node(lacks_endpoint=True)), []),
    "the first host has changed": (
        context(NONE, m2=moving(), m1=moving(), m3=moving()),
        ["not set, so it is the address of m2: old becomes new"],
    ),
    "the variables of a VIP are lost": (
        context({}, m1=managed()),
        ["not set, so it is the address of m1: old becomes new"],
    ),
    "from a VIP to the node": (context(NODE, m1=managed()), []),
    "only the mode changes": (
        context({**KEEPALIVED, **NONE, "kube_ha_port": 8443}, m1=managed(resolved=[VIP], maps_name=True)),
        ["none, but api:8443 depends on the managed block of /etc/hosts and the managed keepalived"],
    ),
    "the port of the managed haproxy": (
        context({**NODE, "kube_ha_port": 8443}, m1=managed()),
        ["none, but 10.0.0.1:8443 depends on the managed haproxy"],
    ),
    "a load balancer behind the hairpin workaround": (
        context({**NONE, "kube_ha_address": VIP}, m1=moving(roles=["external_lb"], resolved=[VIP])),
        [f"none, but {VIP}:6443 depends on the hairpin workaround"],
    ),
    "from the hairpin workaround to the node": (context(NODE, m1=moving(roles=["external_lb"])), []),
    "a new endpoint that does not work": (
        context(NAMED, m1=moving(load_balancer_error="timed out")),
        ["no node reaches the API at api:6443: timed out"],
    ),
    "an unknown name": (context(NAMED, m1=node(resolved=[])), ["api does not resolve on m1"]),
    "a silent name server": (context(NAMED, m1=node(resolved=None)), ["the lookup of api has timed out on m1"]),
    "the role hosts adds the name": (context({**NONE, "kube_ha_name": "m1"}, m1=node(resolved=[])), []),
    "a name with another address": (
        context({**NAMED, "kube_ha_address": VIP}, m1=node()),
        [f"{VIP}, but api resolves to 10.0.0.1"],
    ),
    "a name alone has any address": (context(NAMED, m1=node(resolved=[VIP])), []),
    "a port without a load balancer": (
        context({**NODE, "kube_ha_port": 8443}, m1=BLANK),
        ["nothing listens on port 8443 of m1"],
    ),
    "a load balancer on the node": (context({**NODE, "kube_ha_port": 8443}, m1=node(ports=(6443, 8443))), []),
    "a node that has yet to join": (
        context(NODE, m2=BLANK, m1=BLANK, m3=BLANK),
        ["nothing listens on port 6443 of m1"],
    ),
    "a node whose API server is down": (context(NODE, m2=node(), m1=node(ports=(22,)), m3=node()), []),
    "more nodes behind the first": (context(NONE, m1=node(), m2=BLANK, m3=BLANK), []),
    "more nodes without controlPlaneEndpoint": (
        context(NONE, m1=node(lacks_endpoint=True), m2=BLANK, m3=BLANK),
        ["m2, m3 would join a cluster without controlPlaneEndpoint"],
    ),
    "more nodes and a VIP at once": (context(KEEPALIVED, m1=moving(lacks_endpoint=True), m2=BLANK, m3=BLANK), []),
    "more nodes, and none for pods": (
        context(KEEPALIVED, workers=(), m1=moving(), m2=BLANK, m3=BLANK),
        ["no host, so m1 gets the taint of the control plane when the others join"],
    ),
    "the roles would replace the old load balancer": (
        context(KEEPALIVED, m1=moving(**FOREIGN)),
        ["an unmanaged haproxy or keepalived on m1 may serve https://api:16443"],
    ),
    "another haproxy that serves no node": (context(KEEPALIVED, m1=moving(unmanaged_services=["haproxy"])), []),
    "an unmanaged line keeps the old address": (
        context(KEEPALIVED, m1=moving(servers=["https://api:6443"], lines=[[3, "10.0.0.1 api"]])),
        ["api, which an unmanaged line in /etc/hosts maps to the old endpoint on m1"],
    ),
    "DNS has the old address": (context(KEEPALIVED, m1=moving(servers=["https://api:6443"])), []),
}


@pytest.mark.parametrize(("given", "expected"), CASES.values(), ids=CASES)
def test_no_run_leaves_the_nodes_without_an_endpoint(given, expected):
    checks = (check for check in HOST_CHECKS if check in CHECKS)

    assert expected == [finding.found for check in checks for finding in check(given)]


def test_the_way_to_an_unmanaged_endpoint_configures_no_load_balancer():
    change = endpoint_change.plan_change(context(NODE, m1=managed()))

    assert ({}, [], True) == (change.binds, change.peers, change.removes_old)


def test_a_vip_starts_on_the_hosts_that_have_yet_to_join():
    change = endpoint_change.plan_change(context(KEEPALIVED, m1=moving(), m2=BLANK, m3=BLANK))

    assert (["m1"], list(THREE)) == (list(change.nodes), list(change.binds))
    assert "remove the old endpoint" not in endpoint_change.describe(change)
    assert endpoint_change.describe(change).endswith("join them to the cluster: m2, m3")
