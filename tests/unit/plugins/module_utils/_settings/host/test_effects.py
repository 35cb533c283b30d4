# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A setting with which a component starts, but breaks its clients, is rolled back."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import KUBELET_CONFIG, MANIFESTS, manifest_path
from ansible_collections.quorum.kube.plugins.module_utils._verification.host import checks as effects
from ansible_collections.quorum.kube.plugins.module_utils._verification.host.read_only import _APIS
from ansible_collections.quorum.kube.plugins.module_utils._verification.host.regressions import read_regressions
from ansible_collections.quorum.kube.tests.unit.plugins.module_utils._kubelet.host import (
    test_kubelet_restart as kubelet,
)
from ansible_collections.quorum.kube.tests.unit.plugins.module_utils._settings.host.test_steps import (
    API_SERVER,
    PROXY,
    change_proxy,
    set_flag,
)
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_host import USUAL, Fail, error
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_node import items, kube_object, manifest

ROLLED_BACK = "\nnew settings: rolled back on this node"
NO_POD = "a new Deployment gets no ready pod within 90 s: "
REVIEWS, STRANGERS = "status.allowed", ("system:anonymous", "system:serviceaccounts")
TEST_PODS = "pods.labelSelector=quorum"
NODE = {"addresses": [{"type": "InternalIP", "address": "10.0.0.1"}], "allocatable": {"pods": "110"}}
COREDNS = {
    "containers": [{"name": "coredns", "imagePullPolicy": "Always", "ports": [{"containerPort": 53, "hostPort": 53}]}],
    "priorityClassName": "system-node-critical",
    "volumes": [{"name": "config"}, {"name": "kube-api-access-1"}],
}


def unready_pod(phase="Pending", **state):
    status = {"phase": phase, "containerStatuses": [{"restartCount": 0, "state": state}]}
    return items(kube_object("Pod", "test", spec={"nodeName": "m1"}, status=status))


def wrong_for(*users):
    """Answer the access reviews as a working cluster does, except for these users or groups."""

    def answer(call):
        specs = [item["spec"] for item in json.loads(call.stdin)["items"]]
        names = [spec.get("user") or spec["groups"][0] for spec in specs]
        return " ".join(json.dumps((name in STRANGERS) == (name in users)) for name in names)

    return answer


@pytest.fixture(autouse=True)
def working_cluster(node):
    node.put(KUBELET_CONFIG, "clusterDNS:\n- 10.96.0.10\nclusterDomain: cluster.local\n")
    node.on("default/token", {"status": {"token": "old"}}, {"status": {"token": "new"}})
    node.on("tokenreviews", {"status": {"authenticated": True}})
    node.on(REVIEWS, wrong_for())
    node.on("--raw=/apis$", {"groups": [{"versions": [{"groupVersion": api} for api in _APIS]}]})
    node.on("pods.dryRun", {"spec": {"volumes": [{"name": "other"}, {"name": "kube-api-access-1"}]}})
    node.on("create .*/services", {"spec": {"clusterIPs": ["10.96.0.99"], "ports": [{"nodePort": 30053}]}})
    node.on("/nodes/m1$", {"status": NODE})
    node.on("k8s-app=kube-dns", items({"spec": COREDNS}))
    node.on("create .*/(jobs|deployments)", {"metadata": {"name": "timer", "uid": "1"}})
    node.on(TEST_PODS, items(kube_object("Pod", "test", ready=True)))
    node.on("get .*/(replicasets|networkpolicies|nodes.limit)", items())


def break_with_the_flag(node, pattern, answer):
    def choose(call):
        is_new = "--v=2" in node.read(manifest_path(API_SERVER))
        return USUAL if not is_new else answer(call) if callable(answer) else answer

    node.on(pattern, choose)


def test_the_checks_use_a_token_from_before_the_change_and_leave_no_service(node):
    assert ("", []) == (error(set_flag(node, verify_ignore=[])), node.warnings)
    assert ["old", "old"] == [json.loads(call.stdin)["spec"]["token"] for call in node.asked("tokenreviews")]
    assert ["delete", "create", "delete"] * 2 == [call.line.split()[1] for call in node.asked("/services")]


@pytest.mark.parametrize(
    ("pattern", "answer", "expected"),
    [
        ("tokenreviews", {"status": {}}, "the API rejects the tokens of the running pods"),
        ("tokenreviews", {"status": {"error": "expired"}}, "the API rejects the tokens of the running pods: expired"),
        ("tokenreviews", Fail(), "a request fails: refused"),
        (REVIEWS, wrong_for("system:anonymous"), "system:anonymous may list secrets"),
        (REVIEWS, wrong_for("system:node:NAME"), "system:node:NAME may not get nodes"),
        (REVIEWS, wrong_for("system:kube-scheduler"), "system:kube-scheduler may not watch pods"),
        (REVIEWS, wrong_for("system:serviceaccounts"), "system:serviceaccounts may list secrets"),
        ("--raw=/apis$", {"groups": []}, "the API server does not serve admissionregistration"),
        ("pods.dryRun", {"spec": {}}, "a new pod gets no token"),
        ("10.96.0.99:53", Fail(), "a new Service does not work"),
        (TEST_PODS, items(), f"{NO_POD}it has no pod yet"),
        (TEST_PODS, items(kube_object("Pod", "test")), f"{NO_POD}the pod has no node yet"),
        (TEST_PODS, unready_pod(waiting={"reason": "ErrImagePull"}), f"{NO_POD}ErrImagePull"),
        (TEST_PODS, unready_pod("Running", running={}), f"{NO_POD}the pod runs, but is not ready yet"),
        ("/log.limitBytes", Fail(), "kubectl logs fails"),
    ],
)
def test_an_api_server_that_breaks_its_clients_is_rolled_back(node, pattern, answer, expected):
    break_with_the_flag(node, pattern, answer)

    message = error(set_flag(node, verify_ignore=[]))

    assert (True, True) == (message.startswith(f"kube-apiserver on m1: {expected}"), message.endswith(ROLLED_BACK))
    assert manifest(API_SERVER) == node.pods[API_SERVER][1]


def test_a_check_that_has_failed_before_does_not_prevent_the_repair(node):
    node.on("tokenreviews", Fail())

    assert ("", 1) == (error(set_flag(node, verify_ignore=[])), len(node.warnings))


def test_a_kube_proxy_that_serves_no_new_service_reaches_no_other_node(node):
    node.on("10.96.0.99:53", USUAL, Fail())

    assert error(change_proxy(node, verify_ignore=[])).endswith(ROLLED_BACK)
    assert (PROXY, []) == (node.config_maps["kube-proxy"]["config.conf"], node.asked("rollout"))


def test_a_kubelet_whose_dns_server_does_not_answer_is_rolled_back(node):
    node.on("10.96.0.10:53", USUAL, Fail())

    assert error(kubelet.update(kubelet.set_up(node), {"clusterDomain": "other"}, verify_ignore=[])).endswith(
        ROLLED_BACK
    )


@pytest.mark.parametrize(
    ("fields", "is_checked"), [({"evictionHard": {"pid.available": "1"}}, True), ({"maxPods": 99}, False)]
)
def test_pressure_counts_only_against_a_new_threshold(node, fields, is_checked):
    kubelet.set_up(node)
    under_pressure = {"status": {"conditions": [{"type": "PIDPressure", "status": "True"}]}}
    node.on("/nodes/m1$", lambda _call: under_pressure if node.asked("systemctl restart") else USUAL)

    assert is_checked == error(kubelet.update(node, fields, verify_ignore=[])).endswith(ROLLED_BACK)


def test_a_second_manifest_prevents_the_restart(node):
    node.put(f"{MANIFESTS}/backup.yaml", manifest(API_SERVER))

    assert f"{MANIFESTS}/backup.yaml: a second manifest of kube-apiserver" == error(set_flag(node))
    assert [] == node.changes


@pytest.mark.parametrize(
    ("last_flag", "expected"), [("--v=2", ""), ("--v=1", f"kube-scheduler: its new process lacks --v{ROLLED_BACK}")]
)
def test_the_new_process_must_have_the_new_flags(node, last_flag, expected):
    def describe_the_process(_call):
        pid = node.pods.get("kube-scheduler", [0])[0]
        node.put(f"/proc/{pid}/stat", "1 (name) " + "0 " * 20)
        node.put(f"/proc/{pid}/cmdline", f"kube-scheduler\0--bind-address=127.0.0.1\0{last_flag}")
        return USUAL

    node.put("/proc/uptime", "1 1")
    node.on(":10259", describe_the_process)

    assert expected == error(set_flag(node, name="kube-scheduler", section="scheduler"))


@pytest.mark.parametrize(
    ("component", "waits"),
    [
        ("kube-apiserver", [10, 10, 10, 10, 90, 90, 90] * 2),
        ("kube-proxy", [90, 90] * 2),
        ("kubelet", [10, 10, 10, 0, 0, 10, 10, 90, 90]),
    ],
)
def test_the_network_gets_time_to_recover_and_the_api_does_not(node, component, waits):
    effects.Effects(node, component, "m1").verify()

    assert waits == [int(event.split()[1]) for event in node.events if event.startswith("wait")]


def test_the_check_waits_for_one_service_and_asks_only_that(node):
    node.on("10.96.0.99:53", Fail(), Fail(), USUAL)

    effects.Effects(node, "kube-proxy", "m1", ["node-port"])

    assert (1, [], []) == (len(node.asked("create .*/services")), node.asked("10.96.0.10:53"), node.warnings)


def test_a_kubelet_that_loses_its_dns_server_fails_the_check(node):
    checks = effects.Effects(node, "kubelet", "m1")
    node.put(KUBELET_CONFIG, "clusterDomain: cluster.local\n")

    with pytest.raises(effects.InputError, match="the kubelet has no clusterDNS"):
        checks.verify()


@pytest.mark.parametrize(
    ("own", "target", "expected"),
    [
        (["10.0.0.1", "fd00::1"], "fd96::99:53", "a new Service does not work within 90 s: DNS at fd96::99"),
        (["10.0.0.1", "fd00::1"], "fd00::1:30053", "a new NodePort does not work within 90 s: DNS at fd00::1"),
        ([], "fd00::1:30053", "a new NodePort does not work within 90 s: the Node has no InternalIP"),
    ],
)
def test_a_new_service_must_work_over_the_second_family_too(node, own, target, expected):
    addresses = [{"type": "InternalIP", "address": address} for address in own]
    node.on("/nodes/m1$", {"status": {"addresses": addresses}})
    node.on("create .*/services", {"spec": {"clusterIPs": ["10.96.0.99", "fd96::99"], "ports": [{"nodePort": 30053}]}})
    checks = effects.Effects(node, "kube-proxy", "m1", saved={"passing": ["new-service", "node-port"], "pods": []})
    node.on(target, Fail())

    with pytest.raises(InputError, match=expected):
        checks.verify()


def test_a_node_port_guards_a_dual_stack_node_with_one_internal_address(node):
    node.on("create .*/services", {"spec": {"clusterIPs": ["fd96::99", "10.96.0.99"], "ports": [{"nodePort": 30053}]}})

    assert ["node-port"] == effects.Effects(node, "kube-proxy", "m1", ["new-service"]).passing


def test_a_kube_proxy_that_serves_no_node_port_is_rolled_back(node):
    node.on("10.0.0.1:30053", USUAL, Fail())

    assert "a new NodePort does not work" in error(change_proxy(node, verify_ignore=[]))


def test_the_test_pod_takes_nothing_from_others_and_expires(node):
    effects.Effects(node, "kube-scheduler", "m1")

    job, deployment = (json.loads(call.stdin) for call in node.asked("create .*/(jobs|deployments)"))
    pod = deployment["spec"]["template"]["spec"]
    container = pod["containers"][0]
    assert (False, [{"name": "config"}]) == ("priorityClassName" in pod, pod["volumes"])
    assert ("IfNotPresent", 0) == (container["imagePullPolicy"], container["ports"][0]["hostPort"])
    assert (0, "timer") == (job["spec"]["parallelism"], deployment["metadata"]["ownerReferences"][0]["name"])
    assert "delete deployments,replicasets,pods,jobs" in node.asked("^kubectl")[-1].line


@pytest.mark.parametrize(
    ("pattern", "answer", "reason"),
    [
        ("k8s-app=kube-dns", items(), "no CoreDNS pod runs on it"),
        ("/nodes/m1$", {"status": {"allocatable": {"pods": "0"}}}, "it runs maxPods pods"),
        ("/nodes/m1$", {"status": {"conditions": [{"type": "DiskPressure", "status": "True"}]}}, "DiskPressure"),
        ("networkpolicies", items({}), "a NetworkPolicy"),
    ],
)
def test_a_node_that_cannot_run_the_test_pod_only_warns(node, pattern, answer, reason):
    checks = effects.Effects(node, "kube-scheduler", "m1")
    node.on(TEST_PODS, unready_pod("Running", running={}))
    node.on(pattern, answer)

    checks.verify()

    assert [True] == [reason in text for text in node.warnings]


@pytest.mark.parametrize("flag", ["--controllers=*,-job", "--controllers=job", "--enable-garbage-collector=false"])
def test_a_controller_that_is_turned_off_fails_also_on_a_node_that_does_not_lead(node, flag):
    name = "kube-controller-manager"
    node.put(manifest_path(name), manifest(name, "--controllers=*,tokencleaner"))
    checks = effects.Effects(node, name, "m1")
    node.put(manifest_path(name), manifest(name, flag))

    with pytest.raises(effects.InputError, match="add controllers to kube_verify_ignore"):
        checks.verify()


@pytest.mark.parametrize(("component", "expected"), [("kube-controller-manager", ["new-service"]), ("kube-proxy", [])])
def test_a_failure_stays_for_the_next_run_if_another_node_may_lead_with_the_change(node, component, expected):
    checks = effects.Effects(node, component, "m1", saved={"passing": ["new-service"], "pods": []})
    node.on("/services", Fail())

    with pytest.raises(InputError):
        checks.verify()

    assert expected == read_regressions(node)


def test_a_pod_that_needs_a_minute_still_guards_the_change(node):
    ready = node.clock.monotonic() + 60
    node.on(TEST_PODS, lambda _call: USUAL if node.clock.monotonic() > ready else unready_pod("Running", running={}))

    assert ["workload"] == effects.Effects(node, "kube-scheduler", "m1").passing


@pytest.mark.parametrize(
    ("log", "expected"),
    [
        ("waiting for Kubernetes API", "is not ready yet; if the hosts are slow, raise kube_timeout_factor"),
        ("failed to list *v1.Service: Unauthorized", "has: [INFO] failed to list *v1.Service: Unauthorized"),
    ],
)
def test_a_pod_that_is_not_ready_is_a_timeout_unless_it_logs_an_error(node, log, expected):
    node.on(TEST_PODS, unready_pod("Running", running={}))
    node.put("/var/log/pods/kube-system_test_1/coredns/0.log", f"2026-01-01T00:00:00Z stdout F [INFO] {log}\n")

    effects.Effects(node, "kube-scheduler", "m1")

    assert node.warnings[0].endswith(expected)


@pytest.mark.parametrize(("user", "passes"), [("system:nodes", True), ("system:anonymous", False)])
def test_an_old_fault_of_permissions_fails_the_check_only_if_it_is_essential(node, user, passes):
    node.on(REVIEWS, wrong_for(user))

    assert passes == ("permissions" in effects.Effects(node, "kube-apiserver", "m1").passing)
