#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: metrics_server
short_description: "Internal: install or remove metrics-server"
description:
  - Requires a control plane node whose API server is ready.
  - Changes nothing if the cluster has another metrics-server.
  - Registers the API only after a pod is ready, because an unavailable API blocks the deletion of namespaces.
options:
  enabled: {type: bool, default: true, description: Whether metrics-server runs.}
  cluster_configuration: {type: dict, default: {}, description: Its C(imageRepository) selects the image.}
  version: {type: str, default: "", description: "The Kubernetes version, which selects that of metrics-server."}
  source: {type: str, choices: [local, packages, urls], default: urls, description: With V(local) no digest is used.}
  timeout: {type: int, default: 120, description: "Seconds to wait for the first pod. After that, the module warns."}
attributes:
  diff_mode:
    support: none
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.attributes.internal
  - quorum.kube.downloads
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Install metrics-server
  quorum.kube.internal.metrics_server:
"""

RETURN = r"""
objects: {type: list, elements: str, returned: success, description: The changed objects as C(KIND/NAME).}
"""


from ...module_utils._downloads.mirrors import DOWNLOADS_OPTION
from ...module_utils._module import run
from ...module_utils._system_pods.host.metrics_server import work

ARGUMENT_SPEC = {
    "enabled": {"type": "bool", "default": True},
    "cluster_configuration": {"type": "dict", "default": {}},
    "version": {"type": "str", "default": ""},
    "source": {"type": "str", "choices": ["local", "packages", "urls"], "default": "urls"},
    "timeout": {"type": "int", "default": 120},
    "downloads": DOWNLOADS_OPTION,
}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
