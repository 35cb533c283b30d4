# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Let kubeadm write the lost files of a node again, and restore modes and owners."""

from __future__ import annotations

import os
import re
from collections.abc import Collection, Mapping, Sequence
from typing import Any

from ..._base.data import Result
from ..._base.errors import InputError, Problem, RefusalError
from ..._kubeadm.config import Config, deep_merge, external_etcd
from ..._kubeadm.host import control_plane
from ..._kubeadm.host.cluster_state import etcd_value
from ..._kubeadm.host.configuration import config_flag
from ..._kubeadm.host.documents import parse_document
from ..._kubeadm.host.kubectl import WAIT_SECONDS, try_kubectl
from ..._kubeadm.host.node_files import PHASES, lost_files, wrong_permissions
from ..._kubeadm.paths import (
    ADMIN_CONF,
    CA_CERT,
    KUBELET_CONF,
    KUBELET_CONFIG,
    KUBELET_FLAGS,
    PKI,
    STACKED_ETCD_MANIFEST,
    manifest_path,
)
from ..._kubeadm.static_pods import COMPONENTS
from ..._linux.files import set_permissions
from ..._linux.host import Host
from ..._linux.services import Service
from ..._settings.host.running import second_manifest_problems
from .stacked_member import StackedMember

_STACKED_ETCD = {
    "endpoints": ["https://127.0.0.1:2379"],
    "caFile": f"{PKI}/etcd/ca.crt",
    "certFile": f"{PKI}/apiserver-etcd-client.crt",
    "keyFile": f"{PKI}/apiserver-etcd-client.key",
}
# In protobuf, the entry of a ConfigMap is its key as field 1, then the length of its value as a varint in field 2.
_STORED_ENTRY = re.compile(rb"\x0a\x14ClusterConfiguration\x12([\x80-\xff]*[\x00-\x7f])")


def repair(
    host: Host, binary: str, config: Config, nodes: Sequence[Mapping[str, str]] = (), unmanaged: Collection[str] = ()
) -> Result:
    """`config` has the documents for `kubeadm init`, and `nodes` are those of the control plane.

    Raise InputError or OSError unless each component starts. Check mode also finds why a repair would be unsafe.
    """
    lost, init = lost_files(host, unmanaged), _document(config, "InitConfiguration")
    names = [name for name in ("etcd", *COMPONENTS) if manifest_path(name) in lost]
    node_name = init.get("nodeRegistration", {}).get("name", "")
    if problems := [problem for name in names for problem in second_manifest_problems(host, name, node_name)]:
        raise RefusalError(problems)
    member = StackedMember(host, binary, init, nodes)
    stored = _stored_cluster(host, config) if "etcd" in names else {}
    manifest = member.manifest(stored or _document(config, "ClusterConfiguration")) if "etcd" in names else ""
    before, after = [f"{path}: missing or damaged" for path in lost], [f"{path}: from kubeadm" for path in lost]
    for path, mode in wrong_permissions(host, unmanaged).items():
        file = os.stat(host.path(path))
        before.append(f"{path}: mode {file.st_mode & 0o7777:04o}, owner {file.st_uid}:{file.st_gid}")
        after.append(f"{path}: mode {mode:04o}, owner {os.geteuid()}:{os.getegid()}")
        set_permissions(host, path, mode, os.geteuid(), os.getegid())
    if lost and not host.check_mode:
        paths = [path for path in lost if path in PHASES]
        _write_kubelet_files(host, binary, config, [path for path in lost if path in (KUBELET_CONFIG, KUBELET_FLAGS)])
        if manifest:
            _move_aside(host, STACKED_ETCD_MANIFEST)
            _start_member(member, manifest, config, is_provisional=not stored)
        _write_control_plane_files(host, binary, config, paths)
        if (manifest or paths) and Service(host, "kubelet").show().healthy:
            # A component crashes without its files, and also without its API server.
            for name in COMPONENTS:
                control_plane.end_back_off(host, name, set())
                control_plane.wait_for_component(host, name, set())
    diff = {"before": "".join(f"{line}\n" for line in before), "after": "".join(f"{line}\n" for line in after)}
    return {"changed": bool(before), "repaired": False, "diff": diff}


def _document(config: Config, kind: str) -> Mapping[str, Any]:
    return next(document for document in config if document["kind"] == kind)


def _start_member(member: StackedMember, manifest: str, config: Config, *, is_provisional: bool) -> None:
    """A provisional manifest has the settings of the inventory, because only this member can return kubeadm-config."""
    host = member.host
    old = control_plane.component_processes(host, "etcd")
    if is_provisional:
        host.warn("no API server responds, so etcd first starts with the settings of the inventory")
    member.write(manifest)
    if not Service(host, "kubelet").show().healthy:
        return
    member.wait(old)
    if is_provisional and (final := member.manifest(_cluster(host, config))) != manifest:
        _start_member(member, final, config, is_provisional=False)


def _write_kubelet_files(host: Host, binary: str, config: Config, paths: Collection[str]) -> None:
    """These files need no API, which may need the kubelet first. kubelet_update adds the settings of the cluster."""
    # On a worker, kubeadm would reject the CA without its key as an incomplete external one.
    overrides: dict[str, Any] = {
        "ClusterConfiguration": {"certificatesDir": host.path(f"{host.tmpdir()}/pki")},
        "KubeletConfiguration": {"authentication": {"x509": {"clientCAFile": CA_CERT}}},
    }
    if paths:
        documents = [deep_merge(document, overrides.get(document["kind"], {})) for document in config]
        argv = [binary, "init", "phase", "kubelet-start", "--dry-run", config_flag(host, documents)]
        host.run(argv, env={"KUBEADM_INIT_DRYRUN_DIR": host.path(host.tmpdir())}, timeout=WAIT_SECONDS, check=True)
    for path in paths:
        _move_aside(host, path)
        host.write(path, host.read(f"{host.tmpdir()}/{os.path.basename(path)}"), 0o600)


def _write_control_plane_files(host: Host, binary: str, config: Config, paths: Collection[str]) -> None:
    if not paths:
        return
    flag = config_flag(host, [_document(config, "InitConfiguration"), _cluster(host, config)])
    for phase in dict.fromkeys(PHASES[path] for path in paths):
        for path in (path for path in PHASES if PHASES[path] == phase):  # kubeadm replaces no half of a key pair
            _move_aside(host, path)
        host.run([binary, "init", "phase", *phase, flag], timeout=WAIT_SECONDS, check=True)


def _move_aside(host: Host, path: str) -> None:
    """A damaged file can have edits that its author wants back. The kubelet ignores a name that starts with a dot."""
    if host.read(path).strip():
        directory, name = os.path.split(path)
        host.write(f"{directory}/.{name}.damaged", host.read(path), 0o600)
        host.warn(f"kubeadm writes {path} again; the previous file is {directory}/.{name}.damaged")
    if os.path.isdir(host.path(path)):  # containerd creates one for a mount whose source is missing.
        os.rmdir(host.path(path))
    host.remove(path)


def _cluster(host: Host, config: Config) -> dict[str, Any]:
    if cluster := _stored_cluster(host, config):
        return cluster
    expected = "its settings, from which kubeadm writes the lost files; see quorum.kube.status"
    raise InputError([Problem("ConfigMap kubeadm-config", "neither an API server nor etcd returns it", expected)])


def _stored_cluster(host: Host, config: Config) -> dict[str, Any]:
    """Return the stored ClusterConfiguration with the node's version, or {}. Without an API, only etcd has it."""
    version = {"kubernetesVersion": _document(config, "ClusterConfiguration")["kubernetesVersion"]}
    get = ("get", "configmap", "kubeadm-config", "--namespace=kube-system")
    for kubeconfig in (ADMIN_CONF, KUBELET_CONF):
        text = try_kubectl(host, kubeconfig, *get, "--output=jsonpath={.data.ClusterConfiguration}").stdout
        if cluster := parse_document(host, text):
            return {**cluster, **version}
    stored = etcd_value(host, external_etcd(config) or _STACKED_ETCD, "/registry/configmaps/kube-system/kubeadm-config")
    if entry := _STORED_ENTRY.search(stored):
        length = sum((byte & 0x7F) << 7 * position for position, byte in enumerate(entry[1]))
        if cluster := parse_document(host, stored[entry.end() :][:length].decode()):
            return {**cluster, **version}
    return {}
