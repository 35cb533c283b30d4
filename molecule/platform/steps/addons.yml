---
# Runs the playbook addons with `addons` as kube_addons and with `flags`, and registers `ran`.
- name: Run the playbook addons
  ansible.builtin.command:
    argv: "{{ ['ansible-playbook', 'quorum.kube.addons', '--extra-vars', {'kube_addons': addons} | to_json] + inventories + flags | default([]) }}"
  environment:
    ANSIBLE_FORCE_COLOR: "0"
    ANSIBLE_NOCOLOR: "1"
  vars:
    inventories: "{{ ansible_inventory_sources | map('regex_replace', '^', '--inventory=') | list }}"
  register: ran
  changed_when: true
  failed_when: (ran.rc != 0) != is_rejected | default(false)
