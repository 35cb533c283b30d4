#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: bundle_source
short_description: "Internal: verify an offline bundle on a host, and add its packages as an apt source"
description:
  - Does nothing if the directory has no C(bundle.json). Never installs a package or imports an image.
  - Copies from the controller belong in C(/var/lib/quorum.kube/bundle). It removes those that O(index) does not list.
options:
  directory: {type: path, description: Directory of a bundle on the host.}
  index: {type: dict, description: Content of C(bundle.json) of a bundle on the controller.}
  versions: {type: list, elements: str, default: [], description: Kubernetes versions whose images the host needs.}
  allow_missing: {type: bool, default: false, description: Whether to return missing files instead of failing.}
  state: {type: str, choices: [present, absent], default: present, description: V(absent) removes copies and source.}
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
- name: Set up the bundle on a mounted disk
  quorum.kube.internal.bundle_source:
    directory: /mnt/bundle
    versions: [1.37.2]
"""

RETURN = r"""
missing: {type: list, elements: str, returned: success, description: Relative paths of missing or damaged files.}
archives: {type: list, elements: str, returned: success, description: Paths of the intact image archives.}
"""


from ...module_utils._bundle.host.source import work
from ...module_utils._module import run

ARGUMENT_SPEC = {
    "directory": {"type": "path"},
    "index": {"type": "dict"},
    "versions": {"type": "list", "elements": "str", "default": []},
    "allow_missing": {"type": "bool", "default": False},
    "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
