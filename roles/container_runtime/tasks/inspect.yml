---
- name: Look for containerd, the program that starts containers, and the CNI plugins
  quorum.kube.container_runtime_info:
    bin_dir: "{{ __container_runtime_bin_dir }}"
    cni_bin_dir: "{{ container_runtime_cni_bin_dir }}"
    cni_plugins: "{{ container_runtime_cni_plugins }}"
    oci_runtime: "{{ container_runtime_oci_runtime }}"
    paths: "{{ __container_runtime_asked }}"
  register: __container_runtime_found

- name: Refuse a program that starts no container of this containerd
  ansible.builtin.assert:
    that: >-
      not __container_runtime_found.oci_runtime
      or __container_runtime_found.oci_runtime_version | default('0', true) is version(__container_runtime_oldest[container_runtime_oci_runtime], '>=')
    fail_msg: >-
      {{ inventory_hostname }}: {{ container_runtime_oci_runtime }} {{ __container_runtime_found.oci_runtime_version }} starts no container of containerd 2
      (expected {{ __container_runtime_oldest[container_runtime_oci_runtime] }} or newer; Debian 12 has none of crun that is, and runc does)
    quiet: true
