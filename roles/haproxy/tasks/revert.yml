---
- name: Read which packages this role has brought
  quorum.kube.package_record:
    path: "{{ __haproxy_package_record }}"
    state: absent
  register: __haproxy_brought

- name: Remove these packages
  ansible.builtin.package:
    name: "{{ __haproxy_brought.packages }}"
    state: absent
    purge: "{{ true if __haproxy_brought.apt else omit }}"
  when: __haproxy_brought.packages | length > 0

- name: Put the configuration of before back
  ansible.builtin.copy:
    src: "{{ __haproxy_before }}"
    dest: "{{ haproxy_config_path }}"
    remote_src: true
    mode: preserve
  when: __haproxy_before in __haproxy_found.stdout_lines

- name: Stop haproxy that had no configuration before
  ansible.builtin.systemd_service:
    name: haproxy
    state: stopped
  when: __haproxy_found.stdout_lines | intersect([__haproxy_before, __haproxy_package_record]) | length == 0

- name: Run haproxy with the configuration of before
  quorum.kube.service_config:
    name: haproxy
    files:
      - "{{ haproxy_config_path }}"
    apply: restart
  when: __haproxy_before in __haproxy_found.stdout_lines and __haproxy_package_record not in __haproxy_found.stdout_lines

# What tells that the role was here goes last: a run that is killed is taken up again.
- name: Remove what this role has written, and folders in which nobody else has files
  quorum.kube.remove_files:
    files: >-
      {{ ([] if __haproxy_before in __haproxy_found.stdout_lines else [haproxy_config_path])
         + ([__haproxy_chroot] if __haproxy_brought.packages | length > 0 else [])
         + [__haproxy_sysctl_file, __haproxy_record, __haproxy_drop_in, __haproxy_package_record, __haproxy_before] }}
    directories: >-
      {{ [__haproxy_drop_in | dirname, __haproxy_record | dirname]
         + ([haproxy_config_path | dirname] if __haproxy_brought.packages | length > 0 else []) }}

- name: Let systemd read its settings
  ansible.builtin.systemd_service:
    daemon_reload: true
