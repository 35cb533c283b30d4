---
- name: Route to the pods of the other nodes
  ansible.builtin.import_tasks: routes.yml
  when: kubeadm_network == 'routed'

- name: See to the members that this run leaves out
  ansible.builtin.include_tasks:
    file: excluded_hosts.yml
    apply:
      tags: [kubeadm, kubeadm_network]
  run_once: true
  when: kubeadm_network == 'routed' and __kubeadm_left_out | length > 0
  tags: [kubeadm, kubeadm_network]

- name: Bring the network by its manifests
  ansible.builtin.include_tasks:
    file: manifests.yml
    apply:
      tags: [kubeadm, kubeadm_network]
  run_once: true
  when: kubeadm_network_manifests | length > 0 and kubeadm_kubeconfig is exists
  tags: [kubeadm, kubeadm_network]

- name: Wait until the nodes are ready
  ansible.builtin.command:
    argv: "{{ __kubeadm_kubectl + ['wait', '--for=condition=Ready', '--timeout=120s'] + kubeadm_expected_nodes | map('regex_replace', '^', 'node/') }}"
  delegate_to: "{{ kubeadm_control_plane_host }}"
  run_once: true
  changed_when: false
  when: __kubeadm_readiness != ['True']
  tags: [kubeadm, kubeadm_network]
