#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: control_plane_pods
short_description: "Internal: stop, start or restart the static pods of the control plane"
description:
  - Moves the manifests of the API server, the controller manager and the scheduler to
    C(/etc/kubernetes/quorum.kube.stopped) or back, and waits for the API server's port. Does nothing without manifests.
  - V(restarted) restores the manifests even if the API server does not stop or the connection breaks.
options:
  state: {type: str, choices: [restarted, started, stopped], required: true, description: Desired state of the pods.}
  timeout: {type: int, default: 300, description: Seconds to wait until the port closes or opens.}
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
- name: Restart the control plane
  quorum.kube.internal.control_plane_pods:
    state: restarted
"""

RETURN = r"""
manifests: {type: list, elements: str, returned: success, description: Names of the files that were moved.}
"""

import signal

from ...module_utils._kubeadm.host.control_plane_pods import work
from ...module_utils._module import run

ARGUMENT_SPEC = {
    "state": {"type": "str", "choices": ["restarted", "started", "stopped"], "required": True},
    "timeout": {"type": "int", "default": 300},
}


def main() -> None:
    signal.signal(signal.SIGHUP, signal.SIG_IGN)  # sent if an SSH connection with a terminal breaks
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
