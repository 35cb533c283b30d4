---
- name: Make the folder to install from
  ansible.builtin.file:
    path: "{{ __container_runtime_brought }}"
    state: directory
    mode: "0755"

- name: Download the releases
  ansible.builtin.get_url:
    url: "{{ __container_runtime_urls[item] }}"
    checksum: "{{ container_runtime_checksums[item] | default('sha256:' ~ __container_runtime_urls[item] ~ '.' ~ __container_runtime_sums[item]) }}"
    dest: "{{ __container_runtime_brought }}/"
    mode: "0644"
  loop: "{{ __container_runtime_wanted }}"
  when: container_runtime_source != 'local'

- name: Copy the releases from the controller
  ansible.builtin.copy:
    src: "{{ container_runtime_source_dir }}/{{ __container_runtime_folders[item] }}"
    dest: "{{ __container_runtime_brought }}/"
    mode: preserve
  loop: "{{ __container_runtime_wanted }}"
  when: container_runtime_source == 'local'
