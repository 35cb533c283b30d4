#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: kubeadm_info
short_description: "Internal: get the cluster state of a host and its next step"
description:
  - Only the first host of O(control_plane) initializes a cluster, and only if no API server is ready.
  - If M(quorum.kube.internal.kubeadm) is still running after an interrupted run, waits until it ends.
options:
  hostname: {type: str, required: true, description: Name of the current host.}
  control_plane:
    description: The control plane nodes.
    type: list
    elements: dict
    required: true
    suboptions:
      name: {type: str, required: true, description: Name of the host.}
      address: {type: str, required: true, description: Address of its API server.}
  node:
    description: The input for RV(second_address).
    type: dict
    suboptions:
      address: {type: str, required: true, description: Primary address of the node.}
      declared: {type: str, required: true, description: "Its second address, or empty."}
      pod_subnet: {type: str, required: true, description: Subnets of all pods.}
      service_subnet: {type: str, required: true, description: Subnets of all Services.}
  api_port: {type: int, default: 6443, description: Port of the API servers.}
  endpoint: {type: str, required: true, description: Name or address of the API endpoint.}
  endpoint_port: {type: int, default: 6443, description: Port of the API endpoint.}
  bin_dir: {type: path, default: /usr/local/bin, description: Directory of the Kubernetes binaries.}
  version: {type: str, description: Desired Kubernetes version.}
  kubelet_configuration: {type: dict, default: {}, description: Fields to set in RV(kubelet_drop_in).}
  wait: {type: int, default: 0, description: Seconds to wait for an API server unless the host runs C(init).}
  unmanaged: {type: list, elements: str, default: [], description: Parts of C(kube_unmanaged) to leave alone.}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.info_module
  - quorum.kube.attributes.internal
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Get the next step of this host
  quorum.kube.internal.kubeadm_info:
    hostname: "{{ inventory_hostname }}"
    control_plane:
      - {name: master-1, address: 172.19.170.183}
    endpoint: api.k8s.example.com
    endpoint_port: 8443
  register: host
"""

RETURN = r"""
next_step: {type: str, returned: success, description: "V(none), V(init), V(join), V(wait) or V(fail)."}
state: {type: str, returned: success, description: "V(clean), V(incomplete), V(joined) or V(foreign)."}
reason: {type: str, returned: success, description: Reason for RV(next_step)., sample: joins the cluster}
control_plane_host: {type: str, returned: success, description: Host that can issue join credentials. Can be empty.}
api_servers:
  description: The API servers that are ready. The API endpoint comes last and has an empty name.
  returned: success
  type: list
  elements: dict
  sample: [{name: master-1, version: v1.37.2, ca_cert_hash: "sha256:0f…"}]
binaries: {type: dict, returned: success, description: "Versions of kubeadm, kubelet and kubectl; empty if missing."}
kept_binaries: {type: list, elements: str, returned: success, description: Binaries that keep their patch version.}
second_address: {type: str, returned: success, description: Address in the second family. Empty without dual stack.}
cert_sans: {type: list, elements: str, returned: success, description: SANs of the local API server certificate.}
used_etcd_servers: {type: list, elements: str, returned: success, description: etcd URLs of the local API server.}
kubelet_drop_in: {type: dict, returned: success, description: KubeletConfiguration with the reservations of this host.}
manifests: {type: list, elements: dict, returned: success, description: Static pod manifests that need an update.}
has_super_admin: {type: bool, returned: success, description: Whether the node has C(super-admin.conf).}
damaged_files: {type: list, elements: str, returned: success, description: Lost files and those with wrong permissions.}
python: {type: str, returned: success, description: Python interpreter for services., sample: /usr/bin/python3}
kernel: {type: str, returned: success, description: Kernel version., sample: 6.1.0-18-amd64}
debian: {type: bool, returned: success, description: Whether the OS belongs to the Debian family.}
swap_changes:
  type: list
  elements: str
  returned: success
  description: States of M(quorum.kube.internal.swap) that differ.
nftables: {type: bool, returned: success, description: Whether C(nft) is installed.}
problems: {type: list, elements: str, returned: success, description: Why the host must not get O(version).}
"""


from ...module_utils._bootstrap.host.info import work
from ...module_utils._module import run

ARGUMENT_SPEC = {
    "hostname": {"type": "str", "required": True},
    "control_plane": {
        "type": "list",
        "elements": "dict",
        "required": True,
        "options": {"name": {"type": "str", "required": True}, "address": {"type": "str", "required": True}},
    },
    "node": {
        "type": "dict",
        "options": {
            "address": {"type": "str", "required": True},
            "declared": {"type": "str", "required": True},
            "pod_subnet": {"type": "str", "required": True},
            "service_subnet": {"type": "str", "required": True},
        },
    },
    "api_port": {"type": "int", "default": 6443},
    "endpoint": {"type": "str", "required": True},
    "endpoint_port": {"type": "int", "default": 6443},
    "bin_dir": {"type": "path", "default": "/usr/local/bin"},
    "version": {"type": "str"},
    "kubelet_configuration": {"type": "dict", "default": {}},
    "unmanaged": {"type": "list", "elements": "str", "default": []},
    "wait": {"type": "int", "default": 0},
}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
