#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: container_runtime_test
short_description: "Internal: verify a change of containerd on a running node"
description:
  - Starts a static pod and removes it again, because a node stays ready even if containerd cannot start containers.
  - Waits until the node is ready, unless it has no pod network yet or the API does not respond.
  - Repeats the checks of effects that have passed before the change. After a failure, restores the settings.
options:
  step: {type: str, choices: [before, after], default: after, description: The time of the call.}
  files:
    type: list
    elements: path
    default: []
    description: With V(before), the settings to save for a rollback. With V(after), all files that containerd loads.
  sysctls: {type: list, elements: str, default: [], description: "With V(before), the sysctls to save for a rollback."}
  verify_ignore: {type: list, elements: str, default: [], description: The checks of effects that may fail.}
  marker: {type: path, required: true, description: Has the state from before until the end.}
  timeout: {type: int, default: 120, description: Seconds to wait for each of the two steps. V(0) skips the test.}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.attributes.internal
attributes:
  diff_mode:
    support: none
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Verify that the node starts pods
  quorum.kube.internal.container_runtime_test:
    marker: /var/lib/example/unverified
"""

RETURN = ""

from ...module_utils._container_runtime.host.verify import work
from ...module_utils._module import run

ARGUMENT_SPEC = {
    "step": {"type": "str", "choices": ["before", "after"], "default": "after"},
    "files": {"type": "list", "elements": "path", "default": []},
    "sysctls": {"type": "list", "elements": "str", "default": []},
    "verify_ignore": {"type": "list", "elements": "str", "default": []},
    "marker": {"type": "path", "required": True},
    "timeout": {"type": "int", "default": 120},
}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
