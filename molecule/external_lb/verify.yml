---
- name: Verify local_proxy
  hosts: all
  gather_facts: false
  vars_files: steps/expected.yml
  tasks:
    - name: Verify the host and its connections
      ansible.builtin.include_tasks: steps/verify_host.yml

    - name: Restart and reload nftables, which flushes all tables
      ansible.builtin.systemd_service:
        name: nftables.service
        state: "{{ item }}"
      loop: [restarted, reloaded]
      when: "'forward' in parts"

    - name: The rule is there again
      ansible.builtin.include_tasks: steps/verify_host.yml

    - name: Verify that a dead API server affects no host
      ansible.builtin.include_tasks: steps/dead_api_server.yml

- name: Reject contradictory settings
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: "L15: a VIP beside the provider's is rejected"
      ansible.builtin.command:
        argv: "{{ ['ansible-playbook'] + inventories + ['--extra-vars', 'keepalived_virtual_address=192.0.2.1', 'quorum.kube.load_balancer'] }}"
      vars:
        inventories: "{{ ansible_inventory_sources | map('regex_replace', '^', '--inventory=') | list }}"
      register: refused
      changed_when: false
      failed_when: refused.rc == 0 or (refused.stdout ~ refused.stderr) is not search('keepalived_virtual_address is set with kube_ha_mode')
