---
- name: Get the QoS classes from a directory and text
  quorum.kube.pod_qos_info:
    src: ["{{ role_path }}/files/manifests"]
    definition: |
      apiVersion: v1
      kind: Pod
      metadata: {name: bare, namespace: own}
      spec: {containers: [{name: a, image: nginx}]}
    namespace: shop
    node_memory: 16Gi
  check_mode: true
  register: __pod_qos_info_result

- name: Verify the result
  ansible.builtin.assert:
    that:
      - __pod_qos_info_result is not changed
      - "__pod_qos_info_result.summary == {'Guaranteed': 1, 'Burstable': 1, 'BestEffort': 1}"
      - "__pod_qos_info_result.skipped_kinds == {'Service': 1}"
      - __pod_qos_info_result.unreadable == []
      - __pod_qos_info_result.pods | map(attribute='name') == ['db', 'web', 'bare']
      - __pod_qos_info_result.pods | map(attribute='namespace') == ['shop', 'shop', 'own']
      - __pod_qos_info_result.pods | map(attribute='source.line') == [2, 2, 1]
      - __pod_qos_info_result.pods[0].containers[0].exclusive_cpus == 1
      - __pod_qos_info_result.pods | map(attribute='containers') | map('first') | map(attribute='oom_score_adj') == [-997, 997, 1000]
      - __pod_qos_info_result.pods[1].to_guaranteed == __pod_qos_info_changes
  vars:
    __pod_qos_info_changes:
      - {field: 'spec.template.spec.containers[0].resources.requests.cpu', from: 100m, to: 500m}

- name: Check input with invalid documents
  quorum.kube.pod_qos_info:
    definition: |
      kind: Pod
      metadata: {name: good}
      spec: {containers: [{name: a, resources: {limits: {cpu: 1, memory: 1Gi}}}]}
      ---
      kind: Pod
      metadata: {name: wrong}
      spec: {containers: [{name: a, resources: {limits: {memory: 1Gb}}}]}
      ---
      kind: Pod
      kind: Pod
  register: __pod_qos_info_result
  ignore_errors: true # noqa: ignore-errors

- name: Verify that the other documents were checked
  ansible.builtin.assert:
    that:
      - __pod_qos_info_result is failed
      - __pod_qos_info_result.pods | map(attribute='qos_class') == ['Guaranteed']
      - __pod_qos_info_result.unreadable | map(attribute='document') == [2, 3]
      - "'quantities must match' in __pod_qos_info_result.unreadable[0].message"
      - "'duplicate key' in __pod_qos_info_result.unreadable[1].message"

- name: Run with invalid options
  quorum.kube.pod_qos_info:
    definition: {}
    kubernetes_version: "1.99"
    feature_gates: {PodLevelResorces: true}
  register: __pod_qos_info_result
  ignore_errors: true # noqa: ignore-errors

- name: Verify that all problems are reported
  ansible.builtin.assert:
    that:
      - __pod_qos_info_result.problems | map(attribute='place') == ['kubernetes_version', 'feature_gates.PodLevelResorces']
