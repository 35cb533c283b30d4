# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""For each module and action that can change something: options and files with which it has work to do.

The host is the control plane node m1 of test_check_mode.py. In options, ROOT stands for its directory.
"""

from __future__ import annotations

import os
import pwd
from collections.abc import Mapping
from typing import Any, NamedTuple

from ansible_collections.quorum.kube.plugins.module_utils._data_dir.mounts import HEADER
from ansible_collections.quorum.kube.tests.unit.plugins.volumes import DB


class Case(NamedTuple):
    """`files` are added to the host; None removes one. `is_silent`: check mode reports no change for this step."""

    name: str
    options: Mapping[str, Any]
    files: Mapping[str, Any]
    is_silent: bool


def case(module: str, /, existing: Any = (), *, is_silent: bool = False, **options: Any) -> Case:
    return Case(module, options, existing if isinstance(existing, dict) else dict.fromkeys(existing, "old"), is_silent)


def config_map(name: str) -> dict[str, Any]:
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": name, "namespace": "default"}}


UNITS, STATE = "/etc/systemd/system", "/var/lib/quorum.kube"
VERSION, KUBECONFIG = "1.34.3", "ROOT/admin.conf"
NODE = {"node_name": "m1", "address": "10.0.0.1"}
ETCD = {"members": [{"name": f"m{number}", "address": f"10.0.0.{number}"} for number in (1, 2, 3)]}
NEW_MEMBER = {"members": [*ETCD["members"], {"name": "m4", "address": "10.0.0.4"}], "member_name": "m4"}
REPOSITORY = {"url": "/repository", "password": "secret", "keep": {"last": 1}, "cluster": {"cluster_name": "example"}}
NODE_REPOSITORY = {"url": "/repository/volumes-m1", "password": "secret", "env": {}}
VOLUMES = {**REPOSITORY, "url": "", "volumes": {"data_dir": "", "exclude": []}, "volume_repository": NODE_REPOSITORY}
DOWNLOAD = {"claim": "shop/db", "path": DB, "snapshot": "a" * 64, "source": DB}
ENDPOINT = {"mode": "keepalived", "name": "api", "address": "10.0.0.9", "port": 8443, "name_addresses": ["10.0.0.9"]}
KUBEADM = {"config": [{"kind": "InitConfiguration"}], "endpoint": "api"}
NO_RECORD = {f"{STATE}/kubeadm.json": None}
FILE = {"path": "/etc/app.conf", "content": "new"}
KUBELET_FILES = dict.fromkeys(
    ("/var/lib/kubelet/config.yaml", "/etc/quorum.kube/kubelet.conf.d/10.conf"), "kind: KubeletConfiguration"
)
FLAG = {"extraArgs": [{"name": "v", "value": "4"}]}
SETTINGS = {
    "node_name": "m1",
    "settings": {},
    "requested": {
        "cluster_configuration": dict.fromkeys(("apiServer", "controllerManager", "scheduler"), FLAG),
        "cert_sans": ["api.example.com"],
        "kube_proxy_configuration": {"mode": "iptables"},
    },
}
SETTINGS_STEPS = (
    *("server", "configuration", "secrets", "finish", "claim", "certificate", "kubeadm-config", "kube-proxy"),
    *("kube-apiserver", "kube-controller-manager", "kube-scheduler"),
)
UPGRADE_STEPS = ("recover", "stage", "preflight", "etcd", "control_plane", "kubelet", "addons", "dns", "clean")
PUBLIC_KEY = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEB"
TRUST = {
    "cluster": "example",
    "hostname": "m1",
    "mesh": "full",
    "hosts": [{"name": "m1", "addresses": ["10.0.0.1"]}, {"name": "m2", "addresses": ["10.0.0.2"]}],
}
HOME = pwd.getpwuid(os.geteuid()).pw_dir
KEY = {**TRUST, "key_file": ".keys/id"}
IDENTITIES = [{"name": "m2", "public_keys": [PUBLIC_KEY], "host_keys": [PUBLIC_KEY]}]
BLOCK = "# BEGIN quorum.kube {0}\n{1}\n# END quorum.kube {0}\n"
MIRROR = {"mirrors": [{"upstream": "docker.io", "url": "https://mirror.example.com"}]}
ADDONS = {"kubeconfig": KUBECONFIG, "kubernetes_version": VERSION}
CA = {"ca_cert": "ROOT/etc/kubernetes/pki/ca.crt", "ca_key_content": "CA_KEY", "directory": "ROOT/etc/client"}
DATA_DISK = {
    "/proc/self/mountinfo": "1 0 8:1 / / rw - ext4 /dev/sda1 rw\n2 1 8:16 / /data rw - ext4 /dev/sdb rw\n",
    "/etc/fstab": "/dev/sdb /data ext4 nofail\n",
}

CASES = [
    case("addons", addons=[{"name": "new", "definition": config_map("new")}], **ADDONS),
    case("addons", addons=[{"name": "old", "definition": config_map("new")}], **ADDONS),
    case("addons", addons=[{"name": "old", "state": "absent"}], **ADDONS),
    case("api_server_update", node_name="m1", api_servers=[], removed_sans=["gone"]),
    case("api_server_update", node_name="m1", api_servers=[], etcd_endpoints=["https://10.0.0.2:2379"]),
    case("backup_file", step="save", topology={}),
    case("backup_file", step="upload", topology={}),
    case("backup_repository", [f"{STATE}/backup-uploads.json"], **REPOSITORY),
    case("backup_repository", upload=True, **REPOSITORY),
    case("backup_repository", [f"{UNITS}/quorum-kube-backup.timer", f"{STATE}/backup-upload/etcd.db"]),
    case("backup_repository", [f"{STATE}/backup-volumes.json"], **VOLUMES),
    case("backup_repository", upload_volumes=True, **VOLUMES),
    case("backup_repository", [f"{UNITS}/quorum-kube-backup-volumes.timer", "/var/cache/quorum.kube/restic/index"]),
    case("backup_upload", {"/etc/quorum.kube/backup.json": '{"repository": {"url": "/a"}}'}, job="cluster", url="/a"),
    case("bundle_download", directory="/bundle", version=VERSION, images=["registry.example.com/app:1"]),
    case(
        "bundle_source",
        ["/var/lib/quorum.kube/bundle/images-v1.33.4/old.tar"],
        index={"architecture": "MACHINE", "system": "debian 12", "packages": [], "checksums": {}},
    ),
    case("bundle_source", ["/var/lib/quorum.kube/bundle/bundle.json"], state="absent"),
    case("certificate_timer", **NODE),
    case("certificate_timer", [f"{UNITS}/quorum-kube-certificates.timer"], enabled=False, **NODE),
    case("cluster_identity", record={"name": "example"}),
    case("cluster_identity", save_keys=True),
    case("cluster_lock", holder={"run": 1}, is_silent=True),
    case(
        "cluster_lock",
        {"/run/quorum.kube/cluster-lock.json": '{"holder": {"run": 1}, "expires": 60}'},
        holder={"run": 1},
        state="absent",
        is_silent=True,
    ),
    *(case("cluster_restore", step=step, content="", **NEW_MEMBER) for step in ("upload", "stage", "member")),
    case("cluster_restore", step="wait", is_silent=True),
    case("config_files", files=[FILE]),
    case("config_files", {FILE["path"]: "new"}, files=[{**FILE, "mode": "0600"}]),
    case("container_images", archives=["/images.tar"]),
    case("container_runtime_test", step="before", marker="/marker", timeout=0, is_silent=True),
    case("container_runtime_test", {"/marker": ""}, marker="/marker", timeout=0, is_silent=True),
    case("control_plane_pods", state="stopped"),
    case("control_plane_pods", state="restarted"),
    case("control_plane_pods", ["/etc/kubernetes/quorum.kube.stopped/kube-scheduler.yaml"], state="started"),
    case("control_plane_settings", step="keys", new_version=1, is_silent=True, **SETTINGS),
    *(case("control_plane_settings", step=step, **SETTINGS) for step in SETTINGS_STEPS),
    case("data_dir", DATA_DISK, path="/data/kube", names=["containerd"]),
    case("data_dir", {f"{UNITS}/var-lib-etcd.mount": f"{HEADER}\nWhat=/data/kube/etcd\n"}, state="absent"),
    case("etcd_certificates", **CA),
    case("etcd_defrag", **ETCD),
    case("etcd_key_files", directory="/etc/etcd/pki", owners={"server": "root"}, certificates={"ca": "new"}),
    case("etcd_member", **NEW_MEMBER),
    case("etcd_member", state="absent", member="m3", **ETCD),
    case("etcd_service", ["/etc/etcd/etcd.service"], member_name="m1", **ETCD),
    case("firewall", {f"{STATE}/firewalld.json": '[["trusted", "source", "10.244.0.0/16", true]]'}),
    case("git_ignore", paths=["ROOT/admin.conf"]),
    case("host_metrics", enabled=True, address="10.0.0.1", token_checksum="secret"),
    case("host_metrics", [f"{UNITS}/quorum-kube-metrics.service"]),
    case("hosts_file", {"/etc/hosts": ""}, entries=[{"name": "m1", "addresses": ["10.0.0.1"]}]),
    case("hosts_file", {"/etc/hosts": BLOCK.format("hosts", "10.0.0.1 m1")}, state="absent"),
    case("kernel_settings", ["/proc/sys/net/forward"], name="app", modules=["vxlan"], sysctls={"net.forward": 1}),
    case("kernel_settings", ["/etc/sysctl.d/app.conf"], name="app", state="absent"),
    case("kubeadm", NO_RECORD, command="init", **KUBEADM),
    case("kubeadm", NO_RECORD, command="join", token="secret", ca_cert_hash="sha256:a", **KUBEADM),
    case("kubeadm", command="reset"),
    case("kubeadm", {"/var/lib/kubelet/kubeadm-flags.env": None}, command="repair", **KUBEADM),
    *(
        case("kubeadm_endpoint", step=step, endpoint=ENDPOINT, node_name="m1", nodes=["m1"])
        for step in ("certificate", "node", "cluster", "finish")
    ),
    case("kubeadm_images", version=VERSION, pull=["registry.example.com/app:1"]),
    case("kubeadm_join_credentials", name="m1", address="10.0.0.1", control_plane=True, delete_node=True),
    case("kubeadm_join_credentials", name="m1", state="absent"),
    case("kubeadm_objects", policy_nodes=["m1"], tenant_policies=["external-ips"]),
    *(case("kubeadm_upgrade", step=step, version=VERSION, node_name="m1", is_silent=True) for step in UPGRADE_STEPS),
    case("kubelet_certificates", nodes=[NODE]),
    case("kubelet_update", node_name="m1", configuration={}, files=[FILE["path"]], config=[FILE]),
    case("manifest", kubeconfig=KUBECONFIG, definition=[config_map("new")], state="present"),
    case("manifest", kubeconfig=KUBECONFIG, definition=[config_map("old")], state="absent"),
    case("metrics_server"),
    case("metrics_server", enabled=False),
    case("network_policy_service", node_name="m1", subnet="10.244.0.0/24"),
    case("network_policy_service", [f"{UNITS}/quorum-kube-network-policy.service"], enabled=False),
    case("node_certificates", step="issue", renew_all=True, **NODE),
    case("node_certificates", step="renew", renew_all=True, **NODE),
    case("node_certificates", step="sign", ca_cert_hash="CA_HASH", is_silent=True, **NODE),
    *(case("node_drain", name="m1", state=state, force=True) for state in ("drained", "out_of_service", "absent")),
    case("node_drain", name="m1", state="annotated", due_hook="after_uncordon"),
    case("node_drain", name="drained", state="schedulable"),
    case("node_drain", name="drained", state="recovered", is_silent=True),
    case("node_labels", kubeconfig=KUBECONFIG, name="m1", owner="racks", labels={"rack": "2"}),
    case("node_labels", kubeconfig=KUBECONFIG, name="m1", owner="racks", state="absent"),
    case("node_effects", node_name="m1", is_silent=True),
    *(case("node_rescue", step=step, renew_all=True, node_name="m1") for step in ("issue", "renew")),
    *(case("node_rescue", step=step, node_name="m1", is_silent=True) for step in ("prove", "sign", "verify")),
    case("node_services", state="stopped"),
    case("node_services", {"/inactive": ""}, state="started", node_name="m1"),
    case("os_updates", state="installed"),
    case("os_updates", state="listed", is_silent=True),
    case("os_updates", state="ignored", is_silent=True),
    case("package_hold", packages=["installed"]),
    case("package_hold", packages=["held"], state="absent"),
    case("packages", names=["missing"], record="/record"),
    case("packages", names=["installed"], state="absent"),
    case(
        "pod_network",
        network="routed",
        node_name="m1",
        nodes=[{"name": "m1", "address": "10.0.0.1", "pod_cidr": "10.244.0.0/24"}],
        pod_subnet="10.244.0.0/16",
        service_subnet="10.96.0.0/16",
    ),
    case("originals", ["/etc/haproxy/haproxy.cfg"], role="haproxy"),
    case("originals", ["/etc/haproxy/haproxy.cfg.before-quorum.kube"], role="haproxy", state="restored"),
    case("rebalance", workloads=["default"]),
    case("registry_mirrors", marker="/marker", downloads=MIRROR),
    case("registry_mirrors", ["/etc/containerd/certs.d/a/quorum-kube-ca.pem"], marker="/marker", state="absent"),
    case("release_binaries", releases=[{"project": "etcd", "version": "3.6.5", "binaries": ["etcd"], "dest": "/bin"}]),
    case(
        "release_binaries",
        ["/source/etcd-v3.6.5/etcd"],
        releases=[
            {"project": "etcd", "version": "3.6.5", "binaries": ["etcd"], "dest": "/bin", "source_dir": "/source"}
        ],
    ),
    case("remove_files", ["/etc/app/file"], files=["/etc/app/file"], directories=["/etc/app", "/run/lock"]),
    case(
        "service_config",
        [FILE["path"], "/etc/app.env"],
        name="app",
        config=[FILE],
        files=[FILE["path"]],
        environment_file={"path": "/etc/app.env", "content": ""},
    ),
    case("snapshot", kubeconfig=KUBECONFIG, path="ROOT/cluster.json"),
    case("ssh_trust_key", stage="next", **KEY),
    case("ssh_trust_key", [f"{HOME}/.keys/id.next"], stage="promote", **KEY),
    case("ssh_trust_key", {f"{HOME}/.keys/id.pub": f"{PUBLIC_KEY} quorum.kube/example/m1\n"}, state="absent", **KEY),
    case("ssh_trust_peers", identities=IDENTITIES, **TRUST),
    case(
        "ssh_trust_peers", {"/etc/ssh/ssh_known_hosts": BLOCK.format("ssh_trust", f"m2 {PUBLIC_KEY}")}, state="absent"
    ),
    case("ssh_trust_revoked_keys", ["/etc/ssh/sshd_config"], keys=[PUBLIC_KEY], **TRUST),
    case("ssh_trust_revoked_keys", ["/etc/ssh/sshd_config.d/00-quorum-kube.conf"], state="absent"),
    case("swap", {"/proc/swaps": "Filename\n/swapfile\n"}, state="disabled"),
    case("swap", [f"{STATE}/swap-masked"], state="restored"),
    case("unmanage", step="cluster"),
    case("unmanage", [f"{UNITS}/quorum-kube-network-watch.service"], step="files"),
    case("unmanage", KUBELET_FILES, step="kubelet", node_name="m1"),
    case("user_kubeconfig", kubeconfig=KUBECONFIG, cluster_name="example", user="alice", valid_hours=1),
    case("volume_restore", repository=NODE_REPOSITORY, downloads=[DOWNLOAD]),
]

READING_STEPS = {
    "backup_file": {"plan_backup", "read", "read_etcd_ca", "result", "verify_volumes", "plan_restore", "prune"},
    "kubeadm_endpoint": {"verify", "check", "probe"},
}
"""These do the same in check mode as in a real run, except prune, whose check mode test_repository.py tests."""
