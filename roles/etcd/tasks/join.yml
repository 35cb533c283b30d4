---
- name: Configure the new member
  ansible.builtin.import_tasks: configure.yml

- name: Join the cluster as a learner, one host at a time
  quorum.kube.etcd_member:
    members: "{{ etcd_members }}"
    member_name: "{{ etcd_member_name }}"
    bin_dir: "{{ __etcd_bin_dir }}"
    data_dir: "{{ etcd_data_dir }}"
    timeout: "{{ etcd_start_timeout_seconds }}"
  throttle: 1

- name: Get the new member state
  ansible.builtin.import_tasks: member_state.yml
