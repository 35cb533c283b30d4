---
- name: Create the staging directory
  ansible.builtin.file:
    path: "{{ __kubeadm_release_dir }}"
    state: directory
    mode: "0755"

# The Kubernetes changelog lists the checksums of the archives, but not of single binaries.
- name: Download the binaries
  when: kubeadm_source == 'urls' and __kubeadm_missing_binaries | length > 0
  vars:
    __kubeadm_goarch: "{{ __kubeadm_architectures[kubeadm_state.architecture] }}"
    __kubeadm_archive: v{{ __kubeadm_release }}/kubernetes-node-linux-{{ __kubeadm_goarch }}.tar.gz
  block:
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
      when: not ansible_check_mode

    - name: Delete the archive
      ansible.builtin.file:
        path: "{{ __kubeadm_release_dir }}.tar.gz"
        state: absent

- name: Copy the binaries from the controller
  ansible.builtin.copy:
    src: "{{ kubeadm_source_dir }}/kubernetes-v{{ __kubeadm_release }}/{{ item }}"
    dest: "{{ __kubeadm_release_dir }}/"
    mode: "0755"
  loop: "{{ __kubeadm_missing_binaries }}"
  when: kubeadm_source == 'local'
