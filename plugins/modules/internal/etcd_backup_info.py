#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: etcd_backup_info
short_description: "Internal: get the age of the last good etcd backup and the state of its timer"
description: Reads the snapshots of this host, and compares the newest one with the schedule.
options:
  check_units: {type: bool, default: false, description: Whether to fail if another tool has units of the same names.}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.info_module
  - quorum.kube.attributes.internal
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Get the state of the backups
  quorum.kube.internal.etcd_backup_info:
  register: backup
"""

RETURN = r"""
age_seconds: {type: int, returned: if there is a snapshot, description: Age of the newest verified snapshot.}
problems: {type: list, elements: str, returned: success, description: One message per problem.}
python: {type: str, returned: success, description: Python for the backup script., sample: /usr/bin/python3}
unmanaged_units: {type: list, elements: str, returned: success, description: Backup units of another tool.}
due: {type: bool, returned: success, description: Whether a scheduled backup should run now.}
"""

from typing import Any

from ...module_utils._etcd.host.backup import work
from ...module_utils._module import run

ARGUMENT_SPEC: dict[str, Any] = {"check_units": {"type": "bool", "default": False}}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
