# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each status check, on a cluster of one host. The health passes through JSON, as it does in a play."""

from __future__ import annotations

import json
from datetime import datetime

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._backup.repository import UploadHealth
from ansible_collections.quorum.kube.plugins.module_utils._base.data import as_data
from ansible_collections.quorum.kube.plugins.module_utils._certificates.certificate import Certificate
from ansible_collections.quorum.kube.plugins.module_utils._certificates.expiry import DAY
from ansible_collections.quorum.kube.plugins.module_utils._data_dir.mounts import DataDirProblem
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.static_pods import Component
from ansible_collections.quorum.kube.plugins.module_utils._status.health import (
    ClusterHealth,
    FileSystem,
    HostHealth,
    Node,
    Pod,
    UnitHealth,
)
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.status.checks import (
    endpoint,
    etcd,
    hosts,
    kubernetes,
    resilience,
)
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.status.cluster import (
    CHECKS,
    as_dict,
    problems_by_check,
    render,
    warnings,
)
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.status.context import StatusContext, host_status
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.topology_fact import topology

VARIABLES = {
    "ansible_host": "10.0.0.1",
    "kube_ha_address": "10.0.0.100",
    "kube_version": "1.37.2",
    "kube_ha_name": "api.example.com",
    "kube_ha_mode": "keepalived",
    "kube_bootstrap": "kubeadm",
    "kube_network": "routed",
}
TOPOLOGY = topology({"m1": VARIABLES}, {"all": ["m1"], "kube_control_plane": ["m1"]})
NODE = Node("m1", "", False, "v1.37.2", ("disk=ssd", "zone=a"), (), ())
PROXY = Pod("kube-proxy-x", "kube-proxy", "m1", "", False)
RENEW = "run quorum.kube.certificates"
SITE = "run quorum.kube.site"
POLICY = "quorum-kube-network-policy"
KUBELET_CERT = "/var/lib/kubelet/pki/kubelet-client-current.pem"


def context(health, **settings):
    result = {"health": json.loads(json.dumps(as_data(health)))}
    return StatusContext({**TOPOLOGY, **settings}, [host_status("m1", {"host": result})])


def units(name, active="active", **state):
    names = ("containerd", "etcd", "haproxy", "keepalived", "kubelet", "quorum-kube-routes", POLICY)
    others = (UnitHealth(other, "active", "active") for other in names if other != name)
    return HostHealth(units=(*others, UnitHealth(name, active, active, **state)))


def cluster(node=NODE, pod=PROXY, **fields):
    return HostHealth(cluster=ClusterHealth(nodes=(node,), pods=(pod,), **fields))


def certificates(seconds_left, *paths):
    return HostHealth(certificates=tuple(Certificate(path, seconds_left, 365 * DAY) for path in paths))


CASES = {
    "an interrupted endpoint change": (
        endpoint.incomplete_change,
        HostHealth(endpoint_changing=True),
        ["a change of the API endpoint is incomplete; run quorum.kube.site, see docs/endpoint.md"],
    ),
    "a repository that fails": (
        etcd.repository,
        HostHealth(uploads=UploadHealth(3 * DAY, "it is down")),
        [
            (
                "backup to the repository from m1: it is down (last good one: 3 days ago); "
                "run quorum.kube.site --tags backup_repository"
            )
        ],
    ),
    "lost rules": (
        resilience.services,
        cluster()._replace(kernel_losses=("a table",), service_error="10.96.0.1: timed out"),
        [
            "m1 has lost a table; run quorum.kube.site",
            (
                "no connection to the Service kubernetes from m1: 10.96.0.1: timed out; "
                "see kubectl -n kube-system logs -l k8s-app=kube-proxy --prefix"
            ),
        ],
    ),
    "no rules for the second family": (
        resilience.services,
        cluster()._replace(second_family_error="no route"),
        ["Services of the second IP family cannot work on m1: no route"],
    ),
    "NodePorts on a former address": (
        resilience.services,
        cluster()._replace(stale_node_port_addresses=("fd00::1",)),
        [
            (
                "kube-proxy on m1 expects NodePort traffic on fd00::1, which the host no longer has; "
                "run kubectl -n kube-system delete pod -l k8s-app=kube-proxy --field-selector spec.nodeName=m1"
            )
        ],
    ),
    "NodePorts on a lost address that the Node still has": (
        resilience.services,
        cluster()._replace(stale_node_port_addresses=("fd00::1",), lost_addresses=("fd00::1",)),
        [],
    ),
    "no Service while the API is down": (resilience.services, HostHealth(service_error="refused"), []),
    "CoreDNS on one of two nodes": (
        resilience.dns,
        HostHealth(
            cluster=ClusterHealth(
                nodes=(NODE, NODE._replace(name="n1")),
                pods=(PROXY._replace(app="kube-dns"),),
                outdated_dns=("DaemonSet coredns",),
            )
        ),
        [
            "all CoreDNS pods run on m1, so DNS fails with that node; run quorum.kube.site",
            "node-local DNS needs an update of the DaemonSet coredns; run quorum.kube.site",
        ],
    ),
    "CoreDNS on the only node": (resilience.dns, cluster(pod=PROXY._replace(app="kube-dns")), []),
    "no reservations": (
        resilience.protections,
        HostHealth(missing_protections=("memory reservations",)),
        ["not set up on m1: memory reservations; run quorum.kube.site"],
    ),
    "a stopped kubelet": (
        hosts.units,
        units("kubelet", "inactive"),
        ["kubelet on m1 is inactive; run systemctl start kubelet there"],
    ),
    "a disabled etcd": (
        hosts.units,
        units("etcd", enabled=False),
        ["etcd on m1 is disabled and does not start at boot; run systemctl enable etcd there"],
    ),
    "a suspended containerd": (
        hosts.units,
        units("containerd", suspended=True),
        ["containerd on m1 is suspended; run systemctl kill --signal=CONT containerd"],
    ),
    "an idle service of a timer": (hosts.units, units("quorum-kube-x", "inactive", permanent=False), []),
    "a failed service of a timer": (
        hosts.units,
        units("quorum-kube-x", "failed", permanent=False),
        ["the last run of quorum-kube-x on m1 failed; see journalctl --unit=quorum-kube-x there"],
    ),
    "resources at their limits": (
        hosts.resources,
        HostHealth(file_systems=(FileSystem("/", 85, 85, False),), memory_used_percent=95),
        [],
    ),
    "exhausted resources": (
        hosts.resources,
        HostHealth(file_systems=(FileSystem("/", 86, 99, True),), memory_used_percent=96),
        [
            "the file system of / on m1 is read-only; look for an error of the disk with dmesg",
            "the file system of / on m1 is 86% full; free some space, see docs/guides/troubleshooting.md",
            "the file system of / on m1 uses 99% of its inodes; find the files with du --inodes",
            "m1 uses 96% of its memory; see docs/guides/qos.md",
        ],
    ),
    "a missing data disk": (
        hosts.data_dir,
        HostHealth(data_dir_problems=(DataDirProblem((), "no mount at /var/lib/etcd; mount that disk"),)),
        ["kube_data_dir on m1: no mount at /var/lib/etcd; mount that disk"],
    ),
    "swap now and at boot": (
        hosts.swap,
        HostHealth(swap=True, swap_at_boot=("dev-zram0.swap",)),
        [
            "m1 has swap, so its kubelet cannot restart; run quorum.kube.site",
            "the next boot of m1 enables swap, so its kubelet will not start; remove dev-zram0.swap",
        ],
    ),
    "certificates with two minutes left": (
        hosts.certificates,
        certificates(120, "/etc/kubernetes/admin.conf", "/etc/kubernetes/pki/apiserver.crt"),
        [f"on m1, the certificate /etc/kubernetes/admin.conf expires in 2 minutes (1 more due); {RENEW}"],
    ),
    "an expired etcd certificate": (
        hosts.certificates,
        certificates(-3 * DAY, "/etc/etcd/pki/peer.crt"),
        [f"on m1, the certificate /etc/etcd/pki/peer.crt expired 3 days ago; {RENEW}"],
    ),
    "the kubelet still has time to renew": (hosts.certificates, certificates(37 * DAY, KUBELET_CERT), []),
    "a broken control plane": (
        kubernetes.control_plane,
        cluster(leaderless=("kube-scheduler",))._replace(components=(Component("kube-apiserver", "timed out"),)),
        [
            f"m1 has no manifest in /etc/kubernetes/manifests for kube-controller-manager, kube-scheduler; {SITE}",
            ("kube-apiserver on m1 is unhealthy: timed out; see /var/log/pods/kube-system_kube-apiserver-* there"),
            "no kube-scheduler is the leader; see kubectl -n kube-system logs -l component=kube-scheduler",
        ],
    ),
    "a VIP that was added by hand": (
        endpoint.vip,
        HostHealth(holds_vip=True, keepalived_stands_by=True),
        [
            (
                "10.0.0.100 is on m1, but keepalived does not claim it, so it was added by hand or left by a crash; "
                "remove it there with ip address del"
            ),
            "10.0.0.100 is held by no checked host; see journalctl --unit=keepalived on the load balancers",
        ],
    ),
    "an edited file": (
        hosts.configuration,
        units("haproxy", edited_files=("a.cfg",)),
        ["a.cfg on m1 has changed since the last run; quorum.kube.site restores it"],
    ),
    "kubectl fails": (
        kubernetes.api_access,
        cluster(error="EOF"),
        ["cannot list the nodes on m1: EOF; see kubectl --kubeconfig=/etc/kubernetes/admin.conf get nodes -v=6 there"],
    ),
    "no cluster": (kubernetes.nodes, HostHealth(), []),
    "a deleted node": (
        kubernetes.nodes,
        HostHealth(cluster=ClusterHealth()),
        ["m1 has not joined the cluster; run quorum.kube.site"],
    ),
    "a node under pressure": (
        kubernetes.pressure,
        cluster(NODE._replace(conditions=("DiskPressure",))),
        ["the node m1 reports DiskPressure; see docs/guides/troubleshooting.md"],
    ),
    "an unusable node": (
        kubernetes.nodes,
        cluster(NODE._replace(not_ready_reason="PLEG", cordoned=True)),
        [
            "the node m1 is not ready: PLEG; see journalctl --unit=kubelet there",
            "the node m1 is cordoned; after maintenance, run kubectl uncordon m1",
        ],
    ),
    "a node that no cloud controller has initialized": (
        kubernetes.nodes,
        cluster(NODE._replace(taints=("node.cloudprovider.kubernetes.io/uninitialized=true:NoSchedule",))),
        [
            (
                "the node m1 still has the taint node.cloudprovider.kubernetes.io/uninitialized; "
                "install a cloud controller with kube_addons, or read its log"
            )
        ],
    ),
    "the cordon of an interrupted rebalance": (
        kubernetes.nodes,
        cluster(NODE._replace(cordoned=True, cordoned_for_move=True)),
        ["quorum.kube.rebalance has cordoned the node m1; if that run has ended, run it again"],
    ),
    "a pod that is not ready": (
        kubernetes.system_pods,
        cluster(pod=PROXY._replace(not_ready_reason="Error")),
        [
            (
                "the pod kube-system/kube-proxy-x on m1 is not ready: Error; "
                "see kubectl -n kube-system describe pod kube-proxy-x"
            )
        ],
    ),
    "a starting pod": (kubernetes.system_pods, cluster(pod=PROXY._replace(not_ready_reason="new", starting=True)), []),
    "no kube-proxy": (
        kubernetes.pod_network,
        cluster(pod=PROXY._replace(app="")),
        ["no kube-proxy pod runs on m1; see kubectl -n kube-system describe daemonset kube-proxy"],
    ),
    "an enforced NetworkPolicy": (kubernetes.pod_network, cluster(network_policies=("shop/deny",)), []),
    "no service for policies": (
        hosts.units,
        HostHealth(units=units(POLICY).units[:-1]),
        [f"{POLICY} is not installed on m1, or masked; run systemctl unmask {POLICY} there, and then quorum.kube.site"],
    ),
    "outdated rules": (
        resilience.network_policy,
        HostHealth(
            units=(UnitHealth(POLICY, "active", "active (running)", failure="failed to watch pods: timed out"),)
        ),
        [
            (
                "the rules of NetworkPolicies on m1 are not updated: failed to watch pods: timed out; "
                "see journalctl --unit=quorum-kube-network-policy there"
            )
        ],
    ),
    "current rules": (
        resilience.network_policy,
        HostHealth(units=(UnitHealth(POLICY, "active", "active (running): enforcing NetworkPolicies: 2"),)),
        [],
    ),
}


@pytest.mark.parametrize(("check", "health", "expected"), CASES.values(), ids=CASES.keys())
def test_check(check, health, expected):
    assert check in CHECKS
    assert expected == list(map(str, check(context(health))))


def test_without_enforcement_policies_and_remaining_services_are_reported():
    off = context(cluster(network_policies=("shop/deny",))._replace(units=units(POLICY).units), network_policy=False)

    assert [
        (
            "the pod network does not enforce the NetworkPolicy shop/deny, because kube_network_policy is false; "
            "set it to true, and run quorum.kube.site"
        ),
        "NetworkPolicy is still enforced on m1; run quorum.kube.site",
    ] == [str(fault) for fault in (*kubernetes.network_policies(off), *resilience.network_policy(off))]


def test_a_skewed_clock_is_reported_unless_it_is_ignored():
    def result(offset):
        return {"clock": {"started": offset, "ended": offset + 1}, "controller_clock": {"started": 0, "ended": 1}}

    statuses = [host_status(name, {"host": result(offset)}) for name, offset in (("a", 0), ("b", 0), ("c", 60))]

    assert [
        "the clock of c is at least 60 s ahead of b; synchronize the clock with chrony or systemd-timesyncd"
    ] == list(map(str, hosts.clock_skew(StatusContext(TOPOLOGY, statuses))))
    assert [] == list(hosts.clock_skew(StatusContext({**TOPOLOGY, "preflight_ignore": ["clock"]}, statuses)))


def test_the_vip_on_another_host_than_a_load_balancer_is_reported():
    lines = list(map(str, endpoint.vip(context(HostHealth(holds_vip=True), load_balancers=[]))))

    assert ["10.0.0.100 is on m1, which is not a load balancer; remove it there with ip address del"] == lines


def test_a_missing_pod_network_has_a_hint():
    lines = [
        *map(str, kubernetes.nodes(context(cluster(NODE._replace(not_ready_reason="no network")), network="none")))
    ]

    assert [f"the node m1 is not ready: no network{kubernetes.NETWORK_HINT}"] == lines


def test_the_nodes_are_shown():
    shown = render(context(cluster(NODE._replace(cordoned=True, taints=("dedicated=db:NoExecute",)))))

    assert "  m1    ready, cordoned  v1.37.2  2       dedicated=db:NoExecute" in shown.splitlines()
    assert "everything is healthy" not in shown


DECLARED = {"name": "m1", "address": "10.0.0.1", "labels": {"zone": "a"}, "taints": []}
UPGRADE = "raise kube_version and run quorum.kube.upgrade"


@pytest.mark.parametrize(
    ("day", "changes", "expected"),
    [
        ("2027-07-30", {}, []),
        ("2027-07-31", {}, [f"Kubernetes 1.37 reaches its end of life on 2027-10-28; {UPGRADE}"]),
        ("2027-10-29", {}, [f"Kubernetes 1.37 reached its end of life on 2027-10-28; {UPGRADE}"]),
        (
            "2027-01-01",
            {"version": "v1.37.1"},
            ["kube_version is 1.37.2, but 1.37.1 runs on m1; run quorum.kube.upgrade"],
        ),
        (
            "2027-01-01",
            {"version": "v1.37.5"},
            [
                (
                    "kube_version is 1.37.2, but 1.37.5 runs on m1; "
                    "to align all nodes, set it to 1.37.5 or newer, and run quorum.kube.upgrade"
                )
            ],
        ),
        ("2027-01-01", {"labels": ("zone=b",)}, ["the node m1 lacks zone=a; run quorum.kube.node_labels"]),
        ("2027-01-01", {"addresses": ("10.0.0.9",)}, ["the node m1 has the address 10.0.0.9, not 10.0.0.1"]),
        (
            "2027-01-01",
            {"name": "x"},
            ["the node x is not in the inventory; add it there, or remove it from the cluster"],
        ),
    ],
)
def test_warnings(day, changes, expected):
    now = datetime.fromisoformat(f"{day}T12:00Z").timestamp()

    assert expected == warnings(context(cluster(NODE._replace(**changes)))._replace(now=now, declared_nodes=[DECLARED]))


def test_a_node_can_report_only_its_second_address():
    by_name = {"m1": {**TOPOLOGY["by_name"]["m1"], "addresses": ["fd00::1", "10.0.0.1"]}}
    status = context(cluster(NODE._replace(addresses=("10.0.0.1",))), by_name=by_name)

    assert [] == warnings(status._replace(declared_nodes=[{**DECLARED, "address": "fd00::1"}]))


def test_o14_the_report_includes_the_kubeconfig_of_the_controller():
    admin = Certificate("/site/example.conf", 89 * DAY, 365 * DAY)

    report = as_dict(context(HostHealth())._replace(admin_certificate=admin))

    assert "problem" == report["state"]
    assert f"on the controller, the kubeconfig /site/example.conf expires in 89 days; {RENEW}" in report["problems"]
    assert [{"host": "localhost", "path": admin.path, "seconds_left": 89 * DAY}] == report["certificates"]


def test_the_summary_says_that_it_does_not_mean_the_certificates_of_sites():
    status = context(certificates(364 * DAY, "/etc/kubernetes/admin.conf"))

    assert "the first of the cluster's own certificates expires in 364 days: " in render(status)


@pytest.mark.parametrize(
    ("days", "expected"), [(7, []), (8, ["the last cluster backup is 8 days old; run quorum.kube.backup"])]
)
def test_an_old_cluster_backup_is_a_warning(days, expected):
    status = context(HostHealth())._replace(backup_age_seconds=days * DAY)

    assert expected == warnings(status)
    assert f"last cluster backup: {days} days ago" in render(status)


def test_the_repository_replaces_the_backups_on_the_controller():
    status = context(HostHealth(uploads=UploadHealth(300, "")))

    assert [] == warnings(status._replace(backup_age_seconds=30 * DAY))
    assert ["last good backup in the repository: 5 min ago from m1"] == list(etcd.cluster_backup_summary(status))


def test_a_failing_external_load_balancer_is_a_warning():
    found = "the load balancer 10.0.0.100 accepts no connection from m1: timed out"
    fix = "check its listener, and that the security group allows its health checks"
    without_api = context(HostHealth(external_lb_error="timed out"))
    with_api = without_api._replace(hosts=[without_api.hosts[0]._replace(endpoint={"state": "healthy"})])

    assert [f"{found}; {fix}"] == warnings(with_api)
    assert [] == warnings(without_api)


@pytest.mark.parametrize(
    ("variables", "missing"),
    [
        ({}, []),
        ({"kube_backup_repository": "/backups", "kube_backup_repository_password": "x" * 20}, ["backup.timer"]),
        ({"kube_expose_metrics": True, "kube_metrics_token": "x" * 20}, ["metrics", "metrics-collector.timer"]),
    ],
)
def test_a_host_needs_the_optional_units_that_the_inventory_asks_for(variables, missing):
    site = topology({"m1": {**VARIABLES, **variables}}, {"all": ["m1"], "kube_control_plane": ["m1"]})

    lines = [fault.found for fault in hosts.units(context(units("kubelet"), **site))]

    assert [f"quorum-kube-{name} is not installed on m1, or masked" for name in missing] == lines


def test_check_mode_on_blank_hosts_shows_one_line():
    blank = context(HostHealth())._replace(check_mode=True)
    expected = "the hosts are not set up yet; run quorum.kube.site without --check"

    assert (expected, [expected]) == (render(blank), as_dict(blank)["problems"])


@pytest.mark.parametrize(
    ("check_mode", "other"),
    [
        pytest.param(False, {}, id="a real run"),
        pytest.param(True, {"host": {"health": {"identity": {"name": "example"}}}}, id="a host of a cluster"),
        pytest.param(True, {"host": {"unreachable": True}}, id="an unknown host"),
    ],
)
def test_otherwise_a_blank_host_has_all_its_problems(check_mode, other):
    blank = context(HostHealth())
    both = blank._replace(hosts=[*blank.hosts, host_status("m2", other)], check_mode=check_mode)

    assert "kubelet is not installed on m1, or masked" in render(both)


BOTH = ("10.0.0.1", "fd00::1")
DUAL_NODE = NODE._replace(internal_addresses=BOTH, pod_subnets=("10.244.1.0/24", "fd44:1::/64"))
DUAL_DNS = PROXY._replace(app="kube-dns", addresses=BOTH)
ONE_ADDRESS = DUAL_DNS._replace(addresses=BOTH[:1])


@pytest.mark.parametrize("subnets", ["10.244.0.0/16,fd44::/56", "fd44::/56,10.244.0.0/16"])
@pytest.mark.parametrize(
    ("health", "expected"),
    [
        (cluster(DUAL_NODE, DUAL_DNS), []),
        pytest.param(cluster(NODE, DUAL_DNS), [], id="a pod network that needs no podCIDRs"),
        (cluster(DUAL_NODE._replace(internal_addresses=BOTH[1:])), ["the node m1 has no InternalIP of IPv4"]),
        (
            cluster(DUAL_NODE._replace(pod_subnets=("10.244.1.0/24",)), ONE_ADDRESS),
            ["the node m1 has no pod subnet of IPv6"],
        ),
        (cluster(DUAL_NODE, ONE_ADDRESS), ["CoreDNS on m1 has no IPv6 address"]),
        (HostHealth(lost_addresses=BOTH[1:]), ["m1 has lost the address fd00::1 of its Node"]),
    ],
)
def test_a_dual_stack_node_needs_both_families(subnets, health, expected):
    faults = problems_by_check(context(health, pod_subnet=subnets)).get("kubernetes.ip_families", [])

    assert expected == [fault.found for fault in faults]
    assert [] == list(kubernetes.ip_families(context(health)))


def test_a_lost_second_address_leads_to_the_steps_for_a_change():
    (fault,) = kubernetes.ip_families(
        context(HostHealth(lost_addresses=BOTH[1:]), pod_subnet="10.244.0.0/16,fd44::/56")
    )

    assert "docs/pod_network.md#change-the-second-address" in repr(fault)


@pytest.mark.parametrize(
    ("network", "subnets", "expected"),
    [
        ("vxlan", "10.244.0.0/16", ["vxlan, which enforces NetworkPolicy"]),
        ("vxlan", "fd44::/56,10.244.0.0/16", ["vxlan, which enforces NetworkPolicy; dual stack, IPv6 and IPv4"]),
        ("none", "10.244.0.0/16", []),
        ("none", "10.244.0.0/16,fd44::/56", ["your own; dual stack, IPv4 and IPv6"]),
    ],
)
def test_the_summary_names_the_families_of_a_dual_stack_cluster(network, subnets, expected):
    lines = render(context(cluster(), network=network, network_policy=True, pod_subnet=subnets)).splitlines()

    assert expected == [line.removeprefix("pod network: ") for line in lines if line.startswith("pod network: ")]


def test_an_unmanaged_kubelet_may_report_one_family():
    by_name = {"m1": {**TOPOLOGY["by_name"]["m1"], "unmanaged": ["kubelet"]}}
    health = cluster(DUAL_NODE._replace(internal_addresses=BOTH[:1]), DUAL_DNS)

    assert [] == list(kubernetes.ip_families(context(health, pod_subnet="10.244.0.0/16,fd44::/56", by_name=by_name)))


@pytest.mark.parametrize("result", [{}, {"unreachable": True}], ids=["failed", "lost"])
def test_an_earlier_view_of_etcd_does_not_outlast_its_host(result):
    assert {} == host_status("m1", {"host": result, "etcd": {"quorum": 2}}).etcd
