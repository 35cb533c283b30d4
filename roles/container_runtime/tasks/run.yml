---
- name: Run containerd with a configuration that it accepts
  quorum.kube.service_config:
    name: containerd
    config: "{{ __container_runtime_unit_files + __container_runtime_settings_files if __container_runtime_usable else [] }}"
    files:
      - "{{ __container_runtime_config }}"
      - "{{ __container_runtime_drop_in }}"
      - "{{ __container_runtime_unit }}"
      - "{{ __container_runtime_bin_dir }}/containerd"
    drop_ins:
      - "{{ __container_runtime_drop_in }}"
    apply: restart
  vars:
    __container_runtime_unit_files: "{{ [] if container_runtime_source == 'packages' else [__container_runtime_unit_file] }}"
    __container_runtime_unit_file:
      path: "{{ __container_runtime_unit }}"
      content: "{{ lookup('ansible.builtin.template', 'containerd.service.j2') }}"
    __container_runtime_accepts: told=$({{ __container_runtime_bin_dir }}/containerd --config "$0" config dump 2>&1 >/dev/null) || { echo "$told"; exit 1; }
    __container_runtime_settings_files:
      - path: "{{ __container_runtime_config }}"
        content: "{{ lookup('ansible.builtin.template', 'config.toml.j2') }}"
        validate: "sh -c {{ (__container_runtime_accepts ~ '; ! echo \"$told\" | grep \"unknown key\"') | quote }} %s"
      - path: "{{ __container_runtime_drop_in }}"
        content: "{{ lookup('ansible.builtin.template', 'quorum-kube.conf.j2') }}"
        mode: "0600"
