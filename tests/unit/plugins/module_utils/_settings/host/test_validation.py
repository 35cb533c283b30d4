# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What is due on a node, and which settings are rejected before any node changes."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.scheduler_record import ANNOTATION
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import manifest_path
from ansible_collections.quorum.kube.plugins.module_utils._settings.files import SCHEDULER
from ansible_collections.quorum.kube.plugins.module_utils._settings.host.state import (
    PREVIOUS_PROXY_KEY,
    RECORD,
    restart_marker,
)
from ansible_collections.quorum.kube.plugins.module_utils._settings.manifests import changed_spec, manifest_changes
from ansible_collections.quorum.kube.plugins.modules.internal import control_plane_settings_info
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_host import USUAL, Fail
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_node import manifest

NAME = "kube-scheduler"
PROXY = {"config.conf": "kind: KubeProxyConfiguration\nmode: nftables\n"}
FLAG = {"cluster_configuration": {"scheduler": {"extraArgs": [{"name": "v", "value": "2"}]}}}
PROFILES = {"scheduler_config": {"profiles": [{"schedulerName": "default-scheduler"}]}}
OWNED = '[["scheduler", "extraArgs", "old"]]'


def state(node, requested, generated=None):
    flags = {"scheduler_config": f"--config={SCHEDULER.path}"}
    if "scheduler" in requested.get("cluster_configuration", {}):
        flags["cluster_configuration"] = "--v=2"
    node.put(f"/tmp/{NAME}.yaml", generated or manifest(NAME, *(flags[key] for key in flags if key in requested)))
    node.put("/tmp/kube-apiserver.yaml", manifest("kube-apiserver"))
    result = node.run_module(control_plane_settings_info, node_name="m1", requested=requested)
    found = result["state"]
    assert any(not line.startswith("ConfigMap") for line in found.get("problems", ())) == result["refuses"]
    assert [] == [change for change in node.changes if not change.startswith("ctr")]
    return found


@pytest.mark.parametrize(
    ("requested", "record", "expected"),
    [
        pytest.param({}, {}, [], id="nothing"),
        pytest.param(FLAG, {}, ["claim", NAME, "kubeadm-config"], id="a flag"),
        pytest.param({"cert_sans": ["new"]}, {}, ["claim", "certificate", "kubeadm-config"], id="a name"),
        pytest.param(
            {}, {"ClusterConfiguration": OWNED}, ["kubeadm-config"], id="a field that the inventory has dropped"
        ),
        pytest.param({"kube_proxy_configuration": {"oomScoreAdj": 1}}, {}, ["kube-proxy"], id="a field of kube-proxy"),
        pytest.param({"proxy_mode": "nftables"}, {}, ["claim"], id="a field that kube-proxy has"),
        pytest.param(
            {}, {PREVIOUS_PROXY_KEY: PROXY["config.conf"]}, ["kube-proxy"], id="an interrupted change of kube-proxy"
        ),
    ],
)
def test_the_due_steps(node, requested, record, expected):
    node.config_maps.update({"kube-proxy": PROXY, RECORD: record})

    found = state(node, requested)

    assert (expected, True) == (found["due"], bool(found["checksum"]))


def test_a_field_of_kube_proxy_that_the_inventory_has_dropped_is_due(node):
    node.config_maps["kube-proxy"] = {"config.conf": PROXY["config.conf"] + "oomScoreAdj: 1"}
    node.config_maps[RECORD] = {"KubeProxyConfiguration": '[["oomScoreAdj"]]'}

    assert ["kube-proxy"] == state(node, {})["due"]


def test_an_interrupted_restart_is_due(node):
    node.put(restart_marker(NAME))

    assert [NAME] == state(node, {})["due"]


def test_settings_for_a_missing_kube_proxy_are_reported(node):
    assert ("kube-proxy" in state(node, {"kube_proxy_configuration": {"oomScoreAdj": 1}})["due"], 1) == (
        False,
        len(node.warnings),
    )


def test_a_node_without_an_api_is_not_compared(node):
    node.on("get .*configmap/", Fail())

    assert ("", [], 1) == (*map(state(node, FLAG).get, ("checksum", "due")), len(node.warnings))


def test_the_endpoint_replaces_a_local_api_server_that_is_down(node):
    node.on("get .*configmap/", lambda call: Fail() if "--server=https://10.0.0.1:6443" in call.argv else USUAL)

    assert NAME in state(node, FLAG)["due"]


REJECTED = Fail("Error: unknown flag")


@pytest.mark.parametrize(
    ("requested", "pattern", "expected"),
    [
        pytest.param(FLAG, "config validate", ["kubeadm_cluster_configuration: Error: unknown flag"], id="by kubeadm"),
        pytest.param(
            {"kube_proxy_configuration": {"typo": 1}},
            "config validate",
            ["kubeadm_kube_proxy_configuration: Error: unknown flag"],
            id="by kubeadm, for kube-proxy",
        ),
        pytest.param(
            FLAG,
            "^ctr.*--version",
            ["kubeadm_cluster_configuration: scheduler.extraArgs: unknown flag"],
            id="by the component",
        ),
        pytest.param(
            PROFILES, "^ctr.*--write-config-to", ["kube_scheduler_config: unknown flag"], id="by the scheduler"
        ),
        pytest.param(
            {"scheduler_config": {"profiles": [{"schedulerName": "a"}]}},
            "^none",
            ["kube_scheduler_config: profiles: no profile default-scheduler"],
            id="no default profile",
        ),
        pytest.param(
            {"proxy_mode": "ipvs"},
            "^none",
            ["kubeadm_kube_proxy_configuration: mode: ipvs"],
            id="the mode of kube-proxy",
        ),
        pytest.param(
            {"cluster_configuration": {"networking": {"dnsDomain": "a"}}},
            "^none",
            ["kubeadm_cluster_configuration: networking.dnsDomain: a"],
            id="the domain",
        ),
        pytest.param(
            {"authentication_config": {"anonymous": {"enabled": False}}},
            "^none",
            [
                (
                    "kube_authentication_config: anonymous: no access to /healthz, /livez, /readyz, /version, "
                    "/api/v1/namespaces/kube-public/configmaps/cluster-info"
                )
            ],
            id="no anonymous probes",
        ),
    ],
)
def test_a_rejected_setting_makes_no_step_due(node, requested, pattern, expected):
    node.config_maps["kube-proxy"] = PROXY
    node.on(pattern, REJECTED)

    found = state(node, requested)

    assert expected == [problem.partition(" (expected")[0] for problem in found["problems"]]
    assert [] == found["due"]


def test_the_components_validate_in_a_container_without_access_to_the_cluster(node):
    node.put(manifest_path(NAME), manifest(NAME, "--feature-gates=A=true"))

    assert NAME in state(node, PROFILES)["due"]
    assert [
        (
            "ctr --address=/run/containerd/containerd.sock --namespace=k8s.io run --rm --read-only "
            "registry/kube-scheduler:v1.33.4 quorum-kube-check kube-scheduler --bind-address=127.0.0.1 "
            "--feature-gates=A=true --config=/etc/kubernetes/pki/quorum-kube/scheduler.yaml --version"
        ),
        (
            "ctr --address=/run/containerd/containerd.sock --namespace=k8s.io run --rm --read-only "
            "--mount=type=bind,src=/tmp/scheduler,dst=/tmp/scheduler,options=rbind:ro "
            "registry/kube-scheduler:v1.33.4 quorum-kube-check kube-scheduler --feature-gates=A=true "
            "--config=/tmp/scheduler/config --secure-port=0 --write-config-to=/dev/null"
        ),
    ] == node.changes
    assert "/tmp/scheduler/kubeconfig" in node.read("/tmp/scheduler/config")


def test_a_container_that_cannot_start_only_warns(node):
    node.on("^ctr", Fail("no such image"))

    assert (True, 1) == (NAME in state(node, FLAG)["due"], len(node.warnings))


@pytest.mark.parametrize(
    ("path", "kind", "is_missing"),
    [
        ("/etc", "Directory", False),
        ("/etc", "File", True),
        ("/none", "Directory", True),
        ("/none", "DirectoryOrCreate", False),
        (SCHEDULER.path, "File", False),
    ],
)
def test_a_volume_must_exist_on_the_node(node, path, kind, is_missing):
    volume = f"  volumes: [{{name: own, hostPath: {{path: {path}, type: {kind}}}}}]"
    requested = {"cluster_configuration": {"scheduler": {"extraVolumes": [{"name": "own"}]}}, **PROFILES}

    found = state(node, requested, manifest(NAME).replace("  volumes: []", volume))

    assert is_missing == any(f"m1 lacks {path}" in problem for problem in found["problems"])


def pod(*flags, **container):
    volumes = [{"name": name} for name in ("certs", "unmounted")]
    container = {"command": ["binary", *flags], "volumeMounts": [{"name": "certs"}], **container}
    return {"spec": {"containers": [container, {"name": "sidecar"}], "volumes": volumes}}


@pytest.mark.parametrize(
    ("flag", "command", "probe"),
    [
        ("v", ["--manual=1", "--authorization-mode=RBAC", "--bind-address=a", "--v=2"], "old"),
        ("bind-address", ["--manual=1", "--authorization-mode=RBAC", "--v=1", "--bind-address=b"], "new"),
        ("authorization-config", ["--manual=1", "--bind-address=a", "--v=1", "--authorization-config=/a"], "old"),
    ],
)
def test_only_the_managed_flag_changes_in_a_manifest(flag, command, probe):
    current = pod(
        "--manual=1", "--authorization-mode=RBAC", "--bind-address=a", "--v=1", livenessProbe="old", image="old"
    )
    generated = pod("--authorization-config=/a", "--bind-address=b", "--v=2", livenessProbe="new", image="new")

    spec = changed_spec(current, generated, manifest_changes(current, generated, [("extraArgs", flag)]))

    assert pod(*command, livenessProbe=probe, image="old", env=[])["spec"] == spec


@pytest.mark.parametrize(
    ("answer", "problems"),
    [(Fail('E1 "command failed" err="unknown \\"a\\""'), ['kube_scheduler_config: unknown "a"']), (USUAL, [])],
)
def test_the_error_of_a_component_in_the_format_of_klog_counts(node, answer, problems):
    node.on("--write-config-to", answer)

    assert (problems, []) == (
        [line.partition(" (expected")[0] for line in state(node, PROFILES)["problems"]],
        node.warnings,
    )


def test_an_edit_of_kubeadm_config_alone_is_repaired(node):
    node.config_maps[RECORD] = {"ClusterConfiguration": '[["scheduler", "extraArgs", "v"]]'}
    node.put(manifest_path(NAME), manifest(NAME, "--v=2"))

    assert ["kubeadm-config"] == state(node, FLAG)["due"]


def test_profiles_that_the_inventory_has_dropped_leave_the_record_of_the_gate(node):
    cluster = {"metadata": {"name": "kubeadm-config"}, "data": node.config_maps["kubeadm-config"]}
    node.on(
        "get .*configmap/",
        {"items": [cluster, {"metadata": {"name": "kube-system", "annotations": {ANNOTATION: "{}"}}}]},
    )

    assert ["kubeadm-config"] == state(node, {})["due"]
    assert "--ignore-not-found" in node.asked("configmap/")[0].argv


def test_a_file_with_the_requested_content_needs_no_restart(node):
    node.put(SCHEDULER.path, SCHEDULER.text(PROFILES["scheduler_config"]))

    assert NAME not in state(node, PROFILES, manifest(NAME))["due"]


def test_a_damaged_kubeadm_config_is_named_as_the_cause(node):
    node.config_maps["kubeadm-config"]["ClusterConfiguration"] += "scheduler: {extraArgs: {v: 2}}"
    node.on("10.0.0.1:6443", 500)

    assert state(node, FLAG)["problems"][0].startswith("ConfigMap kubeadm-config: scheduler.extraArgs")


def test_kube_proxy_can_be_turned_off_and_then_gets_no_settings(node):
    node.config_maps["kube-proxy"] = PROXY
    requested = {"cluster_configuration": {"proxy": {"disabled": True}}, "kube_proxy_configuration": {"oomScoreAdj": 1}}

    assert ["claim", "kubeadm-config"] == state(node, requested)["due"]


@pytest.mark.parametrize(
    ("flags", "due"), [("", [NAME]), ("--bind-address=127.0.0.1\0--v=9", [NAME]), ("--bind-address=127.0.0.1", [])]
)
def test_a_process_with_other_flags_than_its_manifest_is_due(node, flags, due):
    pid = node.pods[NAME][0]
    node.put("/proc/uptime", "1 1")
    node.put(f"/proc/{pid}/stat", "1 (name) " + "0 " * 20)
    node.put(f"/proc/{pid}/cmdline", f"{NAME}\0{flags}")
    assert due == state(node, {})["due"]

    node.put("/etc/kubernetes/manifests/copy", manifest(NAME))
    assert len(due) == len(state(node, {}).get("problems", ()))
