---
- name: Set up the components
  ansible.builtin.import_tasks: components.yml

- name: Update the endpoint's name in /etc/hosts
  quorum.kube.internal.hosts_file:
    marker: external_lb
    state: "{{ 'present' if external_lb_name else 'absent' }}"
    entries: >-
      {{ [dict(name=external_lb_name, addresses=[__external_lb_host.name_address], type='endpoint')]
         if external_lb_name else [] }}

- name: Remove what other methods installed
  ansible.builtin.include_tasks: remove.yml
  when: __external_lb_host.obsolete | length > 0 or __external_lb_host.remove_record
