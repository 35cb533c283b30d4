---
# A run that takes the lock, verifies that a second run stops, and then waits until it is killed.
- name: Begin the run
  ansible.builtin.import_playbook: ../../../playbooks/plays/begin.yml
  vars: {__playbook: maintenance}

- name: Hold the lock
  hosts: node-1
  gather_facts: false
  tasks:
    - name: Run a second playbook, which must fail
      ansible.builtin.command:
        argv: >-
          {{ ['ansible-playbook', 'quorum.kube.maintenance', '--limit=master-3']
             + ansible_inventory_sources | map('regex_replace', '^', '--inventory=') }}
      delegate_to: localhost
      become: false
      register: second
      changed_when: false
      failed_when: second.rc == 0 or 'the cluster is locked by quorum.kube.maintenance of' not in second.stdout

    - name: Wait for the kill
      ansible.builtin.debug:
      changed_when: true

    - name: Wait for an hour
      ansible.builtin.wait_for:
        timeout: 3600
      delegate_to: localhost
      become: false
