---
- name: Write what the member needs
  ansible.builtin.import_tasks: configure.yml

- name: Join as a learner, one host at a time, and vote when in sync
  quorum.kube.etcd_member:
    members: "{{ __etcd_ask.members }}"
    own: "{{ __etcd_ask.own }}"
    data_dir: "{{ etcd_data_dir }}"
    initial_file: "{{ __etcd_initial }}"
    files: "{{ __etcd_read_at_start }}"
    timeout: "{{ etcd_start_timeout_seconds }}"
  throttle: 1

- name: Ask the cluster what this host is now
  quorum.kube.etcd_cluster_info:
    members: "{{ __etcd_ask.members }}"
    own: "{{ __etcd_ask.own }}"
    data_dir: "{{ etcd_data_dir }}"
    recorded: "{{ __etcd_recorded }}"
  register: __etcd_cluster
  when: not ansible_check_mode
