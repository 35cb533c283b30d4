# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module discovery_info, on hosts in the layouts of several installers."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._adoption.discovery.facts import tool_of
from ansible_collections.quorum.kube.plugins.module_utils._adoption.discovery.host import node as discovered_node
from ansible_collections.quorum.kube.plugins.module_utils._adoption.discovery.host.node import renewal_job
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import KUBELET_CLIENT, PKI
from ansible_collections.quorum.kube.plugins.modules.internal import discovery_info
from ansible_collections.quorum.kube.tests.unit.plugins.certificates import certificate
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_host import Fail
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_node import items, kube_object

ROLE = "node-role.kubernetes.io/control-plane"
KUBEADM_FLAGS = ("--kubeconfig=/etc/kubernetes/kubelet.conf", "--config=/var/lib/kubelet/config.yaml")
V1BETA3 = """\
apiVersion: kubeadm.k8s.io/v1beta3
kind: ClusterConfiguration
apiServer:
  extraArgs:
    oidc-client-secret: hunter2
clusterName: shop
controlPlaneEndpoint: 10.0.0.100:16443
dns: {imageRepository: dns.example}
etcd: {local: {dataDir: /var/lib/etcd, imageTag: 3.5.30-0}}
imageRepository: mirror.example/k8s
kubernetesVersion: v1.29.4
networking: {dnsDomain: cluster.local, serviceSubnet: "10.96.0.0/12,2001:db8:42:0::/112"}
"""


def run_kubelet(host, *argv):
    host.put(argv[0], mode=0o755)
    host.put("/proc/uptime", "100 100")
    host.put("/proc/50/comm", "kubelet\n")
    host.put("/proc/50/stat", "50 (kubelet) " + "0 " * 20)
    host.put("/proc/50/cmdline", "\0".join(argv))


def facts(host):
    return host.run_module(discovery_info)["host"]


@pytest.fixture
def cluster(node):
    status = {
        "addresses": [{"type": "Hostname", "address": "m1"}, {"type": "InternalIP", "address": "10.0.0.1"}],
        "nodeInfo": {"kubeletVersion": "v1.29.4", "containerRuntimeVersion": "containerd://1.6.20~ds1"},
    }
    status["addresses"] += [{"type": "InternalIP", "address": text} for text in ("10.0.0.2", "fd00::1")]
    first = kube_object("Node", "m1", ready=True, labels={ROLE: ""}, spec={"taints": [{"key": ROLE}]}, status=status)
    node.on("get nodes", items(first, kube_object("Node", "n1", ready="Unknown")))
    node.on("get configmap kubeadm-config", V1BETA3)
    node.on("get configmap kube-proxy", 'kind: KubeProxyConfiguration\nmode: ""\n')
    return node


def test_a_cluster_of_v1beta3_is_read_without_its_flags_and_without_a_change(cluster):
    result = cluster.run_module(discovery_info, cluster=True)

    found = result["cluster"]
    assert [
        ["m1", "10.0.0.1", True, True, True, "v1.29.4", "containerd://1.6.20~ds1", "fd00::1"],
        ["n1", "", False, False, False, "", "", ""],
    ] == [list(node.values()) for node in found.pop("nodes")]
    assert {
        "name": "shop",
        "version": "v1.29.4",
        "endpoint": "10.0.0.100:16443",
        "service_subnet": "10.96.0.0/12,2001:db8:42::/112",
        "dns_domain": "cluster.local",
        "image_repository": "mirror.example/k8s",
        "dns_image_repository": "dns.example",
        "etcd_image_tag": "3.5.30-0",
        "proxy_mode": "iptables",
    } == {name: value for name, value in found.items() if value}
    assert "hunter2" not in str(result)
    assert [] == cluster.changes


def test_a_missing_kubeadm_config_leaves_the_nodes(cluster):
    cluster.on("get configmap kubeadm-config", "")

    assert ["nodes"] == [
        name for name, value in cluster.run_module(discovery_info, cluster=True)["cluster"].items() if value
    ]


def test_a_node_with_expired_certificates_is_read_without_its_api(cluster):
    cluster.on("get nodes", Fail("certificate has expired"))
    cluster.put(f"{PKI}/apiserver.crt", certificate(year=2021))
    cluster.put("/var/lib/kubelet/pki/kubelet.crt", certificate(year=2021))  # Self-signed, so no client checks it.

    result = cluster.run_module(discovery_info, cluster=True)

    assert "kubectl: certificate has expired" == result["cluster_error"]
    assert [f"{PKI}/apiserver.crt"] == [text.split()[0] for text in result["host"]["invalid_certificates"]]


def test_a_control_plane_node_reports_the_names_of_its_api_server(node):
    node.put(f"{PKI}/apiserver.crt", certificate("kubernetes", "10.0.0.100"))

    assert ["kubernetes", "10.0.0.100"] == facts(node)["api_names"]


def test_a_blank_host_has_no_node(server):
    assert {"addresses"} == {name for name, value in facts(server).items() if value} - {"address_pairs"}


def test_a_worker_does_not_call_the_api(server):
    server.put(KUBELET_CLIENT, certificate(subject="CN=system:node:n1"))

    result = server.run_module(discovery_info, cluster=True)

    assert ("n1", False, []) == (result["host"]["node_name"], "cluster" in result, server.asked("kubectl"))


def test_the_running_kubelet_counts_although_another_one_hides_it(node):
    for path in ("/usr/bin/apt-get", "/usr/local/bin/kubelet", "/usr/local/bin/kubeadm"):
        node.put(path, mode=0o755)
    run_kubelet(node, "/usr/bin/kubelet", *KUBEADM_FLAGS, "--container-runtime-endpoint=unix:///var/run/crio/crio.sock")
    node.on("dpkg-query", "kubelet: /usr/bin/kubelet")

    found = facts(node)

    assert ("/usr/bin/kubelet", "kubelet") == (found["kubelet_path"], found["kubelet_package"])
    assert "/usr/local/bin/kubeadm" == found["kubeadm_path"]
    assert "unix:///var/run/crio/crio.sock" == found["cri_socket"]


@pytest.mark.parametrize(
    ("tool", "argv", "files"),
    [
        ("", ["/usr/bin/kubelet", *KUBEADM_FLAGS], ["/etc/kubernetes/kubeadm-config.yaml"]),
        (
            "kubespray",
            ["/usr/local/bin/kubelet", "--config=/etc/kubernetes/kubelet-config.yaml"],
            ["/etc/kubernetes/kubelet.env", "/etc/kubernetes/kubelet-config.yaml", "/etc/etcd.env"],
        ),
        (
            "KubeKey",
            ["/usr/local/bin/kubelet", *KUBEADM_FLAGS],
            ["/usr/local/bin/kube-scripts/k8s-certs-renew.sh", "/etc/etcd.env"],
        ),
        ("sealos", ["/usr/bin/kubelet", *KUBEADM_FLAGS], ["/etc/systemd/system/image-cri-shim.service"]),
        ("kubeasz", ["/opt/kube/bin/kubelet", "--config=/var/lib/kubelet/config.yaml"], ["/etc/kubernetes/ssl/ca.pem"]),
    ],
)
def test_the_files_of_a_node_name_its_installer(server, tool, argv, files):
    run_kubelet(server, *argv)
    for path in files:
        server.put(path)

    assert tool == tool_of(facts(server)["tool_path"])


TIMER, SERVICE = "/etc/systemd/system/timers.target.wants/{}.timer", "/etc/systemd/system/{}.service"
SCRIPT = {"/opt/renew.sh": "#!/bin/sh\n/usr/bin/kubeadm certs renew all\n"}


@pytest.mark.parametrize(
    ("expected", "files"),
    [
        pytest.param(
            True, {TIMER.format("a"): "", SERVICE.format("a"): "ExecStart=/opt/renew.sh", **SCRIPT}, id="timer"
        ),
        pytest.param(
            True, {TIMER.format("a"): "Unit=b.service", SERVICE.format("b"): "kubeadm certs renew"}, id="Unit"
        ),
        pytest.param(True, {"/etc/cron.d/k8s": "@monthly root /opt/renew.sh", **SCRIPT}, id="cron"),
        pytest.param(False, {"/etc/cron.d/k8s": "# @monthly root /opt/renew.sh", **SCRIPT}, id="a comment"),
        pytest.param(False, {SERVICE.format("a"): "ExecStart=/opt/renew.sh", **SCRIPT}, id="a disabled timer"),
        pytest.param(False, {"/etc/cron.d/web": "@daily root certbot renew"}, id="other certificates"),
    ],
)
def test_a_job_of_another_tool_renews_the_certificates(server, expected, files):
    for path, text in files.items():
        server.put(path, text)

    assert (next(iter(files)) if expected else "") == renewal_job(server)


def test_the_backup_timer_of_another_tool_is_reported(cluster):
    cluster.put(path := "/etc/systemd/system/etcd-backup.timer", "[Unit]\nDescription=My backup\n")

    assert [path] == facts(cluster)["backup_units"]


@pytest.mark.parametrize(("flag", "expected"), [("FD00:0::1,10.0.0.1", "fd00::1"), ("::", ""), ("0.0.0.0", "")])
def test_a_kubelet_that_chooses_its_address_has_no_node_ip(server, flag, expected):
    run_kubelet(server, "/usr/bin/kubelet", f"--node-ip={flag}")

    assert expected == facts(server)["node_ip"]


def test_each_address_is_paired_with_those_of_its_interface_except_a_vip(server, monkeypatch):
    def link(name, *addresses):
        entries = [{"address": text, "secondary": False, "preferred": True} for text in addresses]
        return {"name": name, "up": True, "addresses": entries}

    links = [link("eth0", "10.0.0.1", "fd00::1", "fd00::100", "fe80::1"), link("eth1", "10.1.0.1", "fd01::1")]
    monkeypatch.setattr(discovered_node, "interfaces", lambda: links)
    server.put("/etc/keepalived/keepalived.conf", "virtual_ipaddress {\n  fd00::100/64\n}\n")

    expected = ["10.0.0.1,fd00::1", "10.1.0.1,fd01::1", "fd00::1,10.0.0.1", "fd01::1,10.1.0.1"]
    assert expected == list(facts(server)["address_pairs"])
