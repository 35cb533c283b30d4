---
- name: Create the staging directory
  ansible.builtin.file:
    path: "{{ __kubeadm_release_dir }}"
    state: directory
    mode: "0755"

# The Kubernetes changelog lists the checksums of the archives, but not of single binaries.
- name: Download the binaries
  when: kubeadm_source == 'urls' and __kubeadm_missing_binaries | length > 0 and not ansible_check_mode
  vars:
    __kubeadm_goarch: "{{ __kubeadm_architectures[kubeadm_state.architecture] }}"
    __kubeadm_archive: v{{ __kubeadm_release }}/kubernetes-node-linux-{{ __kubeadm_goarch }}.tar.gz
  block:
    - name: Check the keys of kubeadm_checksums
      ansible.builtin.assert:
        that: kubeadm_checksums | reject('match', '[0-9]+[.][0-9]+[.][0-9]+$') | length == 0
        fail_msg: "kubeadm_checksums: {{ kubeadm_checksums | join(', ') }} (expected versions as keys, such as 1.37.2)"
        quiet: true

    - name: Download the release archive
      ansible.builtin.get_url:
        url: "{{ kubeadm_url }}/{{ __kubeadm_archive }}"
        dest: "{{ __kubeadm_release_dir }}.tar.gz"
        checksum: >-
          {{ kubeadm_checksums[__kubeadm_release]
             | default(__kubeadm_pinned_checksums[__kubeadm_archive])
             | default('sha512:' ~ kubeadm_url ~ '/' ~ __kubeadm_archive ~ '.sha512') }}
        mode: "0644"

    - name: Copy the binaries from the archive
      quorum.kube.release_binaries:
        releases:
          - source: "{{ __kubeadm_release_dir }}.tar.gz"
            binaries: "{{ ['kubernetes/node/bin'] | product(__kubeadm_missing_binaries) | map('path_join') }}"
            dest: "{{ __kubeadm_release_dir }}"

- name: Delete the archive
  ansible.builtin.file:
    path: "{{ __kubeadm_release_dir }}.tar.gz"
    state: absent
  when: kubeadm_source == 'urls'

- name: Copy the binaries from the controller
  ansible.builtin.copy:
    src: "{{ kubeadm_source_dir }}/kubernetes-v{{ __kubeadm_release }}/{{ item }}"
    dest: "{{ __kubeadm_release_dir }}/"
    mode: "0755"
  loop: "{{ __kubeadm_missing_binaries }}"
  when: kubeadm_source == 'local'
