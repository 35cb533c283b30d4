#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: node_eviction_info
short_description: Predict which pods the kubelets of a running cluster evict first
description: Gets each kubelet's stats through the API server, and ranks the pods like M(quorum.kube.eviction_info).
options:
  nodes:
    description: Names of the nodes. By default, all nodes.
    type: list
    elements: str
    default: []
  signal:
    description: The eviction signal to rank by, such as V(nodefs.available).
    type: str
    default: memory.available
  dedicated_image_fs:
    description: Whether images and the containers' writable layers are on a separate file system.
    type: bool
    default: false
  split_image_fs:
    description: Whether only images are on a separate file system, without the writable layers.
    type: bool
    default: false
  kubernetes_version:
    description: Kubernetes version whose rules apply. By default, the version of the API server.
    type: str
  feature_gates:
    description: Feature gates that differ from the defaults of the version, as a mapping of names to booleans.
    type: dict
notes:
  - Requires permission to list nodes and pods, and to get C(nodes/proxy).
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.info_module
  - quorum.kube.cluster_access
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Get the eviction order of all nodes under memory pressure
  quorum.kube.node_eviction_info:
    kubeconfig: "{{ kubeconfig }}"
  register: eviction
  when: kubeconfig is defined
"""

RETURN = r"""
nodes:
  description:
    - One entry per node. It also has C(order), C(over_limits), C(never_evicted) and C(oom_scores), which
      M(quorum.kube.eviction_info) describes.
  returned: success
  type: list
  elements: dict
  contains:
    name:
      description: Name of the node.
      type: str
      sample: node-1
    error:
      description: Why the kubelet's stats are unavailable, or empty. A node with an error lists no pods.
      type: str
    pressures:
      description: The current pressure conditions of the node.
      type: list
      elements: str
      sample: [MemoryPressure]
signal:
  description: The value of O(signal).
  returned: success
  type: str
  sample: memory.available
version:
  description: Kubernetes version of the API server.
  returned: success
  type: str
  sample: 1.37.2
"""

from typing import Any

from ..module_utils._base.data import Params
from ..module_utils._kube.api.quantity import parse_quantity
from ..module_utils._kube.api.versions import FeatureGates, known_version, parse_feature_gates
from ..module_utils._kube.kubelet.eviction import DiskLayout
from ..module_utils._kube.results.eviction import NodePods
from ..module_utils._kube_api.access import ACCESS_ARGUMENT_SPEC, ClusterAccess
from ..module_utils._kube_api.kubelet import KubeletStats, read_kubelet_stats
from ..module_utils._linux.host import Host
from ..module_utils._module import run

ARGUMENT_SPEC: dict[str, dict[str, Any]] = {
    **ACCESS_ARGUMENT_SPEC,
    "nodes": {"type": "list", "elements": "str", "default": []},
    "signal": {"type": "str", "default": "memory.available"},
    "dedicated_image_fs": {"type": "bool", "default": False},
    "split_image_fs": {"type": "bool", "default": False},
    "kubernetes_version": {"type": "str"},
    "feature_gates": {"type": "dict"},
}


def work(host: Host, params: Params) -> dict[str, Any]:
    layout = DiskLayout(params["dedicated_image_fs"], params["split_image_fs"])
    stats, version = read_kubelet_stats(ClusterAccess.from_params(params), params["nodes"])
    rules, warnings = (params["kubernetes_version"], []) if params["kubernetes_version"] else known_version(version)
    for warning in warnings:
        host.warn(warning)
    gates = parse_feature_gates(rules, params["feature_gates"])
    nodes = [node_result(node, gates, params["signal"], layout) for node in stats]
    return {"nodes": nodes, "signal": params["signal"], "version": version}


def node_result(stats: KubeletStats, gates: FeatureGates, signal: str, layout: DiskLayout) -> dict[str, Any]:
    """Return one entry of `nodes`."""
    node = NodePods(gates)
    node.add_with_summary([] if stats.error else stats.pods, {"pods": [], **stats.summary})
    result = node.predict(signal, [], layout, parse_quantity(stats.memory).value() if stats.memory else None).as_dict()
    del result["threshold_order"]
    return {"name": stats.name, "error": stats.error, "pressures": list(stats.pressures), **result}


def main() -> None:
    run(work, ARGUMENT_SPEC, secrets=lambda params: ClusterAccess.from_params(params).secrets())


if __name__ == "__main__":
    main()
