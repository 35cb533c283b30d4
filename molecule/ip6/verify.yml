---
- name: Verify that the cluster uses only IPv6
  hosts: kube_control_plane
  gather_facts: false
  become: true
  vars:
    site: "{{ hostvars | quorum.kube.topology(groups) }}"
    addresses: "{{ site.hosts | items2dict('name', 'address') }}"
  tasks:
    - name: Wait for all backends of haproxy
      quorum.kube.haproxy_info:
        backends: [kube_api, other_balancers]
      register: load_balancer
      until: load_balancer.servers | selectattr('up') | selectattr('check_code', 'equalto', 200) | length == 5
      retries: 20
      delay: 1

    - name: "L7: all host and backend addresses are IPv6"
      ansible.builtin.assert:
        that:
          - site.address is search(':')
          - addresses.values() | reject('search', ':') | length == 0
          - load_balancer.servers | map(attribute='address') | reject('match', '[[]') | length == 0
        fail_msg: "{{ load_balancer.servers | string }}"
        quiet: true

    - name: "L7: the only configured IPv4 address is 127.0.0.1"
      ansible.builtin.command:
        cmd: grep -nE '\b[0-9]+(\.[0-9]+){3}\b' /etc/haproxy/haproxy.cfg /etc/keepalived/keepalived.conf
      register: ipv4_lines
      changed_when: false
      failed_when: ipv4_lines.stdout_lines | reject('search', '127[.]0[.]0[.]1') | length > 0

    - name: "K10: the VIP responds to ping"
      ansible.builtin.command:
        cmd: ping -6 -c 1 -W 2 {{ site.address }}
      changed_when: false

- name: Kill keepalived and haproxy on the active host
  ansible.builtin.import_playbook: ../failover/kill.yml
