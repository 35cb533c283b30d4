---
- name: Uninstall keepalived
  hosts: kube_control_plane
  gather_facts: false
  become: true
  tasks:
    - name: Uninstall
      ansible.builtin.include_role:
        name: quorum.kube.keepalived
        tasks_from: uninstall

    - name: Verify that only the unmanaged user remains, and no VIP
      ansible.builtin.shell:
        cmd: >-
          ls -d /usr/sbin/keepalived /etc/keepalived /etc/systemd/system/keepalived.service.d /usr/libexec/keepalived/*
          /etc/systemd/system/nftables.service.d /var/lib/quorum.kube/keepalived.* 2>/dev/null;
          getent passwd keepalived_script; ip -br address show to fd77::100; ip -br address show to {{ kube_ha_address }}
        executable: /bin/bash
      register: left
      changed_when: false
      failed_when: left.stdout is not search('^keepalived_script:.*:of the host:.*:/bin/sh$' if inventory_hostname == 'master-3' else '^$')
