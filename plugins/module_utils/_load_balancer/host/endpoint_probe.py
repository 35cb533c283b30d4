# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module endpoint_probe: test the connections to an API endpoint and detect hairpin failures."""

from __future__ import annotations

from concurrent.futures import ThreadPoolExecutor
from itertools import cycle, islice
from typing import NamedTuple

from ..._base.data import Params, Result
from ..._base.errors import InputError, Problem
from ..._base.parameters import PORTS, out_of_range
from ..._linux.host import Host
from ..._net.endpoint import Backend, BackendResult, certificate_summary, count_errors, diagnose, latency
from ..._net.host.endpoint import ProbeRequest, failed_attempt, is_local, resolve
from ..._net.host.https import tls_context

RANGES = {"port": PORTS, "attempts": (1, 1000), "parallel": (1, 64), "timeout": (0.01, 60), "wait": (0, 3600)}


class Target(NamedTuple):
    host: str
    port: int
    names: list[str]
    backends: list[Backend]


def probe(request: ProbeRequest, target: Target, count: int, parallel: int) -> Result:
    """Open `count` connections to the endpoint and one to each backend."""
    with ThreadPoolExecutor(parallel) as pool:
        pending = pool.map(lambda backend: request.send(backend.address, backend.port), target.backends)
        try:
            addresses = resolve(target.host)
            attempts = list(pool.map(lambda ip: request.send(ip, target.port), islice(cycle(addresses), count)))
        except OSError as error:
            addresses, attempts = [], [failed_attempt(error)] * count
        direct = list(pending)
    backends = [
        BackendResult(*backend, is_local(backend.address), attempt.kind, attempt.detail)
        for backend, attempt in zip(target.backends, direct)
    ]
    errors = count_errors(attempts)
    state, message = diagnose(attempts, backends)
    return {
        "state": state,
        "message": message,
        "attempts": count,
        "ok_count": count - sum(errors.values()),
        "failed_count": sum(errors.values()),
        "errors": errors,
        "details": {kind: next(attempt.detail for attempt in attempts if attempt.kind == kind) for kind in errors},
        "addresses": addresses,
        "latency_ms": latency(attempts),
        "certificate": certificate_summary(attempts + direct, [request.server_name, *target.names]),
        "backends": [backend._asdict() for backend in backends],
    }


def work(host: Host, params: Params) -> Result:
    problems = out_of_range(params, RANGES)
    if not params["path"].startswith("/"):
        problems.append(Problem("path", repr(params["path"]), "a path that begins with /"))
    if problems:
        raise InputError(problems)
    ca_cert = host.path(params["ca_cert"]) if params["ca_cert"] and host.exists(params["ca_cert"]) else None
    cert, key = (host.path(params[name]) if params[name] else None for name in ("client_cert", "client_key"))
    try:
        # ProbeRequest checks the name instead, so that a mismatch can list the SANs.
        context = tls_context(ca_cert, cert, key, check_hostname=False)
    except OSError as error:
        raise InputError([Problem("ca_cert, client_cert, client_key", str(error), "readable PEM files")]) from error
    server_name = params["server_name"] or params["host"]
    request = ProbeRequest(server_name, params["path"], params["status"], params["timeout"], context)
    target = Target(params["host"], params["port"], params["names"], [Backend(**item) for item in params["backends"]])
    return host.poll(
        lambda: probe(request, target, params["attempts"], params["parallel"]),
        lambda result: result["state"] in ("healthy", "unready"),
        params["wait"],
        interval=1,
    )
