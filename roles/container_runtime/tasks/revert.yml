---
- name: Remove the hold on the containerd package
  quorum.kube.internal.package_hold:
    packages: ["{{ container_runtime_state.package }}"]
    state: absent
  when: container_runtime_state.package | length > 0

- name: Remove the packages that the role installed
  quorum.kube.internal.packages:
    record: "{{ __container_runtime_package_record }}"
    state: absent
  register: __container_runtime_recorded
  when: not container_runtime_state.is_shared

- name: Restore the unmanaged containerd configuration
  ansible.builtin.command:
    argv: [cp, --archive, "{{ __container_runtime_backup }}", "{{ __container_runtime_config }}"]
  changed_when: true
  when: __container_runtime_backup in container_runtime_state.paths

- name: Remove the registry mirrors
  quorum.kube.internal.registry_mirrors:
    marker: "{{ __container_runtime_mirror_marker }}"
    state: absent

- name: Remove the kernel settings for the next boot
  quorum.kube.internal.kernel_settings:
    name: "{{ __container_runtime_kernel_file }}"
    state: absent

- name: Remove the images and all other containerd data
  ansible.builtin.command:
    argv: [find, /var/lib/containerd, -mindepth, "1", -delete]
    removes: /var/lib/containerd
  changed_when: true
  when: container_runtime_remove_images | bool and not container_runtime_state.is_shared

- name: Remove the managed files and empty directories
  quorum.kube.internal.remove_files:
    files: >-
      {{ ([] if __container_runtime_backup in container_runtime_state.paths else [__container_runtime_config])
         + ([] if __container_runtime_from_packages or container_runtime_state.is_adopted | default(false)
            else __container_runtime_unpackaged_files)
         + ([] if container_runtime_state.is_shared else ['/run/containerd'])
         + container_runtime_state.crictl_files + __container_runtime_managed_files }}
    directories:
      - /etc/containerd/certs.d
      - "{{ __container_runtime_config | dirname }}"
      - "{{ __container_runtime_drop_in | dirname }}"
      - "{{ __container_runtime_state_dir | dirname }}"
      - "{{ __container_runtime_cni_bin_dir }}"
      - "{{ __container_runtime_cni_bin_dir | dirname }}"
      - /etc/cni/net.d
      - /etc/cni
      - /var/lib/cni/networks
      - /var/lib/cni/results
      - /var/lib/cni
      - /opt/containerd/bin
      - /opt/containerd/lib
      - /opt/containerd
      - /var/lib/containerd
  vars:
    __container_runtime_unpackaged_files: >-
      {{ [__container_runtime_unit]
         + __container_runtime_binaries | map('regex_replace', '^', __container_runtime_bin_dir ~ '/')
         + container_runtime_cni_plugins | map('regex_replace', '^', __container_runtime_cni_bin_dir ~ '/') }}
    __container_runtime_managed_files:
      - "{{ __container_runtime_environment_file }}"
      - /var/lib/quorum.kube/containerd.taken
      - "{{ __container_runtime_state_dir }}"
      - "{{ __container_runtime_staging_dir }}"
      - "{{ __container_runtime_drop_in }}"

- name: Reload systemd
  ansible.builtin.systemd_service:
    daemon_reload: true

- name: Start the unmanaged containerd
  ansible.builtin.systemd_service:
    name: containerd
    state: started
    enabled: true
  register: __container_runtime_start
  failed_when: __container_runtime_start is failed and 'Could not find' not in __container_runtime_start.msg
  when:
    - __container_runtime_backup in container_runtime_state.paths or container_runtime_state.is_shared or container_runtime_state.is_adopted | default(false)
    - container_runtime_package not in __container_runtime_recorded.packages | default([])

# Remove it last: an interrupted uninstall resumes as long as the backup exists.
- name: Remove the backup of the configuration
  ansible.builtin.file:
    path: "{{ __container_runtime_backup }}"
    state: absent
