#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: pod_security_info
short_description: "Internal: check the running pods against a stricter default level of Pod Security"
description: Runs on a control plane node. Fails with the pods that could not start again.
options:
  current: {type: str, required: true, choices: [privileged, baseline], description: The default level in effect.}
  level: {type: str, required: true, choices: [baseline, restricted], description: The new default level.}
  version: {type: str, required: true, description: Kubernetes version of the cluster.}
  force: {type: bool, default: false, description: Whether to warn instead of fail.}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.info_module
  - quorum.kube.attributes.internal
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Check the pods
  quorum.kube.internal.pod_security_info:
    current: baseline
    level: restricted
    version: 1.37.2
"""

RETURN = r"""
"""

from typing import Any

from ...module_utils._module import run
from ...module_utils._security.host.pod_security import work

ARGUMENT_SPEC: dict[str, dict[str, Any]] = {
    "current": {"type": "str", "required": True, "choices": ["privileged", "baseline"]},
    "level": {"type": "str", "required": True, "choices": ["baseline", "restricted"]},
    "version": {"type": "str", "required": True},
    "force": {"type": "bool", "default": False},
}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
