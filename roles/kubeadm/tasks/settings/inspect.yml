---
# An include, because a skipped task would replace the result that the caller already has.
- name: Compare the control plane with the inventory
  ansible.builtin.include_tasks:
    file: settings/compare.yml
    apply:
      tags: [kubeadm, kubeadm_configure]
  when: __kubeadm_is_control_plane and not __kubeadm_is_compared | default(false)

- name: Fail if a setting is invalid or cannot change
  ansible.builtin.fail:
    msg: "{{ __kubeadm_settings_plan.problems | join('\n') }}"
  when: __kubeadm_settings_plan.problems | length > 0
  run_once: true
