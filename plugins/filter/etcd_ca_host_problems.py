# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The filter `etcd_ca_host_problems`."""

from __future__ import annotations

DOCUMENTATION = r"""
name: etcd_ca_host_problems
short_description: Why a host may not keep the key of the authority of etcd
author:
  - The quorum.kube authors (@quorum-kube)
description:
  - An empty list says that it may. A member may not, because who has the key reads and writes everything.
positional: keeper, address, hosts
options:
  _input:
    description: The members, each with name and address.
    type: list
    elements: dict
    required: true
  keeper:
    description: The host that is to keep the key.
    type: str
    required: true
  address:
    description: Where Ansible reaches it; empty for the controller.
    type: str
    required: true
  hosts:
    description: Every host of the inventory.
    type: list
    elements: str
    required: true
seealso:
  - plugin: quorum.kube.etcd_ca_key_problems
    plugin_type: filter
"""

EXAMPLES = r"""
- name: Refuse a keeper that is a member
  ansible.builtin.assert:
    that: etcd_members | quorum.kube.etcd_ca_host_problems('vault-1', '10.77.0.40', groups.all) | length == 0
"""

RETURN = r"""
_value:
  description: A sentence for each mistake.
  type: list
  elements: str
"""

from ..module_utils._etcd.declared import ca_host_problems
from ..plugin_utils.plain import plain


def etcd_ca_host_problems(members, keeper, address, hosts):
    return [str(problem) for problem in ca_host_problems(plain(members), str(keeper), str(address), plain(hosts))]


class FilterModule:
    def filters(self):
        return {"etcd_ca_host_problems": etcd_ca_host_problems}
