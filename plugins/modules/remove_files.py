#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: remove_files
short_description: Files of a role are gone, and their folders where nobody else has files in them
description:
  - Removes what is there of many files in one call, one after the other, and then the folders that this has left empty.
  - A folder in which something is left stays, and so does one on which a file system is mounted.
options:
  files:
    description: What is to go. A folder goes with all that is in it; of a symbolic link the link goes.
    type: list
    elements: path
    default: []
  folders:
    description: The folders that go when they are empty, in this order.
    type: list
    elements: path
    default: []
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
author:
  - The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Remove the settings of a service
  quorum.kube.remove_files:
    files: [/etc/systemd/system/example.service.d/limits.conf]
    folders: [/etc/systemd/system/example.service.d]
"""

RETURN = r"""
removed:
  description: What was there and went, or would go, in the order of the options.
  returned: success
  type: list
  elements: str
  sample: [/etc/systemd/system/example.service.d/limits.conf, /etc/systemd/system/example.service.d]
"""

import os
import shutil
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._module import run


def remove(path: str) -> None:
    if os.path.isdir(path) and not os.path.islink(path):
        shutil.rmtree(path)
    else:
        os.unlink(path)


def is_gone(folder: str) -> bool:
    """Whether the folder could go: somebody may have put a file there since, or bound another folder over it."""
    try:
        os.rmdir(folder)
    except OSError:
        return False
    return True


def is_plain_folder(path: str) -> bool:
    return os.path.isdir(path) and not os.path.islink(path) and not os.path.ismount(path)


def left_empty(folders: list[str], files: list[str]) -> list[str]:
    """Those of the folders that are there and hold nothing but what goes."""
    gone = list(files)
    for folder in folders:
        if folder in gone or not is_plain_folder(folder):
            continue
        if {f"{folder}/{name}" for name in os.listdir(folder)} <= {*gone}:
            gone.append(folder)
    return gone[len(files) :]


def asked(module: AnsibleModule, option: str) -> list[str]:
    """The paths, each once; an empty one would be the working directory."""
    return list(dict.fromkeys(os.path.normpath(path) for path in module.params[option] if path))


def work(module: AnsibleModule) -> dict[str, Any]:
    files = [path for path in asked(module, "files") if os.path.lexists(path)]
    folders = left_empty(asked(module, "folders"), files)
    if not module.check_mode:
        for path in filter(os.path.lexists, files):
            remove(path)
        folders = list(filter(is_gone, folders))
    removed = files + folders
    lines = "".join(f"{path}\n" for path in removed)
    return {"changed": bool(removed), "removed": removed, "diff": {"before": lines, "after": ""}}


def main() -> None:
    paths = {"type": "list", "elements": "path", "default": []}
    run(work, {"files": paths, "folders": paths})


if __name__ == "__main__":
    main()
