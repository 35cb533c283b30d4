---
# Puts `settings` into the inventory, where they stay for later steps, and runs `arguments` as ../steps/run.yml does.
- name: Write the settings into the inventory
  ansible.builtin.copy:
    content: "{{ {'all': {'vars': settings.all}, 'kube_node': {'vars': settings.kube_node}} | to_json }}"
    dest: "{{ operate_settings }}"
    mode: "0644"
  diff: false

- name: Run the playbook
  ansible.builtin.include_tasks: ../steps/run.yml
