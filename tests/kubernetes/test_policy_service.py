# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The service that enforces NetworkPolicy, with a real API server, a node's certificate and the role's permissions."""

from __future__ import annotations

import base64
import json
import os
import re
import shutil
import socket
import subprocess
import time

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.host.kubectl import kubectl
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import KUBELET_CONF
from ansible_collections.quorum.kube.plugins.module_utils._net.families import parse_subnets
from ansible_collections.quorum.kube.plugins.module_utils._network_policy.host import service as policy_service
from ansible_collections.quorum.kube.plugins.module_utils._network_policy.host.access import set_policy_access
from ansible_collections.quorum.kube.plugins.module_utils._network_policy.host.informer import Mirror
from ansible_collections.quorum.kube.plugins.module_utils._network_policy.host.service import BOOT_RULES, RULES
from ansible_collections.quorum.kube.plugins.module_utils._network_policy.table import NO_TABLE, Node
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import ControlPlane, must
from ansible_collections.quorum.kube.tests.kubernetes.hostile_tenant import managed_fields, raw_json
from ansible_collections.quorum.kube.tests.unit.plugins.fake_host import FakeHost

POLICIES = "/apis/networking.k8s.io/v1/namespaces/default/networkpolicies"
REVIEWS = "/apis/authorization.k8s.io/v1/subjectaccessreviews"
NODE = Node("here", parse_subnets("10.244.1.0/24,fd44:1::/64"))
OBJECTS = ["ClusterRole quorum-kube:network-policy", "ClusterRoleBinding quorum-kube:network-policy"]


@pytest.fixture(scope="module")
def credentials(tmp_path_factory):
    directory = tmp_path_factory.mktemp("node")
    request = "req -x509 -newkey rsa:2048 -nodes -subj /O=system:nodes/CN=system:node:here -keyout key -out crt"
    subprocess.run(["openssl", *request.split()], cwd=directory, check=True, capture_output=True)
    return directory


@pytest.fixture(scope="module")
def plane(binaries, credentials):
    with ControlPlane(binaries, scheduler=False, client_ca=credentials / "crt") as running:
        yield running


@pytest.fixture
def host(tmp_path, plane, credentials, monkeypatch):
    for name, value in {"page_size": 2, "watch_seconds": 1, "grace_seconds": 0.3}.items():
        monkeypatch.setattr(Mirror, name, value)
    node, binary = FakeHost(tmp_path), plane.binaries.kube_apiserver.with_name("kubectl")
    node.write("/etc/kubernetes/pki/ca.crt", (plane.kubeconfig.parent / "apiserver/apiserver.crt").read_text())
    node.add_script(
        "kubectl",
        f'shift 2; exec {binary} --kubeconfig={plane.write_kubeconfig()} --cache-dir=cache "$@"',
    )
    has_nft = os.geteuid() == 0 and shutil.which("nft")
    node.add_script("nft", f'exec unshare --net {has_nft} "$@"' if has_nft else "cat >/dev/null")
    os.makedirs(node.path(policy_service.RUNTIME_DIR))
    point_to(node, plane.client.address, credentials)
    return node


def point_to(host, server, credentials, *, embedded=False):
    lines = [f"server: {server}"]
    for field, path in (("client-certificate", credentials / "crt"), ("client-key", credentials / "key")):
        lines.append(
            f"{field}-data: {base64.b64encode(path.read_bytes()).decode()}" if embedded else f"{field}: {path}"
        )
    host.write(KUBELET_CONF, "".join(f"    {line}\n" for line in lines))


def start_pod(plane, number, *, reported=True):
    spec = {"nodeName": "here", "containers": [{"name": "c", "image": "c"}]}
    metadata = {"name": f"pod-{number}", "namespace": "default"}
    pod = must(plane.client.create({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec}))
    if reported:
        addresses = [{"ip": f"10.244.1.{number}"}, {"ip": f"fd44:1::{number}"}]
        must(plane.client.replace({**pod, "status": {"podIPs": addresses}}, "status"))


def wait_for(condition):
    deadline = time.monotonic() + 30
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.05)


def test_the_rules_follow_the_api_and_outlast_its_loss(plane, host, credentials, request):
    def isolated():
        enforcer.update()
        rules = host.read(RULES)
        first, second = ([n for n in range(2, 9) if f"{net}{n} : goto" in rules] for net in ("10.244.1.", "fd44:1::"))
        assert first == second
        return first

    enforcer = policy_service.Enforcer(host, NODE)
    request.addfinalizer(enforcer.stop)
    wait_for(lambda: enforcer.update() == "failed to watch networkpolicies: the server returns 403 Forbidden")
    assert [OBJECTS, []] == [set_policy_access(host, ["here"]) for _run in range(2)]
    wait_for(lambda: enforcer.update() == "enforcing NetworkPolicies: 0")
    assert not host.exists(RULES)

    for number in range(2, 7):  # three pages
        start_pod(plane, number)
    must(plane.client.request("POST", POLICIES, {"metadata": {"name": "deny"}, "spec": {"podSelector": {}}}))
    wait_for(lambda: isolated() == [2, 3, 4, 5, 6])
    at_boot = host.read(BOOT_RULES)
    at_boot = re.sub(r"saddr != \S+ counter drop", "", at_boot)
    assert ("drop" in at_boot.partition("table bridge quorum_kube_policy {")[0], "10.244." in at_boot) == (True, False)
    calls = len(host.calls)
    assert ("enforcing NetworkPolicies: 1", calls) == (enforcer.update(), len(host.calls))

    enforcer.changed.clear()
    must(plane.client.request("DELETE", "/api/v1/namespaces/default/pods/pod-2", {"gracePeriodSeconds": 0}))
    assert enforcer.changed.wait(30)
    wait_for(lambda: isolated() == [3, 4, 5, 6])

    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        point_to(host, f"https://127.0.0.1:{closed.getsockname()[1]}", credentials)
        wait_for(lambda: "Connection refused" in enforcer.update())
        start_pod(plane, 7)
        assert {3, 4, 5, 6} <= set(isolated())
    point_to(host, plane.client.address, credentials, embedded=True)
    wait_for(lambda: isolated() == [3, 4, 5, 6, 7] and enforcer.update() == "enforcing NetworkPolicies: 1")

    start_pod(plane, 8, reported=False)
    wait_for(lambda: enforcer.update() and enforcer._files is not None)
    result = {"interfaces": [{"name": "veth8"}], "ips": [{"address": "10.244.1.8/24"}, {"address": "fd44:1::8/64"}]}
    names = [["K8S_POD_NAMESPACE", "default"], ["K8S_POD_NAME", "pod-8"]]
    host.write("/var/lib/cni/results/quorum-kube-8-eth0", json.dumps({"cniArgs": names, "result": result}))
    enforcer.changed.clear()
    enforcer.wait()
    assert 8 not in isolated(), "without its link, the entry is from before a reboot"
    host.write("/sys/class/net/veth8", "")
    assert [3, 4, 5, 6, 7, 8] == isolated()

    must(plane.client.request("DELETE", f"{POLICIES}/deny"))
    wait_for(lambda: isolated() == [])
    assert (False, NO_TABLE) == (host.exists(RULES), host.read(BOOT_RULES))
    assert [OBJECTS, []] == [set_policy_access(host, []) for _run in range(2)]


def test_an_object_with_deeply_nested_json_does_not_freeze_the_rules(plane, host, request):
    def create(name):
        policy = {
            "metadata": {"name": name, **managed_fields(9995, "networking.k8s.io/v1")},
            "spec": {"podSelector": {}},
        }
        kubectl(host, "create", f"--raw={POLICIES}", "--filename=-", stdin=raw_json(policy))

    request.addfinalizer(lambda: set_policy_access(host, []))
    request.addfinalizer(lambda: kubectl(host, "delete", f"--raw={POLICIES}"))
    set_policy_access(host, ["here"])
    create("listed")
    enforcer = policy_service.Enforcer(host, NODE)
    request.addfinalizer(enforcer.stop)
    wait_for(lambda: enforcer.update() == "enforcing NetworkPolicies: 1")

    create("watched")
    wait_for(lambda: enforcer.update() == "enforcing NetworkPolicies: 2")


def test_a_policy_that_would_take_minutes_to_load_allows_nothing(plane, host, request):
    blocks = [{"ipBlock": {"cidr": f"10.{number // 256}.{number % 256}.0/25"}} for number in range(3000)]
    policies = {
        "blocks": [{"from": blocks}],
        "ports": [{"ports": [{"port": 1}, {"port": 4000 + number}]} for number in range(700)],
        "selectors": [{"from": [{"podSelector": {}}] * 2000}],
    }
    request.addfinalizer(lambda: set_policy_access(host, []))
    request.addfinalizer(lambda: kubectl(host, "delete", f"--raw={POLICIES}"))
    set_policy_access(host, ["here"])
    for name, rules in policies.items():
        must(plane.client.request("POST", POLICIES, {"metadata": {"name": name}, "spec": {"ingress": rules}}))
    start_pod(plane, 99)
    enforcer = policy_service.Enforcer(host, NODE)
    request.addfinalizer(enforcer.stop)

    wait_for(lambda: enforcer.update().startswith("enforcing"))

    assert enforcer.update().endswith("allowing nothing: default/ports, default/selectors")
    assert (True, False) == ('"default/ports"' in host.read(RULES), "dport" in host.read(RULES))


def test_a_removed_node_cannot_read_the_pods(plane, host, request):
    def may_list_pods(name):
        spec = {"user": f"system:node:{name}", "groups": ["system:nodes"]}
        review = {"spec": {**spec, "resourceAttributes": {"verb": "list", "resource": "pods"}}}
        return must(plane.client.request("POST", REVIEWS, review))["status"]["allowed"]

    request.addfinalizer(lambda: set_policy_access(host, []))
    set_policy_access(host, ["here", "removed"])
    wait_for(lambda: may_list_pods("removed"))

    assert OBJECTS[1:] == set_policy_access(host, ["here"])

    wait_for(lambda: not may_list_pods("removed"))
    assert may_list_pods("here")


def test_a_watch_that_is_too_old_lists_again(plane, host, request):
    """The API server caches a custom resource from its first use on, so it has no events of version 1."""

    class Outdated(Mirror):
        grace_seconds = 600  # Its end would cause a list, too.

        def _list(self):
            super()._list()
            lists.append(self._version)
            self._version = "1" if len(lists) == 1 else self._version

    lists = []
    version = {"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": {"type": "object"}}}
    spec = {"group": "a.test", "scope": "Cluster", "names": {"kind": "Box", "plural": "boxes"}, "versions": [version]}
    definition = {"metadata": {"name": "boxes.a.test"}, "spec": spec}
    must(plane.client.request("POST", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", definition))
    kubectl(host, "create", "clusterrole", "boxes", "--verb=list,watch", "--resource=*.a.test")
    kubectl(host, "create", "clusterrolebinding", "boxes", "--clusterrole=boxes", "--group=system:nodes")

    mirror = Outdated("/apis/a.test/v1/boxes", lambda: policy_service.kubelet_client(host), dict, lambda: None)
    request.addfinalizer(mirror.stop)

    wait_for(lambda: len(lists) == 2 and not mirror.error)
