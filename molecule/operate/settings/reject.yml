---
- name: Run the role with a bad setting
  ansible.builtin.include_tasks: run.yml
  vars:
    settings: "{{ added | combine(case, recursive=true, list_merge='append') }}"
    arguments: [quorum.kube.kubeadm, --tags=kubeadm_configure]
    rejected: "{{ case.error }}"

- name: Verify that the kubelets have their previous settings
  ansible.builtin.command:
    cmd: "{{ kubectl }} get nodes {{ groups.kube_node | join(' ') }} --output=jsonpath={..status.capacity.pods}"
  changed_when: false
  register: capacities
  failed_when: capacities.stdout.split() | unique != ['200']
