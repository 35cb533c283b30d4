---
- name: Verify
  hosts: kube_control_plane
  gather_facts: false
  become: true
  vars:
    site: "{{ hostvars | quorum.kube.topology(groups) }}"
    keepalived_hosts: "{{ site.load_balancer_hosts }}"
    keepalived_virtual_address: "{{ site.address }}"
    keepalived_cluster_name: "{{ site.cluster_name }}"
    keepalived_vrid: "{{ site.vrid }}"
  module_defaults:
    quorum.kube.internal.vrrp_info: &router
      address: "{{ site.address }}"
      interface: eth0
      vrid: "{{ site.vrid }}"
      wait: 10
  tasks:
    - name: Get the active host
      quorum.kube.internal.vrrp_info:
      register: first

    - name: Verify that exactly one host holds the VIP, and all agree
      ansible.builtin.assert:
        that:
          - first.problems == []
          - ansible_play_hosts | map('extract', hostvars, ['first', 'holds_vip']) | select | length == 1

    - name: "K10: the VIP responds to ping"
      ansible.builtin.command:
        cmd: ping -c 1 -W 2 {{ site.address }}
      changed_when: false

    - name: "K9: the script runs as a separate user, without a security warning"
      ansible.builtin.shell:
        cmd: >-
          set -o pipefail;
          ! journalctl -u keepalived -q --no-pager | grep -iE 'secur|disabling|not trusted|unsafe' && unshare --pid --fork keepalived -t &&
          runuser -u keepalived_script -- /usr/libexec/keepalived/check_balancer 8404
        executable: /bin/bash
      changed_when: false

    - name: "K5: the interface is the one in the subnet of the VIP"
      quorum.kube.internal.keepalived_host_info:
        binary: /usr/sbin/keepalived
        config: /etc/keepalived/keepalived.conf
        script_dir: /usr/libexec/keepalived
        script_user: keepalived_script
        settings: {hosts: "{{ keepalived_hosts }}", hostname: master-1, vip: "{{ item.vip }}", vrid: "", cluster: lab}
      loop:
        - {vip: "{{ site.address }}", interface: eth0}
        - {vip: 10.99.0.100, interface: second}
      register: detected
      failed_when: detected.interface != item.interface

    - name: "K22: save the configuration"
      ansible.builtin.command:
        cmd: sha256sum /etc/keepalived/keepalived.conf
      register: before
      changed_when: false

    - name: "K22: an interface that does not exist is rejected before the configuration is replaced"
      vars:
        keepalived_interface: nowhere0
        keepalived_verify_ignore: [endpoint]  # so that each host tries it
      block:
        - name: Run the role with a wrong interface
          ansible.builtin.include_role:
            name: quorum.kube.keepalived

        - name: Fail because it was accepted
          ansible.builtin.fail:
            msg: the role has accepted the interface nowhere0
      rescue:
        - name: Verify that keepalived itself rejected it, with its message
          ansible.builtin.assert:
            that:
              - ansible_failed_result.msg is search('validate')
              - ansible_failed_result.problems | map(attribute='place') == ['/etc/keepalived/keepalived.conf']
              - ansible_failed_result.problems[0].found is search('exit code 5')
              - ansible_failed_result.problems[0].found is search('nowhere0')

    - name: Verify that the configuration is unchanged
      ansible.builtin.command:
        cmd: sha256sum /etc/keepalived/keepalived.conf
      register: after
      changed_when: false
      failed_when: after.stdout != before.stdout

    - name: "K23: a start that systemd skips is a failure; the VIP goes to the host with the highest priority meanwhile"
      when: first.holds_vip
      block:
        - name: Stop keepalived
          ansible.builtin.systemd_service:
            name: keepalived
            state: stopped

        - name: Remove the configuration
          ansible.builtin.shell:
            cmd: |
              mv /etc/keepalived/keepalived.conf /root/
              touch /etc/keepalived/keepalived.conf
          changed_when: true

        - name: Start keepalived
          quorum.kube.internal.service_config:
            name: keepalived
          register: skipped
          failed_when: skipped.msg | default('') is not search('inactive')

        - name: Restore the configuration
          ansible.builtin.shell:
            cmd: mv /root/keepalived.conf /etc/keepalived/ && systemctl start keepalived
          changed_when: true

    - name: "K11: a firewall drops VRRP on the host with the lowest priority, which does not hold the VIP now"
      when: inventory_hostname == 'master-3'
      block:
        - name: Configure a firewall with the policy drop
          ansible.builtin.shell:
            cmd: >-
              nft 'add table inet filter; add chain inet filter input { type filter hook input priority 0; policy drop; };
              add rule inet filter input iif lo accept; add rule inet filter input meta l4proto tcp ct state established accept;
              add rule inet filter input tcp dport { 22, 8443 } accept; add rule inet filter input icmp type echo-request accept'
          changed_when: true

        - name: "K11: two active hosts are reported, with the likely reason"
          quorum.kube.internal.vrrp_info:
            wait: 0
          register: blocked
          until: blocked.problems | join is search('IP protocol 112 blocked')
          retries: 10
          delay: 1

        - name: "K11: let the role open the firewall"
          ansible.builtin.include_role:
            name: quorum.kube.keepalived
          vars:
            keepalived_firewall: nft

        - name: The rules name the two peers, and come back after a restart and a reload of nftables
          ansible.builtin.shell:
            cmd: for verb in restart reload; do systemctl $verb nftables && nft list chain inet filter input; done
          register: rules
          changed_when: true
          failed_when: rules.stdout_lines | select('search', 'ip saddr .*quorum.kube vrrp') | length != 4

        - name: Remove the firewall
          ansible.builtin.command:
            cmd: nft delete table inet filter
          changed_when: true

    - name: There is one active host again
      quorum.kube.internal.vrrp_info:
      register: second
      failed_when: second.problems | length > 0

    - name: "K1: stop haproxy on the active host permanently"
      ansible.builtin.systemd_service:
        name: haproxy
        state: stopped
      when: second.holds_vip

    - name: "K1: the VIP leaves"
      ansible.builtin.command:
        cmd: ip -br address show to {{ site.address }}/32
      changed_when: false
      register: vip
      until: vip.stdout == ''
      retries: 60
      delay: 1
      when: second.holds_vip

    - name: "K25: another listener on the port does not count as a load balancer"
      ansible.builtin.shell:
        cmd: |
          systemd-run -q --unit listener python3 -c "import socket, time; s = socket.create_server(('127.0.0.1', 8404)); time.sleep(60)"
          sleep 3; runuser -u keepalived_script -- /usr/libexec/keepalived/check_balancer 8404 && exit 1
          systemctl stop listener && systemctl start haproxy
      changed_when: true
      when: second.holds_vip

    - name: One other host holds the VIP
      quorum.kube.internal.vrrp_info:
      register: third
      failed_when: third.problems | length > 0 or third.holds_vip and second.holds_vip

    - name: "K23: kill keepalived on the active host"
      ansible.builtin.command:
        cmd: systemctl kill -s KILL keepalived
      changed_when: true
      when: third.holds_vip

    - name: Verify that the VIP has moved and keepalived runs again
      quorum.kube.internal.vrrp_info:
      register: fourth
      failed_when: fourth.problems | length > 0 or fourth.service != 'active' or fourth.holds_vip and third.holds_vip
