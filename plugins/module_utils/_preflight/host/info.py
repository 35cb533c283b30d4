# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module host_info: get the network, system and clock data of a host."""

from __future__ import annotations

import socket
import threading
from typing import Any

from ..._base.data import Params, Result
from ..._base.errors import InputError
from ..._base.host.timeouts import scaled
from ..._base.parameters import PORTS, not_addresses, out_of_range
from ..._certificates.host.reader import certificates
from ..._downloads.mirrors import Downloads
from ..._endpoint_change.endpoint import Endpoint
from ..._endpoint_change.host.usage import endpoint_state
from ..._etcd.paths import RESTORE_DIR
from ..._firewall.host import firewall
from ..._identity.host.identity import IDENTITY, read_identity, read_mapping
from ..._kubeadm.host.components import control_plane_stopped
from ..._linux import host_facts, info, sockets
from ..._linux.distribution import installed_versions
from ..._linux.host import Host
from ..._linux.interpreter import find_python
from ..._linux.services import keepalived_stands_by
from ..._net.host import network_probe
from ..._packages.host.packages import wait_for_cloud_init
from .role_checks import check_role
from .sources import check_sources

RESOLVE_SECONDS = 1.5


def validate(neighbors: list[str], targets: list[dict[str, Any]]) -> None:
    """Raise InputError with all invalid addresses and ports."""
    problems = not_addresses({f"neighbors[{index}]": text for index, text in enumerate(neighbors)})
    for index, target in enumerate(targets):
        problems += not_addresses({f"connect[{index}].address": target["address"]})
        problems += out_of_range({f"connect[{index}].port": target["port"]}, {f"connect[{index}].port": PORTS})
    if problems:
        raise InputError(problems)


def work(host: Host, params: Params) -> Result:
    started, connect_seconds = host.clock.time(), scaled(params["connect_seconds"])
    cloud_init_error = wait_for_cloud_init(host)
    validate(params["neighbors"], params["connect"])
    interfaces = info.interfaces()
    seconds, router = scaled(params["vrrp_seconds"]), params["vrrp_router"]
    if router and info.runs_router(host, router["vrid"], router["address"]):
        seconds = router["seconds"]  # An earlier run found the router ID unused.
    routers: list[dict[str, Any]] = []
    listener = threading.Thread(
        target=lambda: routers.extend(network_probe.listen_for_vrrp(interfaces, seconds)), daemon=True
    )
    if seconds > 0:
        listener.start()
    hostname = socket.gethostname()
    resolved = info.resolve_names([hostname, "localhost"], scaled(RESOLVE_SECONDS))
    result = {
        "hostname": hostname,
        "cloud_init_error": cloud_init_error,
        **info.system(host),
        "versions": installed_versions(host),
        "service_python": find_python(host),
        "interfaces": interfaces,
        "listening": sockets.listening(host),
        "resolution": {"hostname": resolved[hostname], "localhost": resolved["localhost"]},
        "identity": read_identity(host)._asdict(),
        "record": read_mapping(host, IDENTITY),
        "restoring": host.exists(RESTORE_DIR),
        "control_plane_stopped": control_plane_stopped(host),
        "installed_roles": info.installed_roles(host),
        "endpoint": endpoint_state(host, Endpoint(**params["api_endpoint"])) if params["api_endpoint"] else None,
        "firewall": firewall.inspect(host, **params["firewall"]) if params["firewall"] else None,
        "sshd": info.sshd(host),
        "manage_etc_hosts": host_facts.manage_etc_hosts(info.cloud_init_configs(host)),
        "neighbors": network_probe.probe_neighbors(params["neighbors"], interfaces),
        "connections": network_probe.probe_ports(params["connect"], connect_seconds),
        "certificates": [certificate._asdict() for certificate in certificates(host)],
        "keepalived_stands_by": keepalived_stands_by(host),
        "roles": {
            role: check_role(host, role, values, params["login_user"]) for role, values in params["roles"].items()
        },
    }
    ssh_ports = result["sshd"]["ports"] if result["sshd"] else [22]
    result["disconnected"] = network_probe.disconnected(result["connections"], ssh_ports, connect_seconds)
    if seconds > 0:
        listener.join()
    result["sources"] = check_sources(host, Downloads.from_option(params["downloads"]), params["sources"])
    clock = {"started": started, "ended": host.clock.time(), "synchronized": info.clock_synchronized()}
    return {**result, "vrrp": routers, "clock": clock}
