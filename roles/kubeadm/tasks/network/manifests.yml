---
- name: Install the manifests of the pod network
  quorum.kube.internal.k8s:
    kubeconfig: "{{ kubeadm_kubeconfig }}"
    resource_definition: "{{ lookup('ansible.builtin.file', item) }}"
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
  retries: "{{ (5 * kube_timeout_factor | default(1) | float) | int }}"
  delay: 2
  loop: "{{ kubeadm_network_manifests }}"
  # The arguments, the result and the diff contain the data of Secrets.
  no_log: true
  ignore_errors: true

- name: Fail if a manifest was not applied
  ansible.builtin.fail:
    msg: "{{ __kubeadm_failures | map(attribute='item') | zip(__kubeadm_messages) | map('join', ': ') | join('\n') }}"
  vars:
    __kubeadm_failures: "{{ __kubeadm_applied.results | select('failed') }}"
    __kubeadm_messages: "{{ __kubeadm_failures | map(attribute='msg', default='no message') }}"
  when: __kubeadm_applied is failed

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
  loop: "{{ query('ansible.builtin.file', *kubeadm_network_manifests) | quorum.kube.internal.unlabeled_namespaces }}"

- name: Show the changed objects
  ansible.builtin.debug:
    msg: "{{ __kubeadm_changes }}"
  vars:
    __kubeadm_changes: "{{ __kubeadm_applied.results | quorum.kube.internal.changed_objects }}"
  when: ansible_diff_mode and __kubeadm_changes | length > 0
