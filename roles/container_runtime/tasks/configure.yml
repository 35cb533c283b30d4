---
- name: Give the kernel what containers on a bridge need
  quorum.kube.kernel_settings:
    name: "{{ __container_runtime_requirements }}"
    modules: "{{ container_runtime_kernel_modules }}"
    sysctls: "{{ container_runtime_kernel_settings | combine(__container_runtime_ipv6_settings if container_runtime_ipv6 | bool else {}) }}"
  register: __container_runtime_kernel

- name: Tell what this kernel does not give
  ansible.builtin.debug:
    msg: "{{ __container_runtime_kernel.unavailable }}"
  when: __container_runtime_kernel.unavailable | length > 0
