#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: volumes_info
short_description: "Internal: get the local-path volumes of a node, or those of the cluster"
description: A restore compares the two, to find the volumes whose directories are missing.
options:
  data_dir: {type: str, default: "", description: The node's C(kube_data_dir).}
  sftp_url: {type: str, default: "", description: "A repository with C(sftp:), whose login to test."}
  cluster: {type: bool, default: false, description: Whether to ask the API server of this control plane node instead.}
  claims: {type: list, elements: str, default: [], description: "With O(cluster), the claims whose pods to return."}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.info_module
  - quorum.kube.attributes.internal
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Get the directories of the volumes
  quorum.kube.internal.volumes_info:
"""

RETURN = r"""
paths: {type: list, elements: str, returned: without O(cluster), description: The directories of the volumes.}
free_bytes: {type: dict, returned: without O(cluster), description: The free space in each directory for volumes.}
has_restic: {type: bool, returned: without O(cluster), description: Whether restic is installed.}
login_error: {type: str, returned: without O(cluster), description: Why the login to O(sftp_url) has failed.}
volumes: {type: list, elements: dict, returned: with O(cluster), description: The fields of each bound C(Volume).}
users: {type: dict, returned: with O(cluster), description: The names of the pods that use each of O(claims).}
"""

from typing import Any

from ...module_utils._backup.host.volume_files import work
from ...module_utils._module import run

ARGUMENT_SPEC: dict[str, dict[str, Any]] = {
    "data_dir": {"type": "str", "default": ""},
    "sftp_url": {"type": "str", "default": ""},
    "cluster": {"type": "bool", "default": False},
    "claims": {"type": "list", "elements": "str", "default": []},
}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
