# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The failures of an upgrade on one node. The scenario operate runs the real programs."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._upgrade.host.release import STAGING
from ansible_collections.quorum.kube.plugins.modules.internal import kubeadm_upgrade

STAGED = f"{STAGING}/kubernetes-v1.34.3"
MANIFESTS = "/etc/kubernetes/manifests"
FILES = ("/usr/local/bin/kubelet", "/var/lib/kubelet/config.yaml")


def run(host, step):
    return host.run_module(kubeadm_upgrade, step=step, version="1.34.3", node_name="n1")


@pytest.fixture(name="worker")
def worker_whose_new_kubelet_fails(host):
    for path in FILES:
        host.write(path, "old ")
    host.write(f"{STAGED}/kubelet", "new ")
    host.add_script(f"{STAGED}/kubeadm", f"printf 'new ' >.{FILES[1]}")
    host.add_script("systemctl", f'[ "$1" != restart ] || cat .{FILES[0]} .{FILES[1]} >>started')
    host.add_script("journalctl", "echo unknown flag")
    return host


def test_O10_binary_and_configuration_change_and_roll_back_together(worker):
    assert [
        "kubelet 1.34.3: it has exited: unknown flag (expected a running process)",
        f"Rolled back: {', '.join(FILES)}. Fix the cause and repeat the run.",
    ] == run(worker, "kubelet")["msg"].splitlines()
    assert "new new old old " == worker.read("/started")


def test_the_control_plane_stops_before_etcd_and_before_the_kubelet_restarts(worker):
    worker.write(f"{MANIFESTS}/kube-apiserver.yaml", "kube-apiserver.advertise-address.endpoint: 127.0.0.1:1")
    worker.write(f"{MANIFESTS}/etcd.yaml", "etcd")
    processes = {1: ("etcd", 2379), 2: ("kube-apiserver", 1), 3: ("kube-scheduler", 10259), 4: ("haproxy", 1)}
    sockets = [f"0: 00000000:{port:04X} 0 0A 0 0 0 0 0 {pid}\n" for pid, (_name, port) in processes.items()]
    worker.write("/proc/net/tcp", "".join(["header\n", *sockets]))
    for pid, (name, _port) in processes.items():
        worker.write(f"/proc/{pid}/comm", name)
        worker.file(f"/proc/{pid}/fd").mkdir()
        worker.file(f"/proc/{pid}/fd/3").symlink_to(f"socket:[{pid}]")
    worker.add_script("sh", 'sed -i "/ ${2##* }$/d" proc/net/tcp')
    manifests = worker.files(MANIFESTS)

    # Nothing starts the API server again.
    assert "The rollback has failed, too: kube-apiserver" in run(worker, "kubelet")["msg"]
    assert [
        "systemctl stop kubelet",
        "sh -c kill -TERM 2",
        "sh -c kill -TERM 3",
        "sh -c kill -KILL 2",
        "sh -c kill -TERM 1",
        "systemctl restart kubelet",
        "systemctl restart kubelet",
    ] == [call for call in worker.calls if call.startswith(("sh", "systemctl stop", "systemctl restart"))]
    assert manifests == worker.files(MANIFESTS)


def test_O9_kubeadm_gets_only_an_upgrade_configuration(worker):
    run(worker, "kubelet")

    config = json.loads(worker.read("/tmp/kubeadm.yaml"))
    assert ("UpgradeConfiguration", True) == (config["kind"], config["apply"]["allowExperimentalUpgrades"])


def test_the_next_run_rolls_back_a_killed_step(worker):
    poll = worker.poll

    def die_after_the_restart(*args, **options):
        if worker.exists("/started"):
            raise SystemExit
        return poll(*args, **options)

    worker.poll = die_after_the_restart
    with pytest.raises(SystemExit):
        run(worker, "kubelet")
    worker.poll = poll

    assert [{"changed": True}, {"changed": False}] == [run(worker, "recover"), run(worker, "recover")]
    assert "new new old old " == worker.read("/started")


@pytest.mark.parametrize("running", ["3.6.5-0", "3.6.14-0"])
def test_O3_etcd_restarts_only_for_a_newer_version(host, running):
    host.write(
        "/etc/kubernetes/manifests/kube-apiserver.yaml", "kube-apiserver.advertise-address.endpoint: 127.0.0.1:1"
    )
    host.write("/etc/kubernetes/manifests/etcd.yaml", f"image: registry.k8s.io/etcd:{running}")
    host.add_script("kubectl", "echo {}")
    host.add_script(f"{STAGED}/kubeadm", "echo registry.k8s.io/etcd:3.6.5-0")

    assert {"changed": False} == run(host, "etcd")


def test_staging_names_the_images_that_a_worker_node_cannot_get(host):
    host.add_script(f"{STAGED}/kubeadm", '[ "$3" != pull ] || exit 1', "echo v1.34.3 r/etcd:1 r/kube-proxy:1 r/pause:1")
    for name in ("kubelet", "kubectl"):
        host.add_script(f"{STAGED}/{name}", "echo v1.34.3")
    host.add_script("/usr/local/bin/ctr", '[ "$3" != pull ] || exit 1', "echo r/pause:1")

    assert ["r/kube-proxy:1"] == [problem["place"] for problem in run(host, "stage")["problems"]]
