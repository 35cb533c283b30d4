---
- name: Add and remove a member under a writer
  hosts: master-1
  gather_facts: false
  become: true
  vars:
    sources: "{{ ansible_inventory_sources | list + [playbook_dir ~ '/steps/four.yml'] }}"
    addresses: "{{ groups.kube_control_plane | map('extract', hostvars, 'ansible_host') }}"
    members: "{{ dict(groups.kube_control_plane | zip(addresses)) | dict2items('name', 'address') }}"
  tasks:
    - name: Start the host that change.yml has killed
      ansible.builtin.command: "{{ lab_command }} start node-1"
      delegate_to: localhost
      become: false
      changed_when: true

    - name: Start the writer
      ansible.builtin.include_tasks: steps/write.yml

    - name: "R10: add a learner, which is promoted when it is in sync"
      ansible.builtin.include_tasks: ../default/steps/run.yml
      vars:
        arguments: [quorum.kube.etcd]

    - name: There are four voting members, all healthy
      quorum.kube.internal.etcd_cluster_info:
        members: "{{ members }}"
      register: grown
      failed_when: "not grown.healthy or grown.quorum != {'voters': 4, 'needed': 3, 'healthy': 4}"

    - name: "E3: a part of a name matches no member"
      quorum.kube.internal.etcd_member:
        members: "{{ members }}"
        member: node
        state: absent
      register: no_match
      failed_when: no_match is failed or no_match is changed

    - name: Stop the new member
      ansible.builtin.systemd_service:
        name: etcd
        state: stopped
      delegate_to: node-1

    - name: "E9: remove the member that is down"
      ansible.builtin.include_tasks: ../default/steps/run.yml
      vars:
        arguments: [quorum.kube.etcd_remove, --extra-vars=kube_etcd_remove=node-1]

    - name: There are three voting members, all healthy
      quorum.kube.internal.etcd_cluster_info:
        members: "{{ members }}"
      register: shrunk
      failed_when: "not shrunk.healthy or shrunk.quorum != {'voters': 3, 'needed': 2, 'healthy': 3}"

    - name: Its keys are deleted, its data is moved aside, and its services are stopped
      ansible.builtin.shell:
        cmd: "! systemctl is-active -q etcd etcd-backup.timer && test ! -e /etc/etcd/pki && ls -d /var/lib/etcd.before-*"
      delegate_to: node-1
      changed_when: false

    - name: No acknowledged write is lost, and each election was planned
      ansible.builtin.include_tasks: steps/written.yml
      vars:
        step: the growth and the removal
