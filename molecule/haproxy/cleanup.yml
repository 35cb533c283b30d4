---
- name: Uninstall haproxy
  hosts: kube_control_plane:node-1
  gather_facts: false
  become: true
  tasks:
    - name: Uninstall
      ansible.builtin.include_role:
        name: quorum.kube.haproxy
        tasks_from: uninstall

    - name: Verify that nothing remains
      ansible.builtin.shell:
        cmd: >-
          ls -d /usr/sbin/haproxy /etc/haproxy/haproxy.cfg* /var/lib/haproxy /etc/systemd/system/haproxy.service.d/quorum-kube.conf /etc/sysctl.d/*quorum*
          /etc/haproxy/quorum-kube* /var/lib/quorum.kube/haproxy.* 2>/dev/null
      register: left
      changed_when: false
      failed_when: left.stdout | length > 0
