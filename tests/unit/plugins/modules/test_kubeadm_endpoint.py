# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps that only edit files. The scenario cloud runs all steps on a real cluster."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._endpoint_change.endpoint import (
    Endpoint,
    differences,
    pinned_pods,
)
from ansible_collections.quorum.kube.plugins.module_utils._endpoint_change.host.usage import read_usage
from ansible_collections.quorum.kube.plugins.modules.internal import kubeadm_endpoint
from ansible_collections.quorum.kube.tests.unit.plugins.certificates import certificate

OLD = Endpoint("keepalived", "api", "10.0.0.100", 8443, ["10.0.0.100"])
NEW = Endpoint("external", "api", "10.0.0.200", 6443, ["127.0.64.43"])
HOSTS = "127.0.0.1 localhost\n# BEGIN quorum.kube hosts\n10.0.0.1 m1\n10.0.0.100 api\n# END quorum.kube hosts\n"
KUBELET = "/etc/kubernetes/kubelet.conf"


@pytest.fixture
def node(host):
    host.write("/var/lib/quorum.kube/kubeadm.json", '{"done": true}')
    host.write("/etc/hosts", HOSTS)
    host.write(KUBELET, "    server: https://api:8443\n", 0o600)
    host.add_script("systemctl")
    heartbeat(host, 2099)
    return host


def heartbeat(host, year):
    host.add_script("kubectl", f"""echo '{{"spec": {{"renewTime": "{year}-01-01T00:00:00.000000Z"}}}}'""")


def run(host, step, endpoint):
    return host.run_module(kubeadm_endpoint, step=step, endpoint=endpoint._asdict(), node_name="n1")


DIFFERENCES = {
    "nothing": ({}, []),
    "port": ({"port": 443}, ["https://api:8443 becomes https://api:443"]),
    "name": ({"name": "k"}, ["https://api:8443 becomes https://k:8443", "the API server certificates need k"]),
    "bypassed address": ({"address": "fd00::9"}, ["the API server certificates need fd00::9"]),
    "method": ({"name_addresses": ["127.0.64.43"]}, ["api moves from 10.0.0.100 to 127.0.64.43"]),
    "hosts_name after a join": ({"name_addresses": ["10.0.0.1", "10.0.0.100"]}, []),
}


@pytest.mark.parametrize(("fields", "expected"), DIFFERENCES.values(), ids=DIFFERENCES)
def test_each_difference_is_found_and_stops_a_partial_run(node, fields, expected):
    node.write("/etc/kubernetes/pki/apiserver.crt", certificate("api", "10.0.0.100"))

    assert expected == differences(read_usage(node), OLD._replace(**fields))
    assert bool(expected) == run(node, "verify", OLD._replace(**fields)).get("failed", False)


@pytest.mark.parametrize("advertised", ["10.0.0.1:6443", "'[fd00::1]:6443'"])
def test_a_kubeconfig_for_the_local_api_server_stays(node, advertised):
    annotation = f"kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint: {advertised}\n"
    node.write("/etc/kubernetes/manifests/kube-apiserver.yaml", annotation)
    node.write(KUBELET, "    server: https://" + advertised.strip("'"))

    assert {} == read_usage(node).servers
    node.write("/etc/kubernetes/pki/sa.key", "")
    for lost in ("manifests/kube-apiserver.yaml", "scheduler.conf"):
        node.remove(f"/etc/kubernetes/{lost}")
    assert {} == read_usage(node).servers


def test_a_stopped_control_plane_is_no_endpoint_change(node):
    for path in (KUBELET, "/etc/kubernetes/scheduler.conf"):
        node.write(path, "    server: https://10.0.0.1:6443\n")
    node.write("/etc/kubernetes/admin.conf", "    server: https://api:8443\n")

    assert [] == differences(read_usage(node), OLD)
    assert ["https://api:8443 becomes https://api:443"] == differences(read_usage(node), OLD._replace(port=443))


def test_a_node_moves_there_and_back(node):
    run(node, "node", NEW)
    block = "# BEGIN quorum.kube external_lb\n127.0.64.43 api\n# END quorum.kube external_lb\n"

    assert HOSTS.replace("10.0.0.100 api\n", "") + block == node.read("/etc/hosts")
    assert "    server: https://api:6443\n" == node.read(KUBELET)
    assert 0o600 == node.file(KUBELET).stat().st_mode & 0o777

    run(node, "node", OLD)

    assert HOSTS + block.replace("127.0.64.43 api\n", "") == node.read("/etc/hosts")


def test_an_interrupted_change_repeats_only_the_missing_restart(node):
    node.add_script("systemctl", "exit 1")
    assert run(node, "node", NEW)["failed"]
    node.add_script("systemctl")

    assert ["an interrupted change is incomplete"] == differences(read_usage(node), NEW)
    assert [{"changed": True}, {"changed": False}] == [run(node, "node", NEW), run(node, "node", NEW)]
    assert 2 == node.calls.count("systemctl restart kubelet")

    run(node, "finish", NEW)

    assert [] == differences(read_usage(node), NEW)
    assert ["10.0.0.200 becomes 10.0.0.9"] == differences(read_usage(node), NEW._replace(address="10.0.0.9"))


def test_a_kubelet_without_a_new_heartbeat_stops_the_change(node):
    heartbeat(node, 2020)

    assert "kubelet: no heartbeat since its restart" in run(node, "node", NEW)["msg"]


def test_running_pods_resolve_both_names_to_the_new_address(node):
    renamed = Endpoint("keepalived", "k", "10.0.0.9", 8443, ["10.0.0.9"])
    node.write("/var/lib/kubelet/pods/a/etc-hosts", HOSTS)
    node.write("/var/lib/kubelet/pods/b/etc-hosts", "10.244.0.2 web\n")
    with node.file("/var/lib/kubelet/pods/a/etc-hosts").open() as mounted:
        run(node, "node", renamed)
        run(node, "finish", renamed)

        assert HOSTS.replace("10.0.0.100 api", "10.0.0.9 k\n10.0.0.9 api") == mounted.read()
    assert "10.244.0.2 web\n" == node.read("/var/lib/kubelet/pods/b/etc-hosts")


@pytest.mark.parametrize(
    ("name", "port", "pinned"),
    [("api", "8443", True), ("10.0.0.100", "6443", True), ("api", "6443", False), ("10.96.0.1", "443", False)],
)
def test_a_pod_that_names_the_old_endpoint_is_found(name, port, pinned):
    env = [{"name": "KUBERNETES_SERVICE_HOST", "value": name}, {"name": "KUBERNETES_SERVICE_PORT", "value": port}]
    pod = {"metadata": {"namespace": "net", "name": "agent"}, "spec": {"containers": [{}, {"env": env}]}}

    assert [f"net/agent ({name}:{port})"] * pinned == list(pinned_pods([pod], ["api", "10.0.0.100"], NEW))


def test_a_node_that_the_inventory_lacks_is_rejected(node):
    node.add_script("kubectl", "echo n1 n9")
    result = node.run_module(kubeadm_endpoint, step="check", endpoint=NEW._asdict(), nodes=["n1", "n2"])

    assert ["the inventory lacks n9"] == [problem["found"] for problem in result["problems"]]
