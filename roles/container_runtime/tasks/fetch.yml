---
- name: Create the staging directory
  ansible.builtin.file:
    path: "{{ __container_runtime_staging_dir }}"
    state: directory
    mode: "0755"

- name: Download the release archives
  ansible.builtin.get_url:
    url: "{{ __container_runtime_url }}"
    checksum: >-
      {{ container_runtime_checksums[item]
         | default(__container_runtime_pinned_checksums[__container_runtime_archives[item]])
         | default('sha256:' ~ __container_runtime_url ~ '.' ~ __container_runtime_downloads[item].checksum_suffix) }}
    dest: "{{ __container_runtime_staging_dir }}/"
    mode: "0644"
  vars:
    __container_runtime_url: "{{ __container_runtime_downloads[item].url }}/{{ __container_runtime_archives[item] }}"
  loop: "{{ __container_runtime_missing_releases }}"
  when: container_runtime_source != 'local' and not ansible_check_mode

- name: Copy the binaries from the controller
  ansible.builtin.copy:
    src: "{{ container_runtime_source_dir }}/{{ __container_runtime_local_dirs[item] }}"
    dest: "{{ __container_runtime_staging_dir }}/"
    mode: preserve
  loop: "{{ __container_runtime_missing_releases }}"
  when: container_runtime_source == 'local'
