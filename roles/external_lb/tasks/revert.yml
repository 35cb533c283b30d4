---
- name: Take the endpoint's name out of the hosts file
  quorum.kube.hosts_file:
    marker: external_lb
    state: absent

- name: Take away every part
  ansible.builtin.include_tasks:
    file: remove.yml
  loop: "{{ __external_lb_standing }}"
  loop_control:
    loop_var: __external_lb_piece

- name: Take the health checks' rule out of firewalld
  ansible.posix.firewalld:
    rich_rule: "{{ __external_lb_firewalld_rule }}"
    state: disabled
    permanent: true
    immediate: true
  loop: "{{ external_lb_health_check_ranges }}"
  when: "'firewalld' in __external_lb_found.stdout_lines"

- name: Remove the package that this role has installed
  ansible.builtin.include_tasks:
    file: remove_package.yml
  when: __external_lb_package_record in __external_lb_found.stdout_lines
