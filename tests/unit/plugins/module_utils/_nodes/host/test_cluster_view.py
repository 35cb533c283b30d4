# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a control plane node confirms about the other hosts before a run goes on."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.nodes.declarations import AbsentTaint, NodeDeclaration
from ansible_collections.quorum.kube.plugins.module_utils._kube.nodes.ownership import apply_patch, plan_patch
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import KUBELET_CONF
from ansible_collections.quorum.kube.plugins.module_utils._nodes.host.info import LABEL_RECORD
from ansible_collections.quorum.kube.plugins.modules.internal import membership_info, nodes_info
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_host import Fail, error
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_node import SERVERS, SimulatedEtcd, items, kube_object


def membership(node, **options):
    node.on("--raw=/version", {"gitVersion": "v1.34.3"})
    return node.run_module(membership_info, api_servers=SERVERS, etcd_members=SERVERS, **options)


@pytest.mark.parametrize(
    ("pattern", "expected"),
    [
        ("none", ""),
        ("10.0.0.2:6443", "control plane: kube-apiserver on m2: refused"),
        ("10.0.0.3:2379", "control plane: etcd member m3: https://10.0.0.3:2379: refused"),
    ],
)
def test_the_next_host_waits_for_all_api_servers_and_members(node, pattern, expected):
    SimulatedEtcd(node)
    node.on(pattern, Fail())

    assert expected == error(membership(node, wait=True))


def test_a_host_without_an_api_server_cannot_confirm_that(server):
    assert ("it has no API server", "") == (error(membership(server, wait=True)), error(membership(server)))


@pytest.mark.parametrize("units", [["haproxy"], ["keepalived"], ["haproxy", "keepalived"]])
def test_a_host_needs_both_services_to_hold_the_vip(server, units):
    server.start_units(*units)

    assert (len(units) == 2) == membership(server)["can_hold_vip"]


@pytest.mark.parametrize("pattern", ["10.0.0.1:6443", "kubectl get", ":2379"])
def test_a_node_that_cannot_see_the_whole_cluster_does_not_describe_it(node, pattern):
    SimulatedEtcd(node)
    node.on("kubectl get", items())
    node.on(pattern, Fail())

    assert ["can_hold_vip", "changed", "msg"] == sorted(membership(node))


def test_the_description_of_the_cluster_has_its_faults(node):
    SimulatedEtcd(node).members[3].is_up = False
    pod = kube_object("Pod", "web", spec={"nodeName": "n1"})
    node.on(
        "kubectl get", items(kube_object("Node", "n1", ready="Unknown"), kube_object("Node", "n2", ready=False), pod)
    )
    node.on("10.0.0.2:6443", 500)

    assert {
        "nodes": [
            {
                "name": "n1",
                "addresses": [],
                "ready": False,
                "sends_heartbeats": False,
                "has_managed_cordon": False,
                "pod_count": 1,
            },
            {
                "name": "n2",
                "addresses": [],
                "ready": False,
                "sends_heartbeats": True,
                "has_managed_cordon": False,
                "pod_count": 0,
            },
        ],
        "members": [
            {
                "id": "1",
                "name": "m1",
                "peer_urls": ["https://10.0.0.1:2380"],
                "error": "",
                "responds": True,
                "learner": False,
            },
            {
                "id": "2",
                "name": "m2",
                "peer_urls": ["https://10.0.0.2:2380"],
                "error": "",
                "responds": True,
                "learner": False,
            },
            {
                "id": "3",
                "name": "m3",
                "peer_urls": ["https://10.0.0.3:2380"],
                "error": "https://10.0.0.3:2379: refused",
                "responds": False,
                "learner": False,
            },
        ],
        "api_errors": {"m1": "", "m2": "HTTP 500 to /readyz", "m3": ""},
        "dry_runs": "",
    } == membership(node)["cluster"]


def wait_for_nodes(host, *answers, dns=(), pod_subnet="10.244.0.0/16", **options):
    host.on("/nodes$", *answers)
    host.on("kube-dns", items(*dns))
    nodes = [{"node_name": "n1", "address": "10.0.0.4"}]
    return host.run_module(nodes_info, nodes=nodes, pod_subnet=pod_subnet, expected=["n1"], **options)


READY = items(kube_object("Node", "n1", ready=True, spec={"podCIDR": "10.244.1.0/24"}))
NOT_READY = items(kube_object("Node", "n1", ready=False))


@pytest.mark.parametrize(
    ("answers", "expected"),
    [
        pytest.param([Fail(), items(), NOT_READY, READY], "", id="it becomes ready"),
        pytest.param([NOT_READY], "n1: it is not Ready", id="it is not ready"),
        pytest.param([items()], "n1: it has no Node object", id="it never registers"),
        pytest.param([Fail()], "kubectl: refused", id="the API is down"),
    ],
)
def test_a_join_succeeds_only_with_a_ready_node(server, answers, expected):
    assert expected == error(wait_for_nodes(server, *answers, until="ready"))


def test_the_routes_wait_for_a_pod_subnet_but_need_none(server):
    assert "10.244.1.0/24" == wait_for_nodes(server, NOT_READY, READY)["nodes"][0]["pod_cidr"]
    assert "" == error(wait_for_nodes(server, NOT_READY))
    assert "" == error(wait_for_nodes(server, NOT_READY, until="ready", check_mode=True))


@pytest.mark.parametrize(("name", "ready", "warnings"), [("n1", False, 1), ("n1", True, 0), ("n2", False, 0)])
def test_a_late_dns_pod_of_a_new_node_is_reported(server, name, ready, warnings):
    pod = kube_object("Pod", "dns", spec={"nodeName": name}, status={"containerStatuses": [{"ready": ready}]})

    assert ("", warnings) == (error(wait_for_nodes(server, READY, dns=[pod], until="ready")), len(server.warnings))


@pytest.mark.parametrize(("default", "expected"), [("routed", "kube_network: not set"), ("none", ""), (None, "")])
def test_a_new_default_does_not_replace_the_network_of_a_running_cluster(server, default, expected):
    server.put(KUBELET_CONF)
    server.put("/var/lib/quorum.kube/kubeadm.json", {"networks": []})
    server.put("/etc/cni/net.d/05-cilium.conflist")

    assert expected == error(wait_for_nodes(server, READY, default_network=default))


def test_a_plan_sees_the_pods_of_all_namespaces(node):
    SimulatedEtcd(node)
    node.on("kubectl get", Fail())
    node.on("kubectl get .*,pods,.* --all-namespaces", items(kube_object("Namespace", "shop")))

    assert "cluster" in membership(node)


def test_the_routes_need_a_subnet_but_no_ready_node(server):
    wait_for_nodes(server, items(kube_object("Node", "n1", ready=False, spec={"podCIDR": "10.244.1.0/24"})))

    assert 0 == server.clock.elapsed


def test_an_api_server_that_has_just_started_gets_time_between_the_attempts(server):
    assert ("", 8) == (error(wait_for_nodes(server, *[Fail()] * 4, READY)), server.clock.elapsed)


def test_one_record_is_enough_to_run_the_role_that_removes_old_labels(server):
    nodes = [items(kube_object("Node", "n1", annotations={"a": "", key: ""})) for key in (LABEL_RECORD, "b")]

    assert [True, False] == [wait_for_nodes(server, answer, check_mode=True)["has_label_records"] for answer in nodes]


def test_the_record_of_the_control_plane_taint_alone_leaves_nothing_to_remove(server):
    role = "node-role.kubernetes.io/control-plane"
    node = kube_object("Node", "m1", labels={role: ""})
    plan = plan_patch(node, NodeDeclaration(absent_taints=(AbsentTaint(role, ""),)), f"{LABEL_RECORD}inventory")

    result = wait_for_nodes(server, items(apply_patch(node, plan.patch)), check_mode=True)

    assert not result["has_label_records"]
    assert ["m1"] == result["untainted_control_plane"]


def test_only_the_taint_of_the_control_plane_counts_as_such(server):
    keys = {"m1": "node-role.kubernetes.io/control-plane", "n1": "dedicated"}
    nodes = [{**kube_object("Node", name), "spec": {"taints": [{"key": key}]}} for name, key in keys.items()]

    assert ["m1"] == wait_for_nodes(server, items(*nodes), check_mode=True)["tainted_control_plane"]


def dual_stack_node(ready, *addresses):
    status = {"addresses": [{"type": "InternalIP", "address": address} for address in ("10.0.0.4", *addresses)]}
    return items(
        kube_object("Node", "n1", ready=ready, spec={"podCIDRs": ["10.244.1.0/24", "fd88::/64"]}, status=status)
    )


@pytest.mark.parametrize(
    ("until", "answers", "expected"),
    [
        pytest.param(
            "next_hops", [dual_stack_node("Unknown"), dual_stack_node(False, "fd77::4")], ("fd77::4", 10), id="restored"
        ),
        pytest.param("next_hops", [dual_stack_node(True)], ("", 0), id="Ready without one"),
        pytest.param("next_hops", [dual_stack_node("Unknown")], ("", 60), id="it never reports"),
        pytest.param("subnet", [dual_stack_node("Unknown")], ("", 0), id="the network needs none"),
    ],
)
def test_the_routes_wait_for_a_second_address_only_while_it_can_come(server, until, answers, expected):
    (found,) = wait_for_nodes(server, *answers, pod_subnet="10.244.0.0/16,fd88::/56", until=until)["nodes"]

    assert expected == (found["second_address"], server.clock.elapsed)


def test_the_routes_of_one_family_wait_for_no_second_address(server):
    wait_for_nodes(server, dual_stack_node(False), until="next_hops")

    assert 0 == server.clock.elapsed
