# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The settings of haproxy and the state of its servers."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._load_balancer.haproxy import (
    Server,
    Settings,
    isolation,
    parse_servers,
)
from ansible_collections.quorum.kube.plugins.module_utils._net.endpoint import Backend

HEAD = "# pxname,svname,scur,status,lastchg,check_status,check_code,last_chk,addr,"
FRONTEND = "kube_api,FRONTEND,1,OPEN,,,,,,"
READY = "kube_api,master-1,3,UP,42,L7OK,200,HTTP status check returned code <3C>200<3E>,172.19.170.183:6443,"
REFUSED = 'kube_api,master-2,0,DOWN,7,* L4CON,,"Connection refused, at step 1",172.19.170.184:6443,'
UNKNOWN = "kube_api,master-3,0,UP,0,INI,,,172.19.170.185:6443,"
UNCHECKED = "kube_api_unready,master-1,0,no check,42,,,,172.19.170.183:6443,"
BACKEND = "kube_api,BACKEND,3,UP,42,,,,,"


def test_servers_are_parsed_with_their_last_check_and_proxies_are_left_out():
    text = "\n".join([HEAD, FRONTEND, READY, REFUSED, BACKEND, UNCHECKED, "", ""])

    ready = "L7OK HTTP status check returned code <3C>200<3E>"
    assert [
        Server("kube_api", "master-1", "172.19.170.183:6443", "UP", ready, 200, 42, 3),
        Server(
            "kube_api", "master-2", "172.19.170.184:6443", "DOWN", "L4CON Connection refused, at step 1", None, 7, 0
        ),
        Server("kube_api_unready", "master-1", "172.19.170.183:6443", "no check", "", None, 42, 0),
    ] == parse_servers(text)


@pytest.mark.parametrize(
    ("line", "up", "checked"),
    [
        pytest.param(READY, True, True, id="a server that answers"),
        pytest.param(REFUSED, False, True, id="a server that refuses"),
        pytest.param(UNKNOWN, True, False, id="a server before its first check"),
        pytest.param(UNCHECKED, True, True, id="a server without a check"),
        pytest.param(READY.replace("UP", "UP 1/3"), True, False, id="a server on its way down"),
    ],
)
def test_a_server_is_up_while_it_takes_traffic_and_checked_after_a_check(line, up, checked):
    (server,) = parse_servers(f"{HEAD}\n{line}\n")

    assert (up, checked) == (server.up, server.checked)


PEER = READY.replace("kube_api", "other_balancers")
ISOLATED = "haproxy reaches no ready API server, but there is one behind master-1: master-2 L4CON"


@pytest.mark.parametrize(
    ("rows", "expected"),
    [
        pytest.param([READY, REFUSED, PEER], "", id="one API server is ready"),
        pytest.param([REFUSED, PEER.replace("UP", "DOWN")], "", id="none is ready anywhere"),
        pytest.param([REFUSED, UNCHECKED, PEER], f"{ISOLATED} Connection refused, at step 1", id="isolated"),
    ],
)
def test_a_load_balancer_is_isolated_if_only_others_reach_an_api_server(rows, expected):
    assert expected == isolation(parse_servers("\n".join([HEAD, *rows])))


LOCAL = Backend("m1", "10.0.0.1", 6443)
SETTINGS = Settings("m1", [LOCAL], ["*"], 8443, 8404, "when_present", "/ca.crt")
SOCKETS = [
    {"protocol": "tcp", "address": "10.0.0.1", "port": 22, "process": "sshd"},
    {"protocol": "tcp", "address": "0.0.0.0", "port": 8443, "process": "haproxy"},
    {"protocol": "udp", "address": "0.0.0.0", "port": 8404, "process": "other"},
]
PROBLEMS = {
    "another port than the API server": ({}, []),
    "the port of the local API server": ({"bind_port": 6443}, ["the local API server listens on 6443"]),
    "a host without an API server": ({"bind_port": 6443, "hostname": "lb"}, []),
    "an API server on another port": ({"bind_port": 6443, "backends": [LOCAL._replace(port=7443)]}, []),
    "only the VIP": ({"bind_port": 6443, "bind_addresses": ["10.0.0.100"]}, []),
    "a port in use": ({"bind_port": 22}, ["sshd listens on port 22 of 10.0.0.1"]),
    "a port in use on another address": ({"bind_port": 22, "bind_addresses": ["10.0.0.100"]}, []),
    "a duplicate name": ({"backends": [LOCAL, LOCAL]}, ["m1, m1"]),
    "all at once": ({"backends": [], "backend_verify": "required"}, ["empty", "/ca.crt does not exist"]),
}


@pytest.mark.parametrize(("changes", "expected"), PROBLEMS.values(), ids=PROBLEMS.keys())
def test_settings_that_cannot_work_are_problems_l2(changes, expected):
    assert expected == [problem.found for problem in SETTINGS._replace(**changes).problems(False, SOCKETS)]


def test_ports_are_new_until_the_configuration_binds_them():
    config = "    bind [::]:8443 v4v6 tcp-ut 60s\n    server m1 10.0.0.1:6443\n    bind 127.0.0.1:8404\n"

    assert not SETTINGS.adds_ports(config)
    assert SETTINGS._replace(bind_port=6443).adds_ports(config)
