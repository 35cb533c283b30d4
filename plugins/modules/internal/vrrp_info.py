#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: vrrp_info
short_description: "Internal: get the host that holds a VIP"
description:
  - Returns whether this host holds the virtual IP (VIP), whether keepalived runs, and which other hosts advertise it.
  - Captures VRRP advertisements before the host's firewall, so it detects a split brain that the firewall causes.
  - Like keepalived, ignores advertisements that have passed a router, such as those of a pod.
  - Advertisements are unicast, so run it on a host of the virtual router.
options:
  address: {type: str, required: true, description: The VIP without a prefix length.}
  interface: {type: str, required: true, description: Interface on which the advertisements arrive.}
  vrid: {type: int, required: true, description: VRRP router ID (C(virtual_router_id) in keepalived.conf).}
  routed_peers: {type: list, elements: str, default: [], description: Addresses of peers behind a router.}
  listen: {type: float, default: 0.7, description: Seconds to capture. Must exceed the advertisement interval.}
  wait: {type: int, default: 0, description: Seconds to wait until exactly one host holds the VIP.}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.info_module
  - quorum.kube.attributes.internal
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Verify that exactly one host holds the VIP
  quorum.kube.internal.vrrp_info:
    address: 172.19.170.100
    interface: eth0
    vrid: 77
  register: vip
  failed_when: vip is failed or vip.problems | length > 0
"""

RETURN = r"""
holds_vip: {type: bool, returned: success, description: Whether this host holds the VIP.}
other_holders: {type: list, elements: str, returned: success, description: Addresses of other hosts that advertise it.}
service: {type: str, returned: success, description: State of the keepalived unit., sample: active}
stray: {type: bool, returned: success, description: Whether the host has a duplicate of the VIP without keepalived.}
problems: {type: list, elements: str, returned: success, description: Empty if keepalived runs and one host is active.}
"""


from ...module_utils._load_balancer.host.vrrp import work
from ...module_utils._module import run

ARGUMENT_SPEC = {
    "address": {"type": "str", "required": True},
    "interface": {"type": "str", "required": True},
    "vrid": {"type": "int", "required": True},
    "routed_peers": {"type": "list", "elements": "str", "default": []},
    "listen": {"type": "float", "default": 0.7},
    "wait": {"type": "int", "default": 0},
}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
