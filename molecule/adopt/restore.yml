---
# The backup is that of operate.yml, or else that of adopt. It has neither the load balancer nor containerd's settings.
- name: Restore the adopted cluster on blank hosts
  hosts: localhost
  gather_facts: false
  vars:
    version: "{{ (lookup('ansible.builtin.file', adopt_inventory ~ '/group_vars/all.yml') | from_yaml).kube_version }}"
    frontend: "{{ adopt_frontend }}"
  tasks:
    # No backup contains what is written after it.
    - name: Delete the load with its writes
      ansible.builtin.file:
        path: "{{ operate_dir }}/load"
        state: absent

    - name: Destroy the cluster
      ansible.builtin.include_tasks: steps/blank_hosts.yml

    - name: Set up the repositories and the user's load balancer again
      ansible.builtin.command:
        argv: "{{ adopt_shell + [script] }}"
      vars:
        script: |
          for host in {{ groups.all | join(' ') }}; do repository $host {{ version }}; done
          install_load_balancer {{ groups.kube_control_plane | join(' ') }}
      changed_when: true

    - name: Remove kube_adopted from the inventory
      ansible.builtin.lineinfile:
        path: "{{ adopt_inventory }}/hosts.yml"
        search_string: "kube_adopted: true"
        state: absent

    - name: Give all hosts the settings of a blank one
      ansible.builtin.copy:
        content: "{{ {'blank': {'children': {'kube_control_plane': none, 'kube_node': none}}} | to_nice_yaml }}"
        dest: "{{ adopt_inventory }}/restored_hosts.yml"
        mode: "0644"

    - name: Restore the newest backup
      ansible.builtin.include_tasks: ../operate/steps/run.yml
      vars:
        arguments:
          - quorum.kube.restore
          - --extra-vars=kube_restore_from={{ query('fileglob', adopt_inventory ~ '/.backup/*.vault') | max }}
          - --extra-vars=kube_restore_confirm=kubernetes

    - name: Verify that all pods run
      ansible.builtin.assert:
        that: "'pods are not ready' not in ran.stderr"
        fail_msg: "{{ ran.stderr }}"
        quiet: true

    - name: Verify that the old credentials work, and that both frontends respond
      ansible.builtin.include_tasks: ../operate/steps/load.yml

    - name: Stop the load
      ansible.builtin.command:
        cmd: "{{ operate_load }} stop"
      changed_when: true
