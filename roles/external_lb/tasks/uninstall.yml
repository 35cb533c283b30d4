---
- name: Look for what this role has set up
  ansible.builtin.import_tasks: inspect.yml
  tags: [external_lb, external_lb_uninstall]

- name: Put the host back
  ansible.builtin.include_tasks:
    file: revert.yml
    apply:
      tags: [external_lb, external_lb_uninstall]
  when: __external_lb_found.stdout_lines | difference([external_lb_nft, 'nftables']) | length > 0
  tags: [external_lb, external_lb_uninstall]
