---
- name: Check that the other members can rebuild this one
  quorum.kube.internal.etcd_member:
    members: "{{ etcd_members }}"
    member_name: "{{ etcd_member_name }}"
    rebuild: true
  check_mode: true
  changed_when: ansible_check_mode
  when: __etcd_cluster.member_state == 'damaged'

# The unit stays disabled until the member has a new ID: with its old ID and no data, it could vote twice in a term.
# etcd never accepts the ID of a removed member again, so the host joins like a reinstalled one.
- name: Reset a removed or damaged member
  when: __etcd_drops_data
  block:
    - name: Stop the old member
      ansible.builtin.systemd_service:
        name: etcd
        state: stopped
        enabled: false
      when: __etcd_host.present.unit

    - name: Move the data of the old member aside
      ansible.builtin.import_tasks: move_data.yml
      vars:
        __etcd_suffix: before

- name: Configure the new member
  ansible.builtin.import_tasks: configure.yml

- name: Join the cluster as a learner, one host at a time
  quorum.kube.internal.etcd_member:
    members: "{{ etcd_members }}"
    member_name: "{{ etcd_member_name }}"
    bin_dir: "{{ __etcd_bin_dir }}"
    data_dir: "{{ etcd_data_dir }}"
    timeout: "{{ etcd_start_timeout_seconds }}"
  throttle: 1

- name: Get the new member state
  ansible.builtin.import_tasks: member_state.yml
