# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The kubeadm configuration."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.config import (
    as_v1beta4,
    deep_merge,
    external_etcd,
    for_kubeadm,
    init_config,
    join_config,
    proxy_mode,
    with_secrets,
)

SETTINGS = {
    "name": "master-1",
    "address": "172.19.170.183",
    "api_port": 6443,
    "schedulable": False,
    "cri_socket": "unix:///run/containerd/containerd.sock",
    "endpoint": "api.k8s.example.com",
    "endpoint_port": 8443,
    "timeout": 120,
    "cluster_name": "example",
    "version": "1.37.2",
    "cert_sans": ["api.k8s.example.com", "172.19.170.100", "master-1", "master-1", ""],
    "pod_subnet": "10.244.0.0/16",
    "service_subnet": "10.96.0.0/16",
    "etcd_endpoints": ["https://172.19.170.183:2379"],
    "proxy_mode": "",
    "kernel": "6.1.0-18-amd64",
    "cluster_configuration": {"apiServer": {"extraArgs": [{"name": "profiling", "value": "false"}]}},
    "kubelet_configuration": {"cgroupDriver": "cgroupfs", "maxPods": 200},
    "kube_proxy_configuration": {"conntrack": {"min": 0}},
}
REGISTRATION = {
    "name": "master-1",
    "criSocket": "unix:///run/containerd/containerd.sock",
    "imagePullPolicy": "IfNotPresent",
    "kubeletExtraArgs": [{"name": "node-ip", "value": "172.19.170.183"}],
}
TIMEOUTS = dict.fromkeys(
    ("controlPlaneComponentHealthCheck", "kubeletHealthCheck", "tlsBootstrap", "discovery"), "120s"
)


def test_init_configures_the_node_cluster_kubelet_and_proxy():
    expected = [
        {
            "apiVersion": "kubeadm.k8s.io/v1beta4",
            "kind": "InitConfiguration",
            "localAPIEndpoint": {"advertiseAddress": "172.19.170.183", "bindPort": 6443},
            "nodeRegistration": REGISTRATION,
            "timeouts": TIMEOUTS,
        },
        {
            "apiVersion": "kubeadm.k8s.io/v1beta4",
            "kind": "ClusterConfiguration",
            "clusterName": "example",
            "kubernetesVersion": "v1.37.2",
            "controlPlaneEndpoint": "api.k8s.example.com:8443",
            "apiServer": {
                "certSANs": ["api.k8s.example.com", "172.19.170.100", "master-1"],
                "extraArgs": [
                    {"name": "profiling", "value": "false"},
                    {"name": "shutdown-watch-termination-grace-period", "value": "5s"},
                ],
            },
            "controllerManager": {
                "extraArgs": [
                    {"name": "node-monitor-grace-period", "value": "20s"},
                    {"name": "node-monitor-period", "value": "2s"},
                ]
            },
            "networking": {"podSubnet": "10.244.0.0/16", "serviceSubnet": "10.96.0.0/16"},
            "etcd": {
                "external": {
                    "endpoints": ["https://172.19.170.183:2379"],
                    "caFile": "/etc/kubernetes/etcd/ca.crt",
                    "certFile": "/etc/kubernetes/etcd/client.crt",
                    "keyFile": "/etc/kubernetes/etcd/client.key",
                }
            },
        },
        {
            "apiVersion": "kubelet.config.k8s.io/v1beta1",
            "kind": "KubeletConfiguration",
            "nodeLeaseDurationSeconds": 20,
            "cgroupDriver": "cgroupfs",
        },
        {
            "apiVersion": "kubeproxy.config.k8s.io/v1alpha1",
            "kind": "KubeProxyConfiguration",
            "mode": "nftables",
            "conntrack": {"min": 0},
        },
    ]

    assert expected == init_config(SETTINGS)


def test_a_worker_join_has_the_endpoint_and_no_secret():
    expected = [
        {
            "apiVersion": "kubeadm.k8s.io/v1beta4",
            "kind": "JoinConfiguration",
            "discovery": {"bootstrapToken": {"apiServerEndpoint": "api.k8s.example.com:8443"}},
            "nodeRegistration": {**REGISTRATION, "taints": []},
            "timeouts": TIMEOUTS,
        }
    ]

    assert expected == join_config({**SETTINGS, "schedulable": True}, control_plane=False)


def test_a_control_plane_join_advertises_the_node_address():
    found = join_config(SETTINGS, control_plane=True)[0]["controlPlane"]

    assert {"localAPIEndpoint": {"advertiseAddress": "172.19.170.183", "bindPort": 6443}} == found


def test_etcd_is_stacked_without_endpoints():
    assert {"local": {}} == init_config({**SETTINGS, "etcd_endpoints": []})[1]["etcd"]


@pytest.mark.parametrize(
    ("requested", "kernel", "expected"),
    [
        ("", "6.1.0-18-amd64", "nftables"),
        ("", "5.13.0", "nftables"),
        ("", "5.4.0-100-generic", "iptables"),
        ("", "4.18.0-553.el8_10.x86_64", "iptables"),
        ("ipvs", "6.1.0", "ipvs"),
    ],
)
def test_the_default_proxy_mode_depends_on_the_kernel(requested, kernel, expected):
    assert expected == proxy_mode(requested, kernel)


def test_ipv6_addresses_have_brackets_only_before_a_port():
    settings = {
        **SETTINGS,
        "address": "fd77::183",
        "endpoint": "fd77::100",
        "cert_sans": ["fd77::100", "master-1", "fd77::183"],
        "pod_subnet": "fd00:244::/48",
        "service_subnet": "fd00:96::/112",
        "etcd_endpoints": ["https://[fd77::183]:2379"],
    }

    init, cluster, *dummy = init_config(settings)
    [join] = join_config(settings, control_plane=True)

    local = {"advertiseAddress": "fd77::183", "bindPort": 6443}
    assert [local, local] == [init["localAPIEndpoint"], join["controlPlane"]["localAPIEndpoint"]]
    node_ip = [{"name": "node-ip", "value": "fd77::183"}]
    assert [node_ip, node_ip] == [each["nodeRegistration"]["kubeletExtraArgs"] for each in (init, join)]
    endpoints = [cluster["controlPlaneEndpoint"], join["discovery"]["bootstrapToken"]["apiServerEndpoint"]]
    assert ["[fd77::100]:8443", "[fd77::100]:8443"] == endpoints
    assert ["fd77::100", "master-1", "fd77::183"] == cluster["apiServer"]["certSANs"]
    assert {"podSubnet": "fd00:244::/48", "serviceSubnet": "fd00:96::/112"} == cluster["networking"]
    assert ["https://[fd77::183]:2379"] == cluster["etcd"]["external"]["endpoints"]


def test_deep_merge_preserves_the_original():
    document = {"a": {"b": 1, "c": {"d": 2}}, "e": [1]}

    assert {"a": {"b": 3, "c": {"d": 2, "f": 4}}, "e": [2]} == deep_merge(
        document, {"a": {"b": 3, "c": {"f": 4}}, "e": [2]}
    )
    assert {"a": {"b": 1, "c": {"d": 2}}, "e": [1]} == document


@pytest.mark.parametrize(
    ("kind", "document", "added"),
    [
        ("InitConfiguration", {}, {"bootstrapTokens": [{"token": "a.b", "ttl": "1m0s"}]}),
        (
            "JoinConfiguration",
            {"discovery": {"bootstrapToken": {"apiServerEndpoint": "api:8443"}}},
            {
                "discovery": {
                    "bootstrapToken": {"apiServerEndpoint": "api:8443", "token": "a.b", "caCertHashes": ["sha256:0"]}
                }
            },
        ),
        ("ClusterConfiguration", {}, {}),
    ],
)
def test_secrets_are_added_to_a_copy(kind, document, added):
    given = [{"kind": kind, **document}]

    assert [{"kind": kind, **document, **added}] == with_secrets(given, "a.b", "sha256:0")
    assert [{"kind": kind, **document}] == given


def test_the_external_etcd_is_found_in_any_document():
    external = {"endpoints": ["https://172.19.170.183:2379"]}

    assert external == external_etcd([{"kind": "InitConfiguration"}, {"etcd": {"external": external}}])
    assert {} == external_etcd([{"kind": "InitConfiguration"}, {"etcd": {"local": {}}}])


V1BETA3 = {
    "apiVersion": "kubeadm.k8s.io/v1beta3",
    "kind": "ClusterConfiguration",
    "kubernetesVersion": "v1.30.3",
    "apiServer": {"extraArgs": {"a": "1"}},
    "scheduler": {},
    "etcd": {"local": {"extraArgs": {"b": "2"}}},
}
V1BETA4 = {
    **V1BETA3,
    "apiVersion": "kubeadm.k8s.io/v1beta4",
    "apiServer": {"extraArgs": [{"name": "a", "value": "1"}]},
    "etcd": {"local": {"extraArgs": [{"name": "b", "value": "2"}]}},
}


def test_the_configuration_of_an_old_cluster_is_read_in_the_current_api():
    assert V1BETA4 == as_v1beta4(deep_merge(V1BETA3, {"apiServer": {"timeoutForControlPlane": "4m0s"}}))


@pytest.mark.parametrize(("version", "expected"), [("v1.30.3", V1BETA3), ("v1.31.0", V1BETA4)])
@pytest.mark.parametrize("cluster", [V1BETA3, V1BETA4], ids=["v1beta3", "v1beta4"])
def test_kubeadm_gets_all_documents_in_an_api_that_it_reads(cluster, version, expected):
    assert [
        {"apiVersion": expected["apiVersion"], "kind": "InitConfiguration"},
        {**expected, "kubernetesVersion": version},
    ] == for_kubeadm([{"kind": "InitConfiguration"}, {**cluster, "kubernetesVersion": version}])
