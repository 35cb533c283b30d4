---
- name: Change the mode to a VIP
  hosts: all
  gather_facts: false
  vars_files: steps/expected.yml
  vars:
    kube_ha_mode: keepalived
    kube_ha_port: 8443
  tasks:
    - name: Run the playbooks hosts and load_balancer twice
      ansible.builtin.command:
        argv: "{{ ['ansible-playbook'] + inventories + ['--extra-vars', mode | to_json, 'quorum.kube.hosts', 'quorum.kube.load_balancer'] }}"
      vars:
        inventories: "{{ ansible_inventory_sources | map('regex_replace', '^', '--inventory=') | list }}"
        mode: {kube_ha_mode: keepalived, kube_ha_port: 8443}
      environment:
        ANSIBLE_FORCE_COLOR: "0"
        ANSIBLE_NOCOLOR: "1"
      loop: [first, second]
      delegate_to: localhost
      connection: local
      run_once: true
      register: runs
      changed_when: false

    - name: The second run changed nothing
      ansible.builtin.assert:
        that: runs.results[1].stdout is not search('changed=[1-9]')
        fail_msg: "{{ runs.results[1].stdout }}"
        quiet: true
      run_once: true

    - name: Verify the host and its connections
      ansible.builtin.include_tasks: steps/verify_host.yml

    - name: Get the active host
      quorum.kube.load_balancer_info:
        address: "{{ kube_ha_address }}"
      register: balancer

    - name: Verify that one host holds the VIP
      ansible.builtin.assert:
        that: ansible_play_hosts | map('extract', hostvars, ['balancer', 'holds_vip']) | select | length == 1
        quiet: true
      run_once: true

- name: Verify that nothing remains
  hosts: all
  gather_facts: false
  tasks:
    - name: Get what could be left
      ansible.builtin.shell:
        executable: /bin/bash
        cmd: |
          set -o pipefail
          ls -d /etc/systemd/system/{,nftables.service.d/}quorum-kube-lb-* /usr/local/libexec/quorum-kube-lb-* 2>/dev/null
          ls -d /etc/quorum.kube/lb-* /run/quorum-kube-lb-* /var/lib/quorum.kube/{quorum-kube-lb-*,nftables.installed} 2>/dev/null
          {{ 'ls /usr/sbin/nft 2>/dev/null' if inventory_hostname == groups.kube_control_plane[2] else '' }}
          {{ 'ss --listening --tcp --no-header --processes | grep haproxy' if inventory_hostname in groups.kube_node else '' }}
          nft list ruleset 2>/dev/null | grep 'quorum.kube' | grep -v quorum_kube_vrrp
          ip link show dummy-kube-lb 2>/dev/null
          grep 'quorum.kube external_lb' /etc/hosts
          systemctl list-units --all --plain --no-legend 'quorum-kube-lb-*'
          cat /proc/sys/net/ipv4/conf/all/arp_ignore /proc/sys/net/ipv4/conf/all/arp_announce | grep -v 0
          true
      register: left
      changed_when: false
      failed_when: left.stdout != ''
