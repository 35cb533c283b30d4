# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the module health_info reads on a host. Times are seconds since the epoch, on the clock of that host."""

from __future__ import annotations

from typing import Any, NamedTuple, Optional

from .._backup.repository import UploadHealth
from .._backup.volumes import Volume, VolumeHealth
from .._certificates.certificate import Certificate
from .._data_dir.mounts import DataDirProblem
from .._identity.identity import Identity
from .._kubeadm.drift import Drift
from .._kubeadm.static_pods import Component


class UnitHealth(NamedTuple):
    """A systemd unit. `active` is its ActiveState, and `text` its state for people."""

    name: str
    active: str
    text: str
    enabled: bool = True
    permanent: bool = True  # It has an [Install] section, unlike a service that a timer starts.
    suspended: bool = False  # by SIGSTOP, which systemd does not notice
    edited_files: tuple[str, ...] = ()
    crashing: bool = False  # It may be active now.
    log: str = ""  # the line that explains its last exit, if it has failed or is crashing
    failure: str = ""  # what it reports itself while it runs


class FileSystem(NamedTuple):
    """The file system that contains `path`, with the percentages of df(1)."""

    path: str
    used_percent: int
    inodes_percent: int
    read_only: bool


class Node(NamedTuple):
    """A node. `labels` are `key=value`; `conditions` are the true ones besides Ready."""

    name: str
    not_ready_reason: str
    cordoned: bool
    version: str
    labels: tuple[str, ...]
    taints: tuple[str, ...]
    conditions: tuple[str, ...]
    addresses: tuple[str, ...] = ()
    cordoned_for_move: bool = False
    internal_addresses: tuple[str, ...] = ()
    pod_subnets: tuple[str, ...] = ()


class Pod(NamedTuple):
    """A pod of kube-system that is meant to run. `app` is its label k8s-app; `node` is empty until it is scheduled."""

    name: str
    app: str
    node: str
    not_ready_reason: str
    starting: bool  # It is new and nothing has failed so far, or it has just lost its leader lease.
    crashing: bool = False
    addresses: tuple[str, ...] = ()  # in the pod network
    has_own_name_servers: bool = False  # in its dnsConfig


OTHER_PORTS = "other ports than DNS of the pods"
"""The server of a FailedConnection that a NetworkPolicy may forbid."""


class FailedConnection(NamedTuple):
    """A connection from a host. `place` is the node name or address of the server's host; empty for a Service."""

    client: str
    server: str
    place: str
    error: str
    only_large_packets: bool = False  # Small ones have arrived at each attempt.
    may_be_blocked: bool = True  # A firewall or a route can cause the error, unlike one of TLS, HTTP or DNS.


class ClusterHealth(NamedTuple):
    """What the API returns to a control plane node, or the error of kubectl."""

    error: str = ""
    nodes: tuple[Node, ...] = ()
    pods: tuple[Pod, ...] = ()
    leaderless: tuple[str, ...] = ()  # the components whose lease no instance renews
    network_policies: tuple[str, ...] = ()  # namespace/name
    outdated_dns: tuple[str, ...] = ()  # the objects that keep nodes from using a current CoreDNS of their own
    missing_objects: tuple[str, ...] = ()  # kind and name, in kube-system
    denied: tuple[str, ...] = ()  # the permissions that components lack
    granted: tuple[str, ...] = ()  # the permissions that let everybody take the cluster over
    failed_webhooks: tuple[str, ...] = ()  # the object that has each, and why it fails
    pods_lack_ca: bool = False
    unavailable_apis: tuple[tuple[str, ...], ...] = ()  # name and reason
    admission_error: str = ""  # of a dry run that creates a pod
    denied_pods: tuple[tuple[str, ...], ...] = ()  # kube-proxy or CoreDNS, and why the API would deny its next pod
    policies_blocking_dns: tuple[str, ...] = ()  # the names of NetworkPolicies in kube-system
    sandbox_errors: tuple[tuple[str, ...], ...] = ()  # node and message
    unapproved_kubelets: tuple[str, ...] = ()  # the nodes that wait for a serving certificate
    stream_errors: tuple[tuple[str, ...], ...] = ()  # node, and why its kubelet opens no stream to a pod
    volumes: tuple[Volume, ...] = ()
    other_claims: tuple[str, ...] = ()  # those of the local and hostPath volumes that are not in `volumes`


ETCD_POD, ETCD_SERVICE = "the running pod of etcd", "etcd.service"
"""The places of `etcd_exposure`, besides the manifest of a stacked member."""


class HostHealth(NamedTuple):
    """The state of a host. The defaults describe a host about which nothing is known."""

    holds_vip: bool = False
    keepalived_stands_by: bool = False
    keepalived_fault: bool = False
    endpoint_changing: bool = False
    lock_holder: Optional[dict[str, Any]] = None  # the run that has locked the cluster
    kubelet_log: str = ""  # why the running kubelet has just failed to report its Node
    units: tuple[UnitHealth, ...] = ()
    components: tuple[Component, ...] = ()
    pod_logs: tuple[tuple[str, ...], ...] = ()  # a restarted pod of kube-system, and the line that explains its exit
    control_plane_stopped: bool = False  # by a playbook that has moved the manifests aside
    missing_files: tuple[str, ...] = ()  # what a service or a static pod needs at its next start
    missing_binaries: tuple[str, ...] = ()
    volatile_files: tuple[str, ...] = ()  # that a configuration names, and that the next boot loses
    rejected_configs: tuple[tuple[str, ...], ...] = ()  # service and error
    missing_images: tuple[str, ...] = ()  # of static pods and sandboxes
    imports_images: bool = False  # from archives or a bundle, so the host may have no registry
    unloaded_firewalls: tuple[str, ...] = ()  # enabled services
    incomplete_firewalls: tuple[str, ...] = ()  # ufw or firewalld, if it lacks a rule of `kube_firewall: manage`
    dropping_chains: tuple[tuple[str, str], ...] = ()  # the owner, which can be empty, and the forward chain
    damaged_keys: tuple[str, ...] = ()  # each names a private key and its public part
    inaccessible_files: tuple[str, ...] = ()  # for the user of etcd
    shared_files: tuple[tuple[str, ...], ...] = ()  # path and checksum
    loaded_files: tuple[str, ...] = ()  # the shared files that are older than the running API server
    failed_kubeconfigs: tuple[tuple[str, ...], ...] = ()  # path and error
    disconnected_pods: tuple[str, ...] = ()  # kube-proxy or CoreDNS, without a connection to an API that works
    pod_transport: str = ""  # of the built-in pod network, such as `vxlan on port 4789`
    lease_seconds: int = 0  # nodeLeaseDurationSeconds in the kubelet's files; 0 if unknown
    grace_period: str = ""  # node-monitor-grace-period of the running kube-controller-manager, such as `20s`
    unloaded_files: tuple[tuple[str, ...], ...] = ()  # service and path
    etcd_unit_differs: bool = False
    etcd_quota_percent: int = 0
    failed_connections: tuple[FailedConnection, ...] = ()
    failed_pod_connections: tuple[FailedConnection, ...] = ()
    external_lb_error: str = ""  # of a connection that does not use the local proxy
    overriding_cni_file: str = ""  # that containerd prefers to that of the built-in pod network
    stale_name_servers: tuple[str, ...] = ()  # that CoreDNS uses, and that its node no longer has
    forwarding_error: str = ""  # of the cluster's DNS for an outside name, while the node's name servers respond
    corefile_error: str = ""
    file_systems: tuple[FileSystem, ...] = ()
    data_dir_problems: tuple[DataDirProblem, ...] = ()
    memory_used_percent: int = 0
    swap: bool = False
    swap_at_boot: tuple[str, ...] = ()
    certificates: tuple[Certificate, ...] = ()
    kernel_losses: tuple[str, ...] = ()  # routes, rules and sysctls of pods and Services
    service_error: str = ""  # of a connection to the Service kubernetes
    second_family_error: str = ""  # what the Services of that family lack on a dual-stack node, with its fix
    lost_addresses: tuple[str, ...] = ()  # the second one in the kubelet's node-ip, if no interface has it
    stale_node_port_addresses: tuple[str, ...] = ()  # where kube-proxy accepts NodePorts, if no interface has them
    duplicate_pods: tuple[str, ...] = ()  # namespace/name
    failed_checks: tuple[tuple[str, str], ...] = ()  # the name and error of those that also run around a change
    volatile_directories: tuple[str, ...] = ()  # of etcd's data and backups, on a file system in memory
    regressions: tuple[str, ...] = ()  # the checks that have failed an earlier run
    missing_protections: tuple[str, ...] = ()
    kubelet_open: bool = False  # to anonymous requests
    etcd_exposure: tuple[str, ...] = ()  # a place, and how it lacks TLS or client certificates
    exposed_files: tuple[str, ...] = ()  # that another user than root can read, if they are secrets, or replace
    drift: tuple[Drift, ...] = ()
    api_server_flags: tuple[tuple[str, ...], ...] = ()  # name and value, of the running process
    uploads: Optional[UploadHealth] = None  # None without kube_backup_repository
    volumes: VolumeHealth = VolumeHealth()
    identity: Identity = Identity()
    cluster: Optional[ClusterHealth] = None  # None on a host without an admin kubeconfig
