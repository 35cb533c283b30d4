#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: backup_repository
short_description: "Internal: install or remove the timers that send backups to restic repositories"
description:
  - One timer sends the cluster. It runs the code of M(quorum.kube.internal.cluster_backup_info), packed into one file.
  - Another one sends the local-path volumes of the node.
options:
  url: {type: str, default: "", description: "The cluster's repository. If empty, the module removes its timer."}
  password: {type: str, default: "", description: Password of the repository.}
  env: {type: dict, default: {}, description: Environment of restic.}
  keep: {type: dict, default: {}, description: How many backups stay for each period.}
  append_only: {type: bool, default: false, description: Whether the timer deletes no backup.}
  schedule: {type: str, default: daily, description: Calendar of the timer.}
  cluster: {type: dict, default: {}, description: The settings of the inventory that a restore compares.}
  upload: {type: bool, default: false, description: Whether to create the repository and send a backup instead.}
  volumes: {type: dict, default: {}, description: "C(data_dir) and C(exclude). If empty, their timer is removed."}
  volume_repository: {type: dict, default: {}, description: "C(url), C(password) and C(env) of the node's repository."}
  upload_volumes: {type: bool, default: false, description: Like O(upload) for the volumes.}
  wait: {type: bool, default: false, description: Whether O(upload_volumes) waits for minutes instead of seconds.}
  record: {type: path, description: Record of the packages that the role has installed.}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.attributes.internal
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Remove the timer
  quorum.kube.internal.backup_repository:
"""

RETURN = r"""
programs: {type: list, elements: str, returned: with a repository, description: The missing or outdated programs.}
units: {type: dict, returned: with a repository, description: The verbs of systemctl that each unit needs.}
due: {type: bool, returned: with a repository, description: Whether a backup is missing or has failed.}
volumes_due: {type: bool, returned: with a repository, description: The same for the volumes.}
has_restic: {type: bool, returned: with a repository, description: Whether restic is installed.}
has_packages: {type: bool, returned: without a repository, description: Whether O(record) exists.}
"""

from ...module_utils._backup.host.upload_unit import work
from ...module_utils._module import run

ARGUMENT_SPEC = {
    "url": {"type": "str", "default": "", "no_log": True},
    "password": {"type": "str", "default": "", "no_log": True},
    "env": {"type": "dict", "default": {}, "no_log": True},
    "keep": {"type": "dict", "default": {}},
    "append_only": {"type": "bool", "default": False},
    "schedule": {"type": "str", "default": "daily"},
    "cluster": {"type": "dict", "default": {}},
    "upload": {"type": "bool", "default": False},
    "volumes": {"type": "dict", "default": {}},
    "volume_repository": {"type": "dict", "default": {}, "no_log": True},
    "upload_volumes": {"type": "bool", "default": False},
    "wait": {"type": "bool", "default": False},
    "record": {"type": "path"},
}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
