---
- name: Get the member state of the host
  quorum.kube.internal.etcd_cluster_info:
    members: "{{ etcd_members }}"
    member_name: "{{ etcd_member_name }}"
    data_dir: "{{ etcd_data_dir }}"
    wal_dir: "{{ __etcd_wal_dir }}"
    known_cluster_id: "{{ '' if __etcd_host.restoring else __etcd_known_id }}"
    rebuild: "{{ etcd_rebuild == etcd_member_name }}"
  register: __etcd_cluster

- name: Fail if the host would run a second cluster
  ansible.builtin.fail:
    msg: "{{ __etcd_messages[__etcd_cluster.member_state] }}"
  when: __etcd_cluster.member_state in ['unknown', 'foreign']
  vars:
    __etcd_messages:
      unknown: >-
        {{ inventory_hostname }} has no data, and no member of the cluster {{ __etcd_known_id }} responds:
        {{ __etcd_cluster.errors | join('; ') }}.
        Start the members, restore a snapshot, or delete {{ __etcd_id_file }} if the cluster is permanently gone.
      foreign: >-
        {{ inventory_hostname }} has the data of {{ __etcd_host.data_owner or 'no known member' }}, but the running cluster is
        {{ __etcd_cluster.cluster_id }}. If that is the right one, stop etcd on this host and move
        {{ __etcd_data_dirs | join(' and ') }} aside.
