---
- name: Prepare the hosts
  hosts: kube_control_plane
  gather_facts: false
  become: true
  tasks:
    - name: Create the script user on one of them
      ansible.builtin.user:
        name: keepalived_script
        comment: of the host
        shell: /bin/sh
        system: true
      when: inventory_hostname == 'master-3'

    - name: "K5: create a second interface without the default route"
      ansible.builtin.shell:
        cmd: |
          set -e
          ip link add second type veth peer name its-peer
          ip address add 10.99.0.{{ number }}/24 dev second
          ip link set its-peer up
          ip link set second up
      changed_when: true
      vars:
        number: "{{ inventory_hostname | regex_search('[0-9]+$') }}"
