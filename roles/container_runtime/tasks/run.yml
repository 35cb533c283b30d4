---
- name: Configure and start containerd
  quorum.kube.service_config:
    name: containerd
    # In check mode, a clean host has no containerd that could validate the files.
    config: >-
      {{ [] if ansible_check_mode and not __container_runtime_host.binaries.containerd else
         ([] if __container_runtime_from_packages else [__container_runtime_unit_file])
         + __container_runtime_config_files }}
    files:
      - "{{ __container_runtime_config }}"
      - "{{ __container_runtime_drop_in }}"
      - "{{ __container_runtime_unit }}"
      - "{{ __container_runtime_bin_dir }}/containerd"
    drop_ins:
      - "{{ __container_runtime_drop_in }}"
    apply: restart
  vars:
    __container_runtime_unit_file:
      path: "{{ __container_runtime_unit }}"
      content: "{{ lookup('ansible.builtin.template', 'containerd.service.j2') }}"
    # containerd only warns about an unknown key, so a misspelled setting would have no effect.
    __container_runtime_validate: >-
      log=$({{ __container_runtime_bin_dir }}/containerd --config "$0" config dump 2>&1 >/dev/null)
      || { echo "$log"; exit 1; }; ! echo "$log" | grep "unknown key"
    __container_runtime_config_files:
      - path: "{{ __container_runtime_config }}"
        content: "{{ lookup('ansible.builtin.template', 'config.toml.j2') }}"
        validate: sh -c {{ __container_runtime_validate | quote }} %s
      - path: "{{ __container_runtime_drop_in }}"
        content: "{{ lookup('ansible.builtin.template', 'quorum-kube.conf.j2') }}"
        mode: "0600"
