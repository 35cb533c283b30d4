---
- name: Install what belongs together once the checksum of every release is right
  block:
    - name: Bring the releases to the host
      ansible.builtin.include_tasks: fetch.yml
      when: not __container_runtime_on_host and __container_runtime_wanted | length > 0

    - name: Remember what the packages bring
      quorum.kube.package_record:
        path: "{{ __container_runtime_packages_folder }}"
        packages: "{{ __container_runtime_packages }}"
      when: __container_runtime_packages | length > 0

    - name: Install the packages
      ansible.builtin.package:
        name: "{{ __container_runtime_packages }}"
        state: present
      when: __container_runtime_packages | length > 0

    - name: Install the programs
      quorum.kube.release_binaries:
        releases: "{{ __container_runtime_wanted | map('extract', __container_runtime_releases) }}"
      when: __container_runtime_wanted | length > 0 and (__container_runtime_on_host or not ansible_check_mode)

  always:
    - name: Remove what was brought to install from
      ansible.builtin.file:
        path: "{{ __container_runtime_brought }}"
        state: absent
      changed_when: false

- name: Look for what the host has now
  ansible.builtin.import_tasks: inspect.yml

- name: Refuse programs that are not what was asked for
  ansible.builtin.assert:
    that:
      - ansible_check_mode or __container_runtime_found.programs.containerd is version('2.0', '>=')
      - ansible_check_mode or __container_runtime_found.oci_runtime | length > 0
      - ansible_check_mode or '' not in __container_runtime_found.plugins.values()
    fail_msg: >-
      {{ inventory_hostname }}: containerd {{ __container_runtime_found.programs.containerd or 'is not there' }},
      {{ container_runtime_oci_runtime }} {{ __container_runtime_found.oci_runtime or 'is not there' }}, CNI plugins {{ __container_runtime_found.plugins }}
      (expected containerd 2.0 or newer, the program, and all plugins)
    quiet: true
