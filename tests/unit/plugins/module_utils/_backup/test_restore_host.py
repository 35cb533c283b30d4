# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a restore does on a host. The scenario platform tests it with the real etcd and kubeadm."""

from __future__ import annotations

import base64
import json
from types import SimpleNamespace

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._backup.backup import Backup, SavedFile, pack
from ansible_collections.quorum.kube.plugins.module_utils._backup.host import restore, restore_info
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.host.cluster_state import RECORD
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import API_MANIFEST, PKI
from ansible_collections.quorum.kube.plugins.modules.internal import cluster_restore, cluster_restore_info
from ansible_collections.quorum.kube.tests.unit.plugins.modules.cluster_pki import add_certificate
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_host import Fail
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_node import kube_object

CLUSTER = {"etcd": {"local": {"dataDir": "/data"}}}
BACKUP = Backup("T", {"cluster_name": "example"}, "same", CLUSTER, {}, [], {"m1": "10.0.0.1"}, "3.6.5", 7, 32)
STAGED = restore.Staged(BACKUP, [], {}, [])
MEMBER = {"step": "member", "members": [{"name": "m1", "address": "10.0.0.1"}], "member_name": "m1"}


@pytest.fixture
def member(host):
    host.write(restore.RESTORE_SNAPSHOT, "data" + "c" * 32)
    host.write("/var/lib/etcd/.restoring/left-over", "")
    host.add_script("chown")
    return host


def test_a_member_gets_its_data_once_with_a_higher_revision(member):
    member.add_script("/usr/local/bin/etcdutl", "set -e; mkdir var/lib/etcd/.restoring var/lib/etcd/.restoring/member")

    assert [True, False] == [member.run_module(cluster_restore, **MEMBER)["changed"] for _run in range(2)]

    etcdutl, _chown = member.calls
    assert {"--bump-revision=1000000000", "--mark-compacted", f"--initial-cluster-token={'63' * 32}"} < {
        *etcdutl.split()
    }
    assert ["/var/lib/etcd/member"] == member.glob("/var/lib/etcd/*") + member.glob("/var/lib/etcd/.*")


def test_the_log_of_a_member_returns_to_its_own_disk(member):
    member.add_script("/usr/local/bin/etcdutl", "mkdir -p var/lib/etcd/.restoring/member disk/.restoring/wal")

    member.run_module(cluster_restore, wal_dir="/disk/wal", **MEMBER)

    assert (True, ["/disk/wal"]) == (member.calls[0].endswith("--wal-dir=/disk/.restoring/wal"), member.glob("/disk/*"))


def test_a_failed_restore_leaves_no_member(member):
    member.add_script("/usr/local/bin/etcdutl", "mkdir -p var/lib/etcd/.restoring/member; exit 1")

    assert member.run_module(cluster_restore, **MEMBER)["failed"]
    assert not member.exists("/var/lib/etcd/member")


def test_a_stacked_member_keeps_its_data(host):
    host.write("/data/member/db", "")

    restore.restore_stacked_member(SimpleNamespace(host=host), [{"nodeRegistration": {}}, CLUSTER], 1)

    assert [] == host.calls


def test_the_keys_return_with_their_modes(host):
    key = SavedFile(f"{PKI}/ca.key", 0o600, base64.b64encode(b"the key").decode())

    restore.install_files(host, STAGED._replace(files=[key]))

    assert ("the key", 0o600) == (host.read(key.path), host.file(key.path).stat().st_mode & 0o777)


@pytest.mark.parametrize("deleted", [[], ["old"]])
def test_only_the_objects_of_other_nodes_are_replaced(host, monkeypatch, deleted):
    monkeypatch.setattr(restore, "edit_config_map", lambda *_arguments: None)
    host.add_script("kubectl", "echo m1 m2 survivor")
    staged = STAGED._replace(rejoining=dict.fromkeys(("m1", "m2", "unknown"), "10.0.0.2"), deleted=deleted)

    restore.update_objects(SimpleNamespace(host=host, endpoint="api", endpoint_port=6443), staged, "m1")

    pods = "delete pods --namespace=kube-system --wait=false"
    assert [
        f"{pods} --selector=k8s-app=kube-proxy --field-selector=spec.nodeName=m1",
        f"{pods} --force --selector=tier=control-plane,component --field-selector=spec.nodeName!=m1",
        *(f"delete nodes --ignore-not-found --wait=false {name}" for name in deleted),
        "patch node m2 --subresource=status",
    ] == [call.split(" ", 2)[2].partition(" --patch")[0] for call in host.calls if " get " not in call]


def serve_pods(host, **readiness):
    pods = [kube_object("Pod", name, ready=ready) for name, ready in readiness.items()]
    host.add_script("kubectl", f"echo '{json.dumps({'items': pods})}'")


def test_pods_that_stay_unready_are_a_warning(host):
    serve_pods(host, web=False, db=True)

    host.run_module(cluster_restore, step="wait", timeout=1)

    assert [True] == ["shop/web (1 in total)" in warning for warning in host.warnings]


@pytest.mark.parametrize(
    ("path", "expected"),
    [
        ("/etc/other", {}),
        (API_MANIFEST, {"is_node": True}),
        (RECORD, {"is_node": True}),
        ("/etc/etcd/initial.env", {"has_etcd": True}),
        ("/data/member/db", {"has_etcd": True}),
        (restore.STAGED, {"staged": "example-T"}),
    ],
)
def test_a_host_is_blank_only_without_a_node_and_a_member(host, monkeypatch, path, expected):
    servers = [SimpleNamespace(name=name, ca_cert_hash=name) for name in ("same", "other")]
    monkeypatch.setattr(restore_info, "ready_api_servers", lambda _targets: servers)
    host.write("/var/lib/other", "")
    host.write(path, json.dumps({**STAGED._asdict(), "backup": BACKUP._asdict()}))
    ca_hash = add_certificate(host, f"{PKI}/ca") if path == API_MANIFEST else ""

    state = host.run_module(cluster_restore_info, backup=BACKUP._asdict(), api_port=6443)["state"]

    blank = {"is_node": False, "has_etcd": False, "staged": "", "running": ["same"], "free_bytes": state["free_bytes"]}
    assert {**blank, "ca_cert_hash": ca_hash, "kubelet_version": "", **expected} == state


@pytest.mark.parametrize("files", [[], [SavedFile("/key", 0o600, "")]], ids=["a member", "a control plane node"])
def test_only_a_control_plane_node_gets_the_directories_that_its_pods_require(host, files):
    volumes = [{"hostPath": "/srv/logs", "pathType": "Directory"}, {"hostPath": "/srv/policy", "pathType": "File"}]
    backup = BACKUP._replace(cluster_configuration={"apiServer": {"extraVolumes": volumes}})

    restore.install_files(host, STAGED._replace(backup=backup, files=files))

    assert ["/srv/logs"] * len(files) == host.glob("/srv/*")


def restore_stacked(server, images):
    def run(arguments, *_others):
        server.events.append(" ".join(arguments))
        return SimpleNamespace(output=images)

    server.put(restore.RESTORE_SNAPSHOT, "c" * 32)
    server.on("snapshot restore", lambda _call: server.put("/data/.restoring/member/db"))
    node = {
        "nodeRegistration": {"name": "m1", "criSocket": "unix:///cri"},
        "localAPIEndpoint": {"advertiseAddress": "::1"},
    }
    restore.restore_stacked_member(SimpleNamespace(host=server, run=run), [node, CLUSTER], 1)


@pytest.mark.parametrize(("answer", "binary"), [("", "etcdutl"), (Fail(), "etcdctl")])
def test_a_stacked_member_is_restored_with_the_image_of_etcd_after_its_pull(server, answer, binary):
    server.on("etcdutl version", answer)

    restore_stacked(server, ["etcd:5000/pause:3", "registry/etcd:3.6"])

    (call,) = server.asked("snapshot restore")
    assert ["init phase preflight", "config images list"] == server.events[:2]
    assert {"registry/etcd:3.6", f"/usr/local/bin/{binary}"} < {*call.argv}
    assert "--wal-dir" not in call.line
    assert (True, 0o700) == (server.exists("/data/member/db"), server.file("/data").stat().st_mode & 0o777)


def test_no_member_is_restored_without_the_image_of_etcd(server):
    with pytest.raises(OSError, match="invalid configuration"):
        restore_stacked(server, ["invalid configuration"])

    assert [] == server.history


def test_kube_proxy_gets_the_new_endpoint_before_its_pod_is_replaced(node):
    node.config_maps["kube-proxy"] = {"kubeconfig.conf": "    server: https://old:6443\n"}

    restore.update_objects(SimpleNamespace(host=node, endpoint="api", endpoint_port=8443), STAGED, "m1")

    assert "    server: https://api:8443\n" == node.config_maps["kube-proxy"]["kubeconfig.conf"]
    assert ["patch", "delete", "delete"] == [event.split()[1] for event in node.changes]


def test_only_root_reads_the_staged_keys(host):
    host.run_module(cluster_restore, step="stage", content=pack(b"{}"))

    staged = host.file(restore.STAGED)
    assert ("{}", 0o600, 0o700) == (
        staged.read_text(),
        staged.stat().st_mode & 0o777,
        staged.parent.stat().st_mode & 0o777,
    )


@pytest.mark.parametrize(("lost", "warnings"), [("shop/db", 0), ("other/db", 1)])
def test_a_restore_does_not_wait_for_the_pod_of_a_lost_volume(host, lost, warnings):
    pod = {
        **kube_object("Pod", "db", ready=False),
        "spec": {"volumes": [{"persistentVolumeClaim": {"claimName": "db"}}]},
    }
    host.add_script("kubectl", f"echo '{json.dumps({'items': [pod]})}'")

    host.run_module(cluster_restore, step="wait", timeout=1, lost_claims=[lost])

    assert warnings == len(host.warnings)


def test_pods_that_are_ready_cause_no_warning(host):
    serve_pods(host, db=True)

    assert (False, []) == (host.run_module(cluster_restore, step="wait")["changed"], host.warnings)


def test_the_ca_that_a_load_balancer_has_does_not_make_it_a_node(host):
    host.write("/var/lib/other", "")
    add_certificate(host, "/other")
    host.write(f"{PKI}/ca.crt", host.read("/other.crt"))

    state = host.run_module(cluster_restore_info, backup=BACKUP._replace(api_servers={})._asdict())["state"]

    assert (False, "", []) == (state["is_node"], state["ca_cert_hash"], state["running"])


@pytest.mark.parametrize(("source", "version"), [("packages", "1.37.2"), ("local", "1.36.3")])
def test_a_node_reports_the_kubelet_of_its_source(host, source, version):
    host.write("/var/lib/other", "")
    host.write(API_MANIFEST, "")
    host.add_script("/usr/bin/kubelet", "echo Kubernetes v1.37.2")
    host.add_script("/usr/local/bin/kubelet", "echo Kubernetes v1.36.3")

    result = host.run_module(cluster_restore_info, backup=BACKUP._replace(api_servers={})._asdict(), source=source)

    assert version == result["state"]["kubelet_version"]
