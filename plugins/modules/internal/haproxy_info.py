#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: haproxy_info
short_description: "Internal: get the state of the servers behind haproxy"
description: Reads the stats socket of haproxy. If haproxy is not running, the task succeeds with RV(running=false).
options:
  socket: {type: path, default: /run/haproxy/admin.sock, description: Path of the C(stats socket).}
  backends: {type: list, elements: str, default: [], description: "Backends whose servers to return. If empty, all."}
  wait:
    type: int
    default: 0
    description: Seconds to wait for the first health check of each server, and for an empty RV(isolation).
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.info_module
  - quorum.kube.attributes.internal
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Fail if an API server receives no traffic
  quorum.kube.internal.haproxy_info:
    backends: [kube_api]
  register: haproxy
  failed_when: haproxy.servers | rejectattr('up') | length > 0
"""

RETURN = r"""
running: {type: bool, returned: success, description: Whether haproxy responds on its socket.}
isolation: {type: str, returned: success, description: Empty unless only other load balancers reach an API server.}
servers:
  description: The servers, in the order of the configuration.
  returned: success
  type: list
  elements: dict
  sample:
    - backend: kube_api
      name: master-1
      address: 172.19.170.183:6443
      up: true
      status: UP
      check: "L7OK HTTP status check returned code <3C>200<3E>"
      check_code: 200
      seconds: 42
      sessions: 3
"""


from ...module_utils._load_balancer.host.haproxy_stats import work
from ...module_utils._module import run

ARGUMENT_SPEC = {
    "socket": {"type": "path", "default": "/run/haproxy/admin.sock"},
    "backends": {"type": "list", "elements": "str", "default": []},
    "wait": {"type": "int", "default": 0},
}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
