---
- name: Try bad settings under load
  hosts: localhost
  gather_facts: false
  vars_files: [settings/values.yml]
  vars:
    settings: "{{ added }}"
  tasks:
    - name: Start the load
      ansible.builtin.include_tasks: steps/load.yml

    - name: Verify that each run fails with the cause
      ansible.builtin.include_tasks: settings/reject.yml
      loop_control:
        loop_var: case
        label: "{{ case.error }}"
      loop:
        # The valid setting must not be applied either.
        - all: {kubeadm_cluster_configuration: {apiServer: {extraArgs: [{name: no-such-flag, value: "1"}]}}}
          kube_node: {kubeadm_kubelet_configuration: {maxPods: 150}}
          error: "unknown flag: --no-such-flag"
        - all: {kube_scheduler_config: {profiles: [{schedulerName: x, plugins: {score: {enabled: [{name: X}]}}}]}}
          error: "kube_scheduler_config: .*X.* does not exist"
        - all: {kube_service_subnet: 10.97.0.0/16}
          error: "kube_service_subnet: 10.97.0.0/16 .expected 10.96.0.0/16"
        - kube_node: {kubeadm_kubelet_configuration: {maxPod: 1}}
          error: unknown field .*maxPod
        - all: {kubeadm_cluster_configuration: {apiServer: {extraArgs: [{name: tls-min-version, value: TLS9}]}}}
          error: (?s)kube-apiserver. it keeps crashing.*TLS9.*rolled back on this node
        - all: {kubeadm_cluster_configuration: {apiServer: {extraArgs: [{name: service-account-issuer, value: "https://oidc.example.com"}]}}}
          error: (?s)kube-apiserver on master-1. the API rejects the tokens of the running pods.*rolled back on this node
        - kube_node: {kubeadm_kubelet_configuration: {clusterDomain: corp.local}}
          error: (?s)kubelet on node-1. DNS at .* does not resolve kubernetes.default.svc.corp.local.*rolled back on this node
        - all: {kubeadm_kube_proxy_configuration: {oomScoreAdj: 5000}}
          error: (?s)kube-proxy on .* it has exited.*OOMScoreAdj.*rolled back on this node
        - kube_node: {kubeadm_kubelet_configuration: {imageGCLowThresholdPercent: 101}}
          error: (?s)kubelet on node-1. it has exited.*imageGCLowThresholdPercent.*rolled back on this node

    # The cluster has recorded the flag that crashed as one of the inventory.
    - name: Run the role with the good settings
      ansible.builtin.include_tasks: settings/run.yml
      vars:
        arguments: [quorum.kube.kubeadm, --tags=kubeadm_configure]

    - name: Verify that the clients were served
      ansible.builtin.include_tasks: steps/figures.yml
      vars:
        step: bad settings
        restarts: "{{ [3] + [0] * (api_servers - 1) }}"

    - name: Verify the settings
      ansible.builtin.include_tasks: settings/verify.yml
      vars:
        is_added: true

    - name: Verify that a second run changes nothing
      ansible.builtin.include_tasks: settings/unchanged.yml
