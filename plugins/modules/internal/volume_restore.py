#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: volume_restore
short_description: "Internal: restore local-path volumes from the restic repository of a node"
description:
  - Downloads each volume beside its directory, and then renames it, so no pod sees an incomplete one.
  - Tries each volume, and then fails with all that it could not restore.
  - Writes only into the node's directories for volumes, and needs only read access to the repository.
options:
  repository: {type: dict, required: true, description: Result of P(quorum.kube.internal.volume_repository#filter).}
  downloads: {type: list, elements: dict, required: true, description: The fields of each C(Download) in the plan.}
  data_dir: {type: str, default: "", description: The node's C(kube_data_dir).}
  exclude: {type: list, elements: str, default: [], description: The patterns that an error's advice must keep.}
attributes:
  diff_mode:
    support: none
  idempotent:
    support: none
    details: It fails if a directory exists that the plan does not replace.
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.attributes.internal
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Restore the volumes of the host
  quorum.kube.internal.volume_restore:
    repository: "{{ hostvars | quorum.kube.internal.volume_repository(topology, inventory_hostname) }}"
    downloads: "{{ plan.volumes.downloads[inventory_hostname] }}"
"""

RETURN = r"""
old_directories: {type: list, elements: str, returned: success, description: Where the replaced files are now.}
"""

from typing import Any

from ...module_utils._backup.host.volume_restore import work
from ...module_utils._module import run

ARGUMENT_SPEC: dict[str, dict[str, Any]] = {
    "repository": {"type": "dict", "required": True, "no_log": True},
    "downloads": {"type": "list", "elements": "dict", "required": True},
    "data_dir": {"type": "str", "default": ""},
    "exclude": {"type": "list", "elements": "str", "default": []},
}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
