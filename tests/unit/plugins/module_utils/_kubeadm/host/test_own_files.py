# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The host's own files outlast `kubeadm reset`. The scenario systems runs the real program."""

from __future__ import annotations

import json
import os

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.host.cluster_state import RECORD, record_start
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.host.node_files import wrong_permissions
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.host.own_files import own_files
from ansible_collections.quorum.kube.plugins.module_utils._linux.spared import sparing
from ansible_collections.quorum.kube.plugins.modules.internal import cluster_identity, kubeadm

LOGIN, PKI, MANIFESTS = "/var/lib/kubelet/config.json", "/etc/kubernetes/pki", "/etc/kubernetes/manifests"
OWN = (
    *(LOGIN, "/var/lib/kubelet/seccomp/profiles/audit_state", f"{MANIFESTS}/own.yaml", "/etc/kubernetes/tmp/notes"),
    *(f"{PKI}/corp-oidc-ca.crt", f"{PKI}/webhook/ca.key", f"{PKI}/etcd/monitoring.crt"),
)
OF_THE_CLUSTER = (
    *(f"{PKI}/{name}" for name in ("ca.key", "ca.key.old", "sa.pub", "etcd/ca.crt", "quorum-kube/keys.yaml")),
    *(f"{MANIFESTS}/{name}" for name in ("kube-scheduler.yaml", "etcd.yaml.bak", "quorum-kube-runtime-test.yaml")),
    *(f"/etc/kubernetes/tmp/{name}/ca.key" for name in ("kubeadm-backup-etcd-1", "certificates-1")),
    *(f"/var/lib/kubelet/{name}" for name in ("pods/1/volumes/token", "pki/kubelet.key", "cpu_manager_state")),
    "/var/lib/kubelet/pods-api/pods-api.sock",
)
KUBE_VIP = "metadata:\n  name: kube-vip\n  namespace: kube-system\n"


@pytest.fixture(autouse=True)
def joined(host):
    erase = "for top in etc/kubernetes/* var/lib/kubelet; do [ ! -d $top ] || find $top/ -mindepth 1 -delete; done"
    host.add_script("kubeadm", erase, "[ ! -e broken ] || { echo no >&2; exit 1; }")
    host.add_script("sync")
    host.write(RECORD, json.dumps({"action": "join", "done": True}))


def reset(host):
    return host.run_module(kubeadm, command="reset", bin_dir=os.path.dirname(host.which("kubeadm")))


def listing(host):
    paths = [path for top in ("/etc", "/var/lib/kubelet/") for path in host.file(top).rglob("*")]
    return {
        str(path).removeprefix(host.root): (
            path.lstat().st_mode,
            path.is_dir() or (path.readlink() if path.is_symlink() else path.read_bytes(), path.lstat().st_mtime_ns),
        )
        for path in paths
    }


def mount(host, path):
    host.write("/proc/self/mountinfo", f"7 1 8:1 /srv {path} rw - ext4 /dev/sda1 rw\n")


def test_only_the_files_of_the_cluster_go(host):
    for path in OWN:
        host.write(path, path, 0o640)
    host.file("/var/lib/kubelet/link").symlink_to("/etc")
    host.file("/var/lib/kubelet/empty").mkdir(mode=0o750)
    before = listing(host)
    for path in OF_THE_CLUSTER:
        host.write(path, "")

    assert reset(host)["changed"]
    assert (before, []) == (listing(host), host.glob("/var/lib/quorum.kube/*"))


def test_they_are_back_after_a_reset_that_has_failed(host):
    host.write(LOGIN, "secret")
    host.write("/broken", "")

    assert (True, "secret") == (reset(host)["failed"], host.read(LOGIN))


def test_the_next_reset_brings_back_what_an_interrupted_one_has_erased(host):
    host.write(LOGIN, "secret")
    interrupted = sparing(host, "kubeadm", own_files(host))
    interrupted.__enter__()
    host.remove(LOGIN)

    assert 0o700 == host.file("/var/lib/quorum.kube/kubeadm.spared").stat().st_mode & 0o777
    reset(host)
    assert "secret" == host.read(LOGIN)


def test_the_directory_of_the_kubelet_can_be_a_link_and_a_mount_in_it_is_not_copied(host):
    host.write("/data/kubelet/config.json", "secret")
    host.write("/data/kubelet/my disk/large", "")
    host.file("/var/lib/kubelet").symlink_to(host.path("/data/kubelet"))
    mount(host, "/data/kubelet/my\\040disk")

    reset(host)

    assert (["/data/kubelet/config.json", "/data/kubelet/my disk"], []) == (
        host.glob("/data/kubelet/*"),
        host.glob("/data/kubelet/*/*"),
    )


def test_a_mount_that_kubeadm_would_empty_stops_the_reset_before_any_change(host):
    host.write(f"{PKI}/shared/ca.crt", "")
    mount(host, f"{PKI}/shared")

    assert reset(host)["msg"].startswith(f"{PKI}/shared: a mount point")
    assert (True, []) == (json.loads(host.read(RECORD))["done"], host.calls)


def test_the_encryption_keys_of_an_adopted_cluster_go_and_its_system_pods_cannot_start_again(host):
    host.write(RECORD, json.dumps({"action": "adopt", "done": True}))
    host.write(f"{MANIFESTS}/kube-apiserver.yaml", f"    - --encryption-provider-config={PKI}/keys.yaml\n")
    host.write(f"{PKI}/keys.yaml", "")
    host.write(f"{MANIFESTS}/kube-vip.yaml", KUBE_VIP)
    host.write(f"{MANIFESTS}/own.yaml", "")

    reset(host)

    assert ({".kube-vip.yaml": KUBE_VIP, "own.yaml": ""}, {}) == (host.files(MANIFESTS), host.files(PKI))


@pytest.mark.parametrize(("is_stacked", "stays"), [(False, True), (True, False)])
def test_the_credentials_for_the_owners_etcd_stay_if_they_are_older_than_the_join(host, is_stacked, stays):
    host.remove(RECORD)
    host.write(f"{PKI}/apiserver-etcd-client.key", "")
    record_start(host, "example", "join")
    if is_stacked:
        host.write(f"{PKI}/etcd/ca.key", "")

    reset(host)

    assert stays == host.exists(f"{PKI}/apiserver-etcd-client.key")


def test_the_plan_gets_a_directory_in_place_of_its_files(host):
    for path in (*OWN[:3], *OF_THE_CLUSTER, f"{MANIFESTS}/.kubelet-keep"):
        host.write(path, "")

    result = host.run_module(cluster_identity, with_own_files=True)

    assert [f"{MANIFESTS}/own.yaml", LOGIN, "/var/lib/kubelet/seccomp"] == result["own_files"]


def test_only_the_files_of_the_cluster_become_private(host):
    for path in ("/etc/kubernetes/cloud.conf", "/etc/kubernetes/admin.conf", f"{PKI}/webhook.key", f"{PKI}/ca.key"):
        host.write(path, "", 0o644)

    assert {"/etc/kubernetes/admin.conf": 0o600, f"{PKI}/ca.key": 0o600} == wrong_permissions(host)
