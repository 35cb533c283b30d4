#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: pod_qos_info
short_description: Get the QoS class of pods and the changes that make them Guaranteed
description:
  - Returns the QoS class of each pod and pod template, and why it has that class.
  - Also returns the resulting cgroup settings and OOM scores.
  - All values include the defaults of kube-apiserver. The module needs no cluster.
options:
  node_memory:
    description: Memory of the node, as a quantity. Required for RV(pods[].containers[].oom_score_adj).
    type: str
  node_swap:
    description: Swap space of the node, as a quantity, for C(swapBehavior=LimitedSwap). Requires O(node_memory).
    type: str
notes:
  - C(status.qosClass) is ignored. The result is the class of a newly created pod.
  - LimitRanges in the input add their defaults. Other admission control, such as webhooks, is ignored.
  - The cgroup values assume the kubelet's defaults. Newer container runtimes compute a different C(cpu.weight).
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.info_module
  - quorum.kube.manifests
author:
  - The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Get the QoS classes of all manifests in a directory
  quorum.kube.pod_qos_info:
    src: ["{{ playbook_dir }}/manifests"]
    node_memory: 16Gi
  register: qos

- name: Fail if a pod is BestEffort
  ansible.builtin.assert:
    that: qos.summary.BestEffort == 0
    fail_msg: "{{ qos.pods | selectattr('qos_class', 'equalto', 'BestEffort') | map(attribute='name') | join(', ') }}"

- name: Get the QoS class in an older Kubernetes version
  quorum.kube.pod_qos_info:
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
              limits: {cpu: 500m, memory: 256Mi}
    kubernetes_version: "1.33"

- name: Get the QoS classes of a custom resource
  quorum.kube.pod_qos_info:
    definition: "{{ lookup('ansible.builtin.file', 'training.yml') }}"
    pod_template_paths:
      TrainingJob: spec.workers[*].template
"""

RETURN = r"""
pods:
  description: One entry for each pod and pod template, in input order.
  returned: always
  type: list
  elements: dict
  contains:
    kind:
      description: Kind of the object that contains the pod.
      type: str
    api_version:
      description: API version of that object.
      type: str
    name:
      description: Name of that object.
      type: str
    namespace:
      description: Namespace of that object.
      type: str
    source:
      description: The C(file), C(document) and C(line) of that object. The line is null if the input is not text.
      type: dict
    template:
      description: Field path of the pod template, such as V(spec.template). Empty for a Pod.
      type: str
    qos_class:
      description: V(Guaranteed), V(Burstable) or V(BestEffort).
      type: str
    reason:
      description: Why the pod has that class.
      type: str
      sample: container "web" has a memory request (64Mi) that isn't its limit (128Mi)
    limit_ranges:
      description: Names of the LimitRanges in the input that apply to the pod.
      type: list
      elements: str
    forbidden:
      description: The API server's errors for violations of these LimitRanges.
      type: list
      elements: str
    requests:
      description: Effective requests of the pod, including overhead.
      type: dict
      sample: {cpu: 250m, memory: 64Mi}
    limits:
      description: Effective limits of the pod.
      type: dict
      sample: {cpu: 250m, memory: 128Mi}
    cgroup:
      description: The pod's cgroup settings.
      type: dict
      sample:
        v1: {cpu.shares: 256, cpu.cfs_period_us: 100000, cpu.cfs_quota_us: 25000, memory.limit_in_bytes: 134217728}
        v2: {cpu.weight: 10, cpu.max: 25000 100000, memory.max: 134217728}
    containers:
      description: The containers of the pod.
      type: list
      elements: dict
      contains:
        name:
          description: Name of the container.
          type: str
        role:
          description: V(init), V(sidecar), V(container) or V(ephemeral).
          type: str
        requests:
          description: Requests after defaulting.
          type: dict
        limits:
          description: Limits after defaulting.
          type: dict
        oom_score_adj:
          description: Score adjustment for the kernel's OOM killer. Null without O(node_memory).
          type: int
        exclusive_cpus:
          description: Number of exclusive CPUs under the static policy of the CPU manager.
          type: int
        cgroup:
          description: The container's cgroup settings, in the format of RV(pods[].cgroup).
          type: dict
    to_guaranteed:
      description:
        - The smallest changes that make the pod Guaranteed, each with C(field), C(from) (null if unset) and C(to).
        - Requests are raised to the limits. If both are missing, V(100m) and V(200Mi) are suggested as placeholders.
      type: list
      elements: dict
      sample: [{field: "spec.containers[0].resources.requests.memory", from: 64Mi, to: 128Mi}]
    to_guaranteed_reserves:
      description:
        - How much more CPU and memory the scheduler reserves after the changes of RV(pods[].to_guaranteed).
        - C(pod) is for one pod. C(all_replicas) is for the replicas in the manifest, and is null for a DaemonSet.
      type: dict
      version_added: 0.11.0
      sample: {pod: {memory: 64Mi}, all_replicas: {memory: 192Mi}}
    to_guaranteed_by_limits:
      description:
        - The alternative to RV(pods[].to_guaranteed), in the same format. It lowers the limits to the requests.
        - A lower CPU limit throttles the container. With a lower memory limit, the kernel may kill the container.
        - Empty if no limit is above its request.
      type: list
      elements: dict
      version_added: 0.11.0
      sample: [{field: "spec.containers[0].resources.limits.memory", from: 128Mi, to: 64Mi}]
summary:
  description: Number of pod templates per QoS class.
  returned: always
  type: dict
  sample: {Guaranteed: 1, Burstable: 1, BestEffort: 0}
skipped_kinds:
  description: Number of objects per kind that contain no pods.
  returned: always
  type: dict
  sample: {Service: 2}
unreadable:
  description: Documents that cannot be read. If there are any, the module checks the rest and then fails.
  returned: always
  type: list
  elements: dict
  sample: [{file: manifests/web.yml, document: 2, line: 17, message: duplicate key "image" (lines 12 and 17)}]
"""

from typing import Any

from ..module_utils._base.data import Params
from ..module_utils._input.manifest_options import ARGUMENT_SPEC, REQUIRED_ONE_OF, ManifestOptions, parse_bytes
from ..module_utils._kube.kubelet.cgroups import NodeMemory
from ..module_utils._kube.resources.limit_ranges import is_limit_range
from ..module_utils._kube.results.qos import qos_report
from ..module_utils._linux.host import Host
from ..module_utils._module import run

SPECIFICATION: dict[str, Any] = {
    "argument_spec": {**ARGUMENT_SPEC, "node_memory": {"type": "str"}, "node_swap": {"type": "str"}},
    "required_one_of": REQUIRED_ONE_OF,
    "required_by": {"node_swap": "node_memory"},
}


def work(host: Host, params: Params) -> dict[str, Any]:
    manifests = ManifestOptions.from_params(params).read(is_limit_range)
    node = NodeMemory(*(parse_bytes(name, params[name]) for name in ("node_memory", "node_swap")))
    return qos_report(*manifests, node).as_dict()


def main() -> None:
    run(work, **SPECIFICATION)


if __name__ == "__main__":
    main()
