"""Before the first run of site: the hosts are as unfriendly as intended."""

import json
import socket
from fnmatch import fnmatchcase

import pytest
from cluster import ADDRESSES, FIREWALL_RULES, NODES, STATE, check_docker, listing, on


def test_the_controller_cannot_reach_a_host():
    with pytest.raises(TimeoutError):
        socket.create_connection((ADDRESSES["node-2"], 22), timeout=2)


def test_docker_runs_a_container():
    check_docker()


def test_each_firewall_has_rules_of_its_own():
    """test_reset.py compares them."""
    rules = {host: on(host, command) for host, command in FIREWALL_RULES.items()}
    (STATE / "firewall-rules.json").write_text(json.dumps(rules))

    assert all(rules.values())


def test_the_hosts_have_a_past():
    """test_reset.py compares the listings."""
    listings = {host: sorted(listing(host)) for host in NODES}
    (STATE / "listings.json").write_text(json.dumps(listings))

    own = {"rule ip filter office tcp dport 5432 drop", "file /usr/local/bin/kubectl f 750 deploy:root "}
    assert own | {"unit keepalived.service disabled"} <= set(listings["master-2"])
    assert own | {"unit etcd.service active"} <= set(listings["node-2"])
    for host in ("master-2", "node-2"):
        assert "file /var/lib/kubelet/config.json f 600 root:root " in listings[host]
    for host in ("master-2", "master-3"):
        assert [line for line in listings[host] if fnmatchcase(line, "package haproxy * rc*")]
