---
- name: Verify
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: "K2 K12 K17 K19 K21: kill, reboot, reload, overload and unplug while a client connects"
      ansible.builtin.command:
        argv: ["{{ ansible_playbook_python }}", "{{ playbook_dir }}/faults.py"]
      environment:
        PYTHONPATH: "{{ lookup('env', 'ANSIBLE_COLLECTIONS_PATH') }}:{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}/molecule/lab"
      register: measured
      changed_when: false

    - name: Show what the client saw
      ansible.builtin.debug:
        msg: "{{ measured.stdout_lines }}"

# Only a hang exceeds this limit.
- name: Kill keepalived and haproxy on the active host
  ansible.builtin.import_playbook: quorum.kube.failover_test
  vars:
    kube_failover_test_hard: true
    kube_failover_test_limit_seconds: 15
    kube_failover_test_seconds: 25

# The playbook also accepts that the restarted services keep the VIP.
- name: Verify the failover
  hosts: kube_control_plane
  gather_facts: false
  tasks:
    - name: Verify that the VIP has moved
      ansible.builtin.assert:
        that: not (__failover_before.holds_vip and __failover_after.holds_vip)
        success_msg: "[keepalived and haproxy killed: {{ hostvars[ansible_play_batch[0]].__failover_result.downtime }} s]"
