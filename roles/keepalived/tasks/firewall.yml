---
- name: Enable VRRP in firewalld
  ansible.posix.firewalld:
    rich_rule: "{{ __keepalived_firewalld_rule }}"
    state: enabled
    permanent: true
    immediate: true
  when: keepalived_firewall == 'firewalld'

- name: Write the script that adds the nftables rule
  quorum.kube.config_files:
    files:
      - path: "{{ keepalived_script_dir }}/allow_vrrp"
        content: "{{ lookup('ansible.builtin.file', 'allow_vrrp', rstrip=false) }}"
        mode: "0755"
  when: keepalived_firewall == 'nft'

- name: Enable VRRP in nftables
  ansible.builtin.command:
    cmd: "{{ keepalived_script_dir }}/allow_vrrp {{ keepalived_nft_chain }}"
  register: __keepalived_nft_rule
  changed_when: "'added' in __keepalived_nft_rule.stdout"
  when: keepalived_firewall == 'nft'
