# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What preflight reports about the named add-ons."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.inventory.hostvars import read_inventory
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.inventory.topology import parse_topology
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.preflight.checks import pod_network, ports
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.preflight.context import PreflightContext
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.preflight.engine import HOST_CHECKS, check_inventory
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.preflight.probes import host_options

GROUPS = {"kube_control_plane": ["m1"], "kube_node": ["n1"]}


def inventory(**settings):
    variables = {"kube_ha_mode": "keepalived", "kube_ha_address": "10.0.0.100", "kube_ha_name": "api", **settings}
    hostvars = {"m1": {**variables, "ansible_host": "10.0.0.1"}, "n1": {**variables, "ansible_host": "10.0.0.2"}}
    return read_inventory(hostvars, GROUPS)


def metallb(*addresses):
    return {"name": "metallb", "values": {"addresses": list(addresses)}}


def problems(**settings):
    return [finding.found for finding in check_inventory(inventory(**settings))[1] if finding.variable == "kube_addons"]


def taken(port, process, **settings):
    socket = {"protocol": "tcp", "port": port, "process": process, "pid": 7, "address": "::"}
    info = {"interfaces": [], "listening": [socket]}
    context = PreflightContext(parse_topology(inventory(**settings))[0], {"m1": info, "n1": info})
    return [f"{finding.host}: {finding.found}; {finding.fix}" for finding in ports.addon_ports(context)]


def test_preflight_checks_the_ports():
    assert ports.addon_ports in HOST_CHECKS


def test_a_web_server_conflicts_with_traefik_only_on_a_node_that_runs_pods():
    assert ["n1: port 80 is taken by nginx (pid 7) on ::; stop that process, or remove traefik from kube_addons"] == (
        taken(80, "nginx", kube_addons=["traefik"])
    )


@pytest.mark.parametrize("process", ["traefik", ""], ids=["a Traefik of the host", "an unknown process"])
def test_no_process_of_the_host_may_have_a_host_port(process):
    assert 1 == len(taken(443, process, kube_addons=["traefik"]))


def test_traefik_would_take_the_traffic_of_an_api_endpoint_on_its_port():
    settings = {"kube_addons": ["traefik"], "kube_ha_port": 443, "kube_control_plane_schedulable": True}

    assert [
        "m1: port 443, which the add-on traefik needs; change kube_ha_port, or remove traefik from kube_addons"
    ] == (taken(22, "sshd", **settings))


def test_an_api_endpoint_on_port_443_is_fine_on_a_node_without_pods():
    assert [] == taken(22, "sshd", kube_addons=["traefik"], kube_ha_port=443)


@pytest.mark.parametrize(("process", "hosts"), [("speaker", 0), ("dockerd", 2)])
def test_only_metallb_may_have_its_port(process, hosts):
    assert hosts == len(taken(7946, process, kube_addons=[metallb("10.0.0.200")]))


@pytest.mark.parametrize(
    ("addresses", "expected"),
    [
        ("10.0.0.200-10.0.0.209", []),
        ("2001:db8::/120", []),
        ("10.0.0.2", ["metallb: 10.0.0.2-10.0.0.2 includes 10.0.0.2 of n1"]),
        ("10.0.0.96/28", ["metallb: 10.0.0.96-10.0.0.111 includes 10.0.0.100 of kube_ha_address"]),
    ],
)
def test_metallb_gets_no_address_that_the_cluster_has(addresses, expected):
    assert expected == problems(kube_addons=[metallb(addresses)])


def acme(**values):
    return [{"name": "traefik", "values": {"acme_email": "a@example.com", **values}}]


@pytest.mark.parametrize(("node", "expected"), [("m1", []), ("n1", []), ("n2", ["traefik: node is n2"])])
def test_the_node_of_traefik_must_be_in_the_inventory(node, expected):
    assert expected == problems(kube_addons=acme(node=node))


def test_a_web_server_conflicts_only_on_the_named_node_of_traefik():
    assert [
        "m1: port 80 is taken by nginx (pid 7) on ::; stop that process, or name another node in values.node of traefik"
    ] == taken(80, "nginx", kube_addons=acme(node="m1"))


def test_calico_by_name_has_no_dual_stack():
    subnets = {"kube_pod_subnet": "10.244.0.0/16,fd00:1::/56", "kube_service_subnet": "10.96.0.0/16,fd00:2::/112"}

    assert ["calico: a pod subnet with IPv6"] == problems(kube_addons=["calico"], **subnets)


def test_calico_takes_the_place_of_the_built_in_network():
    assert "none" == parse_topology(inventory(kube_addons=["calico"]))[0].network


def test_calico_in_a_running_cluster_gets_advice_that_works():
    info = {"interfaces": [], "roles": {"kubeadm": {"pod_network": "vxlan"}}}
    context = PreflightContext(parse_topology(inventory(kube_addons=["calico"]))[0], {"m1": info})

    assert ["remove calico from kube_addons; no playbook replaces a pod network"] == [
        finding.fix for finding in pod_network.other_network(context)
    ]


@pytest.mark.parametrize(("addons", "expected"), [(["calico"], "nftables"), ([], None)])
def test_the_host_ports_of_a_network_addon_need_nftables(addons, expected):
    options = host_options(inventory(kube_addons=addons, kube_network="none"))

    assert expected == options["n1"]["sources"]["packages"].get("nft")


@pytest.mark.parametrize(
    ("variables", "expected"),
    [
        ({}, []),
        ({"kube_backup_repository": "/backups"}, ["m1"]),
        ({"kube_volume_repository": "/volumes", "kube_addons": ["local-path"]}, ["m1", "n1"]),
    ],
)
def test_each_node_that_sends_backups_needs_the_package_restic(variables, expected):
    options = host_options(inventory(**variables))

    assert expected == [name for name in ("m1", "n1") if "restic" in options[name]["sources"]["packages"]]


@pytest.mark.parametrize("source", ["urls", "packages", "local"])
def test_each_node_checks_the_modules_of_its_kernel(source):
    assert host_options(inventory(kube_source=source))["n1"]["sources"]["kernel_modules"]
