#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: registry_mirrors
short_description: "Internal: manage the registry mirrors of containerd"
description:
  - Writes one C(hosts.toml) per registry to C(/etc/containerd/certs.d), and removes the managed files of other mirrors.
  - Changes nothing if an unmanaged C(hosts.toml) is in the way. containerd reads the files at each pull.
options:
  marker: {type: path, required: true, description: File that exists as long as the host has managed mirrors.}
  state: {type: str, choices: [present, absent], default: present, description: V(absent) removes all managed files.}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.attributes.internal
  - quorum.kube.downloads
attributes:
  diff_mode:
    support: partial
    details: Shows only the paths, because the files can contain passwords.
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Configure a mirror of Docker Hub
  quorum.kube.internal.registry_mirrors:
    downloads:
      mirrors: [{upstream: docker.io, url: "https://mirror.example.com"}]
    marker: /var/lib/example/mirrors
"""

RETURN = r"""
written: {type: list, elements: str, returned: success, description: Files whose content or permissions changed.}
removed: {type: list, elements: str, returned: success, description: Files of mirrors that are no longer listed.}
"""


from ...module_utils._container_runtime.host.registry_mirrors import work
from ...module_utils._downloads.mirrors import (
    DOWNLOADS_OPTION,
)
from ...module_utils._module import run

ARGUMENT_SPEC = {
    "marker": {"type": "path", "required": True},
    "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
    "downloads": DOWNLOADS_OPTION,
}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
