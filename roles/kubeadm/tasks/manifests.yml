---
- name: Install the manifests of the pod network
  kubernetes.core.k8s:
    kubeconfig: "{{ kubeadm_kubeconfig }}"
    definition: "{{ lookup('ansible.builtin.file', item) }}"
    apply: true
    server_side_apply: {field_manager: quorum.kube}
    hidden_fields: [metadata.managedFields]
    # A dry run stores no namespaces or CRDs, so the objects that need them fail.
    continue_on_error: "{{ ansible_check_mode }}"
  delegate_to: localhost
  become: false
  register: __kubeadm_applied
  # The API server needs a moment before it serves a new CRD.
  until: __kubeadm_applied is success
  retries: 5
  delay: 2
  loop: "{{ kubeadm_network_manifests }}"

# The pods of a network need access to their host.
- name: Enable privileged pods for the pod network
  kubernetes.core.k8s:
    kubeconfig: "{{ kubeadm_kubeconfig }}"
    state: patched
    kind: Namespace
    name: "{{ item }}"
    definition: {metadata: {labels: {pod-security.kubernetes.io/enforce: privileged}}}
  delegate_to: localhost
  become: false
  loop: "{{ query('ansible.builtin.file', *kubeadm_network_manifests) | quorum.kube.unlabeled_namespaces }}"

- name: Show the changed objects
  ansible.builtin.debug:
    msg: "{{ dict(__kubeadm_names | zip(__kubeadm_changes | map(attribute='diff'))) }}"
  vars:
    __kubeadm_changes: >-
      {{ __kubeadm_applied.results | map(attribute='result.results', default=[]) | flatten | selectattr('changed') }}
    __kubeadm_objects: "{{ __kubeadm_changes | map(attribute='result') }}"
    __kubeadm_names: >-
      {{ __kubeadm_objects | map(attribute='kind') | zip(__kubeadm_objects | map(attribute='metadata.name'))
         | map('join', ' ') }}
  when: ansible_diff_mode and __kubeadm_changes | length > 0
