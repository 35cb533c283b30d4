---
- name: Download the release archive
  ansible.builtin.import_tasks: fetch.yml

- name: Save the binaries
  quorum.kube.release_binaries:
    releases: ["{{ __container_runtime_release | combine({'dest': __container_runtime_dest}) }}"]

- name: Remove the staging directory
  ansible.builtin.file:
    path: "{{ __container_runtime_staging_dir }}"
    state: absent
