#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: service_config
short_description: "Internal: write the configuration of a service, and reload or restart it if needed"
description:
  - Enables and starts a systemd service. Fails unless it becomes active, even if a condition skipped the start.
  - Reloads or restarts it if O(files) differ from the fingerprint in C(/var/lib/quorum.kube/NAME.taken).
    Unlike a handler, this repairs a run that was interrupted between the write and the reload.
  - Fails before any change if a drop-in, an environment file or containerd's C(conf.d) defeats O(config).
  - Restores the previous files of a running service that fails with the new ones.
options:
  name: {type: str, required: true, description: Name of the unit.}
  files: {type: list, elements: path, default: [], description: Files that the service reads. They need not exist.}
  config:
    description: Files to write first, as in M(quorum.kube.internal.config_files). Only those in O(files) cause a
      reload.
    type: list
    elements: dict
    default: []
    suboptions:
      path: {type: path, required: true, description: Path of the file.}
      content: {type: str, required: true, description: Text of the file.}
      mode: {type: str, default: "0644", description: Permissions in octal digits.}
      validate: {type: str, description: Command that must accept changed content. V(%s) is a temporary copy.}
  environment_file:
    description: A file that only root may read, and whose content is never logged. Empty content removes it.
    type: dict
    suboptions:
      path: {type: path, required: true, description: Path of the file.}
      content: {type: str, required: true, description: Text of the file.}
  drop_ins: {type: list, elements: path, default: [], description: Drop-ins that systemd must load if they exist.}
  apply: {type: str, choices: [reload, restart], default: reload, description: How to apply changed files.}
  timeout: {type: int, default: 30, description: Seconds to wait until the unit is active.}
  verify:
    description: Whether new files also fail if haproxy or keepalived no longer does what it did before. Only for these.
    type: bool
    default: false
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.attributes.internal
attributes:
  diff_mode:
    support: partial
    details: Shows only the files of O(config).
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Start or reload haproxy
  quorum.kube.internal.service_config:
    name: haproxy
    files: [/etc/haproxy/haproxy.cfg]
"""

RETURN = r"""
written: {type: list, elements: str, returned: with O(config), description: Files whose content or permissions changed.}
steps: {type: list, elements: str, returned: always, description: Required systemctl verbs., sample: [enable, reload]}
state: {type: str, returned: always, description: Resulting state of the unit., sample: active (running)}
pid: {type: int, returned: always, description: ID of the main process.}
log: {type: list, elements: str, returned: failure, description: Last lines of the unit's journal.}
"""

from ...module_utils._linux.config_files import FILE_OPTIONS
from ...module_utils._load_balancer.host.effects import work
from ...module_utils._module import run

ARGUMENT_SPEC = {
    "name": {"type": "str", "required": True},
    "files": {"type": "list", "elements": "path", "default": []},
    "config": {"type": "list", "elements": "dict", "default": [], "options": FILE_OPTIONS},
    "environment_file": {
        "type": "dict",
        "options": {
            "path": {"type": "path", "required": True},
            "content": {"type": "str", "required": True, "no_log": True},
        },
    },
    "drop_ins": {"type": "list", "elements": "path", "default": []},
    "apply": {"type": "str", "choices": ["reload", "restart"], "default": "reload"},
    "timeout": {"type": "int", "default": 30},
    "verify": {"type": "bool", "default": False},
}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
