---
- name: Remove the package, unless the host has come to use it
  ansible.builtin.package:
    name: "{{ external_lb_nftables_package }}"
    state: absent
  when: __external_lb_found.stdout_lines | intersect(['firewalld', 'nftables']) | length == 0

- name: Forget that this role has installed it
  quorum.kube.remove_files:
    files: ["{{ __external_lb_package_record }}"]
    directories: ["{{ __external_lb_package_record | dirname }}"]
