---
- name: Stage the binaries and images
  ansible.builtin.import_playbook: ../default/programs.yml

- name: Give the hosts the habits of other systems
  hosts: localhost
  gather_facts: false
  vars:
    project: "{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}"
    lab: "{{ project }}/molecule/lab/lab"
    versions: "{{ hostvars['master-2'] }}"
  tasks:
    - name: Download Python 3.6
      ansible.builtin.command:
        argv: ["{{ ansible_playbook_python }}", "{{ project }}/tests/assets/install_python.py", "3.6", "{{ directory }}"]
        creates: "{{ directory }}/bin/python3.6"
      vars:
        directory: "{{ lookup('env', 'QUORUM_KUBE_CACHE') }}/programs/python-3.6"

    - name: Run the scripts on the hosts
      ansible.builtin.command:
        argv: ["{{ lab }}", exec, "{{ item.host }}", --, bash, -euxs]
        stdin: "{{ lookup('ansible.builtin.file', 'steps/' ~ item.script) }}"
      loop:
        - {host: master-1, script: ubuntu.sh}
        - {host: master-2, script: old_python.sh}
        - {host: master-3, script: rhel.sh}
        - {host: master-3, script: data_disk.sh}
        - {host: node-1, script: ufw.sh}
        - {host: master-2, script: own_programs.sh}
        - {host: master-2, script: old_keepalived.sh}
        - {host: node-2, script: own_programs.sh}
        - {host: master-2, script: own_files.sh}
        - {host: node-2, script: own_files.sh}
        - {host: master-2, script: old_haproxy.sh}
        - {host: master-3, script: old_haproxy.sh}
      changed_when: true

    - name: Put the hosts behind a bastion
      ansible.builtin.command:
        argv: ["{{ lab }}", bastion]
      changed_when: true

    # Those of Debian 14, which the lab takes where it cannot download any, need a newer glibc than Debian 11 has.
    - name: Download or build static binaries
      ansible.builtin.shell:
        cmd: >-
          {{ project }}/tests/assets/fetch {etcd,etcdctl,etcdutl}@{{ versions.etcd_version }}
          {containerd,containerd-shim-runc-v2,ctr}@{{ versions.container_runtime_version }}
          {bridge,host-local,loopback,portmap}@{{ versions.container_runtime_cni_version }}
        executable: /bin/bash
      changed_when: false

    - name: Start an etcd on a worker
      ansible.builtin.command:
        argv: ["{{ lab }}", exec, node-2, --, bash, -euxs]
        stdin: "{{ lookup('ansible.builtin.file', 'steps/own_etcd.sh') }}"
      changed_when: true

- name: Test the blank hosts
  ansible.builtin.import_playbook: steps/pytest.yml
  vars:
    tests: test_blank_hosts.py
