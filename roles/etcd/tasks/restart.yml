---
- name: Restart the member, and roll back a harmful change
  quorum.kube.internal.etcd_service:
  when: __etcd_turn == ('the leader' if __etcd_cluster.leader == etcd_member_name else etcd_member_name)
  throttle: 1  # Two members can have seen themselves as the leader.
