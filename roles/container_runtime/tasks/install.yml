---
- name: Fail if a local source has no directory
  ansible.builtin.fail:
    msg: "container_runtime_source_dir: '' (expected a directory, because container_runtime_source is local)"
  when: container_runtime_source == 'local' and container_runtime_source_dir | length == 0

# Download first, so that a wrong checksum leaves the host unchanged.
- name: Install the missing packages and binaries
  block:
    - name: Download the release archives
      quorum.kube.internal.release_binaries:
        releases: "{{ __container_runtime_new_releases | map('extract', __container_runtime_archives) }}"
      when: container_runtime_source == 'urls' and __container_runtime_new_releases | length > 0

    - name: Copy the binaries from the controller
      ansible.builtin.copy:
        src: "{{ container_runtime_source_dir }}/{{ item }}-v{{ __container_runtime_archives[item].version }}"
        dest: "{{ __container_runtime_staging_dir }}/"
        mode: preserve
        directory_mode: "0755"
      loop: "{{ __container_runtime_new_releases if __container_runtime_is_staged else [] }}"

    # Uninstall leaves these packages, because other software can depend on them by then.
    - name: Install the SELinux policy and the kernel modules
      quorum.kube.internal.packages:
        names: "{{ container_runtime_state.system_packages }}"
      when: container_runtime_state.system_packages | length > 0

    - name: Install the packages
      quorum.kube.internal.packages:
        names: "{{ __container_runtime_new_packages }}"
        record: "{{ __container_runtime_package_record }}"
      when: __container_runtime_new_packages | length > 0

    - name: Install the binaries
      quorum.kube.internal.release_binaries:
        releases: >-
          {{ __container_runtime_new_releases | map('extract', __container_runtime_releases)
             | map('combine', {'source_dir': __container_runtime_release_dir}) }}
      when:
        - __container_runtime_new_releases | length > 0
        - not (ansible_check_mode and __container_runtime_is_staged)

    - name: Configure crictl, and save the version of the CNI plugins
      quorum.kube.internal.config_files:
        files: "{{ __container_runtime_new_files }}"
      when: __container_runtime_new_files | length > 0

  always:
    - name: Remove the staging directory
      ansible.builtin.file:
        path: "{{ __container_runtime_staging_dir }}"
        state: absent
      changed_when: false
      when: __container_runtime_is_staged

- name: Get the new state of the host
  ansible.builtin.import_tasks: inspect.yml

- name: Verify the installation
  ansible.builtin.assert:
    that:
      - container_runtime_state.binaries.containerd | default('0', true) is version('2.1', '>=')
      - container_runtime_state.oci_runtime | length > 0
      - container_runtime_state.plugins.values() is all
    fail_msg: >-
      {{ inventory_hostname }}: containerd {{ container_runtime_state.binaries.containerd or 'is missing' }},
      {{ container_runtime_state.oci_name }} {{ container_runtime_state.oci_runtime or 'is missing' }},
      CNI plugins {{ container_runtime_state.plugins }}
      (expected containerd 2.1 or newer, the OCI runtime and all CNI plugins)
    quiet: true
  when: not ansible_check_mode
