---
- name: Download the missing binaries
  vars:
    __etcd_download: "{{ etcd_version | quorum.kube.etcd_download(etcd_architecture, etcd_archive_url) }}"
    __etcd_release_dir: "{{ etcd_source_dir }}/etcd-v{{ etcd_version }}"
    __etcd_archive: "{{ __etcd_release_dir }}.tar.gz"
  when: >-
    __etcd_archive is file
    or [__etcd_release_dir] | product(__etcd_download.binaries | map('basename')) | map('path_join') | reject('file')
    | length > 0
  block:
    - name: Download the etcd archive
      ansible.builtin.get_url:
        url: "{{ __etcd_download.url }}"
        checksum: "{{ etcd_archive_checksum or __etcd_download.checksum }}"
        dest: "{{ __etcd_archive }}"
        mode: "0644"

    - name: Save the binaries
      quorum.kube.release_binaries:
        releases:
          - source: "{{ __etcd_archive }}"
            binaries: "{{ __etcd_download.binaries }}"
            dest: "{{ __etcd_release_dir }}"

    - name: Remove the archive
      ansible.builtin.file:
        path: "{{ __etcd_archive }}"
        state: absent
