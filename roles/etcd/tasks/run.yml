---
- name: Run the members with the files on disk
  module_defaults:
    quorum.kube.etcd_service:
      members: "{{ __etcd_ask.members }}"
      own: "{{ __etcd_ask.own }}"
      staged: "{{ __etcd_unit_staged }}"
      files: "{{ __etcd_read_at_start }}"
      timeout: "{{ etcd_start_timeout_seconds }}"
  block:
    - name: Start the first members together
      quorum.kube.etcd_service:
      when: __etcd_starts
      register: __etcd_started

    - name: See which members have not taken in what is on disk
      quorum.kube.etcd_service:
      when: not __etcd_starts
      check_mode: true
      changed_when: false
      register: __etcd_behind

    - name: Run the members that do not lead with the files on disk, one after the other
      quorum.kube.etcd_service:
      when: not __etcd_starts and not __etcd_leads and __etcd_behind.steps | length > 0
      throttle: 1

    - name: Run the leader with the files on disk, after another has taken over
      quorum.kube.etcd_service:
      when: not __etcd_starts and __etcd_leads and __etcd_behind.steps | length > 0
      throttle: 1

- name: Tell whom the first members wait for
  ansible.builtin.debug:
    msg: "etcd on {{ inventory_hostname }} has started and waits for {{ __etcd_started.waiting_for | join(', ') }}: run this role there, too."
  when: __etcd_started.waiting_for | default([]) | length > 0

- name: See the cluster
  quorum.kube.etcd_cluster_info:
    members: "{{ __etcd_ask.members }}"
  register: etcd_cluster

- name: Put the cluster on record
  ansible.builtin.copy:
    content: "{{ etcd_cluster.cluster_id }}\n"
    dest: "{{ __etcd_record }}"
    mode: "0644"
  when: etcd_cluster.answering and __etcd_recorded != etcd_cluster.cluster_id
  throttle: 1
  delegate_to: localhost
  become: false
