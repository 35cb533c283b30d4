#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: etcd_defrag
short_description: "Internal: defragment etcd members and clear the NOSPACE alarm"
description:
  - Defragments one member at a time, the leader last, and only while all members are healthy. Run it once per cluster.
  - With a NOSPACE alarm, it first compacts the history, then defragments all members. It never deletes keys.
options:
  min_unused_percent: {type: int, default: 50, description: Skips members with a smaller share of unused space.}
  min_reclaimed_bytes: {type: int, default: 16777216, description: Skips members with fewer unused bytes.}
  timeout: {type: int, default: 300, description: Seconds for each step and for the recovery after it.}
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
- name: Run the defragmentation
  quorum.kube.internal.etcd_defrag:
    members: "{{ etcd_members }}"
  run_once: true
"""

RETURN = r"""
steps: {type: list, elements: str, returned: always, description: Required steps., sample: [defragment master-2]}
sizes: {type: dict, returned: success, description: Database size of each member in bytes C(before) and C(after).}
"""

from ...module_utils._etcd.host.client import CLIENT_OPTIONS
from ...module_utils._etcd.host.defrag import work
from ...module_utils._module import run

ARGUMENT_SPEC = {
    **CLIENT_OPTIONS,
    "min_unused_percent": {"type": "int", "default": 50},
    "min_reclaimed_bytes": {"type": "int", "default": 16 << 20},
    "timeout": {"type": "int", "default": 300},
}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
