# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The preflight checks, in the order in which their findings are shown."""

from __future__ import annotations

from collections.abc import Mapping

from ..inventory.findings import ERROR, PreflightFinding, downgrade_ignored
from ..inventory.hostvars import Inventory
from ..inventory.topology import Topology, parse_topology
from . import endpoint_change
from .checks import (
    addons,
    addresses,
    cluster,
    connection,
    data_dir,
    edits,
    endpoint,
    etcd,
    firewall,
    groups,
    hardening,
    hooks,
    kubelet,
    minimums,
    names,
    pod_network,
    ports,
    roles,
    system,
    unmanaged,
    variables,
    vip,
)
from .context import HostInfo, PreflightContext

INVENTORY_CHECKS = (
    groups.control_plane_size,
    groups.empty_groups,
    groups.etcd_size,
    groups.single_load_balancer,
    names.invalid_hostnames,
    names.duplicate_hostnames,
    addresses.duplicate_addresses,
    addresses.duplicate_ssh_targets,
    addresses.other_address_variable,
    addresses.mixed_families,
    endpoint.address_of_a_host,
    endpoint.shared_port,
    endpoint.mixed_modes,
    endpoint.unmanaged_hosts_file,
    endpoint.external_lb_settings,
    cluster.source_directory,
    cluster.source_platform,
    addons.sources,
    addons.client_library,
    addons.second_network,
    addons.named_settings,
    hooks.task_files,
    cluster.network_policy,
    cluster.subnets,
    cluster.node_mask_flags,
    cluster.proxy_families,
    cluster.pod_subnet_usage,
    cluster.pod_addresses,
    cluster.node_declarations,
    names.duplicate_node_names,
    variables.unknown_variables,
    variables.overridden_role_variables,
    variables.checksums,
    connection.plain_http,
    variables.credentials,
    variables.volume_repositories,
    groups.misspelled_groups,
    variables.unknown_checks,
    variables.misspelled_role_variables,
    variables.role_values,
    variables.sandbox_image,
    kubelet.heartbeats,
    kubelet.sizes,
    kubelet.reserved_cpus,
    kubelet.extra_flags,
    kubelet.serving_names,
    edits.stacked_etcd_options,
    edits.dependent_values,
    data_dir.other_directories,
    etcd.versions_and_flags,
    etcd.ca_key,
    etcd.rebuilt_member,
)

HOST_CHECKS = (
    connection.unreachable_hosts,
    connection.failed_hosts,
    cluster.identities,
    unmanaged.ignored_variables,
    variables.volume_logins,
    groups.last_schedulable_node,
    addresses.unassigned_addresses,
    addresses.default_in_another_network,
    addresses.duplicate_second_addresses,
    vip.interface,
    endpoint.external_address_on_host,
    endpoint.unresolved_name,
    endpoint.unserved_port,
    endpoint_change.obstacles,
    vip.address_taken,
    vip.split_brain,
    vip.conflicting_routers,
    ports.taken,
    ports.addon_ports,
    ports.disconnected,
    ports.blocked,
    firewall.unmanageable,
    firewall.disabled_ipv6,
    firewall.untested,
    firewall.forwarding,
    firewall.unknown_sources,
    pod_network.other_network,
    pod_network.foreign_cni_files,
    pod_network.several_subnets,
    pod_network.blocked,
    pod_network.unrouted_services,
    roles.sources,
    addons.unmirrored_registries,
    roles.hosts_files,
    roles.ssh_logins,
    roles.rejections,
    edits.refused,
    edits.partial,
    roles.second_cluster,
    roles.pipelining,
    cluster.certificates,
    system.distribution,
    minimums.versions,
    minimums.service_python,
    minimums.nftables_mode,
    system.cloud_init,
    system.memory,
    system.processors,
    system.clock_skew,
    names.name_resolution,
    names.swapped_hosts,
    connection.root_login,
    hardening.fapolicyd,
    hardening.fips,
    system.swap,
    system.cgroups,
    etcd.stopped_control_plane,
    etcd.incomplete_restore,
    system.nftables_flush,
    system.nftables_mode,
)


def check_inventory(inventory: Inventory) -> tuple[Topology, list[PreflightFinding]]:
    """Return the topology and the findings of the checks that contact no host."""
    topology, findings = parse_topology(inventory)
    findings += [finding for check in INVENTORY_CHECKS for finding in check(topology)]
    return topology, inventory.redact(downgrade_ignored(topology.settings["kube_preflight_ignore"], findings))


def run_checks(inventory: Inventory, host_info: Mapping[str, HostInfo]) -> list[PreflightFinding]:
    """Return all findings, errors first. `host_info` has the module's result for each host of the run."""
    topology, findings = check_inventory(inventory)
    context = PreflightContext(topology, host_info)
    findings = list(addresses.with_found_addresses(context, findings))
    findings = list(variables.strict_for_new_cluster(context, findings))
    host_findings = [finding for check in HOST_CHECKS for finding in check(context)]
    findings += inventory.redact(downgrade_ignored(topology.settings["kube_preflight_ignore"], host_findings))
    return sorted(findings, key=lambda finding: finding.severity != ERROR)
