---
- name: Run the role with a bad setting
  ansible.builtin.include_tasks: run.yml
  vars:
    settings: "{{ added | combine({case.group | default('all'): case.settings}, recursive=true, list_merge='append') }}"
    arguments: [quorum.kube.kubeadm, --tags=kubeadm_configure]
    rejected: "{{ case.error }}"
