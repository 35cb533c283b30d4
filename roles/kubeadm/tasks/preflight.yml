---
- name: Check the required variables
  ansible.builtin.assert:
    that:
      - kubeadm_control_plane | length > 0
      - kubeadm_endpoint | length > 0
      - kubeadm_address | length > 0
      - kubeadm_source != 'local' or kubeadm_source_dir | length > 0
    fail_msg: >-
      kubeadm_control_plane, kubeadm_endpoint and kubeadm_address are required, and so is kubeadm_source_dir with
      kubeadm_source: local (found {{ kubeadm_control_plane | length }} control plane nodes,
      endpoint '{{ kubeadm_endpoint }}', address '{{ kubeadm_address }}', directory '{{ kubeadm_source_dir }}')
    quiet: true

- name: Check the host
  ansible.builtin.import_tasks: inspect.yml

- name: Fail if the host has another cluster or version
  ansible.builtin.assert:
    that:
      - kubeadm_state.next_step != 'fail'
      - kubeadm_state.problems | length == 0
    fail_msg: >-
      {{ kubeadm_hostname }}:
      {{ ([kubeadm_state.reason ~ ' (expected a clean host; if you no longer need this node, run kubeadm reset on it)']
      if kubeadm_state.next_step == 'fail' else []) | union(kubeadm_state.problems) | join('; ') }}
    quiet: true

- name: Verify that the API server certificate covers the endpoint
  ansible.builtin.assert:
    that: kubeadm_state.cert_sans | length == 0 or kubeadm_endpoint in kubeadm_state.cert_sans
    fail_msg: >-
      {{ kubeadm_hostname }}: the API server certificate is not valid for {{ kubeadm_endpoint }}
      (only for {{ kubeadm_state.cert_sans | join(', ') }}). Restore the original kube_ha_name
      (in your own playbook: kubeadm_endpoint), or remove /etc/kubernetes/pki/apiserver.crt and apiserver.key
      and run kubeadm init phase certs apiserver with the new name.
    quiet: true
