---
- name: Stage the binaries and images
  ansible.builtin.import_playbook: ../default/programs.yml

- name: Run modules as on real hosts
  hosts: all
  gather_facts: false
  become: true
  tasks:
    - name: Remove the lab's cache of bytecode
      ansible.builtin.command:
        argv: [python3, -c, "import lab_bytecode, os; os.remove(lab_bytecode.__file__.replace('.py', '.pth'))"]
      changed_when: true
