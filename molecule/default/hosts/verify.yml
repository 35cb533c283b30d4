---
- name: "H7: reboot the hosts on which cloud-init has managed the file"
  hosts: kube_node
  gather_facts: false
  become: true
  tasks:
    - name: Restart the host
      ansible.builtin.command: "{{ lab_command }} {{ item }} {{ inventory_hostname }}"
      loop: [kill, start]
      delegate_to: localhost
      become: false
      changed_when: true

    - name: Wait for the host
      ansible.builtin.wait_for_connection:

    - name: Wait for cloud-init
      ansible.builtin.command: cloud-init status --wait
      changed_when: false

- name: Verify name resolution
  hosts: all
  gather_facts: false
  become: true
  vars:
    cluster_hosts: "{{ groups['kube_control_plane'] + groups['kube_node'] }}"
  tasks:
    - name: "H3: verify the fully qualified name"
      ansible.builtin.command: hostname -f
      register: full
      changed_when: false
      failed_when: full.stdout != inventory_hostname ~ '.' ~ kube_domain

    - name: "H3, H12: get every host by both names"
      ansible.builtin.command:
        argv: "{{ ['getent', 'hosts'] + cluster_hosts + cluster_hosts | map('regex_replace', '$', '.' ~ kube_domain) }}"
      register: found
      changed_when: false

    - name: "H3, H12: verify that the canonical name comes first"
      ansible.builtin.assert:
        that: found.stdout.split() == (expected + expected) | flatten
        fail_msg: "{{ found.stdout_lines }}"
        quiet: true
      vars:
        expected: >-
          {{ cluster_hosts | map('extract', hostvars, 'ansible_host')
          | zip(cluster_hosts | map('regex_replace', '$', '.' ~ kube_domain), cluster_hosts) | list }}

    - name: "H9: verify the address of the hostname"
      ansible.builtin.shell:
        cmd: set -o pipefail; getent ahostsv4 "$(hostname)" | cut -d' ' -f1 | sort -u
        executable: /bin/bash
      register: resolved
      changed_when: false
      failed_when: resolved.stdout != ansible_host

    - name: "H10: verify the address of localhost"
      ansible.builtin.shell:
        cmd: set -o pipefail; getent ahostsv4 localhost | cut -d' ' -f1 | sort -u
        executable: /bin/bash
      register: local
      changed_when: false
      failed_when: local.stdout != '127.0.0.1'

    - name: Verify the address of the API endpoint
      ansible.builtin.command: getent hosts {{ kube_ha_name }}
      register: endpoint
      changed_when: false
      failed_when: endpoint.stdout.split() != [kube_ha_address, kube_ha_name]

    - name: "H1, H16: verify the unmanaged lines and the single block"
      ansible.builtin.shell:
        cmd: >-
          set -o pipefail;
          sed -e '/^# BEGIN quorum.kube hosts$/,/^# END quorum.kube hosts$/d' -e 's/^#quorum.kube hosts was: //' /etc/hosts
          | cmp -n "$(stat -c %s /root/hosts.before)" - /root/hosts.before && grep -c '^# BEGIN quorum.kube hosts$' /etc/hosts
        executable: /bin/bash
      register: unmanaged
      changed_when: false
      failed_when: unmanaged.rc != 0 or unmanaged.stdout != '1'
