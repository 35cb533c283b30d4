---
- name: Compare the control plane with the inventory
  ansible.builtin.import_tasks: settings/compare.yml

- name: Fail if a setting is invalid or cannot change
  ansible.builtin.fail:
    msg: "{{ __kubeadm_settings_plan.problems | join('\n') }}"
  when: __kubeadm_settings_plan.problems | length > 0
  run_once: true
