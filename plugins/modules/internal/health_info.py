#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: health_info
short_description: "Internal: get the health of a host"
description:
  - Reads the services, control plane components, disks, memory and certificates of a host for
    M(quorum.kube.internal.status).
  - Tests the API endpoint, and tries the connections of the host's components and pods to other hosts.
  - On a control plane node, it also reads the nodes and the pods of C(kube-system), and opens a stream to each node.
options:
  address: {type: str, required: true, description: The address of the API endpoint.}
  name: {type: str, required: true, description: The name of the API endpoint.}
  port: {type: int, required: true, description: The port of the API endpoint.}
  api_servers: {type: list, elements: dict, default: [], description: Each with C(name) and C(address).}
  test_external_lb: {type: bool, default: false, description: Whether to connect to O(address) directly.}
  service_subnet: {type: str, default: "", description: Service subnets as one text. Empty if unmanaged.}
  etcd_members: {type: list, elements: str, default: [], description: The addresses of all etcd members.}
  directories: {type: list, elements: path, default: [], description: Data directories outside the default paths.}
  data_dir: {type: str, default: "", description: The host's C(kube_data_dir) for its volumes.}
  imports_images: {type: bool, default: false, description: Whether images come from the inventory's archives.}
  firewall_openings: {type: json, default: "[]", description: What the firewalls of the hosts must accept.}
  host_address: {type: str, default: "", description: The address by which O(firewall_openings) names this host.}
  unmanaged: {type: list, elements: str, default: [], description: Parts of C(kube_unmanaged) not to compare.}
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
    name: k8s-api.example.com
    port: 16443
  register: host
"""

RETURN = r"""
health: {type: dict, returned: success, description: The fields of C(HostHealth) in C(module_utils/_status/health.py).}
endpoint: {type: dict, returned: success, description: The result of M(quorum.kube.endpoint_probe).}
clock: {type: dict, returned: success, description: When the module C(started) and C(ended) on the clock of the host.}
controller_clock: {type: dict, returned: always, description: The same on the clock of the Ansible controller.}
"""

from ...module_utils._module import run
from ...module_utils._status.host.info import work

ARGUMENT_SPEC = {
    "address": {"type": "str", "required": True},
    "name": {"type": "str", "required": True},
    "port": {"type": "int", "required": True},
    "api_servers": {"type": "list", "elements": "dict", "default": []},
    "test_external_lb": {"type": "bool", "default": False},
    "service_subnet": {"type": "str", "default": ""},
    "etcd_members": {"type": "list", "elements": "str", "default": []},
    "directories": {"type": "list", "elements": "path", "default": []},
    "data_dir": {"type": "str", "default": ""},
    "imports_images": {"type": "bool", "default": False},
    "firewall_openings": {"type": "json", "default": "[]"},
    "unmanaged": {"type": "list", "elements": "str", "default": []},
    "host_address": {"type": "str", "default": ""},
}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
