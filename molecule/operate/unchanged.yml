---
- name: Run site on the finished cluster, as a user with a sudo password
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Start the load
      ansible.builtin.include_tasks: ../default/steps/load.yml

    - name: Run site with all details
      ansible.builtin.include_tasks:
        file: ../default/steps/run.yml
        apply: {environment: {QUORUM_LAB_USER: deploy}}
      vars:
        arguments: [quorum.kube.site, -vvv]

    - name: Verify that it has changed nothing, and has shown no secret
      ansible.builtin.assert:
        that:
          - ran is not changed
          - "'PRIVATE KEY' not in ran.stdout ~ ran.stderr"
          - password not in ran.stdout ~ ran.stderr
        quiet: true
      vars:
        password: "{{ lookup('file', lookup('pipe', lab_command ~ ' connection') | dirname ~ '/deploy-password') }}"

    - name: "R3: verify that no request has failed, and that no write of the whole scenario is lost"
      ansible.builtin.include_tasks: ../default/steps/figures.yml
      vars:
        step: a run without changes
        restarts: [0, 0, 0]
