# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Edits of what kubeadm has written, compared with what the real kubeadm renders, on a real API server."""

from __future__ import annotations

import json

import pytest
import yaml
from ansible_collections.quorum.kube.plugins.module_utils._bootstrap.host.repair import repair
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.drift import KEPT, RESTORED
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.host.control_plane import patch_cluster_configuration
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.host.kubectl import kubectl
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.host.node_files import PHASES, lost_files
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.node_defaults import KUBELET_TYPE
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import (
    CA_CERT,
    KUBELET_CONFIG,
    KUBELET_FLAGS,
    manifest_path,
)
from ansible_collections.quorum.kube.plugins.module_utils._settings.host import steps
from ansible_collections.quorum.kube.plugins.module_utils._settings.host.stored import StoredComparison
from ansible_collections.quorum.kube.plugins.module_utils._system_pods.host import addons
from ansible_collections.quorum.kube.tests.kubernetes.test_settings import (
    compare,
    flags,
    inspect,
    pods,
    write_manifests,
)
from ansible_collections.quorum.kube.tests.kubernetes.test_settings import host as host  # noqa: PLC0414

API_SERVER = "kube-apiserver"
SYSTEM = "--namespace=kube-system"


def edit(host, name, *replacements):
    text = host.read(manifest_path(name))
    for old, new in replacements:
        assert old in text
        text = text.replace(old, new)
    host.write(manifest_path(name), text)


def drift(host):
    return [(entry.kind, entry.found) for entry in StoredComparison(host).control_plane_drift()]


def test_weakened_and_missing_flags_return_and_other_edits_stay(host):
    assert [] == drift(host)
    kept = ("--event-ttl=2h", "--event-ttl=3h\n    - --v=4"), ("cpu: 250m", "cpu: 300m")
    edit(host, API_SERVER, *kept)
    expected = pods(host)
    edit(
        host,
        API_SERVER,
        ("    - --enable-admission-plugins=NodeRestriction\n", ""),
        ("    image:", "    args: [--authorization_mode, AlwaysAllow, --token-auth-file=/t]\n    image:"),
    )
    edit(host, "kube-scheduler", ("--leader-elect=true", "--leader-elect=false"))

    assert [
        (
            RESTORED,
            "lacks --enable-admission-plugins and also has --token-auth-file and differs in --authorization-mode",
        ),
        (KEPT, "also has --v and differs in resources, --event-ttl"),
        (RESTORED, "differs in --leader-elect"),
    ] == drift(host)
    assert [API_SERVER, "kube-scheduler"] == inspect(host)
    write_manifests(host, {})
    assert (expected, []) == (pods(host), inspect(host))


def test_only_the_inventory_can_turn_a_protection_off(host):
    original, weak = pods(host), {"apiServer": flags(event_ttl="2h", enable_admission_plugins="AlwaysPullImages")}
    patch_cluster_configuration(host, weak)
    edit(host, API_SERVER, ("=NodeRestriction", "=AlwaysPullImages"))

    assert [RESTORED, RESTORED] == [kind for kind, _found in drift(host)]
    assert ["claim"] == inspect(host, weak)
    write_manifests(host, {})
    steps.store(compare(host))
    assert [(KEPT, "differs in --enable-admission-plugins")] == drift(host)
    edit(host, API_SERVER, ("=NodeRestriction,AlwaysPullImages", "=NodeRestriction"))
    assert original == pods(host)


def test_kubeadm_writes_the_lost_files_of_a_kubelet(host, kubernetes_version):
    node = {"name": "n", "criSocket": "unix:///any", "kubeletExtraArgs": [{"name": "node-ip", "value": "10.0.0.1"}]}
    config = [
        {"kind": "InitConfiguration", "localAPIEndpoint": {"advertiseAddress": "10.0.0.1"}, "nodeRegistration": node},
        {"kind": "ClusterConfiguration", "kubernetesVersion": f"v{kubernetes_version}"},
        KUBELET_TYPE,
    ]
    host.write(KUBELET_CONFIG, "kind: KubeletConfiguration\n  : [")
    assert [KUBELET_CONFIG, KUBELET_FLAGS] == [path for path in lost_files(host) if path not in PHASES]

    repair(host, "kubeadm", config)

    assert ([], "Webhook") == (lost_files(host), yaml.safe_load(host.read(KUBELET_CONFIG))["authorization"]["mode"])
    assert f"clientCAFile: {CA_CERT}" in host.read(KUBELET_CONFIG)
    assert "--node-ip=10.0.0.1" in host.read(KUBELET_FLAGS)
    assert host.read("/var/lib/kubelet/.config.yaml.damaged").endswith(": [")


@pytest.fixture
def cluster(host):
    """A ClusterConfiguration for the Service range of the API server. Its add-ons are deleted afterward."""
    subnet = json.loads(kubectl(host, "get", "--raw=/apis/networking.k8s.io/v1/servicecidrs/kubernetes"))
    document = {**compare(host).cluster, "networking": {"serviceSubnet": subnet["spec"]["cidrs"][0]}}
    host.write("/etc/quorum.kube/pods.conflist", "")
    kubectl(host, "delete", SYSTEM, "configmap/kube-proxy")
    yield document
    names = [f"{kind}/{name}" for kind in ("configmap", "serviceaccount") for name in ("coredns", "kube-proxy")]
    names += [
        "deployment/coredns",
        "service/kube-dns",
        "daemonset/kube-proxy",
        "role/kube-proxy",
        "rolebinding/kube-proxy",
    ]
    names += [
        "clusterrole/system:coredns",
        "clusterrolebinding/system:coredns",
        "clusterrolebinding/kubeadm:node-proxier",
    ]
    kubectl(host, "delete", SYSTEM, "--ignore-not-found", "--wait=false", *names)


def converge(host, addon, cluster, **proxy):
    """Return the differences that are restored, and those that are left."""
    found = addons.compare(host, addon, cluster, proxy)
    addons.restore(host, addon, found)
    left = addons.compare(host, addon, cluster, proxy)
    return [entry.place for entry in found if entry.repaired], [f"{entry.place} {entry.found}" for entry in left]


def patch(host, name, body):
    kubectl(host, "patch", SYSTEM, name, "--type=merge", f"--patch={json.dumps(body)}")


def test_coredns_gets_its_permissions_and_ports_back_and_keeps_a_stub_domain(host, cluster):
    created, left = converge(host, "coredns", cluster)
    assert (6, []) == (len(created), left)
    patch(host, "configmap/coredns", {"data": {"Corefile": "corp:53 {\n forward . 10.0.0.53\n}\n"}})
    patch(host, "clusterrole/system:coredns", {"rules": [{"apiGroups": ["*"], "resources": ["*"], "verbs": ["*"]}]})
    patch(host, "clusterrolebinding/system:coredns", {"subjects": []})
    patch(host, "service/kube-dns", {"spec": {"ports": [{"name": "dns", "port": 53, "targetPort": 54}]}})

    assert (
        ["Service kube-dns", "ClusterRole system:coredns", "ClusterRoleBinding system:coredns"],
        ["ConfigMap coredns has another Corefile"],
    ) == converge(host, "coredns", cluster)


def test_kube_proxy_returns_with_its_settings_unless_another_network_replaces_it(host, cluster):
    host.add_script("iptables-save", "echo ':KUBE-SERVICES - [0:0]'")
    host.remove("/etc/quorum.kube/pods.conflist")
    assert ([], ["DaemonSet kube-proxy is left to another program"]) == converge(host, "kube-proxy", cluster)

    host.write("/etc/quorum.kube/pods.conflist", "")
    assert [] == converge(host, "kube-proxy", cluster, conntrack={"maxPerCore": 0})[1]
    config = yaml.safe_load(addons.get(host, "configmap/kube-proxy")[0]["data"]["config.conf"])
    assert ("iptables", 0) == (config["mode"], config["conntrack"]["maxPerCore"])

    patch(host, "daemonset/kube-proxy", {"spec": {"template": {"spec": {"nodeSelector": {"no": "node"}}}}})
    host.remove("/etc/quorum.kube/pods.conflist")
    assert ([], ["DaemonSet kube-proxy differs in nodeSelector"]) == converge(host, "kube-proxy", cluster)
    host.write("/etc/quorum.kube/pods.conflist", "")
    assert (["DaemonSet kube-proxy"], []) == converge(host, "kube-proxy", cluster)
