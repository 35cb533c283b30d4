---
- name: Binaries
  ansible.builtin.import_playbook: steps/programs.yml

- name: Package repository
  hosts: kube_control_plane
  gather_facts: false
  become: true
  tasks:
    - name: "E36: the distribution's version is rejected"
      ansible.builtin.command:
        argv: >-
          {{ ['ansible-playbook', 'quorum.kube.etcd', '--extra-vars=@' ~ directory ~ '/values.yml', '--extra-vars=@' ~ directory ~ '/packages.yml']
          + ansible_inventory_sources | map('regex_replace', '^', '--inventory=') | list }}
      delegate_to: localhost
      become: false
      run_once: true
      register: own
      changed_when: false
      failed_when: own.rc == 0 or (own.stdout ~ own.stderr) is not search('Version .3.6.14-.. for .etcd-server. was not found')
      vars:
        directory: "{{ lookup('env', 'MOLECULE_SCENARIO_DIRECTORY') }}/steps"

    - name: "E36: nothing was installed or created"
      ansible.builtin.shell:
        cmd: ls -d /usr/bin/etcd* /etc/etcd /var/lib/etcd
      register: left
      changed_when: false
      failed_when: left.stdout | length > 0

    - name: Create a repository with the desired version
      ansible.builtin.script:
        cmd: ../default/repository.sh etcd 3.6.14
      changed_when: true
