# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An outage is one problem, hides no other one, and makes no check wait before its repair."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._certificates.certificate import YEAR, Certificate
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import ADMIN_CONF, ETCD_CLIENT_DIR, PKI
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.static_pods import COMPONENTS
from ansible_collections.quorum.kube.plugins.module_utils._status.health import ClusterHealth, FailedConnection
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.status.cluster import as_dict, faults
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.status.outages import known_outages
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._cluster.status.test_causes import (
    HOSTS,
    TOPOLOGY,
    causes,
    health,
    status,
)

ETCD_CLIENT = f"{ETCD_CLIENT_DIR}/client.crt"
ALARM = "etcd on m1, m2, m3 is unhealthy: memberID:2 alarm:NOSPACE"
NO_LIST = ClusterHealth(error="refused")
REJECTED = FailedConnection("kube-apiserver", "etcd", "10.0.0.1", "certificate expired", may_be_blocked=False)
EDITED = {"active": "active", "text": "active (running)", "edited_files": ("/config.toml",)}


def seen_by_m1(context, **fields):
    first, *others = context.hosts
    cluster = first.health.cluster._replace(**fields)
    return context._replace(hosts=[first._replace(health=first.health._replace(cluster=cluster)), *others])


def with_unready_m3(context):
    nodes = context.cluster.nodes
    return seen_by_m1(context, nodes=(*nodes[:2], nodes[2]._replace(not_ready_reason="silent")))


def full_etcd(m3, alarm="NOSPACE"):
    context = status(m3)
    for member in context.hosts[0].etcd["members"]:
        member.update(healthy=False, health_error=f"memberID:2 alarm:{alarm} ")
    return context


def with_certificate(m3, path=ETCD_CLIENT, seconds_left=-60):
    return m3._replace(certificates=(Certificate(path, seconds_left, YEAR),))


def expired(path=ETCD_CLIENT, seconds_left=-60, connection=REJECTED):
    m3 = health(COMPONENTS)._replace(cluster=NO_LIST, failed_connections=(connection,))
    return with_unready_m3(status(with_certificate(m3, path, seconds_left), servers_down=["m3"]))


def found(context):
    return [text for text, _count in causes(context)]


@pytest.mark.parametrize("path", [ETCD_CLIENT, f"{PKI}/apiserver-etcd-client.crt"])
def test_an_expired_certificate_is_one_problem(path):
    assert [(f"on m3, the certificate {path} expired 60 seconds ago", 7)] == causes(expired(path))


@pytest.mark.parametrize(
    ("context", "count"),
    [
        pytest.param(expired(seconds_left=60), 3, id="it is only due"),
        pytest.param(expired(f"{PKI}/front-proxy-client.crt"), 3, id="nothing that fails uses it"),
        pytest.param(expired(connection=REJECTED._replace(may_be_blocked=True)), 2, id="it closes no port"),
        pytest.param(status(with_certificate(health(["kube-scheduler"]))), 2, id="its user still works"),
    ],
)
def test_a_certificate_explains_only_what_it_can_break(context, count):
    assert count == len(causes(context))


def test_an_expired_kubeconfig_explains_that_it_does_not_work():
    path = "/etc/kubernetes/scheduler.conf"
    m3 = with_certificate(health(["kube-scheduler"]), path)._replace(failed_kubeconfigs=((path, "Unauthorized"),))

    assert [2] == [count for _text, count in causes(status(m3))]


def test_an_edit_of_containerd_explains_a_sandbox_on_its_host_only():
    context = seen_by_m1(status(health(containerd=EDITED)), sandbox_errors=(("m2", "no"), ("m3", "no")))

    expected = [("/config.toml on m3 has changed since the last run", 1), ("the node m2 cannot start a pod: no", 0)]
    assert expected == causes(context)


def test_an_edit_of_a_running_service_does_not_explain_the_services_above_it():
    assert 2 == len(causes(status(health(["kube-scheduler"], containerd=EDITED))))


def test_a_full_etcd_explains_its_quota_and_the_lost_leaders():
    context = full_etcd(health(["kube-scheduler"])._replace(etcd_quota_percent=100))

    assert [(ALARM, 3)] == causes(seen_by_m1(context, leaderless=("kube-controller-manager",)))


def test_a_full_etcd_explains_neither_a_closed_port_nor_a_sandbox():
    closed = FailedConnection("etcd", "port 2380", "10.0.0.2", "refused")
    context = seen_by_m1(full_etcd(health()._replace(failed_connections=(closed,))), sandbox_errors=(("m3", "no"),))

    expected = [ALARM, "the node m3 cannot start a pod: no", "etcd on m3 cannot use port 2380 on m2: refused"]
    assert expected == found(context)


@pytest.mark.parametrize(("check", "count"), [("workload", 1), ("pod-start", 2)])
def test_a_full_etcd_explains_only_the_checks_that_write(check, count):
    context = full_etcd(health())
    m3 = context.hosts[2]._replace(effects=[{"check": check, "error": "no", "is_new": False}])

    assert count == len(causes(context._replace(hosts=[*context.hosts[:2], m3])))


UNMANAGED_HOSTS = {**TOPOLOGY["by_name"], "m3": {**TOPOLOGY["by_name"]["m3"], "unmanaged": ["hosts"]}}


@pytest.mark.parametrize(
    ("settings", "fix"),
    [
        ({}, "does not resolve to 10.0.0.100 there; run quorum.kube.hosts"),
        ({"mode": "external", "external_lb_method": "direct"}, "does not resolve there; run quorum.kube.site"),
        ({"by_name": UNMANAGED_HOSTS}, "repair that by hand, because hosts is unmanaged there"),
    ],
)
def test_a_lost_block_in_etc_hosts_has_its_repair(settings, fix):
    context = status(health())
    m3 = context.hosts[2]._replace(endpoint={"state": "down", "message": "unknown name", "addresses": []})
    context = context._replace(hosts=[*context.hosts[:2], m3], topology={**context.topology, **settings})

    assert [True] == [problem.endswith(fix) for problem in as_dict(context)["problems"]]


def outages(context):
    return known_outages(context, faults(context))


@pytest.mark.parametrize(
    ("context", "expected"),
    [
        pytest.param(status(health()), {}, id="healthy"),
        pytest.param(full_etcd(health()), {name: ["writes"] for name in HOSTS}, id="NOSPACE"),
        pytest.param(status(health()._replace(etcd_quota_percent=90)), {}, id="almost full"),
        pytest.param(expired(), {"m3": ["api-server"]}, id="an API server"),
        pytest.param(
            with_unready_m3(status(health(["kube-apiserver"]))),
            {"m3": ["api-server"]},
            id="an API server and its Node, while the endpoint works",
        ),
        pytest.param(
            status(with_certificate(health(["kube-apiserver"]))),
            {"m3": ["api-server"]},
            id="an API server and its certificate, while the endpoint works",
        ),
        pytest.param(with_unready_m3(status(health())), {"m3": ["node"]}, id="a node"),
        pytest.param(status(with_certificate(health(), ADMIN_CONF)), {}, id="a certificate without an effect"),
        pytest.param(
            status(with_certificate(health(), ADMIN_CONF)._replace(cluster=NO_LIST)),
            {"m3": ["api-server"]},
            id="an expired admin.conf",
        ),
        pytest.param(status(health(["kube-apiserver"])), {}, id="only one probe fails"),
        pytest.param(status(health()._replace(cluster=NO_LIST)), {}, id="only one list fails"),
    ],
)
def test_what_is_known_to_be_down(context, expected):
    assert expected == outages(context)


@pytest.mark.parametrize(("state", "expected"), [("down", {"m3": ["api-server"]}), ("partial", {})])
def test_a_worker_lacks_its_api_server_only_if_all_connections_fail(state, expected):
    context = status(health())
    topology = {**context.topology, "control_plane": ["m1", "m2"], "nodes": ["m3"]}
    m3 = context.hosts[2]._replace(endpoint={"state": state})

    assert expected == outages(context._replace(hosts=[*context.hosts[:2], m3], topology=topology))
