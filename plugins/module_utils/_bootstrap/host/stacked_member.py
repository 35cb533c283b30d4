# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Write the lost manifest of a stacked etcd again, but only for the data that its member has left.

kubeadm lists only this member in `--initial-cluster`, as it does in an upgrade. etcd reads that flag only if it finds
no WAL, and would then start a second cluster (server/etcdserver/bootstrap.go, 3.6).
"""

from __future__ import annotations

import mmap
import re
from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple, NoReturn

from ..._base.errors import Problem, RefusalError
from ..._etcd.host.client import EtcdClient
from ..._etcd.host.data import read_data_owner
from ..._etcd.member_state import obsolete_data_state
from ..._etcd.members import health_error
from ..._etcd.urls import client_url
from ..._kubeadm.config import deep_merge
from ..._kubeadm.fields import Document
from ..._kubeadm.host import control_plane
from ..._kubeadm.host.configuration import config_flag
from ..._kubeadm.host.kubeadm import static_pod_log
from ..._kubeadm.host.kubectl import WAIT_SECONDS
from ..._kubeadm.paths import PKI, STACKED_ETCD_MANIFEST
from ..._kubeadm.static_pods import manifest_tag, parse_flags
from ..._linux.host import Host

_TLS = tuple(f"{PKI}/etcd/{name}" for name in ("ca.crt", "healthcheck-client.crt", "healthcheck-client.key"))
# With this flag, etcd exits without data, also if its disk is lost later.
_NEVER_NEW = {"name": "initial-cluster-state", "value": "existing"}
_DROPPED_FLAGS = (_NEVER_NEW["name"], "force-new-cluster")
# A value follows its key in the database (server/storage/schema/membership.go, 3.6). Free pages have earlier ones.
_CLUSTER_VERSION = re.compile(rb"clusterVersion(\d+\.\d+)\.0")


class StackedMember(NamedTuple):
    """The member of this node. `init` is its InitConfiguration, and `nodes` have `name` and `address`."""

    host: Host
    binary: str
    init: Document
    nodes: Sequence[Mapping[str, str]]

    def manifest(self, cluster: Document) -> str:
        """Return the manifest for a ClusterConfiguration. Raise InputError unless the member can start with it."""
        if "local" not in cluster.get("etcd", {}):
            self._refuse(f"the cluster has an external etcd, so {PKI}/etcd is obsolete", "no such directory")
        flags = [flag for flag in cluster["etcd"]["local"].get("extraArgs", ()) if flag["name"] not in _DROPPED_FLAGS]
        cluster = deep_merge(cluster, {"etcd": {"local": {"extraArgs": [*flags, _NEVER_NEW]}}})
        host = self.host
        argv = [self.binary, "init", "phase", "etcd", "local", "--dry-run", config_flag(host, [self.init, cluster])]
        host.run(argv, env={"KUBEADM_INIT_DRYRUN_DIR": host.path(host.tmpdir())}, timeout=WAIT_SECONDS, check=True)
        manifest = host.read(f"{host.tmpdir()}/etcd.yaml")
        self._check_data(manifest)
        return manifest

    def write(self, manifest: str) -> None:
        """Write a manifest. The kubelet replaces a pod that still runs from the lost one."""
        self.host.write(STACKED_ETCD_MANIFEST, control_plane.restarted_manifest(self.host, manifest, {}), 0o600)

    def wait(self, old: set[int]) -> None:
        """Raise InputError unless a process other than the `old` ones gets a leader."""

        def error() -> str:
            if old & control_plane.component_processes(self.host, "etcd"):
                return "the old process still runs"
            status, failure = self._client().status(client_url(self.init["localAPIEndpoint"]["advertiseAddress"]))
            if status and status.leader:  # An alarm has its own repair.
                return ""
            return " ".join([health_error(status, failure), *static_pod_log(self.host, "etcd")[-1:]])

        control_plane.wait_for(self.host, "etcd", "a member with a quorum (see quorum.kube.status)", error)

    def _client(self) -> EtcdClient:
        addresses = {node["name"]: node["address"] for node in self.nodes}
        return EtcdClient(addresses, "", [self.host.path(path) for path in _TLS])

    def _check_data(self, manifest: str) -> None:
        flags = dict(parse_flags(manifest))
        data = flags["data-dir"]
        wal, database = flags.get("wal-dir", f"{data}/member/wal"), f"{data}/member/snap/db"
        owner = read_data_owner(self.host, data, wal) if self.host.glob(f"{wal}/*.wal") else None
        way_out = "the data of its member; to replace the member or restore a backup, see docs/etcd.md"
        if not owner or not (versions := _cluster_versions(self.host, database)):
            self._refuse(f"{data} lacks the WAL or the database", way_out)
        if state := obsolete_data_state(self._client().read_cluster(), owner):
            self._refuse(f"{data} has the data of the {state} {owner}", way_out)
        tag = manifest_tag(manifest)
        if ".".join(tag.lstrip("v").split(".")[:2]) not in versions:
            expected = "the same minor version; set etcd.local.imageTag in kubeadm-config, or else in the inventory"
            self._refuse(f"kubeadm would run etcd {tag} on data of {max(versions)}", expected)

    def _refuse(self, found: str, expected: str) -> NoReturn:
        place = f"{STACKED_ETCD_MANIFEST} on {self.init['nodeRegistration']['name']}"
        raise RefusalError([Problem(place, f"missing or damaged, and {found}", expected)])


def _cluster_versions(host: Host, database: str) -> set[str]:
    """Return the minor versions that a database names; none if it is missing or empty. It can have gigabytes."""
    try:
        with open(host.path(database), "rb") as file:
            content: Any = mmap.mmap(file.fileno(), 0, access=mmap.ACCESS_READ)
    except (FileNotFoundError, ValueError):
        return set()
    with content:
        return {version.decode() for version in _CLUSTER_VERSION.findall(content)}
