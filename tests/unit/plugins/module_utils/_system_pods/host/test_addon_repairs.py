# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which edits of kube-proxy and CoreDNS a run undoes. tests/kubernetes/test_drift.py has the real kubeadm."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._system_pods import addons
from ansible_collections.quorum.kube.plugins.module_utils._system_pods.addons import (
    COREDNS,
    KUBE_PROXY,
    MISSING,
    Difference,
    by_name,
)
from ansible_collections.quorum.kube.plugins.module_utils._system_pods.host import addons as on_host
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_node import items, kube_object

SELECTOR = {"k8s-app": "kube-dns"}
PORT = {"name": "dns", "port": 53, "targetPort": 53}
CRASHING = {"state": {"waiting": {"reason": "CrashLoopBackOff"}}}


def workload(kind="Deployment", name=COREDNS, pod=(), **container):
    spec = {"containers": [{"image": "v1", "ports": [{"containerPort": 53}], **container}], **dict(pod)}
    return kube_object(kind, name, spec={"template": {"spec": spec}})


def service(**spec):
    return kube_object("Service", "kube-dns", spec={"selector": SELECTOR, "ports": [PORT], "clusterIP": "a", **spec})


def config_map(server="api", config="mode: a"):
    data = {"config.conf": config, "kubeconfig.conf": f"    server: https://{server}:8443\n"}
    return {**kube_object("ConfigMap", KUBE_PROXY), "data": data}


def role(*rules):
    return {**kube_object("ClusterRole", COREDNS), "rules": list(rules)}


def pod(*containers):
    return kube_object("Pod", "pod", status={"containerStatuses": containers})


@pytest.mark.parametrize(
    ("addon", "live", "has_built_in_network", "expected"),
    [
        (KUBE_PROXY, [], False, True),
        (KUBE_PROXY, [], True, False),
        (KUBE_PROXY, [config_map()], False, False),
        (KUBE_PROXY, [workload("DaemonSet", KUBE_PROXY)], False, False),
        (COREDNS, [], False, False),
        (COREDNS, [workload(), service()], False, False),
        (COREDNS, [service()], True, True),
        (COREDNS, [workload(), service(selector={"app": "own"})], True, True),
        (COREDNS, [workload(), service(), kube_object("DaemonSet", COREDNS, spec={"selector": {}})], True, True),
    ],
)
def test_an_add_on_that_another_program_replaces_is_recognized(addon, live, has_built_in_network, expected):
    assert expected == addons.is_replaced(addon, by_name(live), has_built_in_network)


@pytest.mark.parametrize(
    ("wanted", "current", "expected"),
    [
        (config_map(), config_map(config="mode: b"), []),
        (config_map(), config_map(config=" "), [("lacks config.conf", config_map())]),
        (config_map(), config_map("old"), [("has another API endpoint", config_map())]),
        (service(), service(ports=[{**PORT, "protocol": "UDP"}, {"port": 80}]), []),
        (service(), service(selector={}), [("differs in selector", service())]),
        (service(), service(clusterIP="b"), [("differs in clusterIP", None)]),
        (
            service(),
            service(ports=[{**PORT, "targetPort": 54}, {"port": 80}]),
            [("differs in ports", service(ports=[PORT, {"port": 80}]))],
        ),
        (workload(stdin=False), workload(ports=[{"containerPort": 53, "protocol": "TCP"}]), []),
        (workload(), workload(args=["-quiet"]), [("differs in args", None)]),
        (workload(), workload(image="v2"), [("differs in image", None)]),
        (workload(), workload(pod={"nodeSelector": {"a": "b"}}), [("differs in nodeSelector", None)]),
        (role("watch"), role("watch"), []),
        (role("watch"), role("*"), [("has other permissions", role("watch"))]),
    ],
)
def test_only_what_clients_need_is_restored(wanted, current, expected):
    assert expected == [entry[2:] for entry in addons.differences(by_name([wanted]), by_name([current]), False)]


def test_a_missing_object_is_created_without_a_version():
    rendered = by_name([kube_object("ServiceAccount", COREDNS, resourceVersion="1")])

    assert [(MISSING, kube_object("ServiceAccount", COREDNS))] == [
        entry[2:] for entry in addons.differences(rendered, {}, False)
    ]


def test_the_permissions_of_another_version_stay():
    found = addons.differences(by_name([workload(), role("a")]), by_name([workload(image="v2"), role("b")]), False)

    assert [None, None] == [entry.repaired for entry in found]


@pytest.mark.parametrize(
    ("container", "expected"),
    [
        (CRASHING, True),
        ({"state": {"terminated": {}}, "restartCount": 1}, True),
        ({"state": {"terminated": {}}, "restartCount": 0}, False),
        ({"state": {"running": {}}, "restartCount": 1}, False),
        ({"state": {"waiting": {"reason": "PodInitializing"}}}, False),
    ],
)
def test_a_pod_that_runs_or_is_starting_is_not_broken(container, expected):
    assert expected == addons.cannot_start([pod(container)])


def compare(host, addon, rendered, live, pods=(), **proxy):
    host.on("--print-manifest", "manifests")
    host.on("patch --local", "\n".join(map(json.dumps, rendered)))
    host.on("kubectl get", items(*live))
    host.on("kubectl get .* pods ", items(*pods))
    return on_host.compare(host, addon, {}, proxy)


@pytest.mark.parametrize(
    ("addon", "pods", "has_built_in_network", "is_restored"),
    [
        (COREDNS, [pod()], True, False),
        (COREDNS, [], False, True),
        (KUBE_PROXY, [pod(CRASHING)], False, True),
        (KUBE_PROXY, [], True, True),
        (KUBE_PROXY, [], False, False),
    ],
)
def test_an_edited_template_stays_while_its_pods_start(node, addon, pods, has_built_in_network, is_restored):
    node.put("/etc/quorum.kube/pods.conflist" if has_built_in_network else "/other")
    kind = "Deployment" if addon == COREDNS else "DaemonSet"

    (found,) = compare(node, addon, [workload(kind, addon)], [workload(kind, addon, image="typo")], pods)

    assert (workload(kind, addon) if is_restored else None) == found.repaired


@pytest.mark.parametrize(
    ("live", "proxy", "modes"),
    [([], {}, ["ipvs"]), ([], {"mode": "iptables"}, ["iptables"]), ([config_map()], {}, [])],
)
def test_a_lost_configuration_gets_the_mode_of_the_inventory_or_else_of_the_kernel(node, live, proxy, modes):
    node.put("/sys/class/net/kube-ipvs0")
    compare(node, KUBE_PROXY, [config_map()], [workload("DaemonSet", KUBE_PROXY), *live], **proxy)

    last = json.loads(node.read("/tmp/kubeadm.yaml").split("---")[-1])
    assert modes == [last["mode"] for _call in node.asked("--print-manifest")[1:]]


@pytest.mark.parametrize(
    ("repairs", "verbs", "replaces_pods"),
    [
        ({"ConfigMap": None}, [], False),
        ({"Service": "differs"}, ["replace"], False),
        ({"RoleBinding": "differs"}, ["replace --force"], False),
        ({"RoleBinding": MISSING}, ["create"], False),
        ({"DaemonSet": "differs", "Role": MISSING}, ["create", "replace"], True),
        ({"ConfigMap": "differs"}, ["replace", "rollout restart"], True),
        ({"ServiceAccount": MISSING}, ["create", "rollout restart"], True),
    ],
)
def test_pods_come_last_and_restart_only_for_what_they_have_loaded(node, repairs, verbs, replaces_pods):
    node.on("get .*daemonset/", workload("DaemonSet"))
    found = [Difference(kind, COREDNS, text, text and {"kind": kind}) for kind, text in repairs.items()]

    assert replaces_pods == on_host.restore(node, COREDNS, found)
    assert verbs == [event.removeprefix("kubectl ").split(" --file")[0].split(" --name")[0] for event in node.changes]


def test_an_add_on_of_another_program_is_not_restored(node):
    assert [None] == [entry.repaired for entry in compare(node, KUBE_PROXY, [config_map()], [])]
