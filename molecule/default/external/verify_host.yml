---
- name: Get the components, tables, interface, name, services and packages
  ansible.builtin.shell:
    executable: /bin/bash
    cmd: |
      set -o pipefail
      cd /etc/systemd/system && echo parts: $(ls quorum-kube-lb-*.service 2>/dev/null)
      echo tables: $({ nft list tables 2>/dev/null || true; } | grep -o 'quorum_kube_lb_.*')
      echo address: $(ip -oneline address show dev dummy-kube-lb 2>/dev/null | awk '/inet / {print $4}')
      echo arp: $(cat /proc/sys/net/ipv4/conf/all/arp_ignore) $(cat /proc/sys/net/ipv4/conf/all/arp_announce)
      echo name: $(getent ahosts {{ kube_ha_name }} | awk '{print $1}' | sort -u)
      echo haproxy: $(systemctl is-active haproxy)
      echo keepalived: $(systemctl is-active keepalived)
      echo files: $(ls -d /etc/keepalived/keepalived.conf /etc/haproxy/haproxy.cfg 2>/dev/null)
      echo nft: $(ls /usr/sbin/nft 2>/dev/null)
      echo block: $(grep -l '^# BEGIN quorum.kube external_lb' /etc/hosts)
  register: seen
  changed_when: false

- name: Verify the state of the host
  ansible.builtin.assert:
    that: seen.stdout_lines == expected
    fail_msg: ["{{ 'seen ' ~ seen.stdout_lines }}", "{{ 'expected ' ~ expected }}"]
    quiet: true
  vars:
    health: "{{ ['health'] if inventory_hostname == groups.kube_control_plane[1] and kube_ha_mode == 'external' else [] }}"
    files: >-
      {{ (['/etc/haproxy/haproxy.cfg'] if haproxy == 'active' else [])
         + (['/etc/keepalived/keepalived.conf'] if keepalived == 'active' else []) }}
    own_nft: "{{ inventory_hostname != groups.kube_control_plane[2] }}"
    tables: "{{ parts | difference(['address']) | map('regex_replace', '^', 'quorum_kube_lb_') }}"
    expected:
      - "{{ ('parts: ' ~ ((parts + health) | sort | map('regex_replace', '^(.*)$', 'quorum-kube-lb-\\1.service') | join(' '))) | trim }}"
      - "{{ ('tables: ' ~ (tables | join(' '))) | trim }}"
      - "{{ ('address: ' ~ (kube_ha_address ~ '/32' if 'address' in parts else '')) | trim }}"
      - "arp: {{ '1 2' if 'address' in parts else '0 0' }}"
      - "name: {{ name_address }}"
      - "haproxy: {{ haproxy }}"
      - "keepalived: {{ keepalived }}"
      - "{{ ('files: ' ~ (files | join(' '))) | trim }}"
      - "{{ ('nft: ' ~ ('/usr/sbin/nft' if own_nft or tables | length > 0 else '')) | trim }}"
      - "{{ ('block: ' ~ ('/etc/hosts' if kube_ha_mode == 'external' else '')) | trim }}"

- name: "L12: every connection of curl succeeds"
  ansible.builtin.shell:
    executable: /bin/bash
    cmd: |
      for turn in {1..12}; do
        curl --silent --show-error --fail --max-time 3 --cacert /etc/kubernetes/pki/ca.crt https://{{ kube_ha_name }}:{{ kube_ha_port }}/readyz || exit 1
      done
  changed_when: false

- name: "L16: the firewall accepts the health checks"
  ansible.builtin.command:
    cmd: nft list chain inet filter input
  register: chain
  changed_when: false
  until: chain.stdout is search('100.64.0.0/10 tcp dport 6443 counter packets [1-9].* accept comment "quorum.kube external_lb"')
  retries: 10
  delay: 1
  when: inventory_hostname == groups.kube_control_plane[1] and kube_ha_mode == 'external'
