#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: endpoint_downtime
short_description: "Internal: measure how long an API endpoint is unavailable"
description:
  - Opens one TLS connection after another, and returns the longest time without an HTTP response of any status.
  - Run it with C(async) while you change the hosts behind the endpoint. The precision is O(interval) plus O(timeout).
options:
  host: {type: str, required: true, description: Name or address of the endpoint.}
  port: {type: int, required: true, description: Port of the endpoint.}
  fallback_ports: {type: list, elements: int, default: [], description: Ports to try in turn if O(port) fails.}
  ca_cert: {type: path, description: "Path of the CA certificate. Without it, the server is not verified."}
  server_name: {type: str, default: kubernetes, description: Name that the server's certificate must contain.}
  path: {type: str, default: /readyz, description: Path of the GET request.}
  seconds: {type: float, default: 10, description: Duration of the measurement.}
  stop_file: {type: path, description: File on the host. The measurement ends early once it exists.}
  min_connections: {type: int, default: 0, description: Number of connections before O(stop_file) takes effect.}
  timeout: {type: float, default: 0.15, description: Seconds from the first packet to the status line of the response.}
  interval: {type: float, default: 0.02, description: Seconds between two connections.}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.info_module
  - quorum.kube.attributes.internal
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Start a measurement of 20 seconds in the background
  quorum.kube.internal.endpoint_downtime:
    host: 172.19.170.100
    port: 8443
    seconds: 20
  async: 60
  poll: 0
  register: measurement
"""

RETURN = r"""
downtime: {type: float, returned: success, description: Longest time without a response in seconds., sample: 0.64}
at: {type: float, returned: success, description: Seconds from the start of the measurement to that downtime.}
connections: {type: int, returned: success, description: Number of connections.}
failed_count: {type: int, returned: success, description: Number of connections without a response.}
responses: {type: dict, returned: success, description: Number of responses by HTTP status., sample: {"200": 306}}
errors: {type: dict, returned: success, description: Number of failures by message., sample: {"timed out": 4}}
"""


from ...module_utils._load_balancer.host.downtime import work
from ...module_utils._module import run

ARGUMENT_SPEC = {
    "host": {"type": "str", "required": True},
    "port": {"type": "int", "required": True},
    "fallback_ports": {"type": "list", "elements": "int", "default": []},
    "ca_cert": {"type": "path"},
    "server_name": {"type": "str", "default": "kubernetes"},
    "path": {"type": "str", "default": "/readyz"},
    "seconds": {"type": "float", "default": 10},
    "stop_file": {"type": "path"},
    "min_connections": {"type": "int", "default": 0},
    "timeout": {"type": "float", "default": 0.15},
    "interval": {"type": "float", "default": 0.02},
}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
