---
- name: Stop the part
  ansible.builtin.systemd_service:
    name: quorum-kube-lb-{{ __external_lb_piece }}.service
    state: stopped
    enabled: false

- name: Delete the part's table of nftables
  ansible.builtin.command:
    argv: ["{{ external_lb_nft }}", --file, "-"]
    stdin: |
      add table inet quorum_kube_lb_{{ __external_lb_piece }}
      delete table inet quorum_kube_lb_{{ __external_lb_piece }}
  changed_when: true
  when: __external_lb_piece in ['forward', 'redirect']

- name: Delete the part's files, its unit last
  quorum.kube.remove_files:
    files:
      - /etc/quorum.kube/lb-{{ __external_lb_piece }}.nft
      - /etc/quorum.kube/lb-{{ __external_lb_piece }}.json
      - /usr/local/libexec/quorum-kube-lb-{{ __external_lb_piece }}
      - /var/lib/quorum.kube/quorum-kube-lb-{{ __external_lb_piece }}.taken
      - "{{ __external_lb_drop_ins }}/quorum-kube-lb-{{ __external_lb_piece }}.conf"
      - /etc/systemd/system/quorum-kube-lb-{{ __external_lb_piece }}.service
    directories: ["{{ __external_lb_drop_ins }}"]

- name: Let systemd forget the unit
  ansible.builtin.systemd_service:
    daemon_reload: true
