---
- name: Count what answers through the balancer now
  ansible.builtin.include_tasks:
    file: measure.yml
    apply:
      tags: [external_lb, external_lb_measure]
  when: __external_lb_before is not defined
  tags: [external_lb, external_lb_measure, external_lb_configure]

- name: Look for what the host has
  ansible.builtin.import_tasks: inspect.yml
  tags: [external_lb, external_lb_configure]

- name: Install nftables
  ansible.builtin.include_tasks:
    file: install.yml
    apply:
      tags: [external_lb, external_lb_configure]
  when: external_lb_nft not in __external_lb_found.stdout_lines and __external_lb_needs_nft
  tags: [external_lb, external_lb_configure]

- name: Let the provider's health checks in
  ansible.builtin.include_tasks:
    file: firewall.yml
    apply:
      tags: [external_lb, external_lb_configure]
  when: __external_lb_plan.own | length > 0 and external_lb_health_check_ranges | length > 0
  tags: [external_lb, external_lb_configure]

- name: Put the parts of the chosen way in place
  ansible.builtin.include_tasks:
    file: parts.yml
    apply:
      tags: [external_lb, external_lb_configure]
  when: __external_lb_kept | length > 0
  vars:
    __external_lb_wanted: "{{ __external_lb_kept }}"
  tags: [external_lb, external_lb_configure]

- name: Map the endpoint's name
  ansible.builtin.import_tasks: name.yml
  tags: [external_lb, external_lb_configure]

- name: Take away what another method left
  ansible.builtin.include_tasks:
    file: remove.yml
    apply:
      tags: [external_lb, external_lb_configure]
  loop: "{{ __external_lb_standing | difference(__external_lb_kept) }}"
  loop_control:
    loop_var: __external_lb_piece
  tags: [external_lb, external_lb_configure]

- name: Remove the package that another method needed
  ansible.builtin.include_tasks:
    file: remove_package.yml
    apply:
      tags: [external_lb, external_lb_configure]
  when: __external_lb_package_record in __external_lb_found.stdout_lines and not __external_lb_needs_nft
  tags: [external_lb, external_lb_configure]

- name: Prove that every connection to the endpoint answers
  ansible.builtin.import_tasks: prove.yml
  when: not ansible_check_mode
  tags: [external_lb, external_lb_prove]
