# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The lines that faults add to the status of a cluster whose services all run. tests/chaos/README.md has the IDs."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.data import as_data
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.drift import RESTORED, Drift
from ansible_collections.quorum.kube.plugins.module_utils._status.health import (
    OTHER_PORTS,
    ClusterHealth,
    FailedConnection,
    HostHealth,
    Node,
    Pod,
)
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.status.checks import (
    effects,
    etcd,
    kubernetes,
    next_start,
    resilience,
)
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.status.cluster import (
    problems,
    problems_by_check,
    render,
    warnings,
)
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.status.comparison import compare, failure
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.status.context import StatusContext, host_status
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.topology_fact import topology

COMMON = {"kube_ha_address": "10.0.0.100", "kube_ha_name": "api.example.com", "kube_ha_mode": "keepalived"}
HOSTS = {f"m{number}": {**COMMON, "ansible_host": f"10.0.0.{number}"} for number in (1, 2, 3)}
TOPOLOGY = topology(HOSTS, {"all": list(HOSTS), "kube_control_plane": list(HOSTS)})
NODE = Node("m1", "", False, "v1.37.2", (), (), ())
CLUSTER = ClusterHealth(nodes=(NODE,))
NO_DNS = {"failed_pod_connections": (FailedConnection("pods", "DNS at 10.96.0.10", "", "timed out"),)}
FILTERED = {"failed_pod_connections": (FailedConnection("pods", OTHER_PORTS, "m2", "timed out"),)}
NO_PEERS = tuple(FailedConnection("etcd", "port 2380", f"10.0.0.{number}", "timed out") for number in (2, 3))


def api(**fields):
    return {"cluster": CLUSTER._replace(**fields)}


def lines(**fields):
    """Return the problems and warnings without their fixes. The fields are those of m1; m3 is unreachable."""
    health = HostHealth(cluster=CLUSTER, shared_files=(("sa.key", "0"),))
    results = ({"health": as_data(health._replace(**fields))}, {"health": as_data(health)}, {"unreachable": True})
    context = StatusContext(TOPOLOGY, [host_status(name, {"host": result}) for name, result in zip(HOSTS, results)])
    return {line.partition(";")[0] for line in (*problems(context), *warnings(context))}


CASES = {
    "no DNS": (NO_DNS, "pods on m1 cannot use DNS at 10.96.0.10: timed out"),
    "DNS starts": ({**NO_DNS, **api(pods=(Pod("p", "kube-dns", "m1", "new", True),))}, ""),
    "a stuck kube-proxy": ({"failed_checks": (("proxy", "it is stuck"),)}, "on m1, it is stuck"),
    "no logs": ({"failed_checks": (("logs", "it fails"),)}, "on m1, it fails"),
    "a loop in DNS": ({"failed_checks": (("resolver", "loopback"),)}, "on m1, loopback"),
    "another CNI file": (
        {"overriding_cni_file": "05.conf"},
        "05.conf on m1 sorts first, so new pods do not get the cluster's pod network",
    ),
    "no outside names": (
        {"forwarding_error": "SERVFAIL"},
        "pods on m1 resolve no name outside the cluster (SERVFAIL), although the host does",
    ),
    "an unreachable etcd peer": ({"failed_connections": NO_PEERS}, "etcd on m1 cannot use port 2380 on m2: timed out"),
    "keepalived in the state FAULT": (
        {"keepalived_fault": True},
        "keepalived on m1 is in the state FAULT and cannot hold the VIP",
    ),
    "a missing file": ({"missing_files": ("sa.key",)}, "missing or empty on m1: sa.key"),
    "a missing binary": ({"missing_binaries": ("runc",)}, "missing or not executable on m1: runc"),
    "the key of another certificate": ({"damaged_keys": ("a.key",)}, "key pairs that do not match on m1: a.key"),
    "a file that etcd cannot read": ({"inaccessible_files": ("db",)}, "not readable for the user of etcd on m1: db"),
    "a key that differs between nodes": ({"shared_files": (("sa.key", "1"),)}, "sa.key on m1 differs from that on m2"),
    "a setting that is not loaded": ({"unloaded_files": (("kubelet", "a"),)}, "changed since kubelet started on m1: a"),
    "an edited unit": ({"etcd_unit_differs": True}, "etcd.service on m1 is edited or outdated"),
    "an invalid Corefile": (
        {"corefile_error": "EOF"},
        "CoreDNS on m1 cannot load the ConfigMap coredns, so it cannot start again: EOF",
    ),
    "a deleted object": (api(missing_objects=("ConfigMap a",)), "missing in kube-system: ConfigMap a"),
    "a lost permission": (api(denied=("a may not watch",)), "a may not watch"),
    "a permission for all": (api(granted=("a may list secrets",)), "a may list secrets in all namespaces"),
    "a webhook without pods": (
        api(failed_webhooks=("A a: gone",)),
        "the API rejects requests because of the A a: gone",
    ),
    "a broken kubeconfig": (
        {"failed_kubeconfigs": (("a.conf", "x509"),)},
        "kubectl fails with a.conf on m1, although the API responds: x509",
    ),
    "a kube-proxy without the API": (
        {"disconnected_pods": ("kube-proxy",)},
        "kube-proxy on m1 has no connection to the API, so it misses changes of Services",
    ),
    "a filter between pods": (FILTERED, f"pods on m1 cannot use {OTHER_PORTS} on m2: timed out"),
    "a policy for CoreDNS": ({**FILTERED, **api(network_policies=("kube-system/dns",))}, ""),
    "no streams": (api(stream_errors=(("m1", "x509"),)), "kubectl exec and port-forward fail on the node m1: x509"),
    "no streams on a node of others": (api(stream_errors=(("other", "x509"),)), ""),
    "rare heartbeats": (
        {"lease_seconds": 41, "grace_period": "20s"},
        "m1 can become NotReady between heartbeats: nodeLeaseDurationSeconds is 41",
    ),
    "two heartbeats in the grace period": ({"lease_seconds": 40, "grace_period": "20s"}, ""),
    "an unknown grace period": ({"lease_seconds": 300}, ""),
    "an unknown lease": ({"grace_period": "10s"}, ""),
    "a dead webhook": (api(admission_error="EOF"), "the API cannot create pods: EOF"),
    "a denied system pod": (
        api(denied_pods=(("CoreDNS", "failed quota"),)),
        "the API denies new pods of CoreDNS, so a lost one is not replaced: failed quota",
    ),
    "a pod without its ServiceAccount": (
        api(denied_pods=(("CoreDNS", "error looking up service account"),), missing_objects=("ServiceAccount a",)),
        "missing in kube-system: ServiceAccount a",
    ),
    "no pod address": (api(sandbox_errors=(("m1", "no IP"),)), "the node m1 cannot start a pod: no IP"),
    "an unavailable APIService": (
        api(unavailable_apis=(("v1.x", "Gone"),)),
        "the APIService v1.x (Gone) is unavailable, which blocks the deletion of namespaces",
    ),
    "a taint on every node": (
        api(nodes=(NODE._replace(taints=("a:NoSchedule",)),)),
        "every node has a taint, so new pods without a toleration stay Pending",
    ),
    "a nearly full etcd": ({"etcd_quota_percent": 86}, "etcd on m1 uses 86% of its quota"),
}


@pytest.mark.parametrize(("fields", "expected"), CASES.values(), ids=CASES.keys())
def test_a_fault_adds_one_line(fields, expected):
    assert expected == "\n".join(lines(**fields) - lines())


def test_an_overloaded_haproxy_is_not_reported_as_a_hairpin():
    results = {"host": {"health": {}, "endpoint": {"state": "hairpin", "message": "3 of 6 fail: hairpin"}}}

    shown = render(StatusContext(TOPOLOGY, [host_status("m1", results)]), verbose=True)

    assert "API endpoint from m1: connections time out" in shown
    assert "hairpin" not in shown


def found_by(check, *states):
    hosts = [host_status(name, {"host": {"health": as_data(state)}}) for name, state in zip(HOSTS, states)]
    return "\n".join(map(str, check(StatusContext(TOPOLOGY, hosts))))


@pytest.mark.parametrize(("loaded", "expected"), [((), "the API server on m2 runs with"), (("key",), "how to find")])
def test_the_original_key_is_named_only_if_the_running_servers_agree(loaded, expected):
    first = HostHealth(shared_files=(("key", "0"),), loaded_files=loaded)
    second = HostHealth(shared_files=(("key", "1"),), loaded_files=("key",))

    assert expected in found_by(next_start.shared_files, first, second)


@pytest.mark.parametrize("enforced", [True, False])
def test_a_policy_blocks_dns_only_where_it_is_enforced(enforced):
    host = host_status("m1", {"host": {"health": as_data(HostHealth(**api(policies_blocking_dns=("a",))))}})

    found = resilience.dns(StatusContext({**TOPOLOGY, "network_policy": enforced}, [host]))

    assert enforced == ("the NetworkPolicy a in kube-system blocks DNS" in "".join(map(str, found)))


def test_nodes_with_different_tunnel_ports_are_named():
    states = [HostHealth(pod_transport=transport) for transport in ("vxlan on port 1", "vxlan on port 2", "")]

    assert "is vxlan on port 1 on m1, but vxlan on port 2 on m2;" in found_by(resilience.pod_transport, *states)
    assert "" == found_by(resilience.pod_transport, states[0], states[0], states[2])


@pytest.mark.parametrize(
    ("fields", "expected", "report"),
    [
        ({"volatile_files": ("/run/ca",)}, "in memory, and lost at the next boot on m1: /run/ca", problems),
        ({"rejected_configs": (("haproxy", "no CA"),)}, "haproxy on m1 runs, but now rejects", problems),
        ({"missing_images": ("pause:3",), "imports_images": True}, "images missing on m1: pause:3", problems),
        ({"missing_images": ("pause:3",)}, "images missing on m1: pause:3", warnings),
        ({"unloaded_firewalls": ("nftables",)}, "the next boot of m1 loads rules of nftables.service", problems),
        ({"dropping_chains": (("ufw", "FORWARD"),)}, "ufw on m1 drops the traffic of pods in FORWARD", problems),
    ],
)
def test_what_would_not_start_again_is_either_a_problem_or_a_warning(fields, expected, report):
    context = StatusContext(TOPOLOGY, [host_status("m1", {"host": {"health": as_data(HostHealth(**fields))}})])

    assert [report] == [kind for kind in (problems, warnings) if expected in "\n".join(kind(context))]


@pytest.mark.parametrize(
    ("settings", "expected"),
    [
        ({}, (["ufw on m1 drops the traffic of pods in FORWARD"], [])),
        ({"firewall": "manage"}, (["ufw on m1 lacks rules for the cluster"], [])),
        ({"network": "none"}, ([], ["ufw on m1 drops the traffic of pods in FORWARD"])),
    ],
)
def test_a_firewall_that_has_come_later_is_named_once(settings, expected):
    health = HostHealth(incomplete_firewalls=("ufw",), dropping_chains=(("ufw", "FORWARD"),))
    context = StatusContext({**TOPOLOGY, **settings}, [host_status("m1", {"host": {"health": as_data(health)}})])
    checks = (resilience.firewalls, resilience.bypassed_firewalls)

    assert expected == tuple([fault.found for fault in check(context)] for check in checks)


@pytest.mark.parametrize(("reason", "is_reported"), [("", True), ("it is down", False)])
def test_a_limited_run_sees_that_its_pods_cannot_reach_a_ready_node_outside_it(reason, is_reported):
    nodes = (NODE._replace(name="m1"), NODE._replace(name="m2", not_ready_reason=reason))
    failures = (FailedConnection("pods", "CoreDNS", "m2", "timed out"),)
    health = HostHealth(cluster=ClusterHealth(nodes=nodes), failed_pod_connections=failures)
    hosts = [host_status("m1", {"host": {"health": as_data(health)}}), host_status("m2", {})]

    assert is_reported == bool(list(resilience.connections(StatusContext(TOPOLOGY, hosts))))


@pytest.mark.parametrize(
    ("client", "server", "fix"),
    [("pods", "CoreDNS", "and that the traffic of the pod network"), ("etcd", "port 2380", "and that TCP 2380")],
)
def test_a_blocked_port_that_preflight_could_not_test_fails_a_new_cluster(client, server, fix):
    field = "failed_pod_connections" if client == "pods" else "failed_connections"
    nodes = (NODE._replace(name="m1"), NODE._replace(name="m2"))
    failures = (FailedConnection(client, server, "m2", "timed out"),)
    health = HostHealth(cluster=ClusterHealth(nodes=nodes), **{field: failures})
    context = StatusContext(TOPOLOGY, [host_status("m1", {"host": {"health": as_data(health)}}), host_status("m2", {})])

    message = failure(context, compare(context, set(), problems_by_check(context), ()), "site")

    assert f"resilience: {client} on m1 cannot use {server} on m2: timed out" in message
    assert fix in render(context, verbose=True)


LOST = api(missing_objects=("ServiceAccount a",))


@pytest.mark.parametrize(
    ("check", "fields", "expected"),
    [
        (next_start.objects, api(pods_lack_ca=True), "lacks the cluster's CA"),
        (next_start.objects, {**LOST, "drift": (Drift(RESTORED, "ServiceAccount a", "is missing"),)}, ""),
        (next_start.images, {"imports_images": True}, ""),
        (etcd.stopped_control_plane, {"control_plane_stopped": True}, "the control plane on m1 is stopped"),
        (kubernetes.new_pods, api(denied_pods=(("CoreDNS", "error looking up service account"),)), "denies new pods"),
        (kubernetes.new_pods, api(denied_pods=(("CoreDNS", "quota"),), missing_objects=("ServiceAccount a",)), "quota"),
        (kubernetes.system_pods, api(pods=(Pod("p", "", "m1", "OOMKilled", False, True),)), "raise its limit"),
        (resilience.connections, {**api(), **NO_DNS}, "check CoreDNS, kube-proxy"),
        (resilience.connections, {**api(), **FILTERED}, "and that all forwarded traffic"),
    ],
)
def test_a_check_finds_this_or_nothing(check, fields, expected):
    found = found_by(check, HostHealth(**fields))

    assert (True, bool(expected)) == (expected in found, bool(found))


def test_a_node_without_any_connection_is_not_blamed_for_its_other_ports():
    failures = (*FILTERED["failed_pod_connections"], FailedConnection("pods", "CoreDNS", "m2", "timed out"))

    assert OTHER_PORTS not in found_by(resilience.connections, HostHealth(**api(), failed_pod_connections=failures))


@pytest.mark.parametrize(
    ("check", "fields"),
    [
        (resilience.connections, {**api(), **FILTERED}),
        (resilience.dns, api(policies_blocking_dns=("a",))),
        (resilience.pod_transport, {}),
        (next_start.objects, LOST),
    ],
)
def test_what_others_have_set_up_is_not_judged_by_our_rules(check, fields):
    states = {"m1": HostHealth(pod_transport="routed", **fields), "m2": HostHealth(pod_transport="vxlan on port 1")}
    hosts = [host_status(name, {"host": {"health": as_data(state)}}) for name, state in states.items()]
    unmanaged = {"bootstrap": "none"} if check is next_start.objects else {"network": "none"}
    managed = {**TOPOLOGY, "network_policy": True}

    assert list(check(StatusContext(managed, hosts)))
    assert not list(check(StatusContext({**managed, **unmanaged}, hosts)))


@pytest.mark.parametrize("is_new", [True, False])
def test_a_failure_that_status_also_sees_is_repeated_only_if_it_is_new(is_new):
    result = {"errors": [{"check": "dns", "error": "no", "is_new": is_new}], "msg": "m1 fails the check dns"}

    assert is_new == len(list(effects.failures(StatusContext(TOPOLOGY, [host_status("m1", {"effects": result})]))))


@pytest.mark.parametrize(("key", "expected"), [("node-role.kubernetes.io/control-plane", True), ("dedicated", False)])
def test_a_cluster_without_a_node_for_pods_learns_how_to_use_its_control_plane(key, expected):
    cluster = CLUSTER._replace(nodes=(NODE._replace(taints=(f"{key}:NoSchedule",)),))

    assert expected == ("add the control plane nodes to kube_node" in found_by(warnings, HostHealth(cluster=cluster)))


def context_of(changes=(), **fields):
    state = HostHealth(**{"cluster": CLUSTER, **fields})
    return StatusContext({**TOPOLOGY, **dict(changes)}, [host_status("m1", {"host": {"health": as_data(state)}})])


@pytest.mark.parametrize("only_large", [True, False])
def test_the_mtu_is_named_only_if_small_packets_arrive(only_large):
    context = context_of(failed_pod_connections=(FailedConnection("pods", "CoreDNS", "m2", "timed out", only_large),))

    assert [only_large] == ["MTU" in fault.fix for fault in resilience.connections(context)]


def test_another_pod_network_may_have_its_own_cni_file():
    assert [] == list(resilience.cni_files(context_of({"network": "none"}, overriding_cni_file="05.conf")))


@pytest.mark.parametrize(("error", "report", "other"), [("", warnings, problems), ("SERVFAIL", problems, warnings)])
def test_a_stale_name_server_is_a_warning_until_lookups_fail(error, report, other):
    context = context_of(stale_name_servers=("192.0.2.1",), forwarding_error=error)

    assert "192.0.2.1, which the node no longer has" in str(report(context))
    assert "192.0.2.1" not in str(other(context))


@pytest.mark.parametrize("check", [effects.resolver, resilience.name_servers])
def test_a_coredns_with_a_dns_config_does_not_need_the_servers_of_its_node(check):
    cluster = CLUSTER._replace(pods=(Pod("coredns-a", "kube-dns", "m1", "", False, has_own_name_servers=True),))
    context = context_of(cluster=cluster, stale_name_servers=("192.0.2.1",), failed_checks=(("resolver", "none"),))

    assert [] == list(check(context))


@pytest.mark.parametrize("crashing", [True, False])
def test_unusable_name_servers_explain_only_a_coredns_that_crashes(crashing):
    cluster = CLUSTER._replace(pods=(Pod("coredns-a", "kube-dns", "m1", "down", False, crashing),))

    (fault,) = effects.resolver(context_of(cluster=cluster, failed_checks=(("resolver", "none"),)))

    assert crashing == bool(fault.down)


@pytest.mark.parametrize(("ignored", "warns"), [([], True), (["controllers"], False)])
def test_a_controller_that_is_turned_off_is_a_warning_unless_it_is_intended(ignored, warns):
    context = context_of({"verify_ignore": ignored}, failed_checks=(("controllers", "job is off"),))

    assert warns == ("job is off" in str(warnings(context)))
