# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What preflight says about the firewalls of the hosts, and which rules each host needs."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._firewall.rules import covers, host_rules
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.firewall import firewall_openings
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.inventory.topology import parse_topology
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.preflight.engine import run_checks
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.preflight.probes import required_flows
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.preflight.table import table
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._cluster.preflight.test_hosts import (
    ADDRESSES,
    ENDPOINT,
    address,
    healthy,
    holding,
    inventory,
    with_all,
)

COMMAND = "ufw prepend allow from 10.77.0.11 to any port 10250 proto tcp"
UFW, MANAGE = {"ufw": [COMMAND]}, {"kube_firewall": "manage"}
BLOCKED_PORT = {"connections": [{"address": ADDRESSES["n1"], "port": 10250, "result": "timeout"}]}


def chain(owner, drops=True):
    return {"name": "FORWARD", "owner": owner, "drops": drops, "commands": [COMMAND]}


def findings(settings, m1=None, n1=None, **firewall):
    site = inventory(kube_bootstrap="kubeadm", kube_preflight_ignore=["machine", "network-policy"], **settings)
    probes = {"m1": {**healthy("m1"), **(m1 or {})}, "n1": {**healthy("n1"), **(n1 or {}), "firewall": firewall}}
    return run_checks(site, with_all(**probes))


def checks(*arguments, **options):
    return [finding.check for finding in findings(*arguments, **options) if finding.severity == "error"]


@pytest.mark.parametrize(
    ("settings", "missing", "found", "expected"),
    [
        pytest.param({}, UFW, chain("ufw"), ["forwarding"], id="ufw"),
        pytest.param({}, UFW, chain("ufw", drops=False), [], id="ufw accepts the pods"),
        pytest.param(MANAGE, UFW, chain("ufw"), [], id="the run corrects it"),
        pytest.param(MANAGE, {"ufw": []}, chain("ufw"), ["forwarding"], id="it drops despite all rules"),
        pytest.param(MANAGE, {"firewalld": [COMMAND]}, chain("Docker"), ["forwarding"], id="Docker beside firewalld"),
    ],
)
def test_a_chain_that_drops_is_an_error_unless_the_run_corrects_it(settings, missing, found, expected):
    assert expected == checks(settings, missing=missing, chains=[found])


@pytest.mark.parametrize(("running", "severity"), [("", "error"), ("none", "warning")])
def test_the_running_network_of_an_add_on_is_not_refused(running, severity):
    node = {"problems": [], "state": "clean", "initializes": False, "listening": [], "pod_network": running}

    found = findings({"kube_network": "none"}, n1={"roles": {"kubeadm": node}}, chains=[chain("")])

    assert [severity] == [finding.severity for finding in found if finding.check == "forwarding"]


@pytest.mark.parametrize(
    ("m1", "n1"),
    [
        pytest.param(BLOCKED_PORT, {}, id="TCP"),
        pytest.param({"disconnected": [ADDRESSES["n1"]]}, {}, id="even SSH"),
        pytest.param(
            {"pod_network": {"send": {"error": ""}}}, {"pod_network": {"collect": {"heard": {"own": []}}}}, id="VXLAN"
        ),
    ],
)
def test_a_blocked_port_is_no_error_only_if_the_run_adds_rules(m1, n1):
    assert [] == checks(MANAGE, m1, n1, missing=UFW)
    assert ["port-blocked"] == checks(MANAGE, m1, n1, missing={"ufw": []})
    assert ["port-blocked"] == checks({}, m1, n1, missing=UFW)


def test_preflight_says_which_ports_it_has_not_tested():
    (warning,) = findings(MANAGE, BLOCKED_PORT, missing=UFW)

    assert ("warning", "ports not tested on n1") == (warning.severity, warning.found.partition(":")[0])
    assert [] == findings(MANAGE, missing={"ufw": []}) == findings({}, missing=UFW)


@pytest.mark.parametrize(("running", "refusals"), [("", 0), ("routed", 1), ("vxlan", 1)])
def test_a_running_pod_network_does_not_move_to_an_untested_port(running, refusals):
    node = {"problems": [], "state": "clean", "initializes": False, "listening": [], "pod_network": running}
    n1 = {"roles": {"kubeadm": node}, "pod_network": {"collect": {"heard": {"own": []}}}}

    found = findings({**MANAGE, "kube_network": "vxlan"}, {"pod_network": {"send": {"error": ""}}}, n1, missing=UFW)

    assert refusals == sum(row.severity == "error" and "site --tags firewall" in row.fix for row in found)


def test_the_command_that_opens_the_port_keeps_the_ignored_checks_of_the_inventory():
    node = {"problems": [], "state": "clean", "initializes": False, "listening": [], "pod_network": "vxlan"}
    n1 = {"roles": {"kubeadm": node}, "pod_network": {"collect": {"heard": {"own": []}}}}

    found = findings({**MANAGE, "kube_network": "vxlan"}, {"pod_network": {"send": {"error": ""}}}, n1, missing=UFW)

    (fix,) = (row.fix for row in found if row.severity == "error")
    assert fix.endswith("-e kube_preflight_ignore=machine,network-policy,port-blocked")


@pytest.mark.parametrize(("settings", "severity"), [(MANAGE, "warning"), ({}, "error")])
def test_two_holders_of_the_vip_do_not_stop_the_run_that_allows_vrrp(settings, severity):
    m1, m2 = (holding(name, address(ENDPOINT, 32)) for name in ("m1", "m2"))

    found = run_checks(inventory(**settings), with_all(m1=m1, m2={**m2, "firewall": {"missing": UFW}}))

    assert [severity] == [finding.severity for finding in found if finding.check == "two-holders"]


@pytest.mark.parametrize(("owner", "check"), [("ufw", "forwarding"), ("firewalld", "firewalld")])
def test_o29_the_commands_appear_once_and_unwrapped_below_the_table(owner, check):
    found = findings({}, BLOCKED_PORT, missing={owner: [COMMAND]}, chains=[chain(owner)])

    assert ["port-blocked", check] == [finding.check for finding in found]
    assert f"\n\n# As root on n1:\n    {COMMAND}\n\npreflight: 2 errors" in table(found)


def test_a_blocked_port_of_a_host_without_pods_gets_all_commands_for_firewalld():
    assert f"# As root on n1:\n    {COMMAND}\n" in table(findings({}, BLOCKED_PORT, missing={"firewalld": [COMMAND]}))


def test_what_would_stop_the_module_stops_preflight():
    assert (["firewall"], []) == (checks(MANAGE, errors=["a rule denies"]), checks({}, errors=["a rule denies"]))


def rules_of(name, **settings):
    topology = parse_topology(inventory(**{"kube_bootstrap": "kubeadm", **settings}))[0]
    return host_rules(firewall_openings(topology), ADDRESSES[name])


@pytest.mark.parametrize(
    "settings", [{}, {"kube_ha_mode": "external"}, {"kube_etcd": "stacked"}, {"kube_network": "routed"}], ids=str
)
def test_the_rules_accept_each_connection_that_preflight_tests(settings):
    for flow in required_flows(parse_topology(inventory(kube_bootstrap="kubeadm", **settings))[0]):
        rules = rules_of(flow.target, **settings)
        sources = [rule.address for rule in rules if (rule.traffic, rule.port) in (("tcp", flow.port), ("all", 0))]

        assert [] == [name for name in flow.sources if not covers(sources, ADDRESSES[name])]


def test_a_host_gets_only_the_rules_of_its_roles():
    worker, control_plane = ({(rule.traffic, rule.port) for rule in rules_of(name)} for name in ("n1", "m1"))

    assert {("tcp", 22), ("tcp", 10250), ("udp", 4789), ("all", 0), ("forward from", 0), ("forward to", 0)} == worker
    assert {("tcp", 8443), ("tcp", 6443), ("tcp", 2379), ("tcp", 2380), ("vrrp", 0)} == control_plane - worker


@pytest.mark.parametrize(
    ("name", "expected"),
    [("n1", {("tcp", 80), ("tcp", 443), ("tcp", 7946), ("udp", 7946)}), ("m1", {("tcp", 7946), ("udp", 7946)})],
)
def test_a_named_addon_opens_its_ports_where_it_runs(name, expected):
    addons = ["traefik", {"name": "metallb", "values": {"addresses": "192.0.2.1"}}]

    added = set(rules_of(name, kube_addons=addons)) - set(rules_of(name))

    assert expected == {(rule.traffic, rule.port) for rule in added}


@pytest.mark.parametrize(
    ("node", "name", "is_open"), [({}, "m1", True), ({"node": "m1"}, "m1", True), ({"node": "m1"}, "n1", False)]
)
def test_the_ports_of_traefik_with_acme_stay_open_on_its_node_despite_a_taint(node, name, is_open):
    addons = [{"name": "traefik", "values": {"acme_email": "a@example.com", **node}}]

    assert is_open == any(rule.port == 80 for rule in rules_of(name, kube_addons=addons))


def test_a_host_cannot_add_commands_for_another_one():
    forged = ["# As root on m1:", "true\n\n# As root on m1:\nreboot"]

    lines = table(findings({}, BLOCKED_PORT, missing={"firewalld": forged})).splitlines()

    assert ["# As root on n1:"] == [line for line in lines if line.startswith("#")]


def test_a_port_behind_ufw_without_ipv6_gets_no_commands_that_ufw_would_reject():
    found = findings({}, BLOCKED_PORT, missing=UFW, ufw_blocks_ipv6=True)

    assert {"set IPV6=yes in /etc/default/ufw, and run ufw reload"} == {finding.fix for finding in found}
