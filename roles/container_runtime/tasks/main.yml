---
- name: Check the values and the host before anything changes
  ansible.builtin.import_tasks: preflight.yml
  tags:
    - container_runtime
    - container_runtime_preflight
    - container_runtime_install
    - container_runtime_configure
    - container_runtime_run
    - container_runtime_images

- name: Keep what was there
  ansible.builtin.import_tasks: back_up_config.yml
  tags: [container_runtime, container_runtime_install, container_runtime_configure]

- name: Install containerd and the CNI plugins
  ansible.builtin.include_tasks:
    file: install.yml
    apply:
      tags: [container_runtime, container_runtime_install]
  when: __container_runtime_wanted | length > 0 or __container_runtime_packages | length > 0
  tags: [container_runtime, container_runtime_install]

- name: Prepare the kernel
  ansible.builtin.import_tasks: configure.yml
  tags: [container_runtime, container_runtime_configure]

- name: Run containerd
  ansible.builtin.import_tasks: run.yml
  tags: [container_runtime, container_runtime_configure, container_runtime_run]

- name: Import images
  ansible.builtin.include_tasks:
    file: images.yml
    apply:
      tags: [container_runtime, container_runtime_images]
  when: container_runtime_image_archives | length > 0
  tags: [container_runtime, container_runtime_images]
