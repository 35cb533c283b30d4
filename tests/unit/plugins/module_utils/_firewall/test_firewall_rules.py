# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module firewall adds what is missing, and removes only what it has added. The texts are those of the programs."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._firewall.host.firewall import RECORD, inspect
from ansible_collections.quorum.kube.plugins.modules.internal import firewall

ADDRESS, PEER, PODS = "10.0.0.1", "10.0.0.2", "10.244.0.0/16"
MARK = " comment=71756f72756d2e6b756265"
KUBELET, FORWARD = ("tcp", PEER, 10250), ("forward from", PODS, 0)
UFW_KUBELET = f"allow from {PEER} to any port 10250 proto tcp"
RICH_KUBELET = f'rule family="ipv4" source address="{PEER}" port port="10250" protocol="tcp" accept'


def openings(*rules):
    entries = (
        {"hosts": [ADDRESS], "traffic": traffic, "addresses": [ADDRESS, other], "port": port}
        for traffic, other, port in rules
    )
    return json.dumps(list(entries))


def run(host, *rules, check_mode=True, **options):
    return host.run_module(firewall, check_mode=check_mode, openings=openings(*rules), address=ADDRESS, **options)


def add_ufw(host, *tuples, status="active"):
    host.write("/etc/ufw/ufw.conf", "ENABLED=yes\n")
    host.write("/etc/ufw/user.rules", "".join(f"### tuple ### {text}\n" for text in tuples))
    host.add_script("ufw", f"echo 'Status: {status}'")


def zone(name, sources="", *rules):
    return f"{name} (active)\n  sources: {sources}\n  rich rules: \n" + "".join(f"\t{rule}\n" for rule in rules)


def add_firewalld(host, runtime, permanent=None, on_change=":"):
    host.write("/runtime", runtime)
    host.write("/permanent", runtime if permanent is None else permanent)
    host.add_script("systemctl")
    host.add_script(
        "firewall-cmd",
        'case "$*" in --list-all-zones) cat runtime;; *--list-all-zones) cat permanent;;',
        f"--get-default-zone) echo public;; *) {on_change};; esac",
    )


def test_ufw_gets_the_rules_for_the_cluster_first_and_those_for_any_client_last(host):
    add_ufw(host)

    result = run(host, KUBELET, ("tcp", "0.0.0.0/0", 8443), ("vrrp", PEER, 0), FORWARD, ("forward to", PODS, 0))

    assert [
        f"ufw prepend {UFW_KUBELET} comment quorum.kube",
        "ufw allow from 0.0.0.0/0 to any port 8443 proto tcp comment quorum.kube",
        f"ufw prepend allow from {PEER} comment quorum.kube",
        f"ufw route prepend allow from {PODS} comment quorum.kube",
        f"ufw route allow to {PODS} comment quorum.kube",
    ] == result["commands"]
    assert ["ufw status"] == host.calls


@pytest.mark.parametrize(("comment", "removed"), [(MARK, [f"ufw delete {UFW_KUBELET}"]), ("", []), (" comment=6d", [])])
def test_a_rule_of_ufw_is_not_added_twice_and_goes_only_if_it_is_managed(host, comment, removed):
    add_ufw(host, f"allow tcp 10250 0.0.0.0/0 any {PEER} in{comment}")

    assert (False, removed) == (run(host, KUBELET)["changed"], run(host)["commands"])


def test_a_stale_rule_stays_until_the_call_is_exclusive(host):
    add_ufw(
        host, f"allow tcp 10250 0.0.0.0/0 any {PEER} in{MARK}", f"route:allow any any 0.0.0.0/0 any {PODS} in{MARK}"
    )

    assert [] == run(host, FORWARD, exclusive=False)["commands"]
    assert [f"ufw delete {UFW_KUBELET}"] == run(host, FORWARD)["commands"]


def test_a_stopped_ufw_keeps_its_rules_until_the_reset(host):
    add_ufw(host, f"allow tcp 10250 0.0.0.0/0 any {PEER} in{MARK}", status="inactive")

    assert ([], [f"ufw delete {UFW_KUBELET}"]) == (run(host, FORWARD)["commands"], run(host)["commands"])


def test_a_rule_of_the_user_that_denies_the_same_is_not_replaced(host):
    add_ufw(host, f"deny tcp 10250 0.0.0.0/0 any {PEER} in")
    fix = f"run ufw delete deny from {PEER} to any port 10250 proto tcp"
    error = f"ufw: a rule denies traffic of the cluster (expected none; {fix})"

    assert error == run(host, KUBELET, check_mode=False)["msg"]
    assert [error] == inspect(host, openings(KUBELET), ADDRESS)["errors"]


def test_a_command_without_effect_fails(host):
    add_ufw(host)

    assert run(host, KUBELET, check_mode=False)["msg"].startswith(f"ufw: no effect of ufw prepend {UFW_KUBELET}")


def test_a_chain_that_still_drops_the_pods_fails(host):
    add_firewalld(host, "", on_change=f"printf '{zone('trusted', PODS)}' | tee runtime >permanent")
    host.add_script("iptables-nft", "echo '-P FORWARD DROP'; echo '-A FORWARD -j FORWARD_ZONES'")

    assert "still drops the traffic of pods" in run(host, FORWARD, check_mode=False)["msg"]


@pytest.mark.parametrize(
    ("zones", "expected"),
    [(zone("public"), ["public"]), (zone("internal", "10.0.0.0/24"), ["internal"]), (zone("trusted", PEER), [])],
)
def test_a_rich_rule_goes_into_the_zone_that_gets_the_packet(host, zones, expected):
    add_firewalld(host, zones)
    options = [f"--zone={name} '--add-rich-rule={RICH_KUBELET}'" for name in expected]

    commands = [f"firewall-cmd {scope}{text}" for scope in ("--permanent ", "") for text in options]
    assert commands == run(host, KUBELET)["commands"]


def test_firewalld_loses_only_what_the_module_has_added(host):
    own = zone("public", "", RICH_KUBELET)
    host.write("/next", own + zone("trusted", PODS))
    add_firewalld(host, own, on_change="cat next >runtime; cat next >permanent")

    assert [True, False] == [run(host, KUBELET, FORWARD, check_mode=False)["changed"] for dummy in range(2)]
    host.write("/next", own)
    removed = [f"firewall-cmd {scope}--zone=trusted --remove-source={PODS}" for scope in ("", "--permanent ")]
    assert removed == run(host, check_mode=False)["commands"]
    assert not host.exists(RECORD)


def test_an_interrupted_run_has_recorded_its_entries(host):
    add_firewalld(host, "", on_change="exit 1")

    assert run(host, FORWARD, check_mode=False)["failed"]
    assert ["trusted", "source", PODS, True] in json.loads(host.read(RECORD))


def test_a_source_that_is_only_permanent_is_added_to_the_runtime(host):
    add_firewalld(host, "", zone("trusted", PODS))

    assert [f"firewall-cmd --zone=trusted --add-source={PODS}"] == run(host, FORWARD)["commands"]


TRUSTS_PODS, OWN_ZONE = zone("trusted", PODS), zone("pods", PODS)


@pytest.mark.parametrize(
    ("runtime", "permanent", "nodes", "is_readable", "untrusted"),
    [
        pytest.param(TRUSTS_PODS, None, [], True, [], id="vxlan needs only the pods"),
        pytest.param(TRUSTS_PODS, "", [], True, [PODS], id="until a reload"),
        pytest.param(OWN_ZONE, "", [], True, [PODS], id="a zone of the user until a reload"),
        pytest.param(OWN_ZONE, None, [PEER], True, [], id="a zone of the user"),
        pytest.param(TRUSTS_PODS, None, [PEER], True, [PEER], id="routed needs the nodes"),
        pytest.param(zone("trusted", f"{PODS} ipset:a ::/0 10.0.0.1/24"), None, [PEER], True, [], id="their subnet"),
        pytest.param(zone("trusted", "10.244.0.0/24"), None, [], False, [PODS], id="without nft"),
    ],
)
def test_o29_firewalld_drops_what_it_does_not_trust(host, runtime, permanent, nodes, is_readable, untrusted):
    add_firewalld(host, runtime, permanent)
    if is_readable:
        host.add_script("iptables-nft", "echo '-P FORWARD ACCEPT'; echo '-A FORWARD -j FORWARD_ZONES'")
    rules = [KUBELET, FORWARD, *(("all", source, 0) for source in (*nodes, PODS))]

    state = inspect(host, openings(*rules), ADDRESS)

    names = [f"its zones, which do not trust {source} both now and after a reload" for source in untrusted]
    expected = [(name, state["missing"]["firewalld"]) for name in names]
    assert expected == [(chain["name"], chain["commands"]) for chain in state["chains"] if chain["drops"]]


def test_o29_the_default_zone_trusted_drops_nothing(host):
    add_firewalld(host, "")
    host.add_script("firewall-cmd", '[ "$1" != --get-default-zone ] || echo trusted')

    assert [] == inspect(host, openings(FORWARD, ("all", PODS, 0)), ADDRESS)["chains"]


@pytest.mark.parametrize(
    ("setting", "pods", "status", "expected"),
    [
        ("IPV6=no", "fd44::/56", "active", True),
        ("#IPV6=yes", "fd44::/56", "active", True),
        ('IPV6=no\nIPV6="yes"', "fd44::/56", "active", False),
        ("IPV6=no", "fd44::/56", "inactive", False),
        ("IPV6=no", PODS, "active", False),
    ],
)
def test_a_running_ufw_without_ipv6_is_found_if_the_cluster_uses_ipv6(host, setting, pods, status, expected):
    add_ufw(host, status=status)
    host.write("/etc/default/ufw", f"{setting}\n")

    state = inspect(host, openings(("all", pods, 0), ("tcp", "::/0", 6443)), ADDRESS)

    assert expected == state["ufw_blocks_ipv6"]
