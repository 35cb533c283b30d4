#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: remove_files
short_description: "Internal: remove files, and directories that become empty"
description: Removes the paths in the given order, without following symbolic links. Empty mount points stay.
options:
  files: {type: list, elements: path, default: [], description: Paths to remove recursively.}
  directories: {type: list, elements: path, default: [], description: Directories to remove if they are empty.}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.attributes.internal
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Remove a drop-in
  quorum.kube.internal.remove_files:
    files: [/etc/systemd/system/example.service.d/limits.conf]
    directories: [/etc/systemd/system/example.service.d]
"""

RETURN = r"""
removed: {type: list, elements: str, returned: success, description: Removed paths.}
"""


from ...module_utils._linux.remove_files import work
from ...module_utils._module import run

ARGUMENT_SPEC = {
    "files": {"type": "list", "elements": "path", "default": []},
    "directories": {"type": "list", "elements": "path", "default": []},
}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
