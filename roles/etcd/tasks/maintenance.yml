---
- name: Give the members room and take back alarms
  quorum.kube.etcd_defrag:
    members: "{{ __etcd_ask.members }}"
    unused: "{{ etcd_defrag_min_unused_percent }}"
    least_size: "{{ etcd_defrag_min_bytes }}"
  run_once: true
