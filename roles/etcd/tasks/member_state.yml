---
- name: Get the member state of the host
  quorum.kube.etcd_cluster_info:
    members: "{{ etcd_members }}"
    member_name: "{{ etcd_member_name }}"
    data_dir: "{{ etcd_data_dir }}"
    known_cluster_id: "{{ __etcd_known_id }}"
  register: __etcd_cluster

- name: Fail if the host would start a second cluster
  ansible.builtin.assert:
    that: __etcd_cluster.member_state != 'unknown'
    fail_msg: >-
      {{ inventory_hostname }} has no data, and no member of the cluster {{ __etcd_known_id }} responds:
      {{ __etcd_cluster.errors | join('; ') }}.
      Start the members, restore a snapshot, or delete {{ __etcd_id_file }} if the cluster is permanently gone.
    quiet: true
