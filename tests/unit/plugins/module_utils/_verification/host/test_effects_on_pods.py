# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The checks that look at the pods of a node, and the module that runs them around a change."""

from __future__ import annotations

import json
import shutil

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.host import pods
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import KUBELET_CONF, KUBELET_CONFIG, MANIFESTS
from ansible_collections.quorum.kube.plugins.module_utils._verification.checks import CHECKS
from ansible_collections.quorum.kube.plugins.module_utils._verification.host.checks import Effects
from ansible_collections.quorum.kube.plugins.module_utils._verification.host.regressions import REGRESSIONS
from ansible_collections.quorum.kube.plugins.modules.internal import node_effects
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_host import USUAL, Fail, error
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_node import items, kube_object

DNS, PROXY, SHOP = "kube-system/coredns-a", "kube-system/kube-proxy-a", "shop/db-0"
SYNCED = 'kubeproxy_sync_proxy_rules_last_timestamp_seconds{ip_family="IPv4"}'
CGROUPFS = "0::/kubepods/burstable/pod{uid}/abc\n"
SYSTEMD = (
    "0::/kubepods.slice/kubepods-burstable.slice/kubepods-burstable-pod{underscored}.slice/cri-containerd-a.scope\n"
)


def uid_of(name):
    return f"{sum(name.encode()):08x}-0000-0000-0000-000000000000"


def start_pod(host, name, cgroup=CGROUPFS, token="", in_a_pod=False):
    """Return the process of the shim. The next two are those of the sandbox and of the container."""
    shim, sandbox, container = (host.next_pid() for _process in range(3))
    uid = uid_of(name)
    host.put("/proc/uptime", "1 1")
    host.put(f"/proc/{shim}/comm", "containerd-shim\n")
    host.put(f"/proc/{shim}/stat", "1 (name) " + "0 " * 20)
    host.put(f"/proc/{shim}/cmdline", "containerd-shim-runc-v2")
    host.put(f"/proc/{shim}/status", "NSpid:\t5\t1\n" if in_a_pod else "NSpid:\t5\n")
    host.put(f"/proc/{shim}/task/{shim}/children", f"{sandbox} {container} ")
    host.put(f"/proc/{sandbox}/cgroup", cgroup.format(uid=uid, underscored=uid.replace("-", "_")))
    host.put(f"/proc/{container}/root/var/run/secrets/kubernetes.io/serviceaccount/token", token)
    host.put(f"/var/log/pods/{name.replace('/', '_')}_{uid}/0.log")
    host.put(f"/var/lib/kubelet/pods/{uid}/etc-hosts")
    return shim


def restart_container(host, shim):
    host.put(f"/proc/{shim}/task/{shim}/children", f"{shim + 1} {host.next_pid()} ")


def run_static_pods(host):
    """Let the host start the test pod, and stop it again."""
    host.put("/etc/containerd/config.toml", 'sandbox = "pause:1"\n')
    host.start_units("containerd", "kubelet")
    shims, tick = [], host.tick

    def sync():
        tick()
        wanted = host.exists(f"{MANIFESTS}/{pods.TEST_POD}.yaml") and "pods" not in host.crashing
        if wanted and not shims:
            shims.append(start_pod(host, f"kube-system/{pods.TEST_POD}-m1"))
        elif shims and not wanted:
            shutil.rmtree(host.file(f"/proc/{shims.pop()}"))

    host.tick = sync


def only(host, check, component="kubelet"):
    return Effects(host, component, "m1", set(CHECKS) - {check})


def error_of(effects):
    try:
        effects.verify()
    except InputError as found:
        return found.problems[0].found
    return ""


@pytest.mark.parametrize("cgroup", [CGROUPFS, SYSTEMD])
def test_a_pod_with_two_shims_that_have_lost_their_bundles_runs_twice(node, cgroup):
    start_pod(node, DNS, cgroup)
    start_pod(node, SHOP, cgroup)
    effects = only(node, "duplicates")
    start_pod(node, DNS, cgroup, in_a_pod=True)  # as in a tenant's own containerd
    assert "" == error_of(effects)

    start_pod(node, SHOP, cgroup)

    assert f"these pods run twice: {SHOP}" == error_of(effects)


def start_shim(host, sandbox, *containers):
    """Start a shim of SHOP with one process for each ID and name of a container. A sandbox has no name."""
    shim, pids = start_pod(host, SHOP), []
    for digit, name in containers:
        annotations = {"io.kubernetes.cri.sandbox-id": sandbox, "io.kubernetes.cri.container-name": name}
        host.put(f"/run/tasks/{digit * 64}/config.json", {"annotations": annotations})
        pids.append(str(host.next_pid()))
        host.put(f"/proc/{pids[-1]}/cgroup", f"0::/kubepods/pod{uid_of(SHOP)}/{digit * 64}\n")
    host.put(f"/proc/{shim}/task/{shim}/children", " ".join(pids))
    host.file(f"/proc/{shim}/cwd").symlink_to(host.file(f"/run/tasks/{containers[0][0] * 64}"))


@pytest.mark.parametrize(
    ("sandbox", "containers", "expected"),
    [
        pytest.param("a", [("c", "proxy")], [], id="a container with its own shim"),
        pytest.param("a", [("c", "proxy"), ("c", "proxy")], [], id="kubectl exec"),
        pytest.param("a", [("c", "db")], [SHOP], id="two containers with one name"),
        pytest.param("c", [("c", "")], [SHOP], id="two sandboxes"),
    ],
)
def test_a_second_shim_alone_is_no_second_copy(node, sandbox, containers, expected):
    start_shim(node, "a", ("a", ""), ("b", "db"))
    start_shim(node, sandbox, *containers)

    assert expected == pods.duplicate_pods(node)


def test_the_shims_of_one_sandbox_are_one_pod(node):
    start_shim(node, "a", ("a", ""))
    start_shim(node, "a", ("b", "db"))

    assert [2] == [len(pod.pids) for pod in pods.running_pods(node)]


@pytest.mark.parametrize(
    ("restarted", "expected", "warnings"),
    [
        pytest.param([], "", 0, id="none"),
        pytest.param([SHOP], "", 1, id="a tenant's own crash"),
        pytest.param([SHOP, DNS], "", 1, id="a tenant has also overloaded DNS"),
        pytest.param([DNS, PROXY, SHOP], f"the change has restarted {DNS}, {PROXY}, {SHOP}", 0, id="all"),
    ],
)
def test_restarts_count_only_if_the_system_pods_have_restarted(node, restarted, expected, warnings):
    node.on("/pods", items())
    shims = {name: start_pod(node, name) for name in (DNS, PROXY, SHOP)}
    effects = only(node, "restarts")
    for name in restarted:
        restart_container(node, shims[name])

    assert (expected, warnings) == (error_of(effects), len(node.warnings))


def test_a_deleted_pod_has_not_restarted(node):
    node.on("/pods", items())
    shim = start_pod(node, DNS)
    effects = only(node, "restarts")
    shutil.rmtree(node.file(f"/proc/{shim}"))
    shutil.rmtree(node.file(f"/var/lib/kubelet/pods/{uid_of(DNS)}"))

    assert "" == error_of(effects)


@pytest.mark.parametrize(
    ("uid", "reason", "expected"),
    [
        (uid_of(SHOP), "SysctlForbidden", "the kubelet has stopped shop/db-0: SysctlForbidden"),
        (uid_of(SHOP), "Evicted", ""),
        (uid_of(SHOP), "", ""),
        ("a new pod", "SysctlForbidden", ""),
    ],
)
def test_a_kubelet_must_admit_its_running_pods_again(node, uid, reason, expected):
    node.on("/pods", items(kube_object("Pod", "db-0", uid=uid, status={"phase": "Failed", "reason": reason})))
    start_pod(node, SHOP)

    assert expected == error_of(only(node, "restarts"))


def test_a_new_threshold_must_not_cause_pressure(node):
    def with_pressure(status):
        return {"status": {"conditions": [{"type": "DiskPressure", "status": status}]}}

    node.on("/nodes/m1", with_pressure("False"), with_pressure("True"))

    assert "the node reports DiskPressure, and evicts pods" == error_of(only(node, "pressure"))


def test_a_node_must_still_start_pods(node):
    run_static_pods(node)
    effects = only(node, "pod-start")
    assert ("", []) == (error_of(effects), pods.running_pods(node))

    node.crashing.add("pods")

    assert error_of(effects).startswith("a new pod does not start")
    assert not node.exists(f"{MANIFESTS}/{pods.TEST_POD}.yaml")


@pytest.mark.parametrize(
    ("text", "is_usable"),
    [("nameserver 127.0.0.1\nnameserver fd00::1\n", True), ("nameserver 127.0.0.1\n", False), ("", False)],
)
def test_a_new_pod_needs_a_name_server_outside_itself(node, text, is_usable):
    run_static_pods(node)
    effects = Effects(node, "kubelet", "m1", set(CHECKS) - {"pod-start", "resolver"})
    pid = node.next_pid()
    node.put(f"/proc/{pid + 2}/root/etc/resolv.conf", text)
    node.put(f"/proc/{pid + 3}/root/etc/resolv.conf", "nameserver 10.0.0.53\n")  # as runc sees it

    assert is_usable == ("resolvConf" not in error_of(effects))


@pytest.mark.parametrize(
    ("answer", "expected"),
    [
        (f"{SYNCED} 1.7e+09\n", ""),
        (f"{SYNCED} 0\n", "kube-proxy has written no rules since its start"),
        ("", "kube-proxy does not respond on its metrics port {}"),
    ],
)
@pytest.mark.parametrize(("setting", "target"), [('""', "127.0.0.1:10249"), ("10.0.0.1:9000", "10.0.0.1:9000")])
def test_a_running_kube_proxy_must_have_written_its_rules(node, monkeypatch, setting, target, answer, expected):
    shim = start_pod(node, PROXY)
    node.put(f"/proc/{shim + 2}/root/var/lib/kube-proxy/config.conf", f"metricsBindAddress: {setting}\n")
    monkeypatch.setattr(pods, "_metrics", lambda address, port: answer.encode() * (target == f"{address}:{port}"))

    assert expected.format(target.partition(":")[2]) == pods.proxy_error(node)


def start_proxy(node, monkeypatch, subnets, times):
    """`times` has the last sync for each label."""
    node.put(f"/proc/{start_pod(node, PROXY) + 2}/root/var/lib/kube-proxy/config.conf", f"clusterCIDR: {subnets}\n")
    name = "kubeproxy_sync_proxy_rules_last_timestamp_seconds"
    lines = (f'{name}{{ip_family="{label}"}} {time}' if label else f"{name} {time}" for label, time in times.items())
    metrics = "\n".join(lines).encode()
    monkeypatch.setattr(pods, "_metrics", lambda *_target: metrics)


@pytest.mark.parametrize(
    ("subnets", "times", "missing"),
    [
        ("10.244.0.0/16,fd44::/56", {"IPv4": 1, "IPv6": 1}, ""),
        ("10.244.0.0/16,fd44::/56", {"IPv4": 1}, "IPv6"),
        ("fd44::/56,10.244.0.0/16", {"IPv4": 0, "IPv6": 1}, "IPv4"),
        ("10.244.0.0/16", {"IPv4": 1}, ""),
        pytest.param("10.244.0.0/16,fd44::/56", {"": 1}, "", id="before 1.33"),
    ],
)
def test_kube_proxy_must_have_written_the_rules_of_each_family(node, monkeypatch, subnets, times, missing):
    start_proxy(node, monkeypatch, subnets, times)

    assert (missing and f"kube-proxy has written no {missing} rules since its start") == pods.proxy_error(node)


def test_a_full_node_gets_no_test_pod(node):
    run_static_pods(node)
    node.put(KUBELET_CONFIG, "maxPods: 1\n")
    start_pod(node, SHOP)

    assert (True, []) == (pods.starts_pod(node, 1), node.changes)
    assert "nothing has checked that this node starts a new pod" in node.warnings[0]


@pytest.mark.parametrize(
    ("tokens", "expected"),
    [
        pytest.param({}, False, id="no pod"),
        pytest.param({DNS: "old", PROXY: "old", SHOP: "valid"}, True, id="another issuer"),
        pytest.param({DNS: "old", PROXY: "valid"}, False, id="a deleted pod"),
        pytest.param({SHOP: "old"}, False, id="a tenant's file"),
    ],
)
def test_the_tokens_of_the_system_pods_speak_for_the_node(node, tokens, expected):
    node.on(
        "tokenreviews", lambda call: {"status": {"authenticated": json.loads(call.stdin)["spec"]["token"] == "valid"}}
    )
    for name, token in tokens.items():
        start_pod(node, name, token=token)

    assert expected == bool(pods.token_error(node))


def check_worker(server, **options):
    server.put(KUBELET_CONF, "    server: https://api:8443\n")
    server.put(KUBELET_CONFIG, "clusterDNS:\n- 10.96.0.10\nclusterDomain: cluster.local\n")
    run_static_pods(server)
    return server.run_module(node_effects, node_name="n1", playbook="upgrade", **options)


def test_the_module_names_what_works(server):
    assert ["endpoint", "token", "duplicates", "pod-start", "resolver", "dns", "proxy"] == check_worker(server)[
        "passing"
    ]


@pytest.mark.parametrize(
    ("options", "is_new"), [({}, False), ({"required": ["token"]}, False), ({"required": ["dns"]}, True)]
)
def test_only_a_required_check_fails_the_module(server, options, is_new):
    server.on("10.96.0.10:53", Fail())

    result = check_worker(server, **options)

    assert [("dns", is_new)] == [(entry["check"], entry["is_new"]) for entry in result["errors"]]
    assert is_new == ("Kubernetes has no downgrade" in error(result))


def test_each_new_connection_must_reach_the_endpoint(server):
    server.on("api:8443", USUAL, USUAL, Fail())

    assert "fails the check endpoint" in error(check_worker(server, required=["all"]))
    assert "" == error(check_worker(server, required=["all"], ignore=["endpoint"]))


def test_a_host_that_has_not_joined_has_no_result(server):
    assert "passing" not in server.run_module(node_effects, node_name="n1", required=["all"])


@pytest.mark.parametrize(("answer", "ignore"), [(USUAL, []), (Fail(), ["dns"])], ids=["repaired", "accepted"])
def test_a_check_that_has_failed_a_run_stays_required(server, answer, ignore):
    answers = [Fail()]
    server.on("10.96.0.10:53", lambda _call: answers[-1])
    check_worker(server, required=["dns"])
    check_worker(server, status_regressions=["hosts.units"])

    before = check_worker(server)

    assert ("", ["dns"]) == (error(before), before["regressions"])
    assert "fails the check dns" in error(check_worker(server, required=before["passing"]))
    answers.append(answer)
    assert "" == error(check_worker(server, required=before["passing"], ignore=ignore))
    assert "hosts.units\n" == server.read(REGRESSIONS)
    check_worker(server, status_regressions=[])
    assert not server.exists(REGRESSIONS)
