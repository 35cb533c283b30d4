---
- name: Write the hosts file of the excluded hosts
  quorum.kube.internal.hosts_file:
    path: "{{ hosts_path }}"
    entries: "{{ hosts_entries }}"
    domain: "{{ hosts_domain }}"
    hostname: "{{ item }}"
    conflicts: "{{ hosts_conflicts }}"
    cloud_init: "{{ hosts_cloud_init_managed }}"
  delegate_to: "{{ item }}"
  loop: "{{ hosts_excluded_hosts if hosts_update_excluded_hosts | bool else [] }}"
  run_once: true

- name: Warn about excluded hosts
  ansible.builtin.debug:
    msg:
      - "The hosts files of {{ hosts_excluded_hosts | join(', ') }} were not updated because of --limit."
      - "If names or addresses have changed, run: {{ hosts_update_command }}"
  run_once: true
  when: not hosts_update_excluded_hosts | bool
