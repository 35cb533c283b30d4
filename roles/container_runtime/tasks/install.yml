---
- name: Fail if a local source has no directory
  ansible.builtin.fail:
    msg: "container_runtime_source_dir: '' (expected a directory, because container_runtime_source is local)"
  when: container_runtime_source == 'local' and container_runtime_source_dir | length == 0

# Download first, so that a wrong checksum leaves the host unchanged.
- name: Install the missing packages and binaries
  block:
    - name: Stage the binaries
      ansible.builtin.include_tasks: fetch.yml
      when: not __container_runtime_source_on_host and __container_runtime_missing_releases | length > 0

    - name: Save the package list for uninstall
      quorum.kube.package_record:
        path: "{{ __container_runtime_package_record }}"
        packages: "{{ __container_runtime_missing_packages }}"
      register: __container_runtime_record
      when: __container_runtime_missing_packages | length > 0

    # Uninstall leaves these packages, because other software can depend on them by then.
    - name: Install the SELinux policy and the kernel modules
      ansible.builtin.package:
        name: "{{ __container_runtime_host.system_packages }}"
        state: present
      when: __container_runtime_host.system_packages | length > 0

    - name: Install the packages
      ansible.builtin.package:
        name: "{{ __container_runtime_missing_packages }}"
        state: present
        disable_excludes: "{{ omit if __container_runtime_record.apt else 'all' }}"  # pkgs.k8s.io excludes its packages
      when: __container_runtime_missing_packages | length > 0

    - name: Install the binaries
      quorum.kube.release_binaries:
        releases: "{{ __container_runtime_missing_releases | map('extract', __container_runtime_releases) }}"
      when:
        - __container_runtime_missing_releases | length > 0
        - __container_runtime_source_on_host or not ansible_check_mode

    - name: Save the version of the CNI plugins, which some builds do not report
      quorum.kube.config_files:
        files: [{path: "{{ __container_runtime_cni_record }}", content: "{{ container_runtime_cni_version }}\n"}]
      when: container_runtime_source == 'local' and 'cni-plugins' in __container_runtime_missing_releases

  always:
    - name: Remove the staging directory
      ansible.builtin.file:
        path: "{{ __container_runtime_staging_dir }}"
        state: absent
      changed_when: false

- name: Get the new state of the host
  ansible.builtin.import_tasks: inspect.yml

- name: Verify the installation
  ansible.builtin.assert:
    that:
      - __container_runtime_host.binaries.containerd | default('0', true) is version('2.0', '>=')
      - __container_runtime_host.oci_runtime | length > 0
      - __container_runtime_host.plugins.values() is all
    fail_msg: >-
      {{ inventory_hostname }}: containerd {{ __container_runtime_host.binaries.containerd or 'is missing' }},
      {{ __container_runtime_host.oci_name }} {{ __container_runtime_host.oci_runtime or 'is missing' }},
      CNI plugins {{ __container_runtime_host.plugins }}
      (expected containerd 2.0 or newer, the OCI runtime and all CNI plugins)
    quiet: true
  when: not ansible_check_mode
