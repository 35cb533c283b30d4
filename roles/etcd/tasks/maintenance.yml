---
- name: Run the defragmentation and clear NOSPACE alarms
  quorum.kube.internal.etcd_defrag:
    members: "{{ etcd_members }}"
    min_unused_percent: "{{ etcd_defrag_min_unused_percent }}"
    min_reclaimed_bytes: "{{ etcd_defrag_min_bytes }}"
  run_once: true
