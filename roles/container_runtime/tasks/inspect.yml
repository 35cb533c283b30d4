---
- name: Get the installed versions of the container runtime
  quorum.kube.container_runtime_info:
    bin_dir: "{{ __container_runtime_bin_dir }}"
    cni_bin_dir: "{{ container_runtime_cni_bin_dir }}"
    cni_plugins: "{{ container_runtime_cni_plugins }}"
    oci_runtime: "{{ container_runtime_oci_runtime }}"
    paths:
      - "{{ __container_runtime_config }}"
      - "{{ __container_runtime_drop_in }}"
      - "{{ __container_runtime_package_record }}/{{ container_runtime_package }}"
  register: __container_runtime_host

- name: Check the version of the OCI runtime
  ansible.builtin.assert:
    that: >-
      not __container_runtime_host.oci_runtime or __container_runtime_host.oci_runtime_version | default('0', true)
      is version(__container_runtime_min_oci_versions[container_runtime_oci_runtime], '>=')
    fail_msg: >-
      {{ inventory_hostname }}: {{ container_runtime_oci_runtime }} {{ __container_runtime_host.oci_runtime_version }}
      is too old for containerd 2 (expected {{ __container_runtime_min_oci_versions[container_runtime_oci_runtime] }}
      or newer; on Debian 12, use runc)
    quiet: true
