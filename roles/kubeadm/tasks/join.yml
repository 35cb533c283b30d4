---
- name: Wait for a control plane that serves
  ansible.builtin.import_tasks: inspect.yml
  vars:
    __kubeadm_patience: "{{ 0 if ansible_check_mode else kubeadm_join_wait_seconds }}"

- name: Refuse to join what is not there
  ansible.builtin.assert:
    that:
      - kubeadm_state.action == 'join' or ansible_check_mode
      - kubeadm_state.problems | length == 0
    fail_msg: >-
      {{ kubeadm_hostname }} cannot join: {{ kubeadm_state.problems | join('; ') or 'it still ' ~ kubeadm_state.text }}
      (only {{ kubeadm_control_plane[0].name }} makes a cluster; is it part of this run, and has its part gone well?
      What is half done there is repaired by the next run)
    quiet: true

- name: Say what is half done
  ansible.builtin.debug:
    msg: "{{ kubeadm_hostname }} {{ kubeadm_state.text }}"
  when: kubeadm_state.stage == 'half'

- name: Join through a control plane
  ansible.builtin.include_tasks:
    file: join_with_credentials.yml
    apply:
      tags: [kubeadm, kubeadm_join]
  when: kubeadm_state.action == 'join'
