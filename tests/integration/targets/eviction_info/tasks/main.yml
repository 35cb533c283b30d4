---
- name: Get the eviction order from explicit usage
  quorum.kube.eviction_info:
    signal: memory.available
    signals: [pid.available, memory.available]
    node_memory: 16Gi
    pods:
      - pod: {metadata: {name: db}, spec: {priority: 1000, containers: [{name: a, resources: {requests: {memory: 4Gi}}}]}}
        usage: {memory: 3900Mi}
      - pod: {metadata: {name: job}, spec: {containers: [{name: a}]}}
        usage: {memory: 60Mi}
  check_mode: true
  register: __eviction_info_result

- name: Verify the order
  ansible.builtin.assert:
    that:
      - __eviction_info_result is not changed
      - __eviction_info_result.order | map(attribute='name') == ['job', 'db']
      - __eviction_info_result.threshold_order == ['memory.available', 'pid.available']
      - __eviction_info_result.oom_scores | map(attribute='oom_score_adj') == [750, 1000]

- name: Get the eviction order from a stats summary
  quorum.kube.eviction_info:
    signal: nodefs.available
    dedicated_image_fs: true
    definition:
      - kind: Pod
        metadata: {name: a}
        spec: {containers: [{name: a}], volumes: [{name: cache, emptyDir: {}}]}
      - kind: Pod
        metadata: {name: b}
        spec: {containers: [{name: b}]}
    stats_summary:
      pods:
        - {podRef: {name: a, namespace: default}, volume: [{name: cache, usedBytes: 7}]}
        - {podRef: {name: b, namespace: default}, containers: [{rootfs: {usedBytes: 9}, logs: {usedBytes: 5}}]}
  register: __eviction_info_result

- name: Verify the order by storage
  ansible.builtin.assert:
    that:
      - __eviction_info_result.order | map(attribute='name') == ['a', 'b']

- name: Get the result with a threshold and huge pages
  quorum.kube.eviction_info:
    signal: memory.available
    threshold: 50%
    observed: {available: 3Gi, capacity: 8Gi}
    hugepages: 2Gi
    conditions: [MemoryPressure]
    pods:
      - pod: {metadata: {name: db}, spec: {containers: [{name: a, resources: {requests: {memory: 4Gi}}}]}}
      - pod: {metadata: {name: job}, spec: {containers: [{name: a}]}}
  register: __eviction_info_result

- name: Verify the threshold and the admitted pods
  ansible.builtin.assert:
    that:
      - "__eviction_info_result.threshold == {'quantity': '3Gi', 'available': '1Gi', 'met': true}"
      - "__eviction_info_result.order[0].message == 'The node was low on resource: memory. Threshold quantity: 3Gi, available: 1Gi. '"
      - __eviction_info_result.admission | map(attribute='admitted') | list == [true, false]

- name: Run without a summary and with an unknown signal
  quorum.kube.eviction_info:
    definition: {kind: Pod, metadata: {name: a}, spec: {containers: []}}
    signal: memory
  register: __eviction_info_result
  ignore_errors: true # noqa: ignore-errors

- name: Verify that both problems are reported
  ansible.builtin.assert:
    that:
      - __eviction_info_result.problems | map(attribute='place') == ['stats_summary', 'signal']
