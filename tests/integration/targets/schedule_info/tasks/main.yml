---
- name: Check an unschedulable pod
  quorum.kube.schedule_info:
    definition: |
      apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec: {containers: [{name: a, image: nginx, resources: {requests: {cpu: "2"}}}]}
    snapshot: ["{{ role_path }}/files/cluster.yml"]
  check_mode: true
  register: __schedule_info_result

- name: Verify the result
  ansible.builtin.assert:
    that:
      - __schedule_info_result is not changed
      - "__schedule_info_result.summary == {'yes': 0, 'no': 1, 'unknown': 0, 'waiting': 0}"
      - __schedule_info_result.results[0].reasons == __schedule_info_reasons
      - __schedule_info_result.results[0].details == __schedule_info_details
      - __schedule_info_result.results[0].message == __schedule_info_message
      - __schedule_info_result.results[0].suggestions | map(attribute='text') | list == __schedule_info_suggestions
  vars:
    __schedule_info_reasons:
      node-1: [Insufficient cpu]
      node-2: [node(s) had untolerated taint(s)]
    __schedule_info_details:
      node-1: {plugin: NodeResourcesFit, lacks: ["cpu: 1 short (1 of 4 free)"]}
      node-2: {plugin: TaintToleration, lacks: ["taint dedicated=batch:NoSchedule"]}
    __schedule_info_message: >-
      0/2 nodes are available: 1 Insufficient cpu, 1 node(s) had untolerated taint(s). preemption: 0/2 nodes are available: 1 No preemption
      victims found for incoming pod, 1 Preemption is not helpful for scheduling.
    __schedule_info_suggestions:
      - request 1 instead of 2 cpu (1 short)
      - tolerate dedicated=batch:NoSchedule

- name: Check replicas in sequence with a scheduler configuration
  quorum.kube.schedule_info:
    definition:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        replicas: 2
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            containers:
              - {name: a, image: nginx, resources: {requests: {cpu: "1"}}}
            affinity:
              podAntiAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}
    snapshot: ["{{ role_path }}/files/cluster.yml"]
    scheduler_config: "{{ role_path }}/files/scheduler.yml"
    mode: sequence
    survive: 1
    rollout: true
  register: __schedule_info_result

- name: Verify nodes, losses and the rollout
  ansible.builtin.assert:
    that:
      - __schedule_info_result.results | map(attribute='node') | sort == ['node-1', 'node-2']
      - __schedule_info_result.survival | map(attribute='survives') == [false, false]
      - __schedule_info_result.rollouts | map(attribute='finishes') == [false]

- name: Run without nodes
  quorum.kube.schedule_info:
    definition: {apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: a, image: nginx}]}}
    cluster_objects: [{kind: Namespace, metadata: {name: default}}]
  register: __schedule_info_result
  ignore_errors: true

- name: Verify the error
  ansible.builtin.assert:
    that:
      - __schedule_info_result is failed
      - "__schedule_info_result.msg == 'snapshot: no nodes (expected at least one object of kind Node)'"

- name: Run with a missing snapshot
  quorum.kube.schedule_info:
    definition: {apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: a, image: nginx}]}}
    snapshot: [/nowhere/cluster.yml]
  register: __schedule_info_result
  ignore_errors: true

- name: Verify the error
  ansible.builtin.assert:
    that: __schedule_info_result.msg is match('snapshot\[0\]. /nowhere/cluster.yml matches no file')
