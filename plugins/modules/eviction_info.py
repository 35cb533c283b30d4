#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: eviction_info
short_description: Predict the order in which the kubelet evicts pods
description:
  - Ranks the pods of a node as the kubelet does under node pressure, and explains each rank.
  - Pods that use more than they request are evicted first. Then a lower priority comes first. At equal priority, the
    pod that is furthest above its request comes first. The QoS class does not affect the order.
options:
  pods:
    description: The pods of the node and their usage.
    type: list
    elements: dict
    default: []
    suboptions:
      pod:
        description: The Pod object.
        type: dict
        required: true
      usage:
        description:
          - The quantities C(memory), C(rootfs), C(logs) and C(volumes), and the counts C(rootfsInodes), C(logsInodes),
            C(volumesInodes) and C(processes).
          - If you omit this option, the pod has no usage statistics. Under memory or disk pressure, the kubelet evicts
            such a pod first.
          - C(volumes) is a total, or a mapping of volume names to quantities. In a mapping, only local volumes count.
        type: dict
  stats_summary:
    description: The kubelet's C(/stats/summary), with the usage of the pods in O(src) and O(definition).
    type: dict
  signal:
    description: The eviction signal whose threshold is met, such as V(memory.available) or V(nodefs.inodesFree).
    type: str
  signals:
    description: Signals whose thresholds are met at the same time, for RV(threshold_order).
    type: list
    elements: str
    default: []
  threshold:
    description: Threshold of O(signal), as a quantity or percentage. Requires O(observed) or O(stats_summary).
    type: str
  observed:
    description: The observed value of O(signal).
    type: dict
    suboptions:
      available:
        description: The available amount, as a quantity.
        type: str
        required: true
      capacity:
        description: The total amount (for memory, available plus working set). Required for a percentage.
        type: str
  hugepages:
    description:
      - Memory that is reserved as huge pages. Kubernetes 1.37 and later subtract this amount from V(memory.available).
      - Set this option only if you predict for 1.37 or later, and the observed values come from an older kubelet. The
        values of a newer kubelet already exclude the huge pages.
    type: str
  conditions:
    description: Node conditions for RV(admission). Each is V(MemoryPressure), V(DiskPressure) or V(PIDPressure).
    type: list
    elements: str
    default: []
  dedicated_image_fs:
    description: Whether images and the containers' writable layers are on a separate file system.
    type: bool
    default: false
  split_image_fs:
    description: Whether images are on a separate file system, but the containers' writable layers are not.
    type: bool
    default: false
  node_memory:
    description: Memory capacity of the node, as a quantity. Required for RV(oom_scores).
    type: str
  src:
    description: Files, directories and globs with the Pod objects for O(stats_summary).
    type: list
    elements: path
    default: []
  definition:
    description: The Pod objects for O(stats_summary) as text, as one mapping, or as a list of mappings.
    type: raw
  namespace:
    description: Namespace of pods that have none.
    type: str
    default: default
  kubernetes_version:
    description: Kubernetes version whose rules apply, such as V(1.33). By default, the newest supported version.
    type: str
  feature_gates:
    description: Feature gates that differ from the defaults of the version, as a mapping of names to booleans.
    type: dict
notes:
  - Finished pods are ignored. Where the kubelet's order is unspecified, pods and signals keep the order of the input.
  - A real kubelet can evict fewer pods. It first reclaims disk space from images, and checks the signals again after
    each eviction.
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.info_module
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Get the eviction order under memory pressure
  quorum.kube.eviction_info:
    signal: memory.available
    node_memory: 16Gi
    pods:
      - pod:
          metadata: {name: job}
          spec:
            containers: [{name: job, image: busybox}]
        usage: {memory: 60Mi}
      - pod:
          metadata: {name: db}
          spec:
            priority: 1000
            containers: [{name: db, image: postgres, resources: {requests: {memory: 4Gi}}}]
        usage: {memory: 3900Mi}
  register: eviction

- name: Get the threshold that the kubelet handles first
  quorum.kube.eviction_info:
    signals: [nodefs.available, memory.available]
"""

RETURN = r"""
over_limits:
  description: Pods that exceed a local storage limit, and so are evicted before RV(order). Requires O(stats_summary).
  returned: always
  type: list
  elements: dict
  sample: [{namespace: default, name: web, message: 'Usage of EmptyDir volume "cache" exceeds the limit "1Gi". '}]
order:
  description:
    - The pods that can be evicted, starting with the first. Empty without O(signal).
    - C(reason) explains the rank. C(message) is the pod's status message, which is complete only with O(threshold).
  returned: always
  type: list
  elements: dict
  sample:
    - namespace: default
      name: job
      reason: uses 60Mi and requests 0, 60Mi over; priority 0
      message: 'The node was low on resource: memory. Threshold quantity: 100Mi, available: 90Mi. '
never_evicted:
  description: Static pods and pods of critical priority.
  returned: always
  type: list
  elements: dict
  sample: [{namespace: kube-system, name: etcd-master-1}]
threshold_order:
  description: O(signals) in the order in which the kubelet handles them.
  returned: always
  type: list
  elements: str
  sample: [memory.available, nodefs.available]
oom_scores:
  description: The C(oom_score_adj) of each container. Empty without O(node_memory).
  returned: always
  type: list
  elements: dict
  sample: [{namespace: default, name: db, container: db, role: container, oom_score_adj: 750}]
threshold:
  description: O(threshold) as a quantity, the observed value, and whether it is met. Empty without O(threshold).
  returned: always
  type: dict
  sample: {quantity: 100Mi, available: 90Mi, met: true}
admission:
  description: Whether the kubelet admits each pod under O(conditions), and the status message if it does not.
  returned: always
  type: list
  elements: dict
  sample: [{namespace: default, name: job, admitted: false, message: "The node had condition: [MemoryPressure]. "}]
unreadable:
  description: Unreadable documents in O(src) and O(definition). If there are any, the module fails.
  returned: always
  type: list
  elements: dict
"""

from typing import Any, Optional

from ..module_utils._base.data import Params
from ..module_utils._base.errors import Problem
from ..module_utils._input.manifest_options import parse_bytes
from ..module_utils._input.manifests import load
from ..module_utils._kube.api.versions import parse_feature_gates
from ..module_utils._kube.kubelet import thresholds
from ..module_utils._kube.kubelet.eviction import DiskLayout
from ..module_utils._kube.results.eviction import NodePods
from ..module_utils._linux.host import Host
from ..module_utils._module import run

ARGUMENT_SPEC: dict[str, dict[str, Any]] = {
    "pods": {
        "type": "list",
        "elements": "dict",
        "default": [],
        "options": {"pod": {"type": "dict", "required": True}, "usage": {"type": "dict"}},
    },
    "stats_summary": {"type": "dict"},
    "signal": {"type": "str"},
    "signals": {"type": "list", "elements": "str", "default": []},
    "threshold": {"type": "str"},
    "observed": {
        "type": "dict",
        "options": {"available": {"type": "str", "required": True}, "capacity": {"type": "str"}},
    },
    "hugepages": {"type": "str"},
    "conditions": {"type": "list", "elements": "str", "default": []},
    "dedicated_image_fs": {"type": "bool", "default": False},
    "split_image_fs": {"type": "bool", "default": False},
    "node_memory": {"type": "str"},
    "src": {"type": "list", "elements": "path", "default": []},
    "definition": {"type": "raw"},
    "namespace": {"type": "str", "default": "default"},
    "kubernetes_version": {"type": "str"},
    "feature_gates": {"type": "dict"},
}

SPECIFICATION: dict[str, Any] = {"argument_spec": ARGUMENT_SPEC, "required_by": {"threshold": "signal"}}


def work(host: Host, params: Params) -> dict[str, Any]:
    node = NodePods(parse_feature_gates(params["kubernetes_version"], params["feature_gates"]), params["namespace"])
    node.add_with_usage(params["pods"])
    loaded = load(params["src"], params["definition"], lambda document: document.get("kind") == "Pod")
    if params["stats_summary"] is not None:
        node.add_with_summary([document.value for document in loaded.documents], params["stats_summary"])
    elif loaded.documents or loaded.unreadable:
        node.problems.append(Problem("stats_summary", "not set", "the kubelet's summary for src and definition"))
    layout = DiskLayout(params["dedicated_image_fs"], params["split_image_fs"])
    memory = parse_bytes("node_memory", params["node_memory"])
    threshold = None if params["threshold"] is None else read_threshold(params, node)
    result = node.predict(params["signal"], params["signals"], layout, memory, threshold, params["conditions"])
    return {**result.as_dict(), "unreadable": loaded.unreadable, "failed": bool(loaded.unreadable)}


def read_threshold(params: Params, node: NodePods) -> Optional[thresholds.Threshold]:
    """Return the threshold with the observed value of its signal. Problems are added to `node`."""
    signal = params["signal"] or ""
    observed = thresholds.parse_observation(params["observed"], node.problems)
    observed = observed or thresholds.observation_from_summary(params["stats_summary"], signal)
    hugepages = parse_bytes("hugepages", params["hugepages"])
    if observed and hugepages and signal == thresholds.MEMORY_AVAILABLE and node.gates.enabled("HugepageAwareEviction"):
        observed = observed.without_hugepages(hugepages)
    return thresholds.parse_threshold(params["threshold"], observed, node.problems)


def main() -> None:
    run(work, **SPECIFICATION)


if __name__ == "__main__":
    main()
