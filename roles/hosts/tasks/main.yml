---
- name: Write the hosts file
  quorum.kube.internal.hosts_file:
    path: "{{ hosts_path }}"
    entries: "{{ hosts_entries }}"
    domain: "{{ hosts_domain }}"
    hostname: "{{ hosts_hostname }}"
    conflicts: "{{ hosts_conflicts }}"
    cloud_init: "{{ hosts_cloud_init_managed }}"
  tags: [hosts, hosts_file]

- name: Update or report the excluded hosts
  ansible.builtin.include_tasks:
    file: excluded_hosts.yml
    apply:
      tags: [hosts, hosts_excluded_hosts]
  when: hosts_excluded_hosts | length > 0
  tags: [hosts, hosts_excluded_hosts]
