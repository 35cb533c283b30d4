#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: api_server_update
short_description: "Internal: adapt an API server to hosts that have joined or left the cluster"
description:
  - Changes the ConfigMap C(kubeadm-config) first, and then the local API server. Run it on one node at a time.
  - Only other etcd endpoints cause a restart, and only while another API server is ready, if there is any.
options:
  node_name: {type: str, description: Name of the Node. Required with O(removed_sans).}
  api_servers: {type: list, elements: dict, required: true, description: Hosts with C(name) and C(address).}
  etcd_endpoints:
    description:
      - URLs of an external etcd. A new one is added only if a healthy member responds there.
      - Has no effect if C(apiServer.extraArgs) in C(kubeadm-config) sets C(etcd-servers).
    type: list
    elements: str
    default: []
  removed_sans: {type: list, elements: str, default: [], description: Names and addresses that the certificate loses.}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.attributes.internal
attributes:
  diff_mode:
    support: none
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Remove a former node from the certificate
  quorum.kube.internal.api_server_update:
    node_name: master-2
    api_servers: [{name: master-2, address: 172.19.170.184}]
    removed_sans: [master-1, 172.19.170.183]
"""

RETURN = r"""
restarted: {type: bool, returned: success, description: Whether the etcd endpoints of the API server have changed.}
"""

from ...module_utils._module import run
from ...module_utils._nodes.host.api_server_update import work

ARGUMENT_SPEC = {
    "node_name": {"type": "str"},
    "api_servers": {"type": "list", "elements": "dict", "required": True},
    "etcd_endpoints": {"type": "list", "elements": "str", "default": []},
    "removed_sans": {"type": "list", "elements": "str", "default": []},
}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
