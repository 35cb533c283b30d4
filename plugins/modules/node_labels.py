#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: node_labels
short_description: Manage the labels, annotations and taints of nodes
description:
  - Sets the labels, annotations and taints that you declare. If you no longer declare a key that the module has set,
    the module removes that key.
  - Records the keys that each O(owner) manages in an annotation of the node. The module leaves all other keys
    unchanged. If you declare one of those other keys, even with its current value, the module reports a conflict.
  - Validates all declarations by the rules of kube-apiserver before it changes anything.
options:
  name:
    description: Name of the node, as C(kubectl get nodes) shows it.
    type: str
  labels:
    description: Labels to manage. Values are strings, so quote numbers and booleans.
    type: dict
  annotations:
    description: Annotations to manage.
    type: dict
  taints:
    description:
      - Taints to manage, each a mapping of C(key), C(value) and C(effect), or a string in kubectl's syntax.
      - Key and effect identify a taint, so one key can have several effects.
    type: list
    elements: raw
  absent_taints:
    description:
      - Taints to remove regardless of their owner, each a mapping of C(key) and C(effect), a string such as
        V(dedicated:NoSchedule), or only a key for all effects.
      - The module restores a removed taint when you no longer list it.
    type: list
    elements: raw
  nodes:
    description:
      - Several nodes, instead of O(name). An empty list selects no node, even with O(state=absent).
      - A node that is not in the list keeps its keys. To remove a node's managed keys, list only its name.
    type: list
    elements: dict
    suboptions:
      name:
        description: Like O(name).
        type: str
        required: true
      address:
        description: Like O(address).
        type: str
      labels:
        description: Like O(labels).
        type: dict
      annotations:
        description: Like O(annotations).
        type: dict
      taints:
        description: Like O(taints).
        type: list
        elements: raw
      absent_taints:
        description: Like O(absent_taints).
        type: list
        elements: raw
  address:
    description: IP address of the node. With it, the module can distinguish a wrong O(name) from a node that has not
      joined yet.
    type: str
  owner:
    description:
      - Name of the ownership record, such as V(database). Owners never change each other's keys.
      - On each node of the task, the module removes every key of this owner that the task does not declare. So give
        each task its own owner.
      - The playbooks and the role use V(inventory).
    type: str
    required: true
  state:
    description:
      - V(absent) reverts all changes of O(owner) on the named nodes, or on all nodes if you name none.
      - With V(absent), the options O(labels), O(annotations), O(taints) and O(absent_taints) are errors. Inside
        O(nodes), they are ignored.
      - To remove one key, leave it out of a task with V(present).
    type: str
    choices: [present, absent]
    default: present
  conflicts:
    description:
      - What to do if you declare a key that the node already has, and that O(owner) does not manage.
      - V(keep) leaves the key unchanged, and warns. V(take) manages the key from now on, unless another owner manages
        it. V(fail) fails before the first change.
      - V(fail_if_different) acts like V(fail) if the key has another value than you declare. Otherwise, it acts like
        V(keep).
    type: str
    choices: [fail_if_different, keep, take, fail]
    default: fail_if_different
  disruptions:
    description:
      - What to do if a change would evict a running pod, or would leave no node on which the pod can start again.
        Such a change is a new taint, or a label that is removed or changed.
      - V(fail) fails before the first change, also in check mode.
      - If a pod would start on another node, without its data in a C(hostPath), the module warns.
      - To check such a change, V(warn) and V(fail) read the pods, workloads, storage and other objects of the cluster.
    type: str
    choices: [ignore, warn, fail]
    default: ignore
  new_nodes:
    description: Names of nodes that have just joined. O(disruptions) disregards their pods.
    type: list
    elements: str
    default: []
  unjoined:
    description: Whether a node that has not joined the cluster fails the task, or is skipped with a warning.
    type: str
    choices: [fail, skip]
    default: fail
  wait:
    description: Maximum time in seconds to wait for all nodes to join.
    type: int
    default: 0
  workers:
    description: Number of nodes to patch in parallel.
    type: int
    default: 8
notes:
  - You need the verbs C(get), C(list) and C(patch) on nodes. The kubelet's credentials cannot set
    C(node-role.kubernetes.io), C(node-restriction.kubernetes.io) and most other Kubernetes keys.
  - If another client changes a node at the same time, the module reads it again, so no change is lost.
  - The kubelet restores its labels, such as C(kubernetes.io/hostname), whenever it starts.
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.cluster_access
author:
  - The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
# A task declares all keys of its owner: a key that you delete here goes from the node. Other owners' keys stay.
- name: Configure a dedicated database node
  quorum.kube.node_labels:
    name: node-1
    owner: database
    labels:
      node-role.kubernetes.io/database: ""
      example.com/disk: ssd
    taints:
      - dedicated=database:NoSchedule
    kubeconfig: "{{ kubeconfig }}"

- name: Update the labels of all nodes that have joined
  quorum.kube.node_labels:
    nodes:
      - {name: node-1, address: 172.19.170.186, labels: {example.com/rack: r7}}
      - {name: node-2, address: 172.19.170.187, labels: {example.com/rack: r8}}
    owner: racks
    unjoined: skip
    kubeconfig: "{{ kubeconfig }}"

- name: Enable workloads on a control plane node
  quorum.kube.node_labels:
    name: master-1
    absent_taints: [node-role.kubernetes.io/control-plane]
    owner: control-plane
    kubeconfig: "{{ kubeconfig }}"

- name: Remove everything that the first example has set
  quorum.kube.node_labels:
    owner: database
    state: absent
    kubeconfig: "{{ kubeconfig }}"
"""

RETURN = r"""
nodes:
  description: The resulting state of each node, in the order of the input.
  returned: always
  type: list
  elements: dict
  sample:
    - name: node-1
      changed: true
      labels: {kubernetes.io/hostname: node-1, example.com/rack: r7}
      annotations: {node-labels.quorum.kube/racks: '{"labels":["example.com/rack"]}'}
      taints: []
labels:
  description: All labels of the node.
  returned: when O(name) is given
  type: dict
  sample: {kubernetes.io/hostname: node-1, example.com/rack: r7}
annotations:
  description: All annotations of the node.
  returned: when O(name) is given
  type: dict
  sample: {node-labels.quorum.kube/racks: '{"labels":["example.com/rack"]}'}
taints:
  description: All taints of the node.
  returned: when O(name) is given
  type: list
  elements: dict
  sample: [{key: dedicated, value: database, effect: NoSchedule}]
conflicts:
  description: Declared keys that O(owner) does not manage. C(owner) is empty if no record lists the key.
  returned: always
  type: list
  elements: dict
  sample: [{node: node-1, kind: label, key: example.com/rack, wanted: r7, found: r1, owner: ""}]
unjoined:
  description: Declared nodes that have not joined the cluster.
  returned: always
  type: list
  elements: str
  sample: []
"""


from typing import Any

from ..module_utils._kube_api.access import ACCESS_ARGUMENT_SPEC, ClusterAccess
from ..module_utils._module import run
from ..module_utils._nodes.host.labels import work

NODE_SPEC = {
    "labels": {"type": "dict"},
    "annotations": {"type": "dict"},
    "taints": {"type": "list", "elements": "raw"},
    "absent_taints": {"type": "list", "elements": "raw"},
    "address": {"type": "str"},
}
ARGUMENT_SPEC: dict[str, dict[str, Any]] = {
    "name": {"type": "str"},
    **NODE_SPEC,
    "nodes": {"type": "list", "elements": "dict", "options": {"name": {"type": "str", "required": True}, **NODE_SPEC}},
    "owner": {"type": "str", "required": True},
    "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
    "conflicts": {
        "type": "str",
        "choices": ["fail_if_different", "keep", "take", "fail"],
        "default": "fail_if_different",
    },
    "disruptions": {"type": "str", "choices": ["ignore", "warn", "fail"], "default": "ignore"},
    "new_nodes": {"type": "list", "elements": "str", "default": []},
    "unjoined": {"type": "str", "choices": ["fail", "skip"], "default": "fail"},
    "wait": {"type": "int", "default": 0},
    "workers": {"type": "int", "default": 8},
    **ACCESS_ARGUMENT_SPEC,
}


def main() -> None:
    run(
        work,
        ARGUMENT_SPEC,
        mutually_exclusive=[("name", "nodes")],
        required_by=dict.fromkeys(NODE_SPEC, "name"),
        secrets=lambda params: ClusterAccess.from_params(params).secrets(),
        hidden=ACCESS_ARGUMENT_SPEC,
    )


if __name__ == "__main__":
    main()
