# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Preflight for a cluster with both IP families."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._firewall.chains import iptables_chain
from ansible_collections.quorum.kube.plugins.module_utils._firewall.rules import ALL, FORWARD_TO, Rule, host_rules
from ansible_collections.quorum.kube.plugins.module_utils._preflight.host.role_checks import check_role
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.inventory.hostvars import read_inventory
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.inventory.topology import parse_topology
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.preflight.engine import run_checks
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.preflight.probes import host_options
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.topology_fact import as_fact
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._cluster.preflight.test_hosts import (
    ADDRESSES,
    address,
    holding,
    inventory,
)
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._cluster.preflight.test_roles import KUBEADM

PODS, SERVICES = "10.244.0.0/16,fd00:244::/56", "10.96.0.0/16,fd00:96::/112"
REVERSED = {"kube_pod_subnet": "fd00:244::/56,10.244.0.0/16", "kube_service_subnet": "fd00:96::/112,10.96.0.0/16"}
SINGLE = {"kube_pod_subnet": "10.244.0.0/16", "kube_service_subnet": "10.96.0.0/16"}
DUAL = {"kube_bootstrap": "kubeadm", "kube_pod_subnet": PODS, "kube_service_subnet": SERVICES}
FIREWALL = {"missing": {"firewalld": []}, "errors": [], "chains": []}


def rows(probes=None, per_host=None, **variables):
    findings = run_checks(inventory(per_host, **{**DUAL, **variables}), probes or {})
    return [" | ".join(finding) for finding in findings if finding.check != "reach"]


def node(name, second, firewall=None, **result):
    roles = {"kubeadm": {"problems": [], "second_address": second, **result}}
    return {**holding(name, address(second, 64)), "pipelining": True, "roles": roles, "firewall": firewall}


def flags(**values):
    args = [{"name": f"node-cidr-mask-{name.replace('_', '-')}", "value": value} for name, value in values.items()]
    return {
        "kubeadm_cluster_configuration": {"controllerManager": {"extraArgs": args}},
        "kubeadm_kubelet_configuration": {"maxPods": 13},  # as many as a /28 takes
    }


def test_the_fact_has_both_subnets_as_kubeadm_takes_them_and_neither_uses_the_proxy():
    fact = as_fact(parse_topology(inventory(**{**DUAL, "kube_pod_subnet": PODS.replace(",", ", ")}))[0])

    assert (PODS, SERVICES) == (fact["pod_subnet"], fact["service_subnet"])
    assert {*PODS.split(","), *SERVICES.split(",")} <= set(fact["no_proxy"])


@pytest.mark.parametrize(
    "variables",
    [
        {},
        {"kube_pod_subnet": "10.244.0.0/16,fd00:244::/48"},
        {"kube_pod_subnet": "10.244.0.0/24,fd00:244::/104", **flags(size_ipv4="28", size_ipv6="120")},
        {**SINGLE, **flags(size="28")},
        {**SINGLE, "kube_pod_subnet": "10.244.0.0/24", **flags(size="28")},
    ],
)
def test_valid_subnets_are_accepted(variables):
    assert [] == rows({"n1": node("n1", "fd77::21"), "n2": node("n2", "fd77::22")}, **variables)


@pytest.mark.parametrize(
    ("variables", "expected"),
    [
        ({"kube_pod_subnet": "10.244.0.0/16,10.245.0.0/16"}, "at most one subnet of each family"),
        ({"kube_pod_subnet": "10.244.0.0/16,"}, "two with a comma"),
        ({"kube_pod_subnet": "10.244.0.0/16,fd00::"}, "two with a comma"),
        ({"kube_pod_subnet": "10.244.0.0/16"}, "a subnet of each family, like kube_service_subnet"),
        ({"kube_service_subnet": "10.96.0.0/16"}, "a subnet of each family, like kube_pod_subnet"),
        ({"kube_service_subnet": "10.96.0.0/16"}, "as in 10.96.0.0/16,fd00:10:96::/112"),
        ({"kube_pod_subnet": "10.244.0.0/16"}, "as in 10.244.0.0/16,fd00:10:244::/56"),
        ({"kube_service_subnet": REVERSED["kube_service_subnet"]}, f"set kube_service_subnet: {SERVICES}"),
        ({"kube_service_subnet": "10.96.0.0/16,fd00:244::/112"}, "overlaps kube_pod_subnet fd00:244::/56"),
        ({"per_host": {"n1": {"kube_node_ip": "10.77.0.21,fd00:244::1"}}}, "contains fd00:244::1 of n1"),
        ({"per_host": {"n1": {"kube_node_ip": "fd77::21,10.77.0.21"}}}, "set kube_node_ip: 10.77.0.21,fd77::21"),
        ({"kube_pod_subnet": "10.244.0.0/16,fd00:244::/64"}, "a /64 for each of 5 hosts"),
        ({"kube_pod_subnet": "10.244.0.0/16,fd00:244::/47"}, "a prefix of /48 or longer"),
        ({"kube_service_subnet": "10.96.0.0/16,fd00:96::/64"}, "a prefix of /108 or longer"),
        ({"kube_service_subnet": "10.96.0.0/16,fd00:96::/125"}, "a prefix of /124 or shorter"),
        ({**SINGLE, **flags(size="18")}, "room for 4 nodes | a /18 for each of 5 hosts"),
        ({**SINGLE, "kube_pod_subnet": "10.244.0.0/25", **flags(size="28")}, "reads only node-cidr-mask-size-ipv4"),
        (flags(size="25"), "only node-cidr-mask-size-ipv4 and node-cidr-mask-size-ipv6"),
        ({**SINGLE, **flags(size_ipv6="64")}, "has node-cidr-mask-size-ipv6"),
        ({**SINGLE, **flags(size="24", size_ipv4="24")}, "only node-cidr-mask-size-ipv4 for"),
        ({"container_runtime_kernel_settings": {"net.bridge.bridge-nf-call-ip6tables": 0}}, "the pod network needs"),
    ],
)
def test_each_mistake_in_the_inventory_is_reported_once(variables, expected):
    (row,) = rows(**variables)

    assert expected in row


def test_a_host_that_ansible_reaches_over_the_other_family_gets_its_address_to_paste():
    found = rows({"n1": node("n1", "fd77::21")}, kube_ha_address="fd77::100", **REVERSED)

    assert "| set kube_node_ip: fd77::21 |" in next(row for row in found if row.startswith("address-family | n1"))


def test_without_an_endpoint_the_pod_subnets_set_the_primary_family():
    site = read_inventory({"m1": {"ansible_host": "10.77.0.11", **DUAL, **REVERSED}}, {"kube_control_plane": ["m1"]})

    (error,) = (finding for finding in run_checks(site, {"m1": node("m1", "fd77::11")}) if finding.severity == "error")

    assert "set kube_node_ip: fd77::11, or put the IPv4 subnet first in both variables" == error.fix


@pytest.mark.parametrize(
    ("running", "wanted"),
    [
        ("10.244.0.0/16", PODS),
        (PODS, "10.244.0.0/16"),
        (PODS, REVERSED["kube_pod_subnet"]),
        (PODS, "10.244.0.0/16,fd00:245::/56"),
    ],
)
def test_a_running_cluster_keeps_its_families_and_subnets(running, wanted):
    found = rows({"m1": node("m1", "fd77::11", running={"kube_pod_subnet": running})}, kube_pod_subnet=wanted)

    assert [row for row in found if row.startswith(f"fixed-setting | m1 | kube_pod_subnet | {wanted} | {running},")]


@pytest.mark.parametrize(
    ("other", "variables", "expected"),
    [
        (node("n2", "fd77::21"), {}, "fd77::21, also used by n1"),
        (node("n2", "fd78::22"), {"kube_network": "routed"}, "the IPv6 subnet of n1 lacks n2"),
        (node("n2", "fd77::22", lacks_route=True), {}, "no route to fd00:96::/112 on n2"),
    ],
)
def test_a_second_family_that_cannot_work_is_reported(other, variables, expected):
    (row,) = rows({"n1": node("n1", "fd77::21"), "n2": other}, **variables)

    assert expected in row


@pytest.mark.parametrize(("mode", "severity"), [("manage", "error"), ("check", "warning")])
def test_firewall_rules_need_the_second_address_in_the_inventory_unless_there_is_a_tunnel(mode, severity):
    probes, both = {"n1": node("n1", "fd77::21", FIREWALL)}, {"n1": {"kube_node_ip": "10.77.0.21,fd77::21"}}

    (row,) = rows(probes, kube_network="routed", kube_firewall=mode)

    assert row.endswith(f"set kube_node_ip: 10.77.0.21,fd77::21 | {severity}")
    assert [] == rows(probes, both, kube_network="routed", kube_firewall=mode) + rows(probes, kube_firewall=mode)


def test_a_chain_that_drops_both_families_is_reported_once():
    chain = {"name": "filter_FORWARD", "owner": "firewalld", "drops": True, "commands": []}

    assert 1 == len(rows({"n1": node("n1", "fd77::21", {**FIREWALL, "chains": [chain, chain]})}))


@pytest.mark.parametrize(("subnets", "is_open"), [({}, True), (SINGLE, False)])
def test_only_dual_stack_opens_the_firewall_to_the_second_family(subnets, is_open):
    site = inventory({"n1": {"kube_node_ip": "10.77.0.21,fd77::21"}}, **{**DUAL, **subnets}, kube_network="routed")

    rules = host_rules(**host_options(site)["n2"]["firewall"])

    assert [is_open, is_open] == [Rule(ALL, "fd77::21") in rules, Rule(FORWARD_TO, "fd00:244::/56") in rules]


def test_the_host_gets_the_families_and_its_problems_become_findings(host):
    values = {**host_options(inventory(**DUAL))["m1"]["roles"]["kubeadm"], **KUBEADM}
    result = check_role(host, "kubeadm", {**values, "control_plane": [["m1", "127.0.0.1"]]})

    (row,) = rows({"m1": node("m1", "fd77::11", **json.loads(json.dumps(result)))})

    assert ADDRESSES["m1"] == values["node"]["address"]
    assert "the kernel has no IPv6 | IPv6 on each node | remove ipv6.disable=1" in row


@pytest.mark.parametrize("mode", ["check", "manage"])
def test_ufw_without_ipv6_is_one_error(mode):
    name = str(iptables_chain("ip6tables-nft", "-P FORWARD DROP\n", "fd00:244::/56"))
    chain = {"name": name, "owner": "", "drops": True, "commands": ["ip6tables-nft -I FORWARD"]}
    firewall = {"missing": {"ufw": []}, "errors": [], "chains": [chain], "ufw_blocks_ipv6": True}

    (row,) = rows({"n1": node("n1", "fd77::21", firewall)}, kube_firewall=mode)

    assert row.endswith("set IPV6=yes in /etc/default/ufw, and run ufw reload | error")


@pytest.mark.parametrize(
    ("config", "variables", "expected"),
    [
        ({"nodePortAddresses": ["10.77.0.0/24"]}, {}, "NodePorts are open on all IPv6 addresses"),
        ({"clusterCIDR": "fd00:244::/56"}, {}, "clusterCIDR has no IPv4 subnet"),
        ({"nodePortAddresses": ["10.77.0.0/24", "fd77::/64"], "clusterCIDR": PODS}, {}, ""),
        ({"nodePortAddresses": ["primary"]}, {}, ""),
        ({"clusterCIDR": "10.244.0.0/16", "detectLocalMode": "NodeCIDR"}, {}, ""),
        ({"nodePortAddresses": ["10.77.0.0/24"]}, SINGLE, ""),
    ],
)
def test_a_setting_of_kube_proxy_that_lacks_a_family_is_a_warning(config, variables, expected):
    found = rows(kubeadm_kube_proxy_configuration=config, **variables)

    assert ([True] if expected else []) == [expected in row and row.endswith("warning") for row in found]
