# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""How the modules reach, stop and watch the static pods of a node."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.host import (
    cluster_state,
    configuration,
    control_plane,
)
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.host.components import components, kubelet_setting
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.host.crash_watch import CrashWatch
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.host.kubectl import kubectl
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import (
    API_MANIFEST,
    KUBELET_CONFIG,
    KUBELET_DROP_IN,
    MANIFESTS,
)
from ansible_collections.quorum.kube.plugins.modules.internal import control_plane_pods, kubeadm_images
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_host import USUAL, Fail, error

NAME = "kube-scheduler"


def test_kubectl_uses_the_local_api_server_and_discovers_only_built_in_groups(node):
    def cached_groups(call):
        cache = Path(call.argv[2].removeprefix("--cache-dir="))
        return (cache / "discovery/10.0.0.1_6443/servergroups.json").read_text(encoding="utf-8")

    node.on("get nodes", cached_groups)

    assert "apps" in [group["name"] for group in json.loads(kubectl(node, "get", "nodes"))["groups"]]
    argv = node.history[0].argv
    assert ("--kubeconfig=/etc/kubernetes/admin.conf", "--server=https://10.0.0.1:6443") == (argv[1], argv[3])


@pytest.mark.parametrize(
    ("status", "is_ready"), [(200, True), (401, True), (403, True), (404, False), (500, False), (Fail(), False)]
)
def test_a_server_that_rejects_anonymous_requests_counts_as_ready(node, status, is_ready):
    node.on("10.0.0.1:6443", status)

    assert is_ready == (not control_plane.api_error(node, "10.0.0.1", 6443, "kubernetes"))
    assert is_ready == (not next(components(node)).error)
    assert isinstance(status, Fail) == next(components(node)).is_closed


def test_a_restart_ends_only_its_component_and_waits_for_a_healthy_successor(node):
    before = dict(node.pods)

    control_plane.restart_component(node, NAME)

    assert ["sh -c kill -TERM 104", "wait 30 s", "wait 120 s: 127.0.0.1:10259/healthz"] == node.events
    assert [NAME] == [name for name in before if before[name] != node.pods[name]]


def test_a_new_kubelet_ends_the_back_off_of_a_component(node):
    node.crashing.add(NAME)
    node.on("systemctl restart kubelet", lambda _call: node.crashing.clear() or USUAL)

    control_plane.restart_component(node, NAME)

    assert NAME in node.pods


@pytest.mark.parametrize(
    ("pattern", "answer", "found"), [("kill", Fail(), "the old process still runs"), (":10259", 401, "HTTP 401")]
)
def test_neither_the_old_process_nor_an_unhealthy_one_completes_a_restart(node, pattern, answer, found):
    node.on(pattern, answer)

    with pytest.raises(InputError, match=found):
        control_plane.restart_component(node, NAME)


def test_a_worker_node_has_no_api_server_to_restart(server):
    with pytest.raises(InputError, match="no API server from kubeadm"):
        control_plane.restart_component(server, "kube-apiserver")


@pytest.mark.parametrize(("pods", "is_crashing"), [("aaa", False), ("aaaa", True), ("aabb", False)])
def test_a_fourth_start_of_one_pod_is_a_crash_loop(server, pods, is_crashing):
    for number in range(5):
        server.put(f"/var/log/pods/kube-system_{NAME}-old/{NAME}/{number}.log")
    watch = CrashWatch(server)
    for number, pod in enumerate(pods):
        path = f"/var/log/pods/kube-system_{NAME}-{pod}/{NAME}/{number}.log"
        server.put(path)
        problems = watch.problems()
        server.remove(path)  # The kubelet keeps only the last logs.

    assert is_crashing == bool(problems)


@pytest.mark.parametrize(
    ("name", "key", "text"), [("missing", "key", "new"), ("own", "missing", "new"), ("own", "key", "old")]
)
def test_a_config_map_is_neither_created_nor_patched_without_a_change(node, name, key, text):
    node.config_maps["own"] = {"key": "old"}

    control_plane.edit_config_map(node, "kube-system", name, key, lambda _old: text)

    assert [] == node.changes


def test_a_restart_waits_until_the_api_server_has_stopped_and_listens_again(node):
    old = node.pods["kube-apiserver"][0]

    assert "" == error(node.run_module(control_plane_pods, state="restarted"))
    assert node.pods["kube-apiserver"][0] > old


def test_a_stop_waits_for_the_port_and_keeps_the_manifests_private(node):
    assert "" == error(node.run_module(control_plane_pods, state="stopped"))
    assert ({}, 0o700) == (node.pods, node.file("/etc/kubernetes/quorum.kube.stopped").stat().st_mode & 0o777)


def test_the_manifests_return_after_a_restart_that_cannot_stop_the_api_server(node):
    before = node.files(MANIFESTS)
    node.units.clear()

    assert "kube-apiserver: port 6443 is open after 300 s" == error(
        node.run_module(control_plane_pods, state="restarted")
    )
    assert before == node.files(MANIFESTS)


def test_a_start_leaves_running_pods_alone_and_waits_for_the_configured_port(node):
    assert not node.run_module(control_plane_pods, state="started")["changed"]

    node.put(API_MANIFEST, node.read(API_MANIFEST) + "    - --secure-port=7443\n  # - --secure-port=8443\n")
    assert "port 7443 is closed" in error(node.run_module(control_plane_pods, state="started"))


def test_kubeadm_generates_manifests_only_in_a_dry_run(node):
    configuration.generate_manifests(node, "m1", {"kind": "ClusterConfiguration"})

    (call,) = node.history
    assert ("--dry-run" in call.argv, call.env) == (True, {"KUBEADM_INIT_DRYRUN_DIR": node.path("/tmp")})


@pytest.mark.parametrize(("kind", "kinds"), [("ClusterConfiguration", 2), ("KubeletConfiguration", 3)])
def test_kubeadm_validates_a_document_together_with_exactly_one_cluster(node, kind, kinds):
    configuration.document_problems(node, "place", {"kind": kind})

    text = node.read("/tmp/kubeadm.yaml")
    assert (kinds, 1) == (text.count('"kind"'), text.count('"ClusterConfiguration"'))


def test_the_drop_in_of_the_kubelet_outranks_the_file_of_kubeadm(server):
    server.put(KUBELET_CONFIG, "serverTLSBootstrap: false\n")
    server.put(KUBELET_DROP_IN, "serverTLSBootstrap: true\n")

    assert "true" == kubelet_setting(server, "serverTLSBootstrap")


def test_no_cni_file_counts_as_new_without_a_record_of_the_old_ones(server):
    server.put(cluster_state.RECORD, {"done": True})
    server.put("/etc/cni/net.d/own.conflist")

    assert [] == cluster_state.new_cni_files(server)


def test_the_configuration_and_the_pods_of_a_node_are_read_where_they_are(node):
    node.on("lease/m1", "2100-01-01T00:00:00Z True")

    control_plane.cluster_configuration(node)
    control_plane.wait_for_node_contact(node, "m1")

    assert node.asked("kubeadm-config --namespace=kube-system")
    assert node.asked("pods --all-namespaces --field-selector=spec.nodeName=m1")


def test_check_mode_neither_moves_a_manifest_nor_pulls_an_image(node):
    for module, options in (
        (control_plane_pods, {"state": "stopped"}),
        (kubeadm_images, {"version": "1.34.3", "pull": "a"}),
    ):
        assert (True, []) == (node.run_module(module, check_mode=True, **options)["changed"], node.events)
