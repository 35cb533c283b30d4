#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: swap
short_description: "Internal: turn swap off, now and at boot, or undo that"
description: Masks the systemd units that enable swap, and never edits C(/etc/fstab).
options:
  state: {type: str, choices: [disabled, restored], required: true, description: V(restored) undoes V(disabled).}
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
- name: Turn swap off
  quorum.kube.internal.swap:
    state: disabled
"""

RETURN = r"""
"""

from ...module_utils._base.data import Params, Result
from ...module_utils._linux import swap
from ...module_utils._linux.host import Host
from ...module_utils._module import run

ARGUMENT_SPEC = {"state": {"type": "str", "choices": ["disabled", "restored"], "required": True}}


def work(host: Host, params: Params) -> Result:
    changed = params["state"] in swap.possible_changes(host)
    if changed and not host.check_mode:
        (swap.disable if params["state"] == "disabled" else swap.restore)(host)
    return {"changed": changed}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
