#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: etcd_member
short_description: "Internal: add or remove an etcd member"
description:
  - V(present) removes a dead predecessor of this host, adds the host as a learner, starts it, and promotes it.
    Run it on one host at a time, because etcd accepts only one learner.
  - V(absent) removes O(member), after a leadership transfer if it is the leader.
  - Changes nothing if the cluster would lose its quorum. Resumes an interrupted call.
options:
  state: {type: str, choices: [present, absent], default: present, description: Whether to add or remove a member.}
  member: {type: str, default: "", description: "Exact name, peer URL or ID. Required with O(state=absent)."}
  rebuild:
    type: bool
    default: false
    description: Plan as if O(data_dir) were empty. In check mode, this shows whether it is safe to move the data aside.
  bin_dir: {type: path, default: /usr/local/bin, description: Directory of the etcd binary.}
  data_dir: {type: path, default: /var/lib/etcd, description: Data directory of this host.}
  timeout: {type: int, default: 120, description: Seconds for each step.}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.attributes.internal
  - quorum.kube.etcd
attributes:
  diff_mode:
    support: none
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Join the cluster
  quorum.kube.internal.etcd_member:
    members: "{{ etcd_members }}"
    member_name: "{{ inventory_hostname }}"
  throttle: 1
"""

RETURN = r"""
steps: {type: list, elements: str, returned: always, description: Required steps., sample: [remove 91bc3c398fb3c146]}
removed_peer_urls: {type: list, elements: str, returned: always, description: Peer URLs of the removed members.}
new_leader: {type: str, returned: changed, description: Name of the new leader after a leadership transfer.}
log: {type: list, elements: str, returned: failure to join, description: Last lines of the unit's journal.}
"""


from ...module_utils._etcd.host.client import CLIENT_OPTIONS
from ...module_utils._etcd.host.member import work
from ...module_utils._module import run

ARGUMENT_SPEC = {
    **CLIENT_OPTIONS,
    "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
    "member": {"type": "str", "default": ""},
    "rebuild": {"type": "bool", "default": False},
    "bin_dir": {"type": "path", "default": "/usr/local/bin"},
    "data_dir": {"type": "path", "default": "/var/lib/etcd"},
    "timeout": {"type": "int", "default": 120},
}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
