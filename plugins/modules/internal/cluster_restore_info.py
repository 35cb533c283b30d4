#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_restore_info
short_description: "Internal: get what a restore finds on a host"
description: Returns whether the host is blank, has staged a backup, or reaches an API server of the old cluster.
options:
  backup: {type: dict, required: true, description: Description of the backup.}
  api_port: {type: int, default: 6443, description: Port of the API servers.}
  source: {type: str, default: urls, description: Source of the kubelet.}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.info_module
  - quorum.kube.attributes.internal
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Get the state of the host
  quorum.kube.internal.cluster_restore_info:
    backup: "{{ restore_file.backup }}"
"""

RETURN = r"""
state: {type: dict, returned: success, description: The fields of C(RestoreState).}
"""

from typing import Any

from ...module_utils._backup.host.restore_info import work
from ...module_utils._module import run

ARGUMENT_SPEC: dict[str, dict[str, Any]] = {
    "backup": {"type": "dict", "required": True},
    "api_port": {"type": "int", "default": 6443},
    "source": {"type": "str", "default": "urls"},
}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
