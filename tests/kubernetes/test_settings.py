# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The comparison of a cluster with its inventory, with the real kubeadm, kubectl and API server."""

from __future__ import annotations

import json
from types import SimpleNamespace

import pytest
import yaml
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.host import configuration
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.node_defaults import (
    KUBELET_TYPE,
    without_default_thresholds,
)
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import KUBELET_CONFIG, PKI, manifest_path
from ansible_collections.quorum.kube.plugins.module_utils._kubelet.host.kubelet_settings import read_change
from ansible_collections.quorum.kube.plugins.module_utils._settings.host import info, restart, steps
from ansible_collections.quorum.kube.plugins.module_utils._settings.host.state import RECORD, Comparison
from ansible_collections.quorum.kube.plugins.module_utils._settings.request import SECTIONS, Request
from ansible_collections.quorum.kube.tests.unit.plugins.certificates import certificate
from ansible_collections.quorum.kube.tests.unit.plugins.fake_host import FakeHost

MAPS = "/api/v1/namespaces/kube-system/configmaps"
NODE = "kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint: 10.0.0.1:6443"
PROXY = {"apiVersion": "kubeproxy.config.k8s.io/v1alpha1", "kind": "KubeProxyConfiguration", "mode": "nftables"}
VOLUME = {"name": "etc", "hostPath": "/etc", "mountPath": "/host", "readOnly": False, "pathType": "Directory"}


def flags(**values):
    return {"extraArgs": [{"name": name.replace("_", "-"), "value": value} for name, value in values.items()]}


CHANGED = {
    "apiServer": {**flags(enable_admission_plugins="AlwaysPullImages", v="2"), "extraVolumes": [VOLUME]},
    "scheduler": {**flags(bind_address="0.0.0.0"), "extraEnvs": [{"name": "GOGC", "value": "50"}]},
    "certificateValidityPeriod": "30m",
}


@pytest.fixture
def host(binaries, control_plane, tmp_path):
    """A control plane node. Instead of a container, its ctr starts the component on this machine."""
    node, directory, client = FakeHost(tmp_path), binaries.kube_apiserver.parent, control_plane.client
    access = f"--kubeconfig={control_plane.write_kubeconfig()} --server={client.address} --cache-dir=cache"
    node.add_script("kubectl", f'exec {directory}/kubectl "$@" {access}')
    node.add_script("kubeadm", f'exec {directory}/kubeadm "$@"')
    node.add_script(
        "ctr", 'until [ "${1#quorum-kube-check}" != "$1" ]; do shift; done', "shift", f'exec {directory}/"$@"'
    )
    node.write(f"{PKI}/apiserver.crt", certificate("n", "fd00::1"))
    node.write(manifest_path("kube-apiserver"), NODE)
    node.write("/proc/net/tcp", "")
    cluster = {
        "apiVersion": "kubeadm.k8s.io/v1beta4",
        "kind": "ClusterConfiguration",
        "kubernetesVersion": f"v{control_plane.version}",
        "networking": {"podSubnet": "10.244.0.0/16", "serviceSubnet": "10.96.0.0/16"},
        "apiServer": flags(event_ttl="2h"),
    }
    for name, text in configuration.generate_manifests(node, "n", cluster).items():
        node.write(manifest_path(name), text)
    data = {
        "kubeadm-config": {"ClusterConfiguration": json.dumps(cluster)},
        "kube-proxy": {"config.conf": json.dumps(PROXY)},
    }
    for name, texts in data.items():
        client.request("POST", MAPS, {"metadata": {"name": name}, "data": texts})
    yield node
    for name in (*data, RECORD):
        client.request("DELETE", f"{MAPS}/{name}")


def compare(host, cluster=None, **others):
    return Comparison(host, "n", Request(cluster or {}, **others))


def inspect(host, cluster=None, **others):
    state = info.inspect(compare(host, cluster, **others), "")
    return state.get("problems") or state["due"]


def pods(host):
    """Return the containers and the volumes of each static pod, without the order of their lists."""
    found = {}
    for name in SECTIONS:
        spec = yaml.safe_load(host.read(manifest_path(name)))["spec"]
        fields = {**spec["containers"][0], "volumes": spec["volumes"]}
        found[name] = {k: sorted(v, key=str) if isinstance(v, list) else v for k, v in fields.items() if v}
    return found


def write_manifests(host, cluster):
    """Run the steps of the module. No kubelet runs, so no new process would appear that could be verified."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(steps, "wait_for_other_servers", lambda *_args: None)
        patch.setattr(restart, "_wait_until_stable", lambda *_args: None)
        patch.setattr(steps, "Effects", lambda *_args: SimpleNamespace(verify=lambda: None))
        options = {"node_name": "n", "requested": {"cluster_configuration": cluster}, "api_servers": []}
        for step in ("claim", *SECTIONS):
            steps.run_step(host, {**options, "step": step, "verify_ignore": []})


def test_settings_arrive_as_kubeadm_would_write_them_and_leave_without_a_trace(host):
    original = pods(host)
    assert [] == inspect(host)
    assert ["claim", "kube-apiserver", "kube-scheduler", "kubeadm-config"] == inspect(host, CHANGED)

    write_manifests(host, CHANGED)
    steps.store(compare(host, CHANGED))
    changed = pods(host)
    assert [] == inspect(host, CHANGED)

    # An upgrade stores the configuration in kubeadm's spelling, and generates the manifests again.
    flag = configuration.config_flag(
        host, [configuration.node_configuration(host, "n"), compare(host, CHANGED).cluster]
    )
    host.run(["kubeadm", "config", "migrate", flag.replace("--config", "--old-config"), "--new-config=new"], check=True)
    stored = list(yaml.safe_load_all(host.read("/new")))[1]
    patch = json.dumps({"data": {"ClusterConfiguration": json.dumps(stored)}})
    host.run(["kubectl", "patch", "-nkube-system", "configmap/kubeadm-config", f"--patch={patch}"], check=True)
    for name, text in configuration.generate_manifests(host, "n", stored).items():
        host.write(manifest_path(name), text)
    assert ("30m0s", changed, []) == (stored["certificateValidityPeriod"], pods(host), inspect(host, CHANGED))

    write_manifests(host, {})
    steps.store(compare(host))
    assert (original, [], []) == (pods(host), inspect(host), host.warnings)


def test_a_setting_that_has_reached_only_one_node_leaves_it_again(host):
    original = pods(host)
    write_manifests(host, CHANGED)

    assert ["kube-apiserver", "kube-scheduler", "kubeadm-config"] == inspect(host)
    write_manifests(host, {})
    assert original == pods(host)


@pytest.mark.parametrize(
    ("cluster", "others", "expected"),
    [
        ({"apiServer": {"extraArg": []}, "clusterNme": "a"}, {}, 'unknown field "clusterNme"'),
        ({"apiServer": flags(no_such="1")}, {}, "apiServer.extraArgs: unknown flag: --no-such (expected"),
        ({"controllerManager": flags(node_monitor_period="x")}, {}, 'invalid argument "x" for "--node-monitor-period"'),
        ({"scheduler": flags(v=2)}, {}, "cannot unmarshal number"),
        ({"scheduler": {"extraArgs": {"v": "2"}}}, {}, "a list of mappings, each with a name"),
        ({"scheduler": {"extraVolumes": [{**VOLUME, "hostPath": "/none"}]}}, {}, "n lacks /none"),
        ({}, {"scheduler_config": {"profile": []}}, "kube_scheduler_config: strict decoding error: unknown field"),
        (
            {},
            {"scheduler_config": {"profiles": [{"plugins": {"score": {"enabled": [{"name": "X"}]}}}]}},
            "does not exist",
        ),
        ({}, {"scheduler_config": {"profiles": [{"schedulerName": "a"}]}}, "no profile default-scheduler"),
        ({"scheduler": flags(config="/own")}, {"scheduler_config": {"parallelism": 1}}, "either this or kube_sched"),
        ({}, {"cert_sans": ["a b"]}, 'Invalid value: "a b"'),
        ({}, {"kube_proxy_configuration": {"metricsAddress": ""}}, 'unknown field "metricsAddress"'),
        ({}, {"service_subnet": "10.97.0.0/16"}, "kube_service_subnet: 10.97.0.0/16 (expected 10.96.0.0/16, as in"),
    ],
)
def test_a_bad_setting_is_one_problem(host, cluster, others, expected):
    (problem,) = inspect(host, cluster, **others)

    assert expected in problem


def test_the_scheduler_accepts_a_good_configuration(host):
    profiles = [{"schedulerName": "default-scheduler"}, {"schedulerName": "other"}]

    due = inspect(host, scheduler_config={"profiles": profiles})

    assert (["claim", "kube-scheduler", "kubeadm-config"], []) == (due, host.warnings)


def test_the_diff_lacks_the_key_of_an_extender(host):
    host.check_mode = True
    config = {"extenders": [{"urlPrefix": "https://extender", "tlsConfig": {"keyData": "c2VjcmV0"}}]}

    diff = json.dumps(steps.update_static_pod(compare(host, scheduler_config=config), "kube-scheduler", [])["diff"])

    assert (True, False) == ("https://extender" in diff, "c2VjcmV0" in diff)


def test_kubeadm_knows_the_fields_of_the_kubelet(host):
    host.write(KUBELET_CONFIG, "apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\nmaxPods: 50\n")
    drop_in = without_default_thresholds({**KUBELET_TYPE, "maxPods": 60, "evictionHard": {}})

    assert [(("maxPods",), 50, 60)] == read_change(host, "n", drop_in).changes
    with pytest.raises(InputError, match=r'^kubeadm_kubelet_configuration of n: unknown field "maxPod" '):
        read_change(host, "n", {**KUBELET_TYPE, "maxPod": 60})


def test_only_sans_of_the_inventory_reissue_a_certificate(host):
    assert ["claim", "kubeadm-config"] == inspect(host, cert_sans=["fd00:0::1"], node_sans=["new-node"])
    assert "certificate" in inspect(host, cert_sans=["api.example.com"])
