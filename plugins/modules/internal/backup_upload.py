#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: backup_upload
short_description: "Internal: send a backup to its restic repository now, and wait for it"
description:
  - Starts the service of a timer of M(quorum.kube.internal.backup_repository), after any upload that is running.
  - A failed upload does not fail the task, so that the playbook can report all nodes together.
options:
  job: {type: str, required: true, choices: [cluster, volumes], description: What to send.}
  url: {type: str, required: true, description: The repository that the timer must have.}
attributes:
  diff_mode:
    support: none
  idempotent:
    support: none
    details: Each run sends a new backup.
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.attributes.internal
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Send the cluster
  quorum.kube.internal.backup_upload:
    job: cluster
    url: "{{ kube_backup_repository }}"
"""

RETURN = r"""
is_sent: {type: bool, returned: success, description: Whether the repository lists a backup that this task has begun.}
error: {type: str, returned: success, description: Why the upload or the deletion of expired backups has failed.}
age_seconds: {type: int, returned: with a good backup, description: The age of the last good backup.}
saved: {type: list, elements: str, returned: with a good backup, description: The names of its directories of volumes.}
left_out: {type: list, elements: str, returned: with a good backup, description: The paths that it has left out.}
"""

from typing import Any

from ...module_utils._backup.host.upload_now import work
from ...module_utils._module import run

ARGUMENT_SPEC: dict[str, dict[str, Any]] = {
    "job": {"type": "str", "required": True, "choices": ["cluster", "volumes"]},
    "url": {"type": "str", "required": True, "no_log": True},
}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
