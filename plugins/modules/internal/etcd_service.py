#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: etcd_service
short_description: "Internal: restart an etcd member without loss of quorum"
description:
  - Enables and starts etcd, and restarts it if its unit, binary or CA bundle has changed.
  - Restarts only while all other members are healthy, transfers leadership first, and waits until it is in sync.
    Run it on one host at a time, so that a bad change stops at the first member.
  - Restores the previous unit if the member is unhealthy with the new one, or rejects requests that it has accepted.
  - Refuses a lower quota that the database nearly fills, and a running member whose flags another file overrides.
  - Run the first start of a cluster on all hosts at once, because a member becomes ready only with a quorum.
options:
  staged_unit:
    description: Unit to install just before the restart. Until then, a reboot cannot activate a bad change.
    type: path
    default: /etc/etcd/etcd.service
  postpone:
    description: Whether a new unit stays staged, with a warning, while another member is unhealthy. A new binary
      or CA bundle fails regardless, because the next steps of an upgrade or rotation depend on it.
    type: bool
    default: false
  bin_dir: {type: path, default: /usr/local/bin, description: Directory of the etcd binary.}
  timeout: {type: int, default: 120, description: Seconds to wait until the member is healthy.}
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
- name: Restart the members one at a time
  quorum.kube.internal.etcd_service:
    members: "{{ etcd_members }}"
    member_name: "{{ inventory_hostname }}"
  throttle: 1
"""

RETURN = r"""
steps: {type: list, elements: str, returned: always, description: Required systemctl verbs.}
new_leader: {type: str, returned: always, description: Name of the new leader after a leadership transfer.}
waiting_for: {type: list, elements: str, returned: always, description: Members that are missing for a quorum.}
log: {type: list, elements: str, returned: failure to start, description: Last lines of the unit's journal.}
"""

from ...module_utils._etcd.host.client import CLIENT_OPTIONS
from ...module_utils._etcd.host.service import work
from ...module_utils._module import run

ARGUMENT_SPEC = {
    **CLIENT_OPTIONS,
    "staged_unit": {"type": "path", "default": "/etc/etcd/etcd.service"},
    "postpone": {"type": "bool", "default": False},
    "bin_dir": {"type": "path", "default": "/usr/local/bin"},
    "timeout": {"type": "int", "default": 120},
}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
