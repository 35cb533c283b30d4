---
- name: Check the variables and the host
  ansible.builtin.import_tasks: preflight.yml
  tags:
    - container_runtime
    - container_runtime_preflight
    - container_runtime_install
    - container_runtime_configure
    - container_runtime_run
    - container_runtime_images

# The file is unmanaged only if neither the drop-in nor a record of the containerd package exists.
# Copy it before the installation, because a package creates its default configuration.
- name: Save the unmanaged containerd configuration
  ansible.builtin.command:
    argv: [cp, --archive, --no-clobber, "{{ __container_runtime_config }}", "{{ __container_runtime_backup }}"]
  changed_when: true
  when: __container_runtime_host.paths == [__container_runtime_config]
  tags: [container_runtime, container_runtime_install, container_runtime_configure]

- name: Install containerd and the CNI plugins
  ansible.builtin.include_tasks:
    file: install.yml
    apply:
      tags: [container_runtime, container_runtime_install]
  when: __container_runtime_missing_releases | length > 0 or __container_runtime_missing_packages | length > 0
  tags: [container_runtime, container_runtime_install]

- name: Configure the kernel
  ansible.builtin.import_tasks: configure.yml
  tags: [container_runtime, container_runtime_configure]

- name: Set up the containerd service
  ansible.builtin.import_tasks: run.yml
  tags: [container_runtime, container_runtime_configure, container_runtime_run]

- name: Import the missing images
  quorum.kube.container_images:
    archives: "{{ container_runtime_image_archives }}"
    ctr: "{{ __container_runtime_bin_dir }}/ctr"
  when: container_runtime_image_archives | length > 0
  tags: [container_runtime, container_runtime_images]
