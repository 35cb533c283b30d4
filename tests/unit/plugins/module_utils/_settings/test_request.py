# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.fields import Change, as_diff, with_changes
from ansible_collections.quorum.kube.plugins.module_utils._security.plan import ServerState, plan
from ansible_collections.quorum.kube.plugins.module_utils._settings.request import (
    Request,
    cluster_changes,
    cluster_defaults,
    cluster_paths,
    fixed_problems,
    proxy_changes,
    proxy_paths,
)


def flags(*pairs, **fields):
    return {"apiServer": {"extraArgs": [{"name": name, "value": value} for name, value in pairs], **fields}}


def converge(current, previous, requested):
    defaults = cluster_defaults(Request(node_sans=["vip"]), {"audit_log": True}, signed_kubelets=True)
    return with_changes(
        current, cluster_changes(current, Request(requested), cluster_paths(Request(previous)), defaults)
    )


@pytest.mark.parametrize(
    ("current", "previous", "requested", "expected"),
    [
        pytest.param(flags(("v", "2")), {}, {}, flags(("v", "2")), id="a flag set by hand stays"),
        pytest.param(flags(("v", "2")), flags(("v", "2")), {}, flags(), id="a dropped flag goes"),
        pytest.param(flags(("v", "3")), flags(("v", "2")), flags(("v", "2")), flags(("v", "2")), id="drift"),
        pytest.param(flags(), {}, flags(("a", "1"), ("a", "2")), flags(("a", "1"), ("a", "2")), id="a repeated flag"),
        pytest.param(
            flags(("audit-log-maxage", "7"), ("profiling", "true")),
            flags(("audit-log-maxage", "7"), ("profiling", "true")),
            {},
            flags(("audit-log-maxage", "30"), ("profiling", "false")),
            id="the defaults of the role return",
        ),
        pytest.param(
            flags(certSANs=["vip", "old-node", "mine"]),
            flags(certSANs=["vip", "mine"]),
            {},
            flags(certSANs=["vip", "old-node"]),
            id="the SANs of the endpoint stay",
        ),
        pytest.param({}, {}, {"etcd": {"external": {"endpoints": ["new"]}}}, {}, id="etcd members are left alone"),
        pytest.param({"dns": {}}, {}, {"dns": {"disabled": False}}, {"dns": {}}, id="false is missing"),
    ],
)
def test_only_fields_of_the_inventory_change(current, previous, requested, expected):
    assert expected == converge(current, previous, requested)


@pytest.mark.parametrize(
    ("current", "owned", "is_changed"), [(None, False, True), (None, True, False), (0, False, False), (1, True, True)]
)
def test_zero_is_a_value_for_kube_proxy(current, owned, is_changed):
    paths = [("logging", "verbosity")] * owned
    request = Request(kube_proxy_configuration={"logging": {"verbosity": 0}})

    assert is_changed == bool(proxy_changes({"logging": {"verbosity": current}}, request, paths))


def test_a_zero_that_overrides_a_default_of_kube_proxy_comes_back():
    request = Request(kube_proxy_configuration={"conntrack": {"maxPerCore": 0}})

    assert [Change(("conntrack", "maxPerCore"), None, 0)] == proxy_changes({}, request, [("conntrack", "maxPerCore")])


def test_what_cannot_change_is_rejected_with_the_reason():
    current = {"networking": {"podSubnet": "10.1.0.0/16", "serviceSubnet": "10.2.0.0/16"}}
    request = Request(flags(("secure-port", "1"), ("v", "2")), {}, "ipvs", [], [], "10.1.0.0/16", "10.3.0.0/16")

    problems = fixed_problems(
        cluster_changes(current, request, [], {}), proxy_changes({"mode": "nftables"}, request, [])
    )

    assert [
        ("kubeadm_cluster_configuration: apiServer.extraArgs.secure-port", "1", "the default, as in the cluster"),
        ("kube_service_subnet", "10.3.0.0/16", "10.2.0.0/16, as in the cluster"),
        ("kubeadm_kube_proxy_configuration: mode", "ipvs", "nftables, as in the cluster"),
    ] == [(place, found, expected.partition(": ")[0]) for place, found, expected in problems]


@pytest.mark.parametrize(
    ("dropped", "mode", "expected"),
    [
        ({"imageRepository": "mirror.example.com"}, "nftables", ["imageRepository", "mode"]),
        ({"networking": {"dnsDomain": "corp"}}, "", ["networking.dnsDomain"]),
        (flags(("encryption-provider-config", "/own")), "", ["apiServer.extraArgs.encryption-provider-config"]),
        ({"imageRepository": "registry.k8s.io", "networking": {"dnsDomain": "cluster.local"}}, "iptables", []),
        ({"networking": {"podSubnet": "10.1.0.0/16"}, **flags(("secure-port", "6443"))}, "", []),
    ],
)
def test_dropping_a_field_that_cannot_change_is_rejected_unless_it_has_its_default(dropped, mode, expected):
    before, now = Request(dropped, proxy_mode=mode), Request()
    defaults = cluster_defaults(now, {}, signed_kubelets=False)

    problems = fixed_problems(
        cluster_changes(dropped, now, cluster_paths(before), defaults),
        proxy_changes({"mode": mode}, now, proxy_paths(before)),
    )

    assert expected == [problem.place.partition(": ")[2] for problem in problems]


def test_the_diff_has_the_old_and_the_new_value_of_each_field():
    flag = Change(("extraArgs", "v"), [{"name": "v", "value": "1"}], [{"name": "v", "value": "2"}])

    (diff,) = as_diff("title", [flag, Change(("maxPods",), None, 0)])

    assert ("extraArgs.v: 1\n", "extraArgs.v: 2\nmaxPods: 0\n") == (diff["before"], diff["after"])


@pytest.mark.parametrize(
    ("path", "value", "is_hidden"),
    [
        (("extraEnvs", "HTTPS_PROXY"), "http://me:pw@proxy:3128", True),
        (("apiServer", "extraEnvs", "AWS_SECRET_ACCESS_KEY"), "pw", True),
        (("extraEnvs", "HTTPS_PROXY"), "http://proxy:3128", False),
        (("extraArgs", "token-auth-file"), "/tokens", False),
    ],
)
def test_the_diff_has_no_credentials(path, value, is_hidden):
    entries = [{"name": path[-1], "value": value}]

    (diff,) = as_diff("title", [Change(path, entries, entries)])

    expected = ["(old secret)\n", "(new secret)\n"] if is_hidden else [f"{value}\n"] * 2
    assert expected == [diff[side].partition(": ")[2] for side in ("before", "after")]


def node(name, *due, **fields):
    return ServerState(name, True, [], [], {}, 0, "", False, False, [], ["a", "b"], "sum", due)._replace(**fields)


def test_nodes_change_before_kubeadm_config_and_a_broken_one_first():
    due = ("claim", "kube-apiserver", "kubeadm-config")
    steps = plan({}, {"a": node("a", *due, "kube-scheduler"), "b": node("b", *due, ready=False)}, "sum").steps

    expected = ["claim a", "kube-apiserver b", "kube-apiserver a", "kube-scheduler a", "kubeadm-config a"]
    assert expected == [f"{step.step} {step.host}" for step in steps]


@pytest.mark.parametrize("other", [None, node("b", checksum="")])
def test_without_one_node_nothing_restarts(other):
    result = plan({}, {"a": node("a", "claim", "kube-apiserver"), "b": other}, "sum")

    assert (["claim"], ["b"]) == ([step.step for step in result.steps], [text[-1] for text in result.warnings])


@pytest.mark.parametrize(("fields", "expected"), [({"problems": ["bad"]}, "bad"), ({"checksum": "2"}, "values for b")])
def test_a_problem_of_one_node_stops_all(fields, expected):
    result = plan({}, {"a": node("a", "kube-apiserver"), "b": node("b", **fields)}, "sum")

    assert not result.steps
    assert expected in result.problems[0]


@pytest.mark.parametrize(
    ("running", "requested", "is_rejected"),
    [
        ("10.1.0.0/16,FD00:0::/56", "10.1.0.0/16,fd00::/56", False),
        ("10.1.0.0/16,fd00::/56", "10.1.0.0/16", True),
        ("10.1.0.0/16", "10.1.0.0/16,fd00::/56", True),
        ("10.1.0.0/16,fd00::/56", "fd00::/56,10.1.0.0/16", True),
    ],
)
def test_the_families_of_a_cluster_and_their_order_cannot_change(running, requested, is_rejected):
    found = cluster_changes({"networking": {"podSubnet": running}}, Request(pod_subnet=requested), [], {})

    assert ["kube_pod_subnet"] * is_rejected == [problem.place for problem in fixed_problems(found, [])]
