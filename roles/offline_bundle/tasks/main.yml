---
- name: Set up the bundle
  module_defaults:
    quorum.kube.internal.bundle_source: "{{ __offline_bundle_options }}"
  tags: offline_bundle
  block:
    - name: Check the bundle and add its apt source
      quorum.kube.internal.bundle_source:
        allow_missing: "{{ not offline_bundle_remote | bool }}"
      register: __offline_bundle_before

    - name: Copy the missing files from the controller
      ansible.builtin.copy:
        src: "{{ offline_bundle_dir }}/{{ item }}"
        dest: "{{ __offline_bundle_host_dir }}/{{ (item | dirname ~ '/').lstrip('/') }}"
        mode: "0644"
        directory_mode: "0755"
      loop: "{{ __offline_bundle_options.index.checksums | default([]) | select('in', __offline_bundle_before.missing) }}"
      diff: false

    - name: Verify the copies and add the apt source
      quorum.kube.internal.bundle_source:
      when: __offline_bundle_before.missing | length > 0 and not ansible_check_mode
      register: __offline_bundle_after

    - name: Save the paths of the image archives
      ansible.builtin.set_fact:
        offline_bundle_archives: "{{ __offline_bundle_after.archives | default(__offline_bundle_before.archives) }}"
