# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import json
import re

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.host import control_plane
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import KUBELET_CONFIG, KUBELET_DROP_IN
from ansible_collections.quorum.kube.plugins.module_utils._verification.host import cluster_dns
from ansible_collections.quorum.kube.plugins.module_utils._verification.host import read_only as checks
from ansible_collections.quorum.kube.plugins.modules.internal import kubelet_update, service_config

PATH = "/etc/kubelet.conf"
FILES = {"files": [PATH], "config": [{"path": PATH, "content": "new"}]}
RUNNING = "ActiveState=active\nUnitFileState=enabled\nMainPID=7"


@pytest.fixture(autouse=True)
def node(host):
    """Has 4 GiB and 2 CPUs, of which the pod db requests 3 GiB and 1 CPU. dns is the newest pod, but critical."""
    amounts = {"cpu": "2", "memory": "4Gi", "pods": "110"}
    status = {"capacity": amounts, "allocatable": amounts}
    spec = {"containers": [{"resources": {"requests": {"cpu": "1", "memory": "3Gi"}}}]}
    pods = [
        {
            "metadata": {"namespace": "a", "name": name, "creationTimestamp": year},
            "spec": own,
            "status": {"phase": phase},
        }
        for name, year, own, phase in (
            ("web", "2022", {"containers": []}, "Running"),
            ("db", "2021", spec, "Running"),
            ("job", "2020", spec, "Succeeded"),
            ("dns", "2023", {"containers": [], "priority": 2000001000}, "Running"),
        )
    ]
    host.write("/node", json.dumps({"metadata": {"name": "n"}, "status": status}))
    host.write("/pods", json.dumps({"items": pods}))
    host.write("/lease", '{"spec": {"renewTime": "2100-01-01T00:00:00.000000Z"}}')
    host.write("/proc/meminfo", "MemTotal: 4194304 kB\n")
    host.write("/unit", RUNNING)
    host.add_script(
        "kubectl", 'case "$*" in */leases/*) cat lease;; */nodes/*) cat node;; *--local*) cat;; *) cat pods;; esac'
    )
    host.add_script("systemctl", "case $1 in show) cat unit;; restart) cp restarted unit || true;; esac")
    host.add_script("journalctl", "echo invalid setting")


def update(host, check_mode=False, **configuration):
    return host.run_module(kubelet_update, check_mode=check_mode, node_name="n", configuration=configuration, **FILES)


def test_a_pending_update_is_applied_once(host):
    assert "rolling" == update(host, check_mode=True, kubeReserved={"memory": "1Gi"})["pending"]
    assert not host.exists(PATH)

    assert update(host, kubeReserved={"memory": "1Gi"})["changed"]
    assert {"changed": False} == update(host)
    assert not host.run_module(service_config, name="kubelet", **FILES)["changed"]


@pytest.mark.parametrize(
    ("configuration", "expected"),
    [
        (
            {"kubeReserved": {"memory": "1025Mi"}},
            "leave 3071Mi of memory, but pods request 3072Mi, so the kubelet would stop a/db (",
        ),
        ({"maxPods": 2}, "it allows 2 pods, but the node has 3, so the kubelet would stop a/web ("),
        ({"maxPods": 3, "podsPerCore": 1}, "it allows 2 pods"),
        ({"maxPods": 1}, "would stop a/db, a/web ("),
        ({"evictionHard": {"memory.available": "50%"}}, "leave 2048Mi of memory"),
        ({"kubeReserved": {"cpu": "1"}, "systemReserved": {"cpu": "100m"}}, "leave 900m of cpu"),
        ({"reservedSystemCPUs": "0-1", "kubeReserved": {"cpu": "100m"}}, "leave 0m of cpu"),
        ({"reservedSystemCPUs": "0-x"}, "an invalid reservation of cpu"),
        ({"systemReserved": {"memory": "1GB"}}, "an invalid reservation of memory"),
    ],
)
def test_reservations_that_do_not_fit_change_nothing(host, configuration, expected):
    assert expected in update(host, **configuration)["msg"]
    assert not host.exists(PATH)


def test_force_accepts_pods_that_no_longer_fit_but_no_invalid_reservation(host):
    def forced(**configuration):
        return host.run_module(kubelet_update, node_name="n", configuration=configuration, force=True, **FILES)

    assert "an invalid reservation" in forced(systemReserved={"memory": "1GB"})["msg"]
    assert forced(maxPods=2)["changed"]
    assert ["a/web"] == [warning.rpartition(" ")[2] for warning in host.warnings]


def test_a_kubelet_that_exits_fails_every_run(host):
    host.write("/restarted", "ActiveState=activating")

    assert "it has exited: invalid setting" in update(host)["msg"]
    assert "pending" in update(host, check_mode=True)


def configure(host, check_mode=False, **fields):
    host.add_script("kubeadm")
    configuration = {"kind": "KubeletConfiguration", **fields}
    files = {"files": [KUBELET_DROP_IN], "config": [{"path": KUBELET_DROP_IN, "content": json.dumps(configuration)}]}
    return host.run_module(kubelet_update, check_mode=check_mode, node_name="n", configuration=configuration, **files)


def restarts(host):
    return host.calls.count("systemctl restart kubelet")


def test_a_setting_with_which_the_kubelet_exits_is_rolled_back(host):
    configure(host)
    restart = f"grep -q bad .{KUBELET_DROP_IN} && echo ActiveState=activating >unit || cp running unit"
    host.write("/running", RUNNING)
    host.add_script("systemctl", f"case $1 in show) cat unit;; restart) {restart};; esac")

    problems = configure(host, cpuCFSQuotaPeriod="bad")["problems"]

    assert ["it has exited: invalid setting", "rolled back on this node"] == [each["found"] for each in problems]
    assert {"changed": False} == configure(host)


def test_a_domain_that_dns_does_not_know_is_rolled_back(host, monkeypatch):
    def look_up(name, _server, **_options):
        if not name.endswith(".cluster.local"):
            raise ConnectionError(f"NXDOMAIN for {name}")

    monkeypatch.setattr(cluster_dns, "look_up", look_up)
    # This node's kubectl cannot read YAML, and its drop-in is JSON.
    for module in (checks, cluster_dns):
        monkeypatch.setattr(module, "kubelet_setting", lambda _host, key: json.loads(host.read(KUBELET_DROP_IN))[key])
    configure(host, clusterDNS="10.96.0.10", clusterDomain="cluster.local")

    problems = configure(host, clusterDNS="10.96.0.10", clusterDomain="corp.local")["problems"]

    found = "DNS at 10.96.0.10 fails: NXDOMAIN for kubernetes.default.svc.corp.local"
    assert [found, "rolled back on this node"] == [problem["found"] for problem in problems]
    assert "corp.local" not in host.read(KUBELET_DROP_IN)


@pytest.mark.parametrize(
    ("flag", "field", "is_rejected"),
    [
        ("--max-pods=20", {"maxPods": 150}, True),
        ("--image-gc-high-threshold-percent=1", {"imageGCHighThresholdPercent": 90}, True),
        ("--cluster-dns=10.0.0.1", {"clusterDNS": ["10.0.0.2"]}, True),
        ("--max-pods=150", {"maxPods": 150}, False),
        ("--max-pods=20", {"podPidsLimit": 1000}, False),
    ],
)
def test_a_setting_that_a_flag_would_override_is_rejected(host, flag, field, is_rejected):
    configure(host)
    process = {"comm": "kubelet\n", "cmdline": f"kubelet\0{flag}\0", "stat": "7 (kubelet) " + "0 " * 30}
    for name, text in {"uptime": "9 9", **{f"7/{name}": text for name, text in process.items()}}.items():
        host.write(f"/proc/{name}", text)

    assert is_rejected == (f"but the kubelet runs with {flag} (" in configure(host, **field).get("msg", ""))


def test_a_setting_that_the_kubelet_has_from_its_cluster_needs_no_restart_and_cannot_be_removed(host):
    host.write(KUBELET_CONFIG, '{"maxPods": 50}')
    configure(host)

    assert configure(host, maxPods=50)["changed"]
    assert (1, {"changed": False}) == (restarts(host), configure(host, maxPods=50))
    assert [] == configure(host, check_mode=True)["diff"]
    assert ["n keeps maxPods"] == [warning.partition(" from")[0] for warning in host.warnings]


@pytest.mark.parametrize(
    ("before", "after", "drains"),
    [
        ({}, {"maxPods": 50, "cpuManagerPolicy": "none", "kubeReserved": {"cpu": "1"}}, False),
        ({}, {"cpuManagerPolicy": "static"}, True),
        ({"cpuManagerPolicy": "static"}, {}, True),
        ({"cpuManagerPolicy": "static"}, {"cpuManagerPolicy": "static", "kubeReserved": {"cpu": "1"}}, True),
    ],
)
def test_only_the_managers_need_a_drain_and_lose_their_state(host, before, after, drains):
    configure(host, **before)
    host.write("/var/lib/kubelet/cpu_manager_state", "{}")

    assert drains == configure(host, check_mode=True, **after)["drain"]
    assert configure(host, **after)["changed"]
    assert drains != host.exists("/var/lib/kubelet/cpu_manager_state")


@pytest.mark.parametrize(("base", "is_rejected"), [({}, True), ({"maxPods": 0}, True), ({"maxPods": 150}, False)])
def test_the_removal_of_max_pods_must_leave_room_for_the_pods(host, base, is_rejected):
    pod = {"metadata": {"namespace": "a", "name": "p"}, "spec": {"containers": []}, "status": {}}
    host.write("/pods", json.dumps({"items": [pod] * 111}))
    host.write("/node", host.read("/node").replace('"110"', '"200"'))
    host.write(KUBELET_CONFIG, json.dumps(base))
    assert configure(host, maxPods=200)["changed"]

    assert is_rejected == ("it allows 110 pods, but the node has 111" in configure(host).get("msg", ""))


@pytest.mark.parametrize(
    "field",
    [
        {"containerRuntimeEndpoint": "unix:///other"},
        {"providerID": "cloud://1"},
        {"registerWithTaints": [{"key": "a", "effect": "NoSchedule"}]},
    ],
    ids=lambda field: next(iter(field)),
)
def test_a_field_that_only_a_new_node_uses_is_rejected(host, field):
    assert "(expected the default, as on the node" in configure(host, **field).get("msg", "")


def test_the_default_of_a_field_that_cannot_change_is_accepted(host):
    assert configure(host, cgroupsPerQOS=True, cgroupRoot="")["changed"]


def test_a_node_keeps_the_cgroup_root_with_which_it_has_joined(host):
    host.write(KUBELET_DROP_IN, '{"cgroupRoot": "/pods"}')

    assert "(expected /pods, as on the node" in configure(host).get("msg", "")


def test_the_cgroup_driver_of_a_running_node_stays(host):
    host.write(KUBELET_CONFIG, '{"cgroupDriver": "systemd"}')

    assert "cgroupDriver: cgroupfs (expected systemd, as on the node" in configure(host, cgroupDriver="cgroupfs")["msg"]
    assert not host.exists(KUBELET_DROP_IN)


def test_a_stopped_kubelet_or_a_wrong_mode_is_not_current(host):
    def is_current():
        options = {**FILES, "config": [*FILES["config"], {"path": "/unit.conf", "content": ""}]}
        return host.run_module(kubelet_update, check_mode=True, node_name="n", configuration={}, **options)["current"]

    update(host)
    host.write("/unit.conf", "", 0o666)
    assert not is_current()

    host.file("/unit.conf").chmod(0o644)
    assert is_current()

    host.write("/unit", RUNNING.replace("=active", "=inactive"))
    assert not is_current()


def test_without_an_api_only_a_stopped_kubelet_changes(host):
    host.remove("/node")
    assert update(host)["failed"]

    host.write("/unit", "ActiveState=inactive")
    host.write("/restarted", RUNNING)
    assert "immediate" == update(host, check_mode=True)["pending"]
    assert update(host)["changed"]


@pytest.mark.parametrize("is_control_plane", [False, True])
def test_a_deleted_node_registers_again(host, is_control_plane):
    update(host)
    not_found = """echo 'Error from server (NotFound): nodes "n" not found' >&2; exit 1"""
    cases = f"*/leases/*) cat lease;; */nodes/*) {not_found};; *create*) cat >created;;"
    host.add_script("kubectl", f'case "$*" in {cases} esac')
    host.add_script("ip")
    host.add_script("rm")
    if is_control_plane:
        manifest = "kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint: 10.0.0.1:6443\n"
        host.write("/etc/kubernetes/manifests/kube-apiserver.yaml", manifest)
    assert "rolling" == update(host, check_mode=True)["pending"]
    before, options = len(host.calls), {**FILES, "node_name": "n", "configuration": {}}
    network = {"service": "routes", "bridge": "cni0", "files": ["/pods.conflist"]}

    assert host.run_module(kubelet_update, **options, schedulable=False, pod_network=network)["changed"]

    steps = re.findall(
        r"delete pods|rm(?= .*conflist)|stop routes|link delete|create|restart", "\n".join(host.calls[before:])
    )
    assert ["delete pods", "rm", "stop routes", "link delete", "rm", *["create"] * is_control_plane, "restart"] == steps
    if is_control_plane:
        taint = {"key": "node-role.kubernetes.io/control-plane", "effect": "NoSchedule"}
        created = json.loads(host.read("/created"))
        assert {"taints": [taint]} == created["spec"]
        assert {"cpu", "memory", "ephemeral-storage", "pods"} == set(created["status"]["capacity"])
        assert str(4 * 2**30) == created["status"]["capacity"]["memory"]


@pytest.mark.parametrize(
    ("processes", "error", "pending", "is_restarted"),
    [({8}, "", None, False), ({8}, "HTTP 500", "immediate", False), (set(), "connection refused", "immediate", True)],
    ids=["ready", "not ready", "in back-off"],
)
def test_only_an_api_server_without_a_process_restarts_the_kubelet(
    host, monkeypatch, processes, error, pending, is_restarted
):
    update(host)
    manifest = "kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint: 10.0.0.1:6443\n"
    host.write("/etc/kubernetes/manifests/kube-apiserver.yaml", manifest)
    monkeypatch.setattr(control_plane, "component_processes", lambda *_: processes)
    monkeypatch.setattr(control_plane, "api_error", lambda *_: error)

    assert (pending, 1) == (update(host, check_mode=True).get("pending"), restarts(host))
    # The server stays down, as it does without etcd. That must not stop the run.
    assert ({"changed": is_restarted}, 1 + is_restarted) == (update(host), restarts(host))
