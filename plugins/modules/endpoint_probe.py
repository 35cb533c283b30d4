#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: endpoint_probe
short_description: Test the connections to an API endpoint and detect hairpin failures
description:
  - Opens new TLS connections from the host to the endpoint, and counts the failures by kind.
  - In a hairpin failure, the load balancer sends a backend's connections back to it, where they time out.
    To distinguish that from a dead API server, the module also connects to each of O(backends) directly.
  - Failed connections never fail the task. Check RV(state) or RV(failed_count).
options:
  host: {type: str, required: true, description: Name or address of the endpoint. A name's addresses are used in turn.}
  port: {type: int, default: 6443, description: Port of the endpoint.}
  server_name: {type: str, description: Name or address that the certificate must contain. Defaults to O(host).}
  names: {type: list, elements: str, default: [], description: More names and addresses to look up in RV(certificate).}
  attempts: {type: int, default: 12, description: Number of connections. 12 reach all of 3 backends in 97% of runs.}
  parallel: {type: int, default: 6, description: Number of concurrent connections.}
  timeout: {type: float, default: 3.0, description: Seconds from the first packet to the status line of the response.}
  wait: {type: float, default: 0.0, description: Seconds to repeat the test until no connection fails.}
  path: {type: str, default: /readyz, description: Path of the GET request.}
  status: {type: list, elements: int, default: [200], description: HTTP status codes that count as success.}
  ca_cert: {type: path, description: "CA certificate on the host. If it does not exist, the server is not verified."}
  client_cert: {type: path, description: "Client certificate on the host, if anonymous requests are rejected."}
  client_key: {type: path, description: Private key of O(client_cert).}
  backends:
    description: API servers behind the endpoint. Required to detect hairpin failures.
    type: list
    elements: dict
    default: []
    suboptions:
      name: {type: str, required: true, description: Name in the result.}
      address: {type: str, required: true, description: IP address of the API server.}
      port: {type: int, default: 6443, description: Port of the API server.}
extends_documentation_fragment: [quorum.kube.attributes, quorum.kube.attributes.info_module]
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Test the load balancer from a control plane node
  quorum.kube.endpoint_probe:
    host: 172.19.170.200
    server_name: api.k8s.example.com
    ca_cert: /etc/kubernetes/pki/ca.crt
    backends:
      - {name: master-1, address: 172.19.170.183}
      - {name: master-2, address: 172.19.170.184}
  register: endpoint
"""

RETURN = r"""
state:
  description: V(healthy) if nothing failed, V(hairpin), V(unready) if no backend responds, else V(partial) or V(down).
  returned: success
  type: str
message: {type: str, returned: success, description: Explanation of the state., sample: 12 of 12 succeed}
attempts: {type: int, returned: success, description: Number of connections.}
ok_count: {type: int, returned: success, description: Number of successful connections.}
failed_count: {type: int, returned: success, description: Number of failed connections.}
errors:
  description: Number of failures by kind, which is V(timeout), V(refused), V(reset), V(unreachable), V(tls),
    V(name not resolved), V(name not in certificate), or V(http) with the status.
  returned: success
  type: dict
details: {type: dict, returned: success, description: First error message of each kind.}
addresses: {type: list, elements: str, returned: success, description: Resolved addresses of O(host).}
latency_ms: {type: dict, returned: success, description: "C(min), C(median) and C(max) of the successful connections."}
certificate:
  description: If the certificate was C(verified), its C(names), when it C(expires), and which of O(server_name) and
    O(names) it C(covers).
  returned: success
  type: dict
backends:
  description: Results of the direct connections.
  returned: success
  type: list
  elements: dict
  sample: [{"name": "master-1", "address": "172.19.170.183", "port": 6443, "local": true, "kind": "ok", "detail": ""}]
"""

from concurrent.futures import ThreadPoolExecutor
from itertools import cycle, islice
from typing import Any, NamedTuple

from ..module_utils._base.errors import InputError, Problem
from ..module_utils._base.parameters import PORTS, out_of_range
from ..module_utils._linux.host import Host
from ..module_utils._module import Params, Result, run
from ..module_utils._net.endpoint import Backend, BackendResult, certificate_summary, count_errors, diagnose, latency
from ..module_utils._net.host.endpoint import ProbeRequest, failed_attempt, is_local, resolve
from ..module_utils._net.host.https import tls_context

ARGUMENT_SPEC = {
    "host": {"type": "str", "required": True},
    "port": {"type": "int", "default": 6443},
    "server_name": {"type": "str"},
    "names": {"type": "list", "elements": "str", "default": []},
    "attempts": {"type": "int", "default": 12},
    "parallel": {"type": "int", "default": 6},
    "timeout": {"type": "float", "default": 3.0},
    "wait": {"type": "float", "default": 0.0},
    "path": {"type": "str", "default": "/readyz"},
    "status": {"type": "list", "elements": "int", "default": [200]},
    "ca_cert": {"type": "path"},
    "client_cert": {"type": "path"},
    "client_key": {"type": "path", "no_log": False},
    "backends": {
        "type": "list",
        "elements": "dict",
        "default": [],
        "options": {
            "name": {"type": "str", "required": True},
            "address": {"type": "str", "required": True},
            "port": {"type": "int", "default": 6443},
        },
    },
}
CONSTRAINTS: dict[str, Any] = {"required_by": {"client_key": ["client_cert"]}}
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


def main() -> None:
    run(work, ARGUMENT_SPEC, **CONSTRAINTS)


if __name__ == "__main__":
    main()
