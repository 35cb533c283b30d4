---
- name: Check a directory, text and labels
  quorum.kube.affinity_info:
    src: ["{{ role_path }}/files/manifests"]
    definition: |
      apiVersion: v1
      kind: Pod
      metadata: {name: bare, namespace: own}
      spec:
        containers: [{name: a, image: nginx}]
        nodeSelector: {zone: east}
        affinity:
          nodeAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              nodeSelectorTerms: [{matchExpressions: [{key: zone, operator: In, values: [west]}]}]
    labels:
      example.com/rack: r1
    namespace: shop
  check_mode: true
  register: __affinity_info_result

- name: Verify the result
  ansible.builtin.assert:
    that:
      - __affinity_info_result is not changed
      - "__affinity_info_result.summary == {'valid': 2, 'invalid': 2, 'warnings': 1}"
      - "__affinity_info_result.skipped_kinds == {'Service': 1}"
      - __affinity_info_result.unreadable == []
      - __affinity_info_result.objects | map(attribute='kind') == ['Deployment', 'Node', 'Pod', 'Labels']
      - __affinity_info_result.objects | map(attribute='namespace') == ['shop', '', 'own', '']
      - __affinity_info_result.objects | map(attribute='source.line') == [2, 2, 1, none]
      - __affinity_info_result.objects | map(attribute='valid') == [false, false, true, true]
      - __affinity_info_result.objects[0].errors | map(attribute='field') == __affinity_info_fields
      - __affinity_info_result.objects[0].errors[0].text == __affinity_info_text
      - __affinity_info_result.objects[1].message == __affinity_info_message
      - __affinity_info_result.objects[2].warnings | map(attribute='type') == ['contradiction']
      - __affinity_info_result.objects[2].warnings | map(attribute='severity') == ['impossible']
  vars:
    __affinity_info_fields:
      - spec.template.spec.containers[0].resources.requests
      - spec.template.spec.tolerations[0].key
    __affinity_info_text: >-
      spec.template.spec.containers[0].resources.requests: Invalid value: "300m": must be less than or equal to cpu
      limit of 200m
    __affinity_info_message: >-
      Node "worker-1" is invalid: metadata.taints[0].effect: Unsupported value: "Soft": supported values: "NoSchedule",
      "PreferNoSchedule", "NoExecute"

- name: Check input with an unreadable document
  quorum.kube.affinity_info:
    definition: |
      apiVersion: v1
      kind: Pod
      metadata: {name: good}
      spec: {containers: [{name: a, image: nginx}]}
      ---
      kind: Pod
      kind: Pod
  register: __affinity_info_result
  ignore_errors: true # noqa: ignore-errors

- name: Verify that the other documents were checked
  ansible.builtin.assert:
    that:
      - __affinity_info_result is failed
      - __affinity_info_result.objects | map(attribute='valid') == [true]
      - __affinity_info_result.unreadable | map(attribute='document') == [2]

- name: Verify that an invalid object does not fail the task
  quorum.kube.affinity_info:
    definition: {apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {}}
  register: __affinity_info_result
  failed_when: __affinity_info_result.summary.invalid != 1
