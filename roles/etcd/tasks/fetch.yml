---
- name: Make the folder to install from
  ansible.builtin.file:
    path: "{{ __etcd_brought }}"
    state: directory
    mode: "0755"

- name: Download the release
  ansible.builtin.get_url:
    url: "{{ __etcd_archive }}"
    checksum: "{{ etcd_archive_checksum | default(__etcd_checksum, true) }}"
    dest: "{{ __etcd_release }}"
    mode: "0644"
  when: etcd_source == 'urls'

- name: Copy the release from the controller
  ansible.builtin.copy:
    src: "{{ etcd_source_dir }}/etcd-v{{ etcd_version }}"
    dest: "{{ __etcd_brought }}/"
    mode: preserve
  when: etcd_source == 'local'
