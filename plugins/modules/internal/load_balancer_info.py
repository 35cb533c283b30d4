#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: load_balancer_info
short_description: "Internal: get the load balancer services of a host and whether it holds the VIP"
description: Returns whether the host has the virtual IP (VIP), and the exact systemd state of each unit.
options:
  address: {type: str, required: true, description: The VIP without a prefix length.}
  units: {type: list, elements: str, default: [haproxy, keepalived], description: Units whose state to return.}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.info_module
  - quorum.kube.attributes.internal
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Fail if keepalived is not running
  quorum.kube.internal.load_balancer_info:
    address: 172.19.170.100
  register: load_balancer
  failed_when: load_balancer.units.keepalived.active != 'active'
"""

RETURN = r"""
holds_vip: {type: bool, returned: success, description: Whether this host holds the VIP.}
units:
  description: State of each unit that exists on the host.
  returned: success
  type: dict
  sample: {"haproxy": {"active": "active", "sub": "running", "text": "active (running)"}}
"""

from ...module_utils._base.data import Params, Result
from ...module_utils._base.errors import InputError
from ...module_utils._base.parameters import not_addresses
from ...module_utils._linux.host import Host
from ...module_utils._linux.services import Service
from ...module_utils._module import run
from ...module_utils._net.host.endpoint import is_local

ARGUMENT_SPEC = {
    "address": {"type": "str", "required": True},
    "units": {"type": "list", "elements": "str", "default": ["haproxy", "keepalived"]},
}


def work(host: Host, params: Params) -> Result:
    if problems := not_addresses({"address": params["address"]}):
        raise InputError(problems)
    units = {}
    for name in params["units"]:
        unit = Service(host, name).show()
        if unit.loaded:
            units[name] = {"active": unit.active, "sub": unit.sub, "text": str(unit)}
    return {"holds_vip": is_local(params["address"]), "units": units}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
