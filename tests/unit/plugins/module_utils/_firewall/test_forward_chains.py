# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which forward chains drop the traffic of pods.

recorded/ has the forward chains of Docker 26.1, ufw 0.36.2 and firewalld 2.3.1 on Debian 13. With each of them, a
connection between two network namespaces was tried, and ended as the tests expect.
"""

from __future__ import annotations

import json
from pathlib import Path

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._firewall.chains import iptables_chain, nft_chains
from ansible_collections.quorum.kube.plugins.module_utils._firewall.host.firewall import inspect

PODS = "10.244.0.0/16"
OPENINGS = json.dumps([{"hosts": ["10.0.0.1"], "traffic": "forward from", "addresses": [PODS], "port": 0}])


def recorded(name):
    return (Path(__file__).parent / "recorded" / name).read_text(encoding="utf-8")


def add_nft(host, table):
    host.write("/table.json", table)
    host.add_script("nft", "cat table.json")


def add_iptables(host, program, text):
    host.write(f"/{program}.txt", text)
    host.add_script(program, f"cat {program}.txt")


def chains(host):
    return inspect(host, OPENINGS, "10.0.0.1")["chains"]


@pytest.mark.parametrize(
    ("name", "expected"),
    [("docker.txt", ("Docker", True)), ("ufw.txt", ("ufw", True)), ("ufw-managed.txt", ("ufw", False))],
)
def test_the_chains_of_docker_and_ufw(host, name, expected):
    add_iptables(host, "iptables-nft", recorded(name))

    assert [expected] == [(chain["owner"], chain["drops"]) for chain in chains(host)]


@pytest.mark.parametrize(
    ("name", "expected"),
    [
        ("firewalld.json", ("firewalld", True)),
        ("firewalld-managed.json", ("firewalld", False)),
        ("own.json", ("", True)),
    ],
)
def test_the_chains_of_nftables(host, name, expected):
    add_nft(host, recorded(name))

    assert [expected] == [(chain["owner"], chain["drops"]) for chain in chains(host)]


@pytest.mark.parametrize(
    ("rules", "drops"),
    [
        pytest.param(["FORWARD -s 10.0.0.0/8 -j ACCEPT"], False, id="a larger subnet"),
        pytest.param(["FORWARD -s 10.244.1.0/24 -j ACCEPT"], False, id="the subnet of one node"),
        pytest.param(["FORWARD -s 10.1.0.0/16 -j ACCEPT"], True, id="another subnet"),
        pytest.param([f"FORWARD ! -s {PODS} -j ACCEPT"], True, id="all but the pods"),
        pytest.param(["FORWARD -i cni+ -j ACCEPT"], False, id="the bridge"),
        pytest.param(["FORWARD -p tcp -m tcp --dport 25 -j ACCEPT"], True, id="one port"),
        pytest.param(["FORWARD -m set --match-set pods src -j ACCEPT"], False, id="an unknown match may accept"),
        pytest.param(["FORWARD -m limit --limit 1/sec -j DROP", "FORWARD -j ACCEPT"], False, id="but does not drop"),
        pytest.param(["FORWARD -p tcp ! --tcp-flags ALL SYN -j DROP", "FORWARD -j ACCEPT"], False, id="not a SYN"),
        pytest.param(["FORWARD -m mark ! --mark 1 -j DROP", "FORWARD -j ACCEPT"], False, id="without a mark"),
        pytest.param(["FORWARD -j REJECT", "FORWARD -j ACCEPT"], True, id="the first verdict"),
        pytest.param(["FORWARD -j a", "a -j RETURN", "a -j ACCEPT"], True, id="return"),
        pytest.param(["FORWARD -g a", "FORWARD -j ACCEPT", "a -j LOG"], True, id="goto"),
        pytest.param(
            ["FORWARD -j KUBE-FORWARD", "KUBE-FORWARD -m mark --mark 0x4000 -j ACCEPT"], True, id="kube-proxy"
        ),
        pytest.param(['FORWARD -m comment --comment "cali:wUHh" -j cali-FORWARD'], False, id="Calico"),
        pytest.param(['FORWARD -m comment --comment "cilium-feeder: x" -j CILIUM_FORWARD'], False, id="Cilium"),
        pytest.param(["FORWARD -j FLANNEL-FWD", f"FLANNEL-FWD -s {PODS} -j ACCEPT"], False, id="Flannel"),
    ],
)
def test_rules_before_the_policy_drop(rules, drops):
    text = "\n".join(["-P FORWARD DROP", *(f"-A {rule}" for rule in rules)])

    assert drops is iptables_chain("iptables", text, PODS).drops


@pytest.mark.parametrize(
    ("old", "new"),
    [
        pytest.param('"192.168.0.0", "len": 24', '"10.244.0.0", "len": 16', id="a named set has the pods"),
        pytest.param('"10.1.0.9"', '"10.255.0.0"', id="a range has them"),
        pytest.param('"wg0"', '"cni0"', id="the bridge"),
        pytest.param('"==", "left": {"&"', '"!=", "left": {"&"', id="without a mark"),
        pytest.param('"related"', '"new"', id="a verdict map"),
        pytest.param('{"table": {', '{"table": {"flags": ["dormant"], ', id="a dormant table"),
    ],
)
def test_a_table_that_accepts_the_pods_is_no_finding(old, new):
    items = json.loads(recorded("own.json").replace(old, new))["nftables"]

    assert [] == [chain for chain in nft_chains(items, PODS) if chain.drops]


@pytest.mark.parametrize(("pods", "drops"), [("fd00:1::/56", False), ("fd00:2::/56", True)])
def test_an_ipv6_subnet_is_compared_too(pods, drops):
    assert drops is iptables_chain("ip6tables", "-P FORWARD DROP\n-A FORWARD -s fd00:1::/48 -j ACCEPT", pods).drops


@pytest.mark.parametrize("table", ["kube-proxy", "quorum_kube_pods", "calico"])
def test_the_tables_of_the_cluster_are_not_read(host, table):
    add_nft(host, recorded("own.json").replace('"table": "filter"', f'"table": "{table}"'))

    assert ([], ["nft --json list chains"]) == (chains(host), host.calls)


@pytest.mark.parametrize(("tables", "count"), [("", 0), ("nat\nfilter\n", 1)])
def test_iptables_legacy_is_read_only_if_the_kernel_has_its_table(host, tables, count):
    host.write("/proc/net/ip_tables_names", tables)
    add_iptables(host, "iptables-legacy", "-P FORWARD DROP\n")

    assert (count, count) == (len(chains(host)), len(host.calls))


@pytest.mark.parametrize(("config", "end"), [("table inet filter {\n}\n", ">> /etc/nftables.conf"), ("", "at boot.")])
def test_the_commands_extend_nftables_conf_only_if_it_creates_the_table(host, config, end):
    add_nft(host, recorded("own.json"))
    host.write("/etc/nftables.conf", config)

    first, dummy, last = chains(host)[0]["commands"]

    assert f"nft 'insert rule inet filter forward ip saddr {PODS} accept'" == first
    assert last.endswith(end)


@pytest.mark.parametrize(
    ("saved", "end"), [(":FORWARD DROP [0:0]\n", "rules.v4"), (":FORWARD ACCEPT", "daemon-reload")]
)
def test_the_commands_for_iptables_save_the_rules_where_the_policy_comes_from(host, saved, end):
    add_iptables(host, "iptables-nft", recorded("docker.txt"))
    host.write("/etc/iptables/rules.v4", f"*filter\n{saved}")

    assert chains(host)[0]["commands"][-1].endswith(end)


def test_the_drop_in_of_one_family_does_not_overwrite_that_of_the_other(host):
    for program in ("iptables-nft", "ip6tables-nft"):
        add_iptables(host, program, recorded("docker.txt"))

    found = inspect(host, OPENINGS.replace(f'"{PODS}"', f'"{PODS}", "fd44::/56"'), "10.0.0.1")["chains"]

    files = {chain["commands"][-2].rpartition("/")[2] for chain in found}
    assert {"accept-pods.conf", "accept-pods-ipv6.conf"} == files


@pytest.mark.parametrize(("policy", "target"), [("accept", "KUBE-FORWARD"), ("drop", "cali-FORWARD")])
def test_the_iptables_chains_of_the_cluster_are_no_finding_if_only_an_old_nft_lists_them(policy, target):
    items = [
        {"chain": {"family": "ip", "table": "filter", "name": "FORWARD", "hook": "forward", "policy": policy}},
        {"rule": {"chain": "FORWARD", "expr": [{"jump": {"target": target}}]}},
        {"rule": {"chain": target, "expr": [{"drop": None}]}},  # nft 0.9.8 has omitted --ctstate INVALID.
    ]

    assert [False] == [chain.drops for chain in nft_chains(items, "10.244.0.0/16")]
