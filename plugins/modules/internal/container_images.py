#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: container_images
short_description: "Internal: import container images from archives into containerd"
description:
  - Imports an archive into the namespace C(k8s.io) if one of its images is missing or has another digest.
  - Flushes each import to the disk, so that a power failure leaves no image with empty files.
  - In check mode, all images count as missing if containerd is not running.
options:
  archives: {type: list, elements: str, required: true, description: Paths or globs of OCI or C(docker save) archives.}
  ctr: {type: path, default: ctr, description: Path of the ctr binary.}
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
- name: Import the control plane images
  quorum.kube.internal.container_images:
    archives: [/srv/images/*.tar]
"""

RETURN = r"""
imported: {type: list, elements: str, returned: success, description: Images that were missing or had another digest.}
present: {type: list, elements: str, returned: success, description: Images that containerd already had.}
"""


from ...module_utils._container_runtime.host.images import work
from ...module_utils._module import run

ARGUMENT_SPEC = {
    "archives": {"type": "list", "elements": "str", "required": True},
    "ctr": {"type": "path", "default": "ctr"},
}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
