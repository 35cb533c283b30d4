# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The complete output of the playbook status."""

from __future__ import annotations

import textwrap

import pytest
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.status.checks import security
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.status.cluster import faults, problems, render
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.status.context import StatusContext, host_status

CONTROL_PLANE_HOSTS = ["master-1", "master-2", "master-3"]


def site(mode="keepalived"):
    return {
        "cluster_name": "example",
        "name": "api.k8s.example.com",
        "address": "172.19.170.100",
        "port": 8443,
        "mode": mode,
        "external_lb_method": "redirect",
        "load_balancers": CONTROL_PLANE_HOSTS,
        "bootstrap": "none",
        "etcd_mode": "none",
        "etcd": CONTROL_PLANE_HOSTS,
        "external_lb_proxies": {},
        "firewall": "check",
        "certificate_renew_before_days": 90,
        "preflight_ignore": [],
        "verify_ignore": [],
        "volume_backup_exclude": [],
        "network": "routed",
        "network_policy": True,
        "pod_subnet": "10.244.0.0/16",
        "backup_senders": [],
        "volume_senders": [],
        "unmanaged": [],
        "by_name": {},
        "expose_metrics": False,
        "control_plane": CONTROL_PLANE_HOSTS,
        "nodes": ["node-1"],
        "hosts": [
            {"name": name, "node_name": name.replace("node", "worker"), "address": f"10.0.0.{number}"}
            for number, name in enumerate([*CONTROL_PLANE_HOSTS, "node-1"], 1)
        ],
    }


def unit(active="active", sub="running"):
    return {"active": active, "text": f"{active} ({sub})"}


def server(name, up=True, backend="kube_api"):
    check = "L7OK 200" if up else "L4CON Connection refused"
    return {"backend": backend, "name": name, "up": up, "status": "UP" if up else "DOWN", "check": check}


def results(held=False, down=(), endpoint=None, logins=None, **units):
    units = {"haproxy": unit(), "keepalived": unit(), **units}
    return {
        "host": {
            "health": {"holds_vip": held, "units": [{"name": name, **units[name]} for name in units]},
            "endpoint": endpoint or {"state": "healthy", "message": "6 of 6 answer", "latency_ms": {"median": 8.6}},
        },
        "haproxy": {"running": True, "servers": [server(name, name not in down) for name in CONTROL_PLANE_HOSTS]},
        "logins": {"logins": logins or {}},
    }


def worker():
    return {"host": {"health": {}}, "haproxy": {"running": False, "servers": []}}


def reports(*given):
    return [host_status(name, result) for name, result in given]


def text(indented):
    return textwrap.dedent(indented).strip()


def test_a_healthy_cluster_shows_its_tables_with_v():
    logins = {
        name: {other: "ok" for other in [*CONTROL_PLANE_HOSTS, "node-1"] if other != name}
        for name in [*CONTROL_PLANE_HOSTS, "node-1"]
    }
    endpoint = {"state": "healthy", "message": "6 of 6 answer", "latency_ms": {"median": 12.2}}
    well = reports(
        ("master-1", results(logins=logins["master-1"])),
        ("master-2", results(held=True, logins=logins["master-2"])),
        ("master-3", results(logins=logins["master-3"])),
        ("node-1", {**worker(), "host": {"health": {}, "endpoint": endpoint}, "logins": {"logins": logins["node-1"]}}),
    )

    assert [] == problems(StatusContext(site(), well))
    assert text(
        """
        example: api.k8s.example.com (172.19.170.100) port 8443, keepalived
        VIP held by master-2

          host      haproxy           keepalived        connections to the API
          master-1  active (running)  active (running)  6 of 6 answer, 9 ms
          master-2  active (running)  active (running)  6 of 6 answer, 9 ms
          master-3  active (running)  active (running)  6 of 6 answer, 9 ms
          node-1    -                 -                 6 of 6 answer, 12 ms

        API servers as each haproxy sees them
                    master-1  master-2  master-3
          master-1  UP        UP        UP
          master-2  UP        UP        UP
          master-3  UP        UP        UP

        SSH logins, from row to column
                    master-1  master-2  master-3  node-1
          master-1  -         ok        ok        ok
          master-2  ok        -         ok        ok
          master-3  ok        ok        -         ok
          node-1    ok        ok        ok        -

        everything is healthy
        """
    ) == render(StatusContext(site(), well), verbose=True)


def test_a_healthy_cluster_takes_a_few_lines(monkeypatch):
    monkeypatch.setattr(security, "kept_edits", lambda _context: ["a drop-in", "another one"])
    context = StatusContext(site(), reports(("master-1", results(held=True, logins={"master-2": "ok"}))))

    assert text(
        """
        example: api.k8s.example.com (172.19.170.100) port 8443, keepalived
        VIP held by master-1
        edits by hand, which stay: 2; -v lists them

        everything is healthy
        """
    ) == render(context)
    assert "edits by hand, which stay (2):\n  a drop-in\n  another one\n" in render(context, verbose=True)


def test_a_dead_host_and_a_dead_api_server():
    down = {"host": {"unreachable": True, "msg": "Can it be reached over ssh: ssh: timed out\nmore"}}
    unhealthy = reports(
        ("master-1", down),
        ("master-2", results(held=True, down=["master-1", "master-3"], logins={"master-1": "No route to host"})),
        ("master-3", results(down=["master-1", "master-3"])),
    )

    fix = "try curl -vk https://master-3:6443/readyz there"

    assert text(
        f"""
        example: api.k8s.example.com (172.19.170.100) port 8443, keepalived
        VIP held by master-2
        2 of 3 hosts checked

          host      connections to the API
          master-1  unreachable: ssh: timed out

        problems (2):
          master-1 is unreachable: ssh: timed out; if it is off, start it; if it is lost, see docs/nodes.md
            this explains 2 other problems, which -v lists
          master-3 is DOWN, L4CON Connection refused, reported by haproxy on master-2, master-3; {fix}
        """
    ) == render(StatusContext(site(), unhealthy))
    assert text(
        """
        API servers as each haproxy sees them
                    master-1  master-2  master-3
          master-2  DOWN      UP        DOWN
          master-3  DOWN      UP        DOWN

        SSH logins, from row to column
                    master-1
          master-2  FAIL
        """
    ) in render(StatusContext(site(), unhealthy), verbose=True)


def test_excluded_hosts_are_marked():
    limited = reports(("master-1", {}), ("master-2", results()), ("node-1", {}))

    assert text(
        """
        example: api.k8s.example.com (172.19.170.100) port 8443, keepalived
        VIP not checked, because this run excludes a load balancer
        1 of 3 hosts checked

          host      haproxy           keepalived        connections to the API
          master-1  excluded from this run
          master-2  active (running)  active (running)  6 of 6 answer, 9 ms
          node-1    excluded from this run

        API servers as each haproxy sees them
                    master-1  master-2  master-3
          master-2  UP        UP        UP

        everything is healthy on the hosts of this run
        """
    ) == render(StatusContext(site(), limited), verbose=True)


HAIRPIN = {"state": "hairpin", "message": "2 of 6 fail: hairpin. This host (172.19.170.183) is one of 3 backends"}

PROBLEMS = {
    "K11 two holders": (
        site(),
        [("master-1", results(held=True)), ("master-2", results(held=True))],
        ["172.19.170.100 is held by master-1 and master-2 at once"],
    ),
    "no holder": (
        site(),
        [("master-1", results()), ("master-2", results())],
        ["172.19.170.100 is held by no checked host"],
    ),
    "an unreachable host holds the address, which responds": (
        site(),
        [("master-1", results()), ("master-2", {"host": {"unreachable": True, "msg": "timed out"}})],
        ["master-2 is unreachable: timed out"],
    ),
    "no holder among those that answer": (
        site(),
        [
            ("master-1", results(endpoint={"state": "down", "message": "6 of 6 fail"})),
            ("master-2", {"host": {"unreachable": True, "msg": "timed out"}}),
        ],
        [
            "master-2 is unreachable: timed out",
            "172.19.170.100 is held by no checked host (not checked: master-2)",
            "API endpoint from master-1: 6 of 6 fail",
        ],
    ),
    "an excluded host may hold the address": (site(), [("master-1", results()), ("master-2", {})], []),
    "L20 a unit that is not exactly active": (
        site(),
        [
            ("master-1", results(held=True, keepalived=unit("activating", "auto-restart"))),
            ("master-2", results(haproxy=unit("inactive", "dead"))),
        ],
        ["keepalived on master-1 is activating (auto-restart)", "haproxy on master-2 is inactive (dead)"],
    ),
    "a load balancer without its services": (
        site(),
        [("master-1", results(held=True)), ("master-2", worker())],
        ["haproxy is not installed on master-2, or masked", "keepalived is not installed on master-2, or masked"],
    ),
    "a module that failed on a host": (
        site("external"),
        [("node-1", {"host": {"failed": True, "msg": "sudo: a password is required"}})],
        ["node-1 is not checked: sudo: a password is required"],
    ),
    "L12 a hairpin, and a keepalived that is not needed": (
        site("external"),
        [("master-1", results(endpoint=HAIRPIN, keepalived=unit("inactive", "dead")))],
        ["API endpoint from master-1: 2 of 6 fail: hairpin. This host (172.19.170.183) is one of 3 backends"],
    ),
}


@pytest.mark.parametrize(("given", "host_results", "expected"), PROBLEMS.values(), ids=PROBLEMS.keys())
def test_problems_are_reported(given, host_results, expected):
    assert expected == [fault.found for fault in faults(StatusContext(given, reports(*host_results)))]


def test_a_host_that_the_run_has_lost_is_a_problem():
    context = StatusContext(site("external"), [host_status("node-1", {}, failed_earlier=True)])

    expected = ["node-1 is not checked: failed or unreachable earlier in this run"]
    assert expected == [fault.found for fault in faults(context)]


def test_other_backends_of_haproxy_are_not_api_servers():
    host_results = {
        "host": {"health": {}},
        "haproxy": {"servers": [server("peer", False, "other_balancers")]},
    }

    assert {} == host_status("master-1", host_results).backends


def test_a_large_cluster_lists_only_the_hosts_with_problems():
    workers = {f"node-{number}": worker() for number in range(1, 19)}
    logins = dict.fromkeys(workers, "ok")
    control_plane = [(name, results(held=name == "master-2", logins=logins)) for name in CONTROL_PLANE_HOSTS]
    healthy = reports(*control_plane, *workers.items())
    workers["node-12"] = {"host": {"unreachable": True, "msg": "no route"}}

    assert "node-17" not in render(StatusContext(site(), healthy), verbose=True)
    assert "node-17" in render(StatusContext(site(), healthy[:20]), verbose=True)
    assert text(
        """
        example: api.k8s.example.com (172.19.170.100) port 8443, keepalived
        VIP held by master-2
        20 of 21 hosts checked

          host     connections to the API
          node-12  unreachable: no route

        problems (1):
          node-12 is unreachable: no route; if it is off, start it; if it is lost, see docs/nodes.md
        """
    ) == render(StatusContext(site(), reports(*control_plane, *workers.items())))


@pytest.mark.parametrize(
    ("name", "control_plane", "has_note"),
    [("api", ["master-1"], True), ("10.0.0.1", CONTROL_PLANE_HOSTS, True), ("api", CONTROL_PLANE_HOSTS, False)],
)
def test_an_api_that_depends_on_one_host_is_a_note_and_no_problem(name, control_plane, has_note):
    topology = {**site("none"), "name": name, "control_plane": control_plane}

    text = render(StatusContext(topology, reports(("master-1", worker()))))

    assert has_note == ("not highly available: if master-1 fails, the API is down" in text)
    assert text.endswith("everything is healthy")
