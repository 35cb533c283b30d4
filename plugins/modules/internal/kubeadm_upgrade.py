#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: kubeadm_upgrade
short_description: "Internal: run one step of a Kubernetes upgrade on a node"
description:
  - Rolls back a component that does not become healthy, and names it.
  - Finishes its step even if the connection breaks. Concurrent runs wait for each other.
  - Does nothing in check mode.
options:
  step:
    description: The step. V(recover) rolls back a step whose process was killed.
    type: str
    choices: [recover, stage, preflight, etcd, control_plane, kubelet, addons, dns, clean]
    required: true
  version: {type: str, required: true, description: Kubernetes version to upgrade to.}
  source: {type: str, choices: [local, packages, urls], default: urls, description: Source of the binaries.}
  node_name: {type: str, required: true, description: Name of the Node.}
  control_plane: {type: dict, default: {}, description: Address of each control plane node by name.}
  etcd_tag: {type: str, default: "", description: Image tag that a stacked etcd gets in the step V(etcd).}
  cluster_configuration: {type: dict, default: {}, description: The ClusterConfiguration for the step V(stage).}
  ignore_preflight_errors: {type: list, elements: str, default: [], description: Checks whose errors become warnings.}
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
- name: Upgrade the kubelet of a drained node
  quorum.kube.internal.kubeadm_upgrade:
    step: kubelet
    version: 1.34.3
    node_name: node-1
"""

RETURN = r"""
"""

import signal

from ...module_utils._base.data import Params, Result
from ...module_utils._downloads.mirrors import DOWNLOADS_OPTION, Downloads
from ...module_utils._kubeadm.host.cluster_state import host_lock
from ...module_utils._linux.host import Host
from ...module_utils._module import run
from ...module_utils._upgrade.host.release import Release
from ...module_utils._upgrade.host.rollback import RolledBackError
from ...module_utils._upgrade.host.steps import NodeUpgrade

STEPS = ["recover", "stage", "preflight", "etcd", "control_plane", "kubelet", "addons", "dns", "clean"]
ARGUMENT_SPEC = {
    "step": {"type": "str", "choices": STEPS, "required": True},
    "version": {"type": "str", "required": True},
    "source": {"type": "str", "choices": ["local", "packages", "urls"], "default": "urls"},
    "node_name": {"type": "str", "required": True},
    "control_plane": {"type": "dict", "default": {}},
    "etcd_tag": {"type": "str", "default": ""},
    "cluster_configuration": {"type": "dict", "default": {}},
    "ignore_preflight_errors": {"type": "list", "elements": "str", "default": []},
    "downloads": DOWNLOADS_OPTION,
}


def work(host: Host, params: Params) -> Result:
    if host.check_mode:
        return {}
    step, downloads = params["step"], Downloads.from_option(params["downloads"])
    release = Release(host, params["version"], params["source"] == "packages", downloads, params["source"] == "local")
    node = NodeUpgrade(host, release, params["node_name"], params["control_plane"], params["ignore_preflight_errors"])
    with host_lock(host):
        if step == "stage":
            release.stage_binaries()
            for tag in sorted({"", params["etcd_tag"]}):
                release.stage_images(release.configuration(params["cluster_configuration"], tag))
            return {"changed": True}
        try:
            return {"changed": node.etcd(params["etcd_tag"]) if step == "etcd" else getattr(node, step)()}
        except RolledBackError as error:
            return {"failed": True, "changed": True, "msg": str(error)}


def main() -> None:
    signal.signal(signal.SIGHUP, signal.SIG_IGN)  # sent if an SSH connection with a terminal breaks
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
