# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A release is complete and verified before any node is drained."""

from __future__ import annotations

import contextlib
import json
import shutil
import threading
from types import SimpleNamespace

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._backup.backup import Backup
from ansible_collections.quorum.kube.plugins.module_utils._backup.host import restore
from ansible_collections.quorum.kube.plugins.module_utils._downloads.host.artifacts import PARALLEL_IMAGES
from ansible_collections.quorum.kube.plugins.module_utils._drain.drain import CORDON_ANNOTATION
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import API_MANIFEST, manifest_path
from ansible_collections.quorum.kube.plugins.module_utils._upgrade.host.release import STAGING, Release
from ansible_collections.quorum.kube.plugins.modules.internal import kubeadm_images, kubeadm_upgrade, upgrade_info
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_host import USUAL, Fail, error, ignored_failures
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_node import items, kube_object, manifest

STAGED = f"{STAGING}/kubernetes-v1.34.3"
METRICS_SERVER = "registry.k8s.io/metrics-server/metrics-server:v0.9.2"


def stage(host, source="urls", version="v1.34.3"):
    def unpack(_call):
        for name in ("kubeadm", "kubectl", "kubelet"):
            host.put(f"{STAGED}/usr/bin/{name}", mode=0o755)

    host.on(" (--)?version", "v1.34.3")
    host.on("kubelet --version", version)
    host.on("config images list", "r/etcd:1 r/kube-proxy:1 r/pause:1")
    host.on("^ctr .* list", "r/pause:1")
    host.on(" download ", lambda call: host.put(f"{STAGED}/all.{'deb' if call.argv[0] == 'apt-get' else 'rpm'}"))
    host.on("^sh -c", unpack)
    return host.run_module(kubeadm_upgrade, step="stage", version="1.34.3", node_name="m1", source=source)


@pytest.mark.parametrize(
    ("version", "expected"),
    [
        ("v1.34.2", "/var/lib/quorum.kube/kubeadm-release/kubernetes-v1.34.3/kubelet: 1.34.2"),
        (Fail(), "/var/lib/quorum.kube/kubeadm-release/kubernetes-v1.34.3/kubelet: it does not run"),
    ],
)
def test_a_binary_of_another_version_is_rejected(server, version, expected):
    assert expected == error(stage(server, version=version))
    assert [] == server.changes


def test_a_control_plane_node_pulls_all_missing_images(node):
    assert "" == error(stage(node))
    assert [
        "ctr --namespace=k8s.io images pull --hosts-dir=/etc/containerd/certs.d --skip-metadata r/etcd:1",
        "ctr --namespace=k8s.io images pull --hosts-dir=/etc/containerd/certs.d --skip-metadata r/kube-proxy:1",
    ] == sorted(node.changes)


def test_images_are_pulled_together_but_never_more_than_the_limit(server):
    together, running, counts = threading.Barrier(PARALLEL_IMAGES, timeout=60), [], []

    def pull(call):
        running.append(call)
        counts.append(len(running))
        together.wait()
        running.remove(call)

    server.on("^ctr .* pull", pull)
    images = [f"r/app:{number}" for number in range(3 * PARALLEL_IMAGES)]

    assert "" == error(server.run_module(kubeadm_images, version="1.34.3", pull=images))
    assert (len(images), PARALLEL_IMAGES) == (len(counts), max(counts))


@pytest.mark.parametrize(
    ("version", "expected"),
    [
        ("ctr github.com/containerd/containerd/v2 v2.1.4", True),
        ("ctr github.com/containerd/containerd/v2 2.4.2+unknown", True),
        ("ctr containerd.io 1.7.24", False),
        ("ctr github.com/containerd/containerd v1.6.20", False),
    ],
)
def test_a_pull_skips_the_other_platforms_if_ctr_has_that_flag(server, version, expected):
    server.on("^ctr --version", version)

    server.run_module(kubeadm_images, version="1.34.3", pull=["r/a:1"])

    assert expected == ("--skip-metadata" in server.asked("images pull")[0].argv)


@pytest.mark.parametrize(
    ("control_plane", "metrics_server", "expected"),
    [(True, True, [METRICS_SERVER]), (True, False, []), (False, True, [])],
    ids=["control plane", "turned off", "worker"],
)
def test_a_node_that_will_run_metrics_server_pulls_its_image_first(server, control_plane, metrics_server, expected):
    options = {"version": "1.34.3", "control_plane": control_plane, "metrics_server": metrics_server}

    assert expected == server.run_module(kubeadm_images, **options)["missing"]


def pull_metrics_server(host, *answers):
    host.on("^ctr .* pull", *answers)
    options = {"version": "1.34.3", "control_plane": True, "metrics_server": True}
    return host.run_module(kubeadm_images, pull=[METRICS_SERVER], **options)


def test_the_image_of_metrics_server_gets_five_attempts(server):
    pull_metrics_server(server, Fail(), Fail(), Fail(), Fail(), "")

    assert (5, []) == (len(server.asked("^ctr .* pull")), server.warnings)


def test_the_kubelet_gets_its_chance_with_the_image_of_metrics_server(server):
    result = pull_metrics_server(server, Fail("login required"))

    assert "" == error(result)
    assert [f"the image {METRICS_SERVER} is left to the kubelet, after this error: login required"] == server.warnings


def test_a_restore_needs_the_etcd_image_of_its_backup(server):
    def list_images(call):
        with open(call.argv[-1].removeprefix("--config=")) as file:
            return f"r/etcd:{json.load(file)['etcd']['local'].get('imageTag', 'default')}"

    backup = Backup("T", {}, "", {"etcd": {"local": {"imageTag": "saved"}}}, {}, [], {}, "3.6.5", 7, 32)
    server.put(restore.STAGED, json.dumps(restore.Staged(backup._asdict(), [], {}, [])._asdict()))
    server.on("config images list", list_images)
    server.on("^ctr .* list", "r/pause:1")
    options = {"version": "1.34.3", "control_plane": True, "cluster_configuration": {"etcd": {"local": {}}}}

    assert ["r/etcd:saved"] == server.run_module(kubeadm_images, **options)["missing"]


def test_all_images_that_stay_missing_are_reported_after_one_attempt_of_kubeadm(server):
    server.on("^ctr .* pull .* r/[abc]:1", Fail())
    server.on("config images pull", Fail())
    server.on("^ctr .* list", "r/b:1 r/d:1")

    result = server.run_module(kubeadm_images, version="1.34.3", pull=["r/a:1", "r/b:1", "r/c:1", "r/d:1"])

    assert ("r/a:1: refused\nr/c:1: refused", 1) == (error(result), len(server.asked("config images pull")))


@pytest.mark.parametrize(("answer", "fails"), [(USUAL, False), (Fail(), True)])
def test_kubeadm_pulls_an_image_that_needs_the_login_of_the_runtime(server, answer, fails):
    server.on("^ctr .* pull", Fail())
    server.on("config images pull", answer)

    assert fails == bool(error(stage(server)))


def stage_with_apt(host):
    host.put("/usr/bin/apt-get", mode=0o755)
    return stage(host, "packages")


def test_packages_are_downloaded_and_unpacked_but_not_installed(server):
    assert "" == error(stage_with_apt(server))
    assert [
        "dpkg --force-confold --configure --pending",
        "update",
        (
            "install --allow-change-held-packages --allow-downgrades --no-remove --download-only "
            "kubeadm=1.34.3-* kubelet=1.34.3-* kubectl=1.34.3-*"
        ),
        "download kubeadm=1.34.3-* kubelet=1.34.3-* kubectl=1.34.3-*",
        'sh -c dpkg-deb --extract "$0" "$1" staged/all.deb staged',
        "ctr --namespace=k8s.io images pull --hosts-dir=/etc/containerd/certs.d --skip-metadata r/kube-proxy:1",
        "changed staged/all.deb",
        "changed staged/kubeadm",
        "changed staged/kubectl",
        "changed staged/kubelet",
    ] == [change.replace(STAGED, "staged").rpartition("Retries=3 ")[2] for change in server.changes]


def test_no_failed_download_goes_unnoticed(new_host):
    assert [
        "update",
        "ctr --namespace=k8s.io images pull --hosts-dir=/etc/containerd/certs.d --skip-metadata r/kube-proxy:1",
        "dpkg --force-confold --configure --pending",
    ] == [line.rpartition("Retries=3 ")[2] for line in ignored_failures(new_host, stage_with_apt)]


def test_dnf_downloads_packages_that_are_held(server):
    assert "" == error(stage(server, "packages"))
    assert "--setopt=disable_excludes=all,*" in server.asked(" download ")[0].argv

    Release(server, "1.34.3", from_packages=True).install_rest()
    assert (
        "dnf --assumeyes --quiet install --setopt=disable_excludes=all,* "
        "/var/lib/quorum.kube/kubeadm-release/kubernetes-v1.34.3/all.rpm"
    ) == server.history[-1].line


@pytest.mark.parametrize("failing", ["none", "apt-get", "apt-mark"])
def test_the_packages_are_held_again_even_after_a_failure(server, failing):
    server.put("/usr/bin/apt-get", mode=0o755)
    server.put(f"{STAGED}/all.deb")
    server.on(f"^{failing}", Fail())

    with pytest.raises((OSError, ValueError)) if failing != "none" else contextlib.nullcontext():
        Release(server, "1.34.3", from_packages=True).install_rest()

    assert [
        f"install --allow-change-held-packages --allow-downgrades --no-remove {STAGED}/all.deb",
        "apt-mark hold kubeadm kubelet kubectl",
    ] == [change.rpartition("Retries=3 ")[2] for change in server.changes]


def inspect(node, **options):
    node.put("/var/lib/file")
    for name in ("kube-apiserver", "kube-controller-manager", "kube-scheduler"):
        node.put(f"/tmp/{name}.yaml", manifest(name))
    node.on("--raw=/metrics", 'apiserver_requested_deprecated_apis{group="old",removed_release="1.34"} 1')
    node.on("get csidrivers.* --all-namespaces", items("object"))
    node.on("get configmaps", items("config map"))
    node.on("dryRun=All", Fail("Error from server (Timeout): webhook"))
    return node.run_module(upgrade_info, node_name="m1", **options)


def test_the_plan_learns_about_edits_clients_and_webhooks_after_a_drained_node_is_back(node):
    node.put(manifest_path("kube-scheduler"), manifest("kube-scheduler", "--v=9"))
    drained = kube_object("Node", "n1", ready=False, annotations={CORDON_ANNOTATION: "true"})
    node.on(
        "get nodes",
        items(drained, {**drained, **kube_object("Node", "n2", ready=True, annotations={CORDON_ANNOTATION: "true"})}),
        items(kube_object("Node", "n3", ready=False)),
    )

    result = inspect(node, objects=True)

    assert {
        "edited_flags": {"kube-apiserver": [], "kube-controller-manager": [], "kube-scheduler": ["--v"]},
        "deprecated_apis": [{"group": "old", "removed_release": "1.34"}],
        "admission_error": "webhook",
    } == {key: result["node"][key] for key in ("edited_flags", "deprecated_apis", "admission_error")}
    assert (["object", "config map"], 2, []) == (
        json.loads(result["objects"]),
        len(node.asked("get nodes")),
        node.changes,
    )


def test_a_node_without_an_api_reports_only_that(node):
    node.on("10.0.0.1:6443", 500)

    assert "/readyz returns 500" == inspect(node, objects=True)["node"]["errors"]["kube-apiserver"]
    assert [] == node.asked("^kubectl")


def test_manifests_of_an_interrupted_upgrade_do_not_count_as_edited(node):
    node.put(API_MANIFEST, manifest("kube-apiserver", "--new=1", tag="v1.34.3"))

    result = inspect(node)

    assert ({}, "", "[]") == (result["node"]["edited_flags"], result["node"]["admission_error"], result["objects"])


def test_an_edit_is_found_with_a_kubeadm_of_another_patch_version(node):
    node.put(API_MANIFEST, manifest("kube-apiserver", "--new=1", tag="v1.33.2"))

    assert ["--new"] == inspect(node)["node"]["edited_flags"]["kube-apiserver"]


def test_the_fullest_disk_counts(node, monkeypatch):
    node.put("/var/lib/containerd/file")
    monkeypatch.setattr(
        shutil, "disk_usage", lambda path: SimpleNamespace(total=9, free=1 if "containerd" in path[-10:] else 8)
    )

    assert 1 == inspect(node)["node"]["free_bytes"]
    assert "/var/lib/containerd" == inspect(node)["node"]["disk_path"]


def test_the_plan_reads_the_config_maps_of_kube_system(node):
    node.on("get nodes", items())

    inspect(node, objects=True)

    assert node.asked(
        "get configmaps kubeadm-config kubelet-config kube-proxy --namespace=kube-system --ignore-not-found"
    )


@pytest.mark.parametrize(("from_packages", "directory"), [(True, "/usr/bin"), (False, "/usr/local/bin")])
def test_a_release_replaces_the_binaries_of_its_source_and_keeps_a_pinned_etcd(server, from_packages, directory):
    release, cluster = Release(server, "1.34.3", from_packages), {"etcd": {"local": {"imageTag": "own"}}}

    assert (directory, cluster["etcd"]) == (release.bin_dir, release.configuration(cluster)["etcd"])
