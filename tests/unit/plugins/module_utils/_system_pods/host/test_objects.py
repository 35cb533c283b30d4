# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""DNS keeps working while its DaemonSet takes over, and metrics-server leaves other installations alone."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.node_defaults import with_controller_manager_flags
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import API_MANIFEST, KUBELET_CONFIG
from ansible_collections.quorum.kube.plugins.module_utils._system_pods.addons import MISSING, Difference
from ansible_collections.quorum.kube.plugins.module_utils._system_pods.dns import Dns
from ansible_collections.quorum.kube.plugins.module_utils._system_pods.host import addons
from ansible_collections.quorum.kube.plugins.module_utils._system_pods.metrics_server import objects
from ansible_collections.quorum.kube.plugins.modules.internal import kubeadm_objects, metrics_server
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_host import Fail, error
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_node import items, kube_object, manifest

TEMPLATE = {"metadata": {}, "spec": {"containers": [{"name": "main"}]}}
DEPLOYMENT = kube_object(
    "Deployment", "coredns", spec={"replicas": 2, "template": TEMPLATE}, status={"readyReplicas": 2}
)
SERVICE = kube_object("Service", "kube-dns", spec={"selector": {"k8s-app": "kube-dns"}})
DAEMON_SET = Dns(DEPLOYMENT, SERVICE, None).changes()[0].after


def dns(ready):
    return items(DEPLOYMENT, SERVICE, {**DAEMON_SET, "status": {"numberReady": ready, "desiredNumberScheduled": 5}})


def configure(node, *answers, **options):
    node.on("get .*deployment/coredns", *answers)
    node.on("get .*daemonset/kube-proxy", {"spec": {"template": TEMPLATE}})
    node.on("--raw=/apis/admissionregistration", {"resources": []})
    node.on("kubectl apply", "new")
    return node.run_module(kubeadm_objects, **options)


def test_the_deployment_stops_only_after_the_daemon_set_answers(node):
    assert [
        "ConfigMap kubeadm-config",
        "ValidatingAdmissionPolicy quorum-kube-node-records",
        "DaemonSet kube-proxy",
        "DaemonSet coredns",
        "Service kube-dns",
        "Deployment coredns",
    ] == configure(node, items(DEPLOYMENT, SERVICE), dns(1), dns(2))["objects"]
    assert [
        "kubectl patch configmap kubeadm-config",
        "kubectl apply --server-side --force-conflicts",
        "kubectl set env --namespace=kube-system",
        "kubectl create --filename=- --validate=false",
        "kubectl replace --filename=- --validate=false",
        "wait 120 s: kubectl",
        "kubectl scale --namespace=kube-system deployment/coredns",
    ] == [" ".join(event.split()[:4]) for event in node.events if "/tmp/" not in event]
    assert (3, 1) == (len(node.asked("get .*deployment/coredns")), len(node.asked("rollout status")))


@pytest.mark.parametrize("later", [dns(1), items()], ids=["too few pods", "no objects"])
def test_the_deployment_keeps_running(node, later):
    assert "Deployment coredns" not in configure(node, dns(1), later)["objects"]
    assert ([], 1) == (node.asked("scale"), len(node.warnings))


def test_check_mode_only_tries_the_policy(node):
    assert "Deployment coredns" in configure(node, items(DEPLOYMENT, SERVICE), check_mode=True)["objects"]
    assert ([True], []) == (["--dry-run=server" in event for event in node.changes], node.asked("rollout"))


def test_the_plan_names_the_policies_for_tenants_that_come_and_go(node):
    node.on(
        "get validatingadmissionpolicybindings",
        items(kube_object("ValidatingAdmissionPolicy", "quorum-kube-external-ips")),
    )
    result = configure(node, dns(2), tenant_policies=["control-plane"])

    assert [
        "ValidatingAdmissionPolicy quorum-kube-external-ips is obsolete",
        "ValidatingAdmissionPolicy quorum-kube-control-plane is missing or differs",
    ] == [text for text, _cost in result["differences"][2:4]]


OWN = objects({}, {"ca.crt": "kept"})
FOREIGN = [{**item, "metadata": {"name": item["metadata"]["name"]}} for item in OWN]


def converge(node, existing, state="running", signed=True, **options):
    status = {"ready": state == "running", "state": {"waiting": {"reason": state}}}
    node.put(KUBELET_CONFIG, f"serverTLSBootstrap: {str(signed).lower()}")
    node.on("get --ignore-not-found", items(*existing))
    node.on("/nodes$", items(kube_object("Node", "m1", ready=True)))
    node.on("/pods", items(), items(kube_object("Pod", "pod", status={"containerStatuses": [status]})))
    node.file("/tmp/metrics-server").mkdir(exist_ok=True)
    assert "" == error(node.run_module(metrics_server, **options))
    sent = node.asked("kubectl (apply|delete)")
    return [(call.line.split()[1], [item["kind"] for item in json.loads(call.stdin)["items"]]) for call in sent]


@pytest.mark.parametrize(
    ("existing", "options", "expected"),
    [
        pytest.param(OWN, {}, [], id="converged"),
        pytest.param(
            OWN[:-2], {}, [("apply", ["Deployment"]), ("apply", ["APIService"])], id="the API follows a ready pod"
        ),
        pytest.param(
            OWN[:-2], {"state": "CrashLoopBackOff"}, [("apply", ["Deployment"])], id="no API without a ready pod"
        ),
        pytest.param(OWN[1:], {}, [("apply", ["ServiceAccount"])], id="one object is missing"),
        pytest.param(OWN[:-2], {"check_mode": True}, [], id="check mode"),
        pytest.param([], {"signed": False}, [], id="kubelets without signed certificates"),
        pytest.param(FOREIGN, {}, [], id="another installation"),
        pytest.param([OWN[0], FOREIGN[1]], {}, [], id="the rest of another installation"),
        pytest.param(
            [FOREIGN[0], *OWN[-2:]], {"enabled": False}, [("delete", ["APIService", "Deployment"])], id="a removal"
        ),
        pytest.param(FOREIGN, {"enabled": False}, [], id="no removal of another installation"),
        pytest.param(OWN, {"enabled": False, "check_mode": True}, [], id="no removal in check mode"),
    ],
)
def test_only_the_own_objects_of_metrics_server_change(node, existing, options, expected):
    assert expected == converge(node, existing, **options)


def test_the_keys_of_metrics_server_do_not_stay_on_the_host(node):
    converge(node, [])

    assert (2, False) == (len(node.asked("phase certs")), node.exists("/tmp/metrics-server"))


def test_a_converged_cluster_gets_no_restart(node):
    cluster = with_controller_manager_flags({"kind": "ClusterConfiguration"})
    variables = [{"name": f"HTTP2_{name}_TIMEOUT_SECONDS"} for name in ("READ_IDLE", "PING")]
    stopped = {**DEPLOYMENT, "spec": {**DEPLOYMENT["spec"], "replicas": 0}}
    node.config_maps["kubeadm-config"]["ClusterConfiguration"] = json.dumps(cluster)
    node.on("get .*--ignore-not-found .*deployment/coredns", items(stopped, SERVICE, DAEMON_SET))
    node.on("get .* nodes", items(kube_object("Node", "n1", status={"nodeInfo": {"kubeletVersion": "v1.33.4"}})))
    node.on("kube-proxy --ignore-not-found", {"spec": {"template": {"spec": {"containers": [{"env": variables}]}}}})
    node.on("--raw=/apis/admissionregistration", {"resources": []})

    assert {"changed": False, "objects": [], "differences": []} == node.run_module(kubeadm_objects)
    assert ["apply"] == [change.split()[1] for change in node.changes]


@pytest.mark.parametrize(
    ("existing", "expected"),
    [
        pytest.param([], False, id="none"),
        pytest.param(objects({}, tls={})[:1], True, id="the rest of an interrupted removal"),
        pytest.param([kube_object("Deployment", "metrics-server")], False, id="another installation"),
    ],
)
def test_whether_a_metrics_server_is_left_to_remove(node, existing, expected):
    node.on("get .*ServiceAccount/metrics-server", items(*existing))

    assert expected == configure(node, dns(5), find_metrics_server=True)["has_metrics_server"]


def test_dns_runs_on_tainted_nodes_before_the_deployment_has_no_pod(node):
    configure(node, dns(2))

    assert [{"operator": "Exists"}] == DAEMON_SET["spec"]["template"]["spec"]["tolerations"]
    assert node.changes[-1].endswith("deployment/coredns --replicas=0")


def test_an_add_on_that_is_turned_off_is_neither_read_nor_written(node):
    off = {"dns": {"disabled": True}, "proxy": {"disabled": True}}

    configure(node, items(DEPLOYMENT, SERVICE), cluster_configuration=off)

    assert [] == node.asked("coredns|kube-proxy")


@pytest.fixture
def lost_account(monkeypatch):
    """CoreDNS has lost its ServiceAccount, and has an edit that stays."""
    found = [
        Difference("ServiceAccount", "coredns", MISSING, {"kind": "Lost"}),
        Difference("Role", "edited", "differs"),
    ]
    monkeypatch.setattr(addons, "compare", lambda _host, addon, *_settings: found if addon == "coredns" else [])


@pytest.mark.usefixtures("lost_account")
@pytest.mark.parametrize("check_mode", [False, True])
def test_a_repair_is_announced_and_only_a_real_run_makes_it(node, check_mode):
    result = configure(node, dns(5), check_mode=check_mode)

    costs = dict(result["differences"])
    assert "ServiceAccount coredns is missing\n" == result["diff"]["before"]
    assert "on all nodes" in costs["ServiceAccount coredns is missing"]
    assert "on all nodes" not in costs["ConfigMap kubeadm-config is missing or differs"]
    assert check_mode != any("Lost" in event for event in node.changes)
    assert check_mode != bool(node.asked("rollout status .*coredns"))


@pytest.mark.usefixtures("lost_account")
def test_a_rollout_that_does_not_end_is_a_warning(node):
    node.on("rollout status .*coredns", Fail())

    assert ("", ["coredns is not rolled out"]) == (
        error(configure(node, dns(5))),
        [text[:25] for text in node.warnings],
    )


def test_a_cluster_on_its_way_to_a_supported_version_gets_no_defaults(node):
    node.put(API_MANIFEST, manifest("kube-apiserver", tag="v1.32.3"))

    assert ({"changed": False}, []) == (configure(node, items(DEPLOYMENT, SERVICE)), node.asked("kubectl"))


def test_the_limit_of_an_interrupted_rollout_returns_before_any_other_change(node):
    node.on("--selector=quorum.kube/raised-max-unavailable", items(DAEMON_SET))

    result = configure(node, dns(5))

    assert '"maxUnavailable": 1' in node.changes[0]
    assert "DaemonSet coredns" in result["objects"]
