# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module kubeadm_info: get the cluster state of a host and its next step."""

from __future__ import annotations

import os

from ..._base.data import Params, Result
from ..._base.errors import InputError, Problem
from ..._base.unmanaged import CONTROL_PLANE_DEFAULTS
from ..._base.x509 import alternative_names
from ..._container_runtime.host.runtime import kubernetes_versions
from ..._kubeadm.host.cluster_state import keeps_binary, read_host_state, ready_api_servers
from ..._kubeadm.host.node_files import lost_files, wrong_permissions
from ..._kubeadm.host.node_ip import second_address
from ..._kubeadm.next_step import ENDPOINT, ApiServer, NextStep, next_step
from ..._kubeadm.node_defaults import (
    controller_manager_manifest,
    etcd_quota,
    kubelet_drop_in,
    without_default_thresholds,
)
from ..._kubeadm.paths import API_MANIFEST, KUBELET_FLAGS, KUBERNETES_DIR, MANIFESTS, PKI
from ..._kubeadm.versions import FIX, SUPPORTED, parse_version, skew_problems, supported, unsupported_reason
from ..._linux import swap
from ..._linux.binaries import is_altered
from ..._linux.distribution import kubelet_resolver
from ..._linux.host import Host
from ..._linux.host_facts import memory_bytes
from ..._linux.interpreter import python
from ..._nodes.membership import etcd_servers

CONTROLLER_MANAGER = f"{MANIFESTS}/kube-controller-manager.yaml"
ETCD_UNIT = "/etc/systemd/system/etcd.service"


def work(host: Host, params: Params) -> Result:
    hostname, control_plane = params["hostname"], [node["name"] for node in params["control_plane"]]
    if not control_plane:
        raise InputError([Problem("control_plane", "empty", "at least one host")])
    targets = [(node["name"], node["address"], params["api_port"]) for node in params["control_plane"]]
    targets.append((ENDPOINT, params["endpoint"], params["endpoint_port"]))

    def inspect() -> tuple[NextStep, list[ApiServer]]:
        state, servers = read_host_state(host), ready_api_servers(targets)
        return next_step(hostname, control_plane, state, servers), servers

    def is_final(result: tuple[NextStep, list[ApiServer]]) -> bool:
        step, servers = result
        return bool(servers) if step.next_step == "none" else step.next_step != "wait"

    step, servers = host.poll(inspect, is_final, params["wait"], interval=1)
    binaries = kubernetes_versions(host, params["bin_dir"])
    desired = parse_version(params["version"] or "")
    running = servers[0].version if servers else ""
    kubelet = "" if keeps_binary(host, binaries["kubelet"], desired) else binaries["kubelet"]
    skew = skew_problems(desired, kubelet, running, hostname in control_plane) if desired else []
    problems = [f"{problem}; {FIX}" for problem in skew]
    if desired and not supported(desired):  # The role can run without the playbooks, which check the inventory.
        problems = [
            str(Problem("kubeadm_version", f"{desired} {unsupported_reason(desired)}", f"a version {SUPPORTED}"))
        ]
    unmanaged = params["unmanaged"]
    damaged = {*lost_files(host, unmanaged), *wrong_permissions(host, unmanaged)} if step.state == "joined" else set()
    second = ""
    try:
        second = second_address(host, **params["node"]) if params["node"] else ""
    except InputError as error:
        if step.state != "joined" or KUBELET_FLAGS in damaged:  # Otherwise, no task writes --node-ip.
            problems += map(str, error.problems)
    certificate = host.read(f"{PKI}/apiserver.crt")
    # The role installs a binary without a version again.
    intact = {name: "" if is_altered(host, f"{params['bin_dir']}/{name}") else binaries[name] for name in binaries}
    return {
        **step._asdict(),
        "api_servers": [server._asdict() for server in servers],
        "binaries": intact,
        "kept_binaries": [name for name, version in intact.items() if keeps_binary(host, version, desired)],
        "second_address": second,
        "damaged_files": sorted(damaged),
        "cert_sans": alternative_names(certificate) if certificate else [],
        "used_etcd_servers": etcd_servers(host.read(API_MANIFEST)),
        **node_files(host, params["kubelet_configuration"], CONTROL_PLANE_DEFAULTS not in unmanaged),
        "python": python(host),
        "kernel": os.uname().release,
        "debian": host.exists("/etc/debian_version"),
        "swap_changes": swap.possible_changes(host),
        "nftables": host.which("/usr/sbin/nft") is not None,
        "problems": problems,
    }


def node_files(host: Host, overrides: Params, manages_defaults: bool = True) -> Result:
    """Return the configuration that the role adds to that of kubeadm."""
    memory, quota = memory_bytes(host.read("/proc/meminfo")), etcd_quota(host.read(ETCD_UNIT))
    current = host.read(CONTROLLER_MANAGER)
    desired = controller_manager_manifest(current) if manages_defaults else current
    return {
        "kubelet_drop_in": without_default_thresholds(
            {**kubelet_resolver(host), **kubelet_drop_in(memory, quota, overrides)}
        ),
        "manifests": [] if desired == current else [{"path": CONTROLLER_MANAGER, "content": desired, "mode": "0600"}],
        "has_super_admin": host.exists(f"{KUBERNETES_DIR}/super-admin.conf"),
    }
