---
# Runs `arguments` with `settings` in the inventory, as ../operate/steps/run.yml does.
- name: Write the settings into the inventory
  ansible.builtin.copy:
    content: "{{ {'all': {'vars': settings.all}, 'kube_node': {'vars': settings.kube_node}} | to_json }}"
    dest: "{{ operate_dir }}/settings.json"
    mode: "0644"
  diff: false

- name: Run the playbook
  ansible.builtin.include_tasks: ../../operate/steps/run.yml
  vars:
    inventories: "{{ ansible_inventory_sources | list + [operate_dir ~ '/settings.json'] }}"
