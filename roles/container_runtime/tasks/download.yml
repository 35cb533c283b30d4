---
- name: Get the architecture
  quorum.kube.container_runtime_info:
  register: __container_runtime_host

- name: Download the missing binaries of each release
  ansible.builtin.include_tasks: download_release.yml
  loop: "{{ __container_runtime_local_dirs | list }}"
  loop_control:
    loop_var: __container_runtime_name
  vars:
    container_runtime_source: urls
    __container_runtime_staging_dir: "{{ container_runtime_source_dir }}/.download"
    __container_runtime_missing_releases: ["{{ __container_runtime_name }}"]
    __container_runtime_release: "{{ __container_runtime_releases[__container_runtime_name] }}"
    __container_runtime_dest: >-
      {{ container_runtime_source_dir }}/{{ __container_runtime_local_dirs[__container_runtime_name] }}
  when: >-
    not ansible_check_mode
    and [__container_runtime_dest] | product(__container_runtime_release.binaries | map('basename'))
    | map('path_join') | reject('file') | length > 0

- name: Save what the role needs besides its binaries
  ansible.builtin.set_fact:
    container_runtime_requirements:
      images: ["{{ container_runtime_sandbox_image }}"]
      packages: ["{{ container_runtime_oci_runtime }}"]
