# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module endpoint_downtime: measure how long an API endpoint is unavailable."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable

from ..._base.data import Params, Result
from ..._base.errors import InputError
from ..._base.parameters import PORTS, out_of_range
from ..._linux.host import Clock, Host
from ..._net.host.https import HttpClient, tls_context
from ..downtime import longest_downtime

RANGES = {"port": PORTS, "seconds": (0.1, 86400), "timeout": (0.01, 60), "interval": (0, 60)}


def measure_downtime(
    clock: Clock, clients: list[HttpClient], path: str, *, timeout: float, interval: float, done: Callable[[int], bool]
) -> Result:
    """Probe until `done(connections)` returns true. After each failure, switch to the next client."""
    start, statuses = clock.monotonic(), []
    times: list[float] = []
    errors: list[str] = []
    while not done(len(errors) + len(times)):
        try:
            status = clients[len(errors) % len(clients)].probe(path, timeout)[0]
            if status is None:
                raise ConnectionError("closed without an HTTP response")
            statuses.append(str(status))
            times.append(clock.monotonic())
        except OSError as error:
            errors.append(error.strerror or str(error) or type(error).__name__)
        clock.sleep(interval)
    downtime, offset = longest_downtime(start, times, clock.monotonic())
    return {
        "downtime": round(downtime, 3),
        "at": round(offset, 3),
        "connections": len(errors) + len(times),
        "failed_count": len(errors),
        "responses": dict(Counter(statuses)),
        "errors": dict(Counter(errors)),
    }


def work(host: Host, params: Params) -> Result:
    fallbacks = {f"fallback_ports[{index}]": port for index, port in enumerate(params["fallback_ports"])}
    if problems := out_of_range({**params, **fallbacks}, {**RANGES, **dict.fromkeys(fallbacks, PORTS)}):
        raise InputError(problems)
    context = tls_context(host.path(params["ca_cert"]) if params["ca_cert"] else None)
    ports = [params["port"], *params["fallback_ports"]]
    deadline, stop_file = host.clock.monotonic() + params["seconds"], params["stop_file"]

    def done(connections: int) -> bool:
        is_stopped = bool(stop_file and connections >= params["min_connections"] and host.exists(stop_file))
        return is_stopped or host.clock.monotonic() >= deadline

    return measure_downtime(
        host.clock,
        [HttpClient(params["host"], port, context, params["server_name"]) for port in ports],
        params["path"],
        timeout=params["timeout"],
        interval=params["interval"],
        done=done,
    )
