#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: schedule_info
short_description: Predict on which nodes pods can run, and why not on the others
description:
  - Predicts the decisions of kube-scheduler for the pods of manifests, from a cluster snapshot or a live cluster.
  - Returns the scheduler's reason for each rejected node, and the C(FailedScheduling) message if a pod fits nowhere.
  - A result that depends on objects outside the snapshot is V(unknown), and RV(results[].missing) names them.
options:
  mode:
    description:
      - V(each) checks each pod as if it were the only new pod. It checks identical replicas only once.
      - V(sequence) places each replica on its best node before it checks the next one.
    type: str
    choices: [each, sequence]
    default: each
  scores:
    description: Whether to return the scores of the feasible nodes.
    type: bool
    default: false
  survive:
    description:
      - Number of failure domains that fail at once in a simulation. A failure domain is one node, unless you set
        O(survive_key).
      - The module first places the pods of the manifests. RV(survival) covers these pods, and the snapshot's pods that
        have a controller.
    type: int
  survive_key:
    description: Node label that defines the failure domains, such as V(topology.kubernetes.io/zone).
    type: str
    default: kubernetes.io/hostname
  rollout:
    description: Whether to simulate the next rollout of each workload. See RV(rollouts).
    type: bool
    default: false
notes:
  - A pod replaces the pod of the snapshot that has the same namespace and name.
  - A workload that already runs is checked as an update, as in M(quorum.kube.manifest). Its pods count only once.
  - A pod with C(spec.nodeName) gets the kubelet's checks of resources, ports, node affinity and C(NoExecute) taints.
  - The module assumes that the PersistentVolumeClaims, PersistentVolumes and classes (such as StorageClasses) in the
    manifests are applied together with the pods.
  - Webhooks, extenders and out-of-tree plugins are ignored. Quotas apply to the pods that are replaced in a rollout,
    or after a node failure.
  - ResourceClaims are matched with the devices of the ResourceSlices. Without ResourceSlices, the result is
    V(unknown). The result can also be V(unknown) if a claim has C(constraints), if a device has
    C(allowMultipleAllocations), or if a selector does more than compare a value with a literal.
  - If several nodes are equally good, kube-scheduler picks a random node, and this module picks the first. The same
    applies to preemption.
  - If the number of nodes times the number of pods exceeds 20,000, only some results list the nodes by name. The
    result of a pod that does not fit always lists the nodes. The result of a workload's first replica lists the nodes,
    too. Once these results contain 20,000 node names in total, the results of later workloads omit the names.
    See RV(results[].nodes_listed).
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.info_module
  - quorum.kube.manifests
  - quorum.kube.snapshot
  - quorum.kube.cluster_access
author:
  - The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Get the feasible nodes of each pod
  quorum.kube.schedule_info:
    src: ["{{ playbook_dir }}/manifests"]
    snapshot: ["{{ playbook_dir }}/cluster.yml"]
  register: schedule

- name: Fail if a pod fits nowhere
  ansible.builtin.assert:
    that: schedule.summary.no == 0
    fail_msg: "{{ schedule.results | map(attribute='message') | select | join('\n') }}"

- name: Check the loss of any node, and the next rollouts
  quorum.kube.schedule_info:
    src: ["{{ playbook_dir }}/manifests"]
    snapshot: ["{{ playbook_dir }}/cluster.yml"]
    mode: sequence
    survive: 1
    rollout: true
  register: plan

- name: Show the losses and rollouts that fail
  ansible.builtin.debug:
    msg: "{{ (plan.survival | rejectattr('survives')) + (plan.rollouts | rejectattr('finishes')) }}"

- name: Check manifests against a live cluster
  quorum.kube.schedule_info:
    src: ["{{ playbook_dir }}/manifests"]
    kubeconfig: "{{ kubeconfig }}"
  when: kubeconfig is defined

- name: Check one pod against two nodes
  quorum.kube.schedule_info:
    definition:
      apiVersion: v1
      kind: Pod
      metadata:
        name: cache
      spec:
        containers:
          - name: redis
            image: redis
            resources:
              requests: {cpu: "3"}
    cluster_objects:
      - kind: Node
        metadata: {name: node-1}
        status:
          allocatable: {cpu: "2", memory: 4Gi, pods: "110"}
      - kind: Node
        metadata: {name: node-2}
        spec:
          taints: [{key: dedicated, value: batch, effect: NoSchedule}]
        status:
          allocatable: {cpu: "8", memory: 16Gi, pods: "110"}
"""

RETURN = r"""
results:
  description: One entry for each checked pod, in input order. A DaemonSet has one for each eligible node.
  returned: always
  type: list
  elements: dict
  contains:
    kind:
      description: Kind of the object that defines the pod.
      type: str
      sample: Pod
    api_version:
      description: API version of the object.
      type: str
      sample: v1
    name:
      description: Name of the object.
      type: str
      sample: cache
    namespace:
      description: Namespace of the object.
      type: str
      sample: default
    source:
      description: Location of the object. The line is null if the input is not text.
      type: dict
      sample: {file: definition, document: 1, line: null}
    template:
      description: Field path of the pod template. Empty for a Pod.
      type: str
      sample: ""
    pod:
      description: Name of the pod. A number replaces a random suffix.
      type: str
      sample: cache
    replica:
      description: Index of the pod in its workload, starting at 0.
      type: int
      sample: 0
    schedulable:
      description: V(yes), V(no) or V(unknown). A waiting pod is V(no).
      type: str
      sample: "no"
    feasible:
      description: Sorted names of the nodes on which the pod can run.
      type: list
      elements: str
      sample: []
    feasible_count:
      description: Number of feasible nodes.
      type: int
      sample: 0
    nodes_listed:
      description: Whether C(feasible), C(reasons) and C(details) are filled. If not, use C(feasible_count).
      type: bool
      sample: true
    reasons:
      description: For each rejected node, the reasons of the first filter plugin that rejects it.
      type: dict
      sample:
        node-1: [Insufficient cpu]
        node-2: [node(s) had untolerated taint(s)]
    details:
      description: For each rejected node, the filter plugin and the amounts, taints or expressions that fail.
      type: dict
      sample:
        node-1: {plugin: NodeResourcesFit, lacks: ["cpu: 1 short (2 of 2 free)"]}
        node-2: {plugin: TaintToleration, lacks: ["taint dedicated=batch:NoSchedule"]}
    message:
      description: Message of the C(FailedScheduling) event, including preemption. Empty unless all nodes are rejected.
      type: str
      sample: >-
        0/2 nodes are available: 1 Insufficient cpu, 1 node(s) had untolerated taint(s). preemption: 0/2 nodes are
        available: 2 Preemption is not helpful for scheduling.
    waiting:
      description: Why no scheduler tries the pod, for example because of scheduling gates. Otherwise empty.
      type: str
      sample: ""
    missing:
      description: Objects on which the result depends, but which the snapshot lacks.
      type: list
      elements: str
      sample: []
    victims:
      description: Pods that the scheduler evicts for this pod.
      returned: when the pod fits only after preemption
      type: list
      elements: str
      sample: [default/batch-1]
    node:
      description: Node on which the pod was placed, or empty.
      returned: when O(mode=sequence)
      type: str
      sample: node-1
    scores:
      description: For each feasible node, the normalized and weighted score of each plugin.
      returned: when O(scores=true)
      type: dict
      sample:
        node-1: {TaintToleration: 300, NodeResourcesFit: 72, ImageLocality: 0}
    suggestions:
      description: Up to five verified sets of changes that make an unschedulable pod fit, the smallest first.
        Tolerations come last.
      type: list
      elements: dict
      contains:
        text:
          description: Summary of the changes.
          type: str
          sample: request 2 instead of 3 cpu (1 short)
        nodes:
          description: Nodes that the changes make feasible.
          type: list
          elements: str
          sample: [node-1]
        changes:
          description: Current and suggested value of each field. C(object) is empty for the pod itself.
          type: list
          elements: dict
          sample: [{object: "", field: "spec.containers[0].resources.requests[cpu]", from: "3", to: "2"}]
survival:
  description:
    - One entry for each loss of O(survive) values of O(survive_key). The C(unplaced) pods do not run again, even after
      the deletion of the Nodes. It is C(tight) if the order of the pods decides whether all get a node.
    - C(fates) has each pod that does not simply run on another node. Its C(reason) is V(no-controller), V(job-fails),
      V(rejected), V(waits-for-node-deletion), V(waits-for-predecessor), V(waits-for-webhook), V(unschedulable),
      V(unknown), V(data-stays) or V(data-may-stay).
  returned: always
  type: list
  elements: dict
  sample:
    - {lost: [node-1], lost_nodes: [node-1], displaced: 1, survives: true, unplaced: [], tight: false, fates: []}
rollouts:
  description:
    - One entry for each Deployment, StatefulSet and DaemonSet, unless its strategy is C(OnDelete).
    - C(stuck) is V(before) if an old pod does not fit, and V(during) if a new pod does not.
    - C(wanted) is the number of pods to replace, without those below the partition of a StatefulSet.
  returned: always
  type: list
  elements: dict
  sample:
    - {kind: Deployment, namespace: default, name: web, surge: 1, unavailable: 0, finishes: true, updated: 3, wanted: 3,
       stuck: "", message: ""}
summary:
  description: Number of pods with each result.
  returned: always
  type: dict
  sample: {"yes": 0, "no": 1, "unknown": 0, "waiting": 0}
skipped_kinds:
  description: Number of objects of each kind that does not affect scheduling.
  returned: always
  type: dict
  sample: {ConfigMap: 2}
unreadable:
  description: Documents that cannot be read. If there are any, the module checks the rest and then fails.
  returned: always
  type: list
  elements: dict
  sample: [{file: manifests/web.yml, document: 2, line: 17, message: duplicate key "image" (lines 12 and 17)}]
"""

from typing import Any

from ..module_utils._base.data import Params
from ..module_utils._input.manifest_options import ARGUMENT_SPEC, REQUIRED_ONE_OF, ManifestOptions
from ..module_utils._input.schedule_options import SCHEDULE_ARGUMENT_SPEC, read_schedule_options, schedule_request
from ..module_utils._input.snapshot import SNAPSHOT_REQUIRED_ONE_OF, ClusterOptions, fetch_live, read_cluster
from ..module_utils._kube.api.exports import without_past_and_derived
from ..module_utils._kube.api.versions import known_version
from ..module_utils._kube.results.schedule import affects_scheduling, release_report, schedule_report
from ..module_utils._kube.scheduling.cluster.owners import without_replaced_pods
from ..module_utils._kube_api.access import ACCESS_ARGUMENT_SPEC, ClusterAccess
from ..module_utils._linux.host import Host
from ..module_utils._module import run

SPECIFICATION: dict[str, Any] = {
    "argument_spec": {**ARGUMENT_SPEC, **SCHEDULE_ARGUMENT_SPEC},
    "required_one_of": [*REQUIRED_ONE_OF, *SNAPSHOT_REQUIRED_ONE_OF],
}


def work(host: Host, params: Params) -> dict[str, Any]:
    cluster = fetch_live(read_cluster(ClusterOptions.from_params(params)))
    manifests = ManifestOptions.from_params(params).read(affects_scheduling)
    objects = (document.value for document in without_past_and_derived(manifests.documents.documents))
    cluster = cluster._replace(snapshot=without_replaced_pods(cluster.snapshot, objects, manifests.namespace))
    request = schedule_request(manifests, cluster, read_schedule_options(params))
    report = release_report(request) if cluster.snapshot.replaced else schedule_report(request)
    if not params["rollout"]:  # An update always simulates them.
        report = report._replace(rollouts=[])
    result = report._replace(unreadable=cluster.unreadable + report.unreadable).as_dict()
    warnings = [] if params["kubernetes_version"] else known_version(cluster.snapshot.version)[1]
    warnings += cluster.warnings
    return {**result, "warnings": warnings} if warnings else result


def main() -> None:
    run(
        work,
        secrets=lambda params: ClusterAccess.from_params(params).secrets(),
        hidden=ACCESS_ARGUMENT_SPEC,
        **SPECIFICATION,
    )


if __name__ == "__main__":
    main()
