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
  - In a hairpin failure, the load balancer sends a connection back to the host that opened it, and the connection
    times out. To distinguish that from an API server that is down, the module also connects to each of O(backends)
    directly.
  - Failed connections never fail the task. Check RV(state) or RV(failed_count).
options:
  host:
    description: Name or address of the endpoint. If the name has several addresses, the module uses them in turn.
    type: str
    required: true
  port: {type: int, default: 6443, description: Port of the endpoint.}
  server_name: {type: str, description: Name or address that the certificate must contain. Defaults to O(host).}
  names:
    description: More names and addresses. RV(certificate) shows which of them the server's certificate covers.
    type: list
    elements: str
    default: []
  attempts:
    description: Number of connections. With 3 backends, 12 connections reach every backend in 97% of runs.
    type: int
    default: 12
  parallel: {type: int, default: 6, description: Number of concurrent connections.}
  timeout: {type: float, default: 3.0, description: Seconds from the first packet to the status line of the response.}
  wait: {type: float, default: 0.0, description: Maximum seconds to repeat the test while a connection fails.}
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

from typing import Any

from ..module_utils._load_balancer.host.endpoint_probe import work
from ..module_utils._module import run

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


def main() -> None:
    run(work, ARGUMENT_SPEC, **CONSTRAINTS)


if __name__ == "__main__":
    main()
