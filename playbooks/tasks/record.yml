---
- name: Write the name and the CA hash of the cluster
  quorum.kube.internal.cluster_identity:
    record: "{{ __run.records[inventory_hostname] }}"
  when: inventory_hostname in __run.records
