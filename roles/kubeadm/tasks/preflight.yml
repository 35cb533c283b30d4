---
- name: Refuse values that cannot work
  ansible.builtin.assert:
    that:
      - kubeadm_control_plane | length > 0
      - kubeadm_endpoint | length > 0
      - kubeadm_address | length > 0
      - kubeadm_source != 'local' or kubeadm_source_dir | length > 0
    fail_msg: >-
      kubeadm_control_plane, kubeadm_endpoint and kubeadm_address must be given, and kubeadm_source_dir with kubeadm_source: local
      (found {{ kubeadm_control_plane | length }} control planes, endpoint '{{ kubeadm_endpoint }}', address '{{ kubeadm_address }}',
      folder '{{ kubeadm_source_dir }}')
    quiet: true

- name: Look at the host
  ansible.builtin.import_tasks: inspect.yml

- name: Refuse a host that is another cluster's, and releases that do not go together
  ansible.builtin.assert:
    that:
      - kubeadm_state.action != 'refuse'
      - kubeadm_state.problems | length == 0
    fail_msg: >-
      {{ kubeadm_hostname }}: {{ ([kubeadm_state.text ~ ' (expected a blank host; if nothing of it is needed, run kubeadm reset there)']
      if kubeadm_state.action == 'refuse' else []) | union(kubeadm_state.problems) | join('; ') }}
    quiet: true

- name: Refuse a certificate that does not hold the endpoint
  ansible.builtin.assert:
    that: __kubeadm_missing_names | length == 0
    fail_msg: >-
      {{ kubeadm_hostname }}: the certificate of its API server does not hold {{ __kubeadm_missing_names | join(' and ') }}
      (expected it among {{ kubeadm_state.certificate_names | join(', ') }}; set kube_ha_name to what the cluster was made with, or renew the certificate:
      remove /etc/kubernetes/pki/apiserver.crt and apiserver.key and run kubeadm init phase certs apiserver with the name)
    quiet: true
