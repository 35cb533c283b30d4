---
- name: Mount the data directories from the other disk
  quorum.kube.internal.data_dir:
    path: "{{ __topology.by_name[inventory_hostname].data_dir }}"
    names: "{{ __topology.by_name[inventory_hostname].data_mounts }}"
  when: __topology.by_name[inventory_hostname].data_dir | length > 0
