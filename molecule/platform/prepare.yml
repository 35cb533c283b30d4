---
- name: Stage the binaries and images
  ansible.builtin.import_playbook: ../default/programs.yml

- name: Stage the add-ons
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Download or build their images
      ansible.builtin.command:
        argv:
          - "{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}/tests/assets/fetch"
          - addon-images@{{ hostvars[groups['kube_node'][0]].kube_version }}
      changed_when: false

    - name: Create their manifests without the internet
      ansible.builtin.command:
        argv: ["{{ playbook_dir }}/steps/sources.sh", "{{ hostvars[groups['kube_node'][0]].platform_addons_dir }}"]
      changed_when: true
