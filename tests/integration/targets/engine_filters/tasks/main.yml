---
- name: Test the quantity filters
  ansible.builtin.assert:
    that:
      - "'1.5Gi' | quorum.kube.quantity == __engine_filters_quantity"
      - "1000 | quorum.kube.quantity == {'canonical': '1k', 'value': 1000, 'milli_value': 1000000, 'format': 'DecimalSI'}"
      - "['1Gi', '1G', 5] | quorum.kube.quantity_sum == '2073741829'"
      - "[] | quorum.kube.quantity_sum == '0'"
      - "'1Gi' | quorum.kube.quantity_sub('1Mi') == '1023Mi'"
      - "['1', '2', '0.5'] | map('quorum.kube.quantity_compare', '1000m') == [0, 1, -1]"
  vars:
    __engine_filters_quantity: {canonical: 1536Mi, value: 1610612736, milli_value: 1610612736000, format: BinarySI}

- name: Test the pod filters and tests
  ansible.builtin.assert:
    that:
      - __engine_filters_pod is quorum.kube.burstable
      - __engine_filters_pod is not quorum.kube.guaranteed
      - __engine_filters_pod is not quorum.kube.best_effort
      - __engine_filters_pod | quorum.kube.qos_class(kubernetes_version='1.33') == 'BestEffort'
      - "__engine_filters_pod | quorum.kube.pod_requests == {'cpu': '600m', 'memory': '64Mi'}"
  vars:
    __engine_filters_pod:
      kind: Pod
      spec:
        resources: {limits: {cpu: 0.5}, requests: {memory: 64Mi}}
        overhead: {cpu: 100m}
        containers: [{name: a}]

- name: Test label_errors
  ansible.builtin.assert:
    that:
      - "{'key': 'app', 'value': 'web'} | quorum.kube.label_errors == []"
      - "{'key': '/app', 'value': '-'} | quorum.kube.label_errors | length == 2"
      - "{'key': '/app'} | quorum.kube.label_errors == ['prefix part must be non-empty']"

- name: Run a filter with an invalid quantity
  ansible.builtin.debug:
    msg: "{{ item }}"
  loop:
    - "{{ '1Gb' | quorum.kube.quantity }}"
  register: __engine_filters_invalid
  ignore_errors: true # noqa: ignore-errors

- name: Verify that the error has the value and the API's message
  ansible.builtin.assert:
    that:
      - __engine_filters_invalid is failed
      - "'\"1Gb\": quantities must match the regular expression' in __engine_filters_invalid.msg"
