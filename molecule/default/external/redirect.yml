---
- name: Choose redirect
  hosts: all
  gather_facts: false
  tasks:
    - name: Choose redirect
      ansible.builtin.set_fact:
        kube_ha_mode: external
        kube_ha_port: 6443
        kube_external_lb_method: redirect

- name: Converge with redirect
  ansible.builtin.import_playbook: quorum.kube.load_balancer

- name: Verify redirect
  hosts: all
  gather_facts: false
  vars_files: expected.yml
  tasks:
    - name: Verify the host and its connections
      ansible.builtin.include_tasks: verify_host.yml

    - name: Verify that a dead API server affects no host for long
      ansible.builtin.include_tasks: dead_api_server.yml

    - name: "L12: a connection survives while the redirect is removed and restored"
      ansible.builtin.script:
        cmd: >-
          flip.py {{ kube_ha_name }} {{ kube_ha_port }}
        executable: /usr/bin/python3
      changed_when: true
      when: "'redirect' in parts"
