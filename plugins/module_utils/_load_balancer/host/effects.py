# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check by its effects that a load balancer still does its job after a reload. See docs/checks.md.

Both programs accept values with which they serve no client, such as a health check that no API server passes.
Only what has worked before the reload counts, so a host without API servers has nothing to lose.
"""

from __future__ import annotations

import ipaddress
import re
import signal
from collections.abc import Callable, Iterable
from typing import Optional

from ..._base.data import Params, Result
from ..._base.urls import bracketed
from ..._linux import services
from ..._linux.host import Host
from ..._linux.info import interfaces
from ..._net.endpoint import OK
from ..._net.host.endpoint import ProbeRequest, is_local
from ..._net.host.https import tls_context
from ..._net.interfaces import subnets_with
from ..._net.vrrp import Advertisement
from ..haproxy import Server, frontend_binds
from ..keepalived import Instance, active_routers, configured_instances, vip_problems
from .haproxy_stats import ask, read_servers
from .vrrp import capture, vip_state

HAPROXY_CONFIG, KEEPALIVED_CONFIG = "/etc/haproxy/haproxy.cfg", "/etc/keepalived/keepalived.conf"
_SOCKET = "/run/haproxy/admin.sock"
_WAIT_SECONDS = 20
# A check must pass for this long. keepalived gives the VIP up only after its script has failed for 3 s.
_SETTLE_SECONDS = {"haproxy": 2, "keepalived": 5}
_CONNECTIONS = 3


def work(host: Host, params: Params) -> Result:
    """The module service_config, which with `verify` rolls back a reload that harms the API endpoint."""
    name = params["name"]
    if host.check_mode or not params["verify"] or not services.Service(host, name).show().healthy:
        return services.work(host, params)
    signal.signal(signal.SIGHUP, signal.SIG_IGN)  # A lost connection must not prevent the rollback.
    effects = _Haproxy(host) if name == "haproxy" else _Keepalived(host)
    return services.work(host, params, lambda: _lasting_error(host, effects.error, _SETTLE_SECONDS[name]))


def _lasting_error(host: Host, check: Callable[[], str], settle_seconds: float) -> str:
    """Return "" as soon as `check` has passed for `settle_seconds` in a row, and otherwise its last error."""
    last_error, since = "", host.clock.monotonic()

    def has_settled() -> bool:
        nonlocal last_error, since
        try:
            error = check()
        except OSError as failure:
            error = f"its state is unknown: {failure.strerror or failure}"
        if error:
            last_error, since = error, host.clock.monotonic()
        return not error and host.clock.monotonic() - since >= settle_seconds

    return "" if host.poll(has_settled, bool, _WAIT_SECONDS, interval=0.5) else last_error


def _connection_error(targets: Iterable[tuple[str, int]]) -> str:
    """A load balancer may lack the cluster CA. The check `endpoint` of each node verifies the certificate."""
    request = ProbeRequest("kubernetes", "/readyz", (200, 401, 403), 3, tls_context())
    for address, port in targets:
        for _connection in range(_CONNECTIONS):
            attempt = request.send(address, port)
            if attempt.kind != OK:
                return f"a new connection to {bracketed(address)}:{port} fails: {attempt.detail}"
    return ""


class _Haproxy:
    """Create it before the reload. `error` returns what has worked then and does not now, or ""."""

    def __init__(self, host: Host) -> None:
        self._host = host
        self._worker = self._worker_pid()
        self._ready = {server.name for server in self._api_servers() if server.up}
        listeners = self._listeners()
        self._has_served = not _connection_error(listeners) if listeners else bool(self._ready)

    def error(self) -> str:
        if self._worker_pid() in ("", self._worker):  # The previous process answers until the reload is complete.
            return "no new process responds"
        servers = self._api_servers()
        lost = [server for server in servers if server.name in self._ready and not (server.up and server.checked)]
        if lost:
            return ", ".join(f"the health check of {server.name} does not pass: {server.check}" for server in lost)
        if self._ready and not any(server.up and server.checked for server in servers):
            return "no API server passes the health check"
        return _connection_error(self._listeners()) if self._has_served else ""

    def _worker_pid(self) -> str:
        return "".join(re.findall(r"^Pid: (\d+)", ask(self._host.path(_SOCKET), "show info") or "", re.MULTILINE))

    def _api_servers(self) -> list[Server]:
        return [server for server in read_servers(self._host.path(_SOCKET)) or () if server.backend == "kube_api"]

    def _listeners(self) -> list[tuple[str, int]]:
        """Leave out a VIP that another host has."""
        listeners = []
        for bind in frontend_binds(self._host.read(HAPROXY_CONFIG)):
            if bind["address"] in ("*", "::"):
                listeners.append(("127.0.0.1", bind["port"]))
            elif is_local(bind["address"]):
                listeners.append((bind["address"], bind["port"]))
        return listeners


class _Keepalived:
    """Create it before the reload. `error` returns what has worked then and does not now, or ""."""

    def __init__(self, host: Host) -> None:
        self._host = host
        self._before = self._instance()
        self._passing = [name for name, error in self._errors().items() if not error]

    def error(self) -> str:
        errors = self._errors()
        return "; ".join(errors[name] for name in self._passing if errors.get(name))

    def _instance(self) -> Optional[Instance]:
        return next(iter(configured_instances(self._host.read(KEEPALIVED_CONFIG))), None)

    def _errors(self) -> dict[str, str]:
        before, now = self._before, self._instance()
        if not (before and now and before.address == now.address):  # Nothing has worked through a new VIP.
            return {}
        vip, network = now.address, ipaddress.ip_network(now.address)
        in_subnet = [interface["name"] for interface in interfaces() if subnets_with(network, interface)]
        has_fault = services.keepalived_state(self._host) == "FAULT"
        ports = [bind["port"] for bind in frontend_binds(self._host.read(HAPROXY_CONFIG))]
        return {
            "interface": "" if now.interface in in_subnet else f"{now.interface} is not in the subnet of {vip}",
            "state": "it is in the state FAULT, so this host cannot take the VIP" if has_fault else "",
            "holder": "; ".join(vip_problems(vip, vip_state(self._host, vip, self._other_holders(before, now)))),
            "connection": _connection_error((vip, port) for port in ports[:1]),
        }

    @staticmethod
    def _other_holders(before: Instance, now: Instance) -> list[str]:
        """The other hosts still have the previous interface and interval.

        Their previous router ID does not count, because a new one splits the VIP until all hosts have it.
        """
        seconds = max(0.5, 2.5 * before.advert_seconds, 2.5 * now.advert_seconds)
        packets: list[Advertisement] = []
        for interface in sorted({before.interface, now.interface}):
            packets += capture(interface, 6 if ":" in now.address else 4, seconds, now.routed_peers)
        return active_routers(packets, now.vrid)
