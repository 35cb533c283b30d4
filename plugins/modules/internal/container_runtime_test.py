#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: container_runtime_test
short_description: "Internal: test whether a node starts pods"
description:
  - Starts a static pod and removes it again, because a node stays ready even if containerd cannot start containers.
  - Then waits until the node is ready, unless it has no pod network yet or the API does not respond.
options:
  image: {type: str, required: true, description: Image of the pod.}
  ctr: {type: path, default: /usr/local/bin/ctr, description: Path of ctr.}
  marker: {type: path, required: true, description: File to remove on success.}
  timeout: {type: int, default: 120, description: Seconds to wait for each of the two steps. V(0) skips the test.}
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
- name: Verify that the node starts pods
  quorum.kube.internal.container_runtime_test:
    image: registry.k8s.io/pause:3.10.2
    marker: /var/lib/example/unverified
"""

RETURN = r"""
log: {type: list, elements: str, returned: failure, description: Last errors in the journal of containerd.}
"""


from ...module_utils._container_runtime.host.verify import work
from ...module_utils._module import run

ARGUMENT_SPEC = {
    "image": {"type": "str", "required": True},
    "ctr": {"type": "path", "default": "/usr/local/bin/ctr"},
    "marker": {"type": "path", "required": True},
    "timeout": {"type": "int", "default": 120},
}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
