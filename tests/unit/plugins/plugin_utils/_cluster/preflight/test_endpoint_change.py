# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The plan of an endpoint change, for a cluster whose VIP is on its control plane node."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.inventory.hostvars import read_inventory
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.inventory.topology import parse_topology
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.preflight.checks.etcd import stopped_control_plane
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.preflight.context import PreflightContext
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.preflight.endpoint_change import (
    obstacles,
    plan_change,
)

VIP = "10.0.0.100"
EXTERNAL = {"kube_ha_mode": "external", "kube_ha_address": "10.0.0.200"}


def worker(**state):
    defaults = {
        "managed": True,
        "ca_cert_hash": "sha256:1",
        "differences": ["differs"],
        "servers": ["https://api:8443"],
        "binds": [],
        "vrids": {},
        "busy_methods": [],
        "load_balancer_error": "",
        "lacks_endpoint": False,
        "maps_name": True,
        "resolved": None,
        "unmanaged_services": [],
    }
    return {"interfaces": [], "listening": [], "endpoint": {**defaults, **state}}


def control_plane(**state):
    info = worker(binds=[{"address": "*", "port": 8443}], vrids={VIP: 7}, **state)
    return {**info, "listening": [{"protocol": "tcp", "port": 6443, "process": "kube-apiserver"}]}


def context(settings, load_balancer="m1", **infos):
    shared = {"kube_ha_name": "api", "kube_ha_address": VIP, **settings}
    hostvars = {"m1": {"ansible_host": "10.0.0.1", **shared}, "n1": {"ansible_host": "10.0.0.2", **shared}}
    hostvars["lb"] = {"ansible_host": "10.0.0.3", **shared}
    groups = {"kube_control_plane": ["m1"], "kube_node": ["n1"], "kube_load_balancer": [load_balancer]}
    infos = {name: info for name, info in {"m1": control_plane(), "n1": worker(), **infos}.items() if info}
    return PreflightContext(parse_topology(read_inventory(hostvars, groups))[0], infos)


NO_CHANGE = {
    "the same endpoint": context({}, m1=control_plane(differences=[]), n1=worker(differences=[])),
    "an unmanaged cluster": context({}, m1=control_plane(managed=False), n1=worker(managed=False)),
    "a node of another cluster": context(
        {}, m1=control_plane(differences=[]), n1=worker(managed=False, ca_cert_hash="x")
    ),
}


@pytest.mark.parametrize("given", NO_CHANGE.values(), ids=NO_CHANGE)
def test_there_is_no_plan_without_a_change_of_a_managed_cluster(given):
    assert plan_change(given) is None


def test_a_load_balancer_cannot_claim_that_the_cluster_is_managed():
    assert plan_change(context({}, "lb", m1=control_plane(managed=False), n1=None, lb=worker())) is None


PLANS = {
    "port": (context({"kube_ha_port": 443}), {"m1": "*:443 *:8443"}, ["m1"], []),
    "address": (context({"kube_ha_address": "10.0.0.9"}), {"m1": "*:8443"}, ["m1"], [VIP]),
    "hosts": (context({}, "n1"), {"m1": "*:8443", "n1": "*:6443 *:8443"}, ["m1", "n1"], []),
    "address and hosts": (context({"kube_ha_address": "10.0.0.9"}, "n1"), {"n1": "*:6443 *:8443"}, ["n1"], [VIP]),
    "mode": (
        context(EXTERNAL),
        {"m1": "127.0.64.43:8443 *:8443", "n1": "127.0.64.43:6443 127.0.64.43:8443"},
        [],
        [VIP],
    ),
    "mode without haproxy": (context({**EXTERNAL, "kube_external_lb_method": "redirect"}), {}, [], [VIP]),
}


@pytest.mark.parametrize(("given", "binds", "peers", "previous"), PLANS.values(), ids=PLANS)
def test_both_endpoints_run_side_by_side(given, binds, peers, previous):
    change = plan_change(given)
    found = {name: " ".join(map("{address}:{port}".format_map, entries)) for name, entries in change.binds.items()}

    assert (binds, peers, previous) == (found, [peer["name"] for peer in change.peers], change.previous_vips)
    assert [] == list(obstacles(given))


SILENT = {"load_balancer_error": "timed out"}
OBSTACLES = {
    "--limit": (context({}, n1=None), ["excludes n1"]),
    "a node is down": (context({}, n1={"unreachable": True}), ["the host is unreachable"]),
    "an API server is down": (context({}, m1=worker()), ["no API server runs"]),
    "no control plane": (context({}, m1=worker(managed=False, ca_cert_hash="")), ["no API server runs"]),
    "--limit without the control plane": (context({}, m1=None), ["excludes m1"]),
    "the control plane is down": (context({}, m1={"unreachable": True}), ["the host is unreachable"]),
    "a load balancer is excluded": (context({}, "lb"), ["excludes lb"]),
    "an API server of another cluster": (
        context({}, m1=control_plane(managed=False, ca_cert_hash="x")),
        ["no API server runs"],
    ),
    "the VIP keeps its router ID": (context({"kube_ha_vrid": 7}), []),
    "one router ID": (context({"kube_ha_address": "10.0.0.9", "kube_ha_vrid": 7}), [f"7, the router ID of {VIP}"]),
    "only a hairpin": (context(EXTERNAL, m1=control_plane(**SILENT)), []),
    "a silent load balancer": (
        context(EXTERNAL, m1=control_plane(**SILENT), n1=worker(**SILENT)),
        ["no node reaches the API at 10.0.0.200:6443: timed out"],
    ),
    "a busy method": (
        context({**EXTERNAL, "kube_external_lb_method": "redirect"}, m1=control_plane(busy_methods=["redirect"])),
        ["redirect, which serves the old load balancer"],
    ),
}


@pytest.mark.parametrize(("given", "expected"), OBSTACLES.values(), ids=OBSTACLES)
def test_what_cannot_work_is_rejected(given, expected):
    assert expected == [finding.found for finding in obstacles(given)]


def test_a_vip_that_leaves_its_host_is_a_change_although_each_node_keeps_its_endpoint():
    change = plan_change(context({}, "n1", m1=control_plane(differences=[]), n1=worker(differences=[])))

    assert ([f"{VIP} leaves m1"], ["m1"]) == (change.reasons, change.leaving)


@pytest.mark.parametrize(
    ("protocol", "process", "ports"),
    [("tcp", "nginx", [443]), ("udp", "nginx", [443, 8443]), ("tcp", "haproxy", [443, 8443])],
)
def test_haproxy_omits_an_old_port_that_another_process_has(protocol, process, ports):
    listening = [{"protocol": protocol, "port": 8443, "process": process}]

    change = plan_change(context({"kube_ha_port": 443}, "lb", lb={**worker(), "listening": listening}))

    assert ports == [bind["port"] for bind in change.binds["lb"]]


def test_the_vip_of_a_host_is_an_address():
    assert [] == plan_change(context({}, n1=worker(vrids={"{{ x }}": 1}))).previous_vips


@pytest.mark.parametrize("is_stopped", [False, True])
def test_no_run_starts_a_control_plane_that_a_restore_has_stopped(is_stopped):
    given = context({}, m1={**control_plane(), "control_plane_stopped": is_stopped})

    assert ["m1"] * is_stopped == [finding.host for finding in stopped_control_plane(given)]
