---
# The last play of a playbook that has taken the lock. If a failure ends the run earlier, the lock stays.
- name: End the run
  hosts: "{{ '!all' if __nested is defined or ansible_check_mode else groups | quorum.kube.cluster_hosts or '!all' }}"
  gather_facts: false
  become: true
  any_errors_fatal: false
  tags: always
  tasks:
    - name: Unlock the cluster
      ansible.builtin.import_tasks: ../tasks/unlock.yml

    # Hosts that are only load balancers or etcd members have no copy of the CA.
    - name: Record the CA of a new cluster
      ansible.builtin.include_tasks: "{{ __step_file }}"
      loop: "{{ ['../tasks/identity.yml', '../tasks/record.yml'] if __is_due else [] }}"
      loop_control:
        loop_var: __step_file
      vars:
        __playbook: "{{ __run.holder.playbook }}"
        __is_due: "{{ __run.awaits_ca and __playbook in ['kubeadm', 'restore', 'site'] }}"
