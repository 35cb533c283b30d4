---
- name: Write the names of all hosts on the hosts that this run leaves out
  quorum.kube.hosts_file:
    path: "{{ hosts_path }}"
    entries: "{{ hosts_entries }}"
    domain: "{{ hosts_domain }}"
    own: "{{ item }}"
    conflicts: "{{ hosts_conflicts }}"
    cloud_init: "{{ hosts_cloud_init_managed }}"
  delegate_to: "{{ item }}"
  loop: "{{ hosts_excluded_hosts if hosts_update_excluded_hosts | bool else [] }}"
  run_once: true

- name: Name the hosts that this run leaves out
  ansible.builtin.debug:
    msg:
      - "The hosts files of {{ hosts_excluded_hosts | join(', ') }} were not looked at, because the run is limited to other hosts."
      - "If hosts, addresses or names have changed, they do not know it yet. Update them with: {{ hosts_update_command }}"
  run_once: true
  when: not hosts_update_excluded_hosts | bool
