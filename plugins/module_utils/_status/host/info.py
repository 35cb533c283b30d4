# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module health_info: get the health of a host."""

from __future__ import annotations

from contextlib import suppress
from typing import Optional

from ..._backup.host.upload_state import upload_health
from ..._backup.host.volume_files import volume_health
from ..._base.data import Params, Result, as_data
from ..._certificates.host.reader import certificates
from ..._data_dir.host.state import health_problems as data_dir_problems
from ..._endpoint_change.host.record import read_change_record
from ..._firewall.host.firewall import inspect as inspect_firewalls
from ..._identity.host.identity import read_identity
from ..._kubeadm.host.components import components, control_plane_stopped, kubelet_setting
from ..._kubeadm.host.kubectl import local_api_server
from ..._kubeadm.host.node_files import exposed_files
from ..._kubeadm.host.node_ip import is_lost
from ..._kubeadm.host.pods import duplicate_pods
from ..._kubeadm.static_pods import API_SERVER
from ..._kubelet.host.kubelet_files import is_kubelet_open
from ..._linux import swap
from ..._linux.host import Host
from ..._linux.services import keepalived_stands_by, keepalived_state
from ..._lock.host.cluster_lock import read_lease
from ..._net.families import parse_subnets
from ..._net.host.endpoint import is_local
from ..._pod_network.host.drift import kernel_losses, overriding_cni_file
from ..._pod_network.host.services import second_family_error, service_error, stale_node_port_addresses
from ..._verification.checks import API_CHECKS_OF_STATUS, CHECKS_OF_STATUS
from ..._verification.host.cluster_dns import forwarding_error, stale_name_servers
from ..._verification.host.read_only import REQUEST_ERRORS, read_only_checks
from ..._verification.host.regressions import read_regressions
from ..health import ClusterHealth, HostHealth
from . import api_clients, connections, firewall, health, next_start, pod_logs, requirements, resilience, security
from .drift import drift
from .streams import stream_errors

# These also fail for a moment after a start: the pod of kube-proxy is ready before it has written its rules.
_SETTLING_CHECKS = ("logs", "proxy")
_SETTLE_SECONDS = 10


def work(host: Host, params: Params) -> Result:
    started, lease = host.clock.time(), read_lease(host)
    managed, services = bool(params["service_subnet"]), next_start.running_services(host)
    kubelet_flags = services["kubelet"].flags if "kubelet" in services else {}
    rejects_swap = kubelet_flags.get("fail-swap-on", kubelet_setting(host, "failSwapOn")) != "false"
    cluster = health.cluster(host, managed)
    if cluster:
        cluster = cluster._replace(stream_errors=stream_errors(host, cluster))
    peers = params["etcd_members"] if any(map(is_local, params["etcd_members"])) else []
    probes = list(connections.standby_probes(host, [address for address in peers if not is_local(address)]))
    probes += connections.api_server_probes(host, cluster.nodes) if managed and cluster else ()
    is_dual_stack = len(parse_subnets(params["service_subnet"])) > 1
    pod_probes = connections.pod_probes(host, is_dual_stack) if managed else ()
    second_addresses = kubelet_flags.get("node-ip", "").split(",")[1:]
    external_port = params["port"] if params["test_external_lb"] else None
    firewalls = inspect_firewalls(host, params["firewall_openings"], params["host_address"])
    static_pods = tuple(components(host))
    # The list of the cluster comes from any API server, but the comparisons ask the local one.
    is_closed = any(pod.name == API_SERVER and pod.is_closed for pod in static_pods)
    has_api = bool(cluster and not cluster.error and not is_closed)
    state = HostHealth(
        holds_vip=is_local(params["address"]),
        keepalived_stands_by=keepalived_stands_by(host),
        keepalived_fault=keepalived_state(host) == "FAULT",
        endpoint_changing=not read_change_record(host).done,
        kubelet_log=health.kubelet_log(host) if "kubelet" in services else "",
        units=tuple(health.units(host)),
        components=static_pods,
        pod_logs=pod_logs.exit_causes(host),
        control_plane_stopped=control_plane_stopped(host),
        missing_files=tuple(next_start.missing_files(host, services, managed)),
        missing_binaries=tuple(next_start.missing_binaries(host, services, managed)),
        volatile_files=tuple(requirements.volatile_files(host, requirements.named_files(host, services, managed))),
        rejected_configs=tuple(requirements.rejected_configs(host, services)),
        missing_images=tuple(requirements.missing_images(host, services, managed)),
        imports_images=params["imports_images"] or requirements.has_bundle(host),
        unloaded_firewalls=tuple(firewall.unloaded_firewalls(host)),
        incomplete_firewalls=tuple(name for name, commands in firewalls["missing"].items() if commands),
        dropping_chains=tuple((chain["owner"], chain["name"]) for chain in firewalls["chains"] if chain["drops"]),
        damaged_keys=tuple(next_start.damaged_keys(host)),
        inaccessible_files=tuple(next_start.inaccessible_files(host, services)),
        shared_files=next_start.shared_files(host),
        loaded_files=next_start.loaded_files(host),
        pod_transport=resilience.pod_transport(host),
        lease_seconds=resilience.lease_seconds(host),
        grace_period=resilience.grace_period(host) if managed else "",
        unloaded_files=tuple(next_start.unloaded_files(host, services)),
        etcd_unit_differs=next_start.etcd_unit_differs(host),
        etcd_quota_percent=next_start.etcd_quota_percent(host, services),
        failed_connections=connections.failed_connections(host, probes),
        failed_pod_connections=connections.failed_connections(host, pod_probes),
        external_lb_error=connections.external_lb_error(host, params["address"], external_port),
        overriding_cni_file=overriding_cni_file(host),
        stale_name_servers=tuple(stale_name_servers(host)),
        corefile_error=resilience.corefile_error(host),
        file_systems=tuple(health.file_systems(host, params["directories"])),
        data_dir_problems=tuple(data_dir_problems(host)),
        memory_used_percent=health.memory_used_percent(host),
        swap=rejects_swap and swap.is_on(host),
        swap_at_boot=tuple(swap.at_boot(host) if rejects_swap else ()),
        certificates=tuple(certificates(host)),
        kernel_losses=tuple(kernel_losses(host)),
        service_error=service_error(host, params["service_subnet"]),
        second_family_error=second_family_error(host, params["service_subnet"]),
        lost_addresses=tuple(filter(is_lost, second_addresses)),
        stale_node_port_addresses=tuple(stale_node_port_addresses(host, params["service_subnet"])),
        duplicate_pods=tuple(host.poll(lambda: duplicate_pods(host), lambda pods: not pods, _SETTLE_SECONDS, 2)),
        failed_checks=_failed_checks(host, cluster if managed else None),
        volatile_directories=tuple(health.volatile_directories(host, params["directories"])),
        regressions=tuple(read_regressions(host)),
        missing_protections=tuple(resilience.missing_protections(host, managed, params["unmanaged"])),
        kubelet_open=managed and "kubelet" in services and is_kubelet_open(),
        etcd_exposure=security.etcd_exposure(host, services.get("etcd")),
        exposed_files=tuple(exposed_files(host)),
        drift=drift(host, services, managed, has_api, params["unmanaged"]),
        api_server_flags=security.api_server_flags(host) if managed else (),
        uploads=upload_health(host),
        volumes=volume_health(host, params["data_dir"]),
        identity=read_identity(host),
        cluster=cluster,
    )
    endpoint = connections.endpoint(host, params["name"], params["port"], params["api_servers"])
    # During an outage, these would only wait, and repeat what other checks report.
    is_down = endpoint["state"] != "healthy" or state.service_error or any(entry.error for entry in state.components)
    if managed and "kubelet" in services and not is_down:
        state = state._replace(
            failed_kubeconfigs=tuple(api_clients.failed_kubeconfigs(host, lambda: _is_api_up(host, params))),
            disconnected_pods=api_clients.disconnected_pods(host),
        )
    if managed and not state.failed_pod_connections:
        error = host.poll(lambda: forwarding_error(host), lambda error: not error, _SETTLE_SECONDS, interval=2)
        state = state._replace(forwarding_error=error)
    if lease := read_lease(host) or lease:  # A run can start or end during these checks.
        state = state._replace(lock_holder=dict(lease.holder))
    return {"health": as_data(state), "endpoint": endpoint, "clock": {"started": started, "ended": host.clock.time()}}


def _is_api_up(host: Host, params: Params) -> bool:
    endpoint = connections.endpoint(host, params["name"], params["port"], params["api_servers"])
    return endpoint["state"] == "healthy" and not any(entry.error for entry in components(host))


def _failed_checks(host: Host, cluster: Optional[ClusterHealth]) -> tuple[tuple[str, str], ...]:
    node_name = _ready_control_plane_node(host, cluster)
    checks, failed = read_only_checks(host, node_name), []
    names = list(CHECKS_OF_STATUS)
    if node_name:
        names += API_CHECKS_OF_STATUS
    for name in names:
        seconds = _SETTLE_SECONDS if name in _SETTLING_CHECKS else 0
        with suppress(*REQUEST_ERRORS):  # Other checks report an API that does not respond.
            if error := host.poll(checks[name], lambda error: not error, seconds, interval=2):
                failed.append((name, error))
    return tuple(failed)


def _ready_control_plane_node(host: Host, cluster: Optional[ClusterHealth]) -> str:
    """Return the name of this host's Node if it is ready and has an API server, or ""."""
    server = local_api_server(host)
    if not (server and cluster):
        return ""
    return next((node.name for node in cluster.nodes if server[0] in node.addresses and not node.not_ready_reason), "")
