#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: kubeadm_images
short_description: "Internal: list the images that a new node lacks, or pull them"
description: containerd pulls four images at once, with its mirrors and its proxy. A pull is repeated up to four times.
options:
  version: {type: str, required: true, description: Kubernetes version. Its kubeadm must be installed.}
  source: {type: str, choices: [local, packages, urls], default: urls, description: Source of the binaries.}
  cluster_configuration: {type: dict, default: {}, description: Fields of the ClusterConfiguration.}
  control_plane: {type: bool, default: false, description: Whether the host becomes a control plane node.}
  metrics_server: {type: bool, default: false, description: Whether the control plane nodes run metrics-server.}
  pull: {type: list, elements: str, description: Images to pull. Without them the module only lists.}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.attributes.internal
  - quorum.kube.downloads
attributes:
  diff_mode:
    support: none
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Get the images that a worker node lacks
  quorum.kube.internal.kubeadm_images:
    version: 1.37.2
"""

RETURN = r"""
missing: {type: list, elements: str, returned: without O(pull), description: Images that the node needs and lacks.}
"""

from ...module_utils._backup.backup import restore_config
from ...module_utils._backup.host.restore import read_staged
from ...module_utils._base.data import Params, Result
from ...module_utils._downloads.mirrors import DOWNLOADS_OPTION, Downloads
from ...module_utils._linux.host import Host
from ...module_utils._module import run
from ...module_utils._system_pods import metrics_server
from ...module_utils._upgrade.host.release import Release

ARGUMENT_SPEC = {
    "version": {"type": "str", "required": True},
    "source": {"type": "str", "choices": ["local", "packages", "urls"], "default": "urls"},
    "cluster_configuration": {"type": "dict", "default": {}},
    "control_plane": {"type": "bool", "default": False},
    "metrics_server": {"type": "bool", "default": False},
    "pull": {"type": "list", "elements": "str"},
    "downloads": DOWNLOADS_OPTION,
}


def work(host: Host, params: Params) -> Result:
    source, downloads = params["source"], Downloads.from_option(params["downloads"])
    release = Release(host, params["version"], source == "packages", downloads, source == "local")
    config = release.configuration({"kind": "ClusterConfiguration", **params["cluster_configuration"]})
    # The backup can select images that the inventory does not name, such as another tag of etcd.
    if staged := read_staged(host):
        config = restore_config([config], staged.backup)[0]
    add_ons = []
    if params["metrics_server"] and params["control_plane"]:
        add_ons.append(metrics_server.image(params["cluster_configuration"], params["version"]))
    if params["pull"]:
        if not host.check_mode:
            release.pull(config, params["pull"], add_ons)
        return {"changed": True}
    return {"missing": release.missing_images(config, is_worker=not params["control_plane"], add_ons=add_ons)}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
