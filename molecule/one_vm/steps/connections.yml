---
# Gives vm-N the connection of the lab's master-N. The lab's kube_ha_address would turn off the default mode.
- name: Get the hosts of the lab
  ansible.builtin.command: "{{ one_vm_lab }} connection --list"
  register: listed
  changed_when: false

- name: Write the connection settings
  ansible.builtin.copy:
    content: "{{ {'all': {'vars': inventory.all.vars, 'hosts': {vm: settings}}} | to_nice_json }}"
    dest: "{{ one_vm_project }}/inventory/lab-{{ vm }}.json"
    mode: "0600"
  vars:
    inventory: "{{ listed.stdout | from_json }}"
    vm: "{{ item | replace('master', 'vm') }}"
    settings: "{{ inventory._meta.hostvars[item] | dict2items | rejectattr('key', 'eq', 'kube_ha_address') | items2dict }}"
  loop: "{{ inventory.all.hosts }}"
