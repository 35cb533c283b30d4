---
- name: Look for what the host has
  ansible.builtin.command:
    argv:
      - sh
      - -c
      - |
        ls -d /etc/systemd/system/quorum-kube-lb-*.service {{ [external_lb_nft, __external_lb_package_record] | map('quote') | join(' ') }}
        grep -l '^# BEGIN quorum.kube external_lb' /etc/hosts
        systemctl is-active --quiet firewalld.service && echo firewalld
        for service in nftables quorum-kube-routes; do
          systemctl is-enabled --quiet $service.service 2>/dev/null && echo nftables
        done
  register: __external_lb_found
  changed_when: false
  failed_when: false
  check_mode: false
