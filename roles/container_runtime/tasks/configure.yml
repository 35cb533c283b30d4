---
- name: Load the kernel modules and set the sysctls
  quorum.kube.internal.kernel_settings:
    name: "{{ __container_runtime_kernel_file }}"
    modules: "{{ container_runtime_kernel_modules }}"
    sysctls: >-
      {{ container_runtime_kernel_settings
         | combine(__container_runtime_ipv6_sysctls if container_runtime_ipv6 | bool else {}) }}
    cluster_size: "{{ container_runtime_cluster_size }}"
  register: __container_runtime_kernel

- name: Show the unavailable kernel modules and sysctls
  ansible.builtin.debug:
    msg: "{{ __container_runtime_kernel.unavailable }}"
  when: __container_runtime_kernel.unavailable | length > 0
