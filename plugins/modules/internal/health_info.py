#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: health_info
short_description: "Internal: get the health of a host"
description:
  - Reads the services, control plane components, disks, memory and certificates of a host for M(quorum.kube.internal.status).
  - Tries the connections of its components and pods to other hosts.
  - On a control plane node, it also reads the nodes and the pods of C(kube-system).
options:
  address: {type: str, required: true, description: The address of the API endpoint.}
  service_subnet: {type: str, default: "", description: Subnet of Services. Empty unless the cluster is managed.}
  etcd_members: {type: list, elements: str, default: [], description: The addresses of all etcd members.}
  directories: {type: list, elements: path, default: [], description: Data directories outside the default paths.}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.info_module
  - quorum.kube.attributes.internal
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Get the health of the host
  quorum.kube.internal.health_info:
    address: 172.19.170.100
  register: host
"""

RETURN = r"""
health: {type: dict, returned: success, description: The fields of C(HostHealth) in C(module_utils/_status/health.py).}
clock: {type: dict, returned: success, description: When the module C(started) and C(ended) on the clock of the host.}
controller_clock: {type: dict, returned: always, description: The same on the clock of the Ansible controller.}
"""

from ...module_utils._endpoint_change.host.usage import read_change_record
from ...module_utils._identity.host.identity import read_identity
from ...module_utils._linux import info, swap
from ...module_utils._linux.host import Host
from ...module_utils._linux.services import keepalived_stands_by, keepalived_state
from ...module_utils._module import Params, Result, run
from ...module_utils._net.host.endpoint import is_local
from ...module_utils._status.health import HostHealth, as_data
from ...module_utils._status.host import connections, health, next_start, resilience

ARGUMENT_SPEC = {
    "address": {"type": "str", "required": True},
    "service_subnet": {"type": "str", "default": ""},
    "etcd_members": {"type": "list", "elements": "str", "default": []},
    "directories": {"type": "list", "elements": "path", "default": []},
}


def work(host: Host, params: Params) -> Result:
    rejects_swap = health.kubelet_setting(host, "failSwapOn") != "false"
    started = host.clock.time()
    managed, services = bool(params["service_subnet"]), next_start.running_services(host)
    cluster = health.cluster(host, managed)
    peers = params["etcd_members"] if any(map(is_local, params["etcd_members"])) else []
    probes = list(connections.standby_probes(host, [address for address in peers if not is_local(address)]))
    probes += connections.api_server_probes(host, cluster.nodes) if managed and cluster else ()
    state = HostHealth(
        holds_vip=is_local(params["address"]),
        keepalived_stands_by=keepalived_stands_by(host),
        keepalived_fault=keepalived_state(host) == "FAULT",
        endpoint_changing=not read_change_record(host).done,
        units=tuple(health.units(host)),
        components=tuple(health.components(host)),
        control_plane_stopped=info.control_plane_stopped(host),
        missing_files=tuple(next_start.missing_files(host, services, managed)),
        missing_binaries=tuple(next_start.missing_binaries(host, services, managed)),
        damaged_keys=tuple(next_start.damaged_keys(host)),
        inaccessible_files=tuple(next_start.inaccessible_files(host, services)),
        shared_files=next_start.shared_files(host),
        unloaded_files=tuple(next_start.unloaded_files(host, services)),
        etcd_unit_differs=next_start.etcd_unit_differs(host),
        etcd_quota_percent=next_start.etcd_quota_percent(host, services),
        failed_connections=connections.failed_connections(host, probes),
        failed_pod_connections=connections.failed_connections(host, connections.pod_probes(host) if managed else ()),
        kube_proxy_error=connections.kube_proxy_error(),
        corefile_error=resilience.corefile_error(host),
        file_systems=tuple(health.file_systems(host, params["directories"])),
        memory_used_percent=health.memory_used_percent(host),
        swap=rejects_swap and swap.is_on(host),
        swap_at_boot=tuple(swap.at_boot(host) if rejects_swap else ()),
        certificates=tuple(health.certificates(host)),
        kernel_losses=tuple(resilience.kernel_losses(host)),
        service_error=resilience.service_error(host, params["service_subnet"]),
        missing_protections=tuple(resilience.missing_protections(host, managed)),
        identity=read_identity(host),
        cluster=cluster,
    )
    return {"health": as_data(state), "clock": {"started": started, "ended": host.clock.time()}}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
