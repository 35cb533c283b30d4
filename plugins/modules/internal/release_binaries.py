#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: release_binaries
short_description: "Internal: install binaries from a release archive or a directory"
description:
  - Downloads each archive from the first mirror that has it, retries, and verifies its checksum.
  - Installs nothing if any binary is missing. Replaces each one atomically, so a running process keeps its file.
options:
  releases:
    description: What to install.
    type: list
    elements: dict
    required: true
    suboptions:
      project:
        description: Project.
        type: str
        required: true
        choices: [cni-plugins, containerd, crictl, etcd, kubernetes]
      version: {type: str, required: true, description: Version without V(v).}
      checksum: {type: str, default: "", description: Replaces the pinned or published checksum of the archive.}
      source_dir: {type: str, default: "", description: Directory with C(PROJECT-vVERSION) instead of a download.}
      binaries: {type: list, elements: str, default: [], description: Names of the binaries.}
      dest: {type: path, description: Directory to install into. Without it the archive stays in O(cache_dir).}
  cache_dir: {type: path, default: /var/cache/quorum.kube, description: Directory of archives until they are installed.}
  force: {type: bool, default: true, description: Whether to also install a release whose binaries all exist.}
  platform:
    description: Platform of the hosts that will run the binaries. The default is that of this host.
    type: str
    choices: [amd64, amd64-static, arm64, arm64-static, ppc64le, ppc64le-static, riscv64, riscv64-static,
      s390x, s390x-static]
  record: {type: bool, default: true, description: Whether this host runs the binaries and records their checksums.}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.attributes.internal
  - quorum.kube.downloads
attributes:
  check_mode:
    support: partial
    details: Downloads nothing, so the binaries of an archive count as changed.
  diff_mode:
    support: none
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Install containerd
  quorum.kube.internal.release_binaries:
    releases:
      - project: containerd
        version: 2.4.2
        binaries: [containerd, containerd-shim-runc-v2, ctr]
        dest: /usr/local/bin
"""

RETURN = r"""
installed: {type: list, elements: str, returned: success, description: Names of the new or changed binaries.}
"""


from ...module_utils._downloads.host.artifacts import CACHE_DIR
from ...module_utils._downloads.host.binaries import work
from ...module_utils._downloads.mirrors import DOWNLOADS_OPTION
from ...module_utils._downloads.releases import PLATFORMS, PROJECTS
from ...module_utils._module import run

RELEASE_OPTIONS = {
    "project": {"type": "str", "required": True, "choices": list(PROJECTS)},
    "version": {"type": "str", "required": True},
    "checksum": {"type": "str", "default": ""},
    "source_dir": {"type": "str", "default": ""},
    "binaries": {"type": "list", "elements": "str", "default": []},
    "dest": {"type": "path"},
}
ARGUMENT_SPEC = {
    "releases": {"type": "list", "elements": "dict", "required": True, "options": RELEASE_OPTIONS},
    "cache_dir": {"type": "path", "default": CACHE_DIR},
    "force": {"type": "bool", "default": True},
    "platform": {"type": "str", "choices": list(PLATFORMS)},
    "record": {"type": "bool", "default": True},
    "downloads": DOWNLOADS_OPTION,
}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
