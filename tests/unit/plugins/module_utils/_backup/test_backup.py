# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which configuration and files a backup carries over."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._backup.backup import (
    Backup,
    named_files,
    required_files,
    restore_config,
    with_manual_changes,
)
from ansible_collections.quorum.kube.plugins.module_utils._backup.repository import Repository


def args(*flags):
    return [dict(zip(("name", "value"), flag.split("=", 1))) for flag in flags]


def pod(flags, *volumes):
    mounts = [{"name": name, "mountPath": f"/in/{name}"} for name in volumes]
    return {
        "spec": {
            "containers": [{"command": ["kube-apiserver", *flags.split()], "volumeMounts": mounts}],
            "volumes": [{"name": name, "hostPath": {"path": f"/srv/{name}"}} for name in volumes],
        }
    }


def test_manual_changes_of_the_manifest_enter_the_configuration():
    cluster = {"apiServer": {"extraArgs": args("same=1", "v=1")}}
    generated = pod("--same=1 --v=1 --etcd-servers=a", "k8s-certs")
    edited = pod("--same=1 --v=2 --etcd-servers=b --key /in/enc/key --on --twice=a --twice=b=c", "k8s-certs", "enc")
    volume = {"name": "enc", "hostPath": "/srv/enc", "mountPath": "/in/enc", "readOnly": False, "pathType": ""}
    flags = args("same=1", "v=2", "key=/in/enc/key", "on=true", "twice=a", "twice=b=c")

    assert cluster == with_manual_changes(cluster, generated, generated)
    assert {"extraArgs": flags, "extraVolumes": [volume]} == with_manual_changes(cluster, edited, generated)[
        "apiServer"
    ]


def test_named_files_are_found_through_mounts_and_other_files():
    saved = {
        "/etc/kubernetes/pki/sni.crt": "",
        "/etc/kubernetes/pki/sni.key": "",
        "/srv/api/admission.yaml": "path: hooks/config.yaml",
        "/srv/api/hooks/config.yaml": '{"loop": "/in/admission.yaml", "key": "/etc/kubernetes/pki/apiserver.key"}',
        "/srv/profiles.yaml": "unmounted: /etc/shadow",
    }
    others = ["/etc/kubernetes/pki/apiserver.key", "/etc/shadow", "/srv/api/audit.log", "/srv/api/unused"]
    sni = "tls-sni-cert-key=/etc/kubernetes/pki/sni.crt,/etc/kubernetes/pki/sni.key:example.com"
    cluster = {
        "apiServer": {
            "extraArgs": args("admission-control-config-file=/in/admission.yaml", "audit-log-path=/in/audit.log", sni),
            "extraVolumes": [{"hostPath": "/srv/api/", "mountPath": "/in/"}],
        },
        "scheduler": {
            "extraArgs": args("config=/config"),
            "extraVolumes": [{"hostPath": "/srv/profiles.yaml", "mountPath": "/config"}],
        },
    }

    assert list(saved) == named_files(cluster, {**saved, **dict.fromkeys(others, "")}.get)


def test_the_inventory_overrides_the_configuration_of_the_backup():
    def cluster(endpoint, sans, *flags):
        return {
            "kind": "ClusterConfiguration",
            "apiServer": {"certSANs": sans, "extraArgs": args(*flags)},
            "etcd": {"external": {"endpoints": [endpoint]}},
        }

    kubelet = {"maxPods": 50, "resolvConf": "/old"}
    saved = cluster("old", ["old", "m1", "10.0.0.1", "fd00::1"], "key=a", "v=1")
    saved["etcd"]["external"]["httpEndpoints"] = ["old"]
    backup = Backup("T", {}, "", saved, kubelet, [], {"m1": "10.0.0.1"}, "3.6.14", 1, 1, ["fd00::1"])
    config = [{"kind": "InitConfiguration"}, cluster("new", ["new"], "v=2"), {"kind": "KubeletConfiguration"}]

    assert [
        {"kind": "InitConfiguration", "skipPhases": ["addon"]},
        cluster("new", ["new", "old"], "key=a", "v=2"),
        {"kind": "KubeletConfiguration", "maxPods": 50},
    ] == restore_config(config, backup)


@pytest.mark.parametrize("pods", [{}, {"podSubnet": "10.244.0.0/16"}])
def test_only_a_cluster_that_had_a_pod_subnet_gets_one(pods):
    services = {"serviceSubnet": "10.96.0.0/12"}
    backup = Backup("T", {}, "", {"networking": {**services, **pods}}, {}, [], {}, "3.6.14", 1, 1)
    config = [{"kind": "ClusterConfiguration", "networking": {**services, "podSubnet": "10.244.0.0/16"}}]

    assert {**services, **pods} == restore_config(config, backup)[0]["networking"]


def test_a_flag_that_kubeadm_generates_and_a_volume_without_a_host_path_are_no_manual_changes():
    generated, edited = pod("--default=1"), pod("--default=1", "scratch")
    edited["spec"]["volumes"] = [{"name": "scratch", "emptyDir": {}}]

    assert {"apiServer": {}} == with_manual_changes({}, edited, generated)


def test_a_required_file_is_behind_the_innermost_mount_and_shared_by_all_nodes():
    section = {
        "extraArgs": args(
            "a-file=/in/keys/a", "b-config=/in/b", "c-file=/unmounted", "d-file=/etc/kubernetes/pki/apiserver.key"
        ),
        "extraVolumes": [{"hostPath": "/srv", "mountPath": "/in"}, {"hostPath": "/keys", "mountPath": "/in/keys"}],
    }

    assert {"a-file": "/keys/a", "b-config": "/srv/b"} == required_files(section)


@pytest.mark.parametrize(
    ("output", "expected"),
    [
        ("retrying\nFatal: denied\nIs there a repository?\n", "denied"),
        ("repository is already locked by PID 7\nlock was created\n", "repository is already locked by PID 7"),
        ("first\nlast\n\n", "last"),
        ("403 Forbidden\nmain.deleteFiles\n\tdelete.go:47\nruntime.goexit\n\tasm_amd64.s:1594\n", "403 Forbidden"),
        ("https://user:secret@host 12345678 in eu-1", "https://host ******** in eu-1"),
    ],
)
def test_the_error_of_restic_has_its_reason_and_no_credentials(output, expected):
    assert expected == Repository("", "12345678", {"REGION": "eu-1"}).error(output)
