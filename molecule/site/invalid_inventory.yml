---
- name: Test an invalid inventory
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Run site with four errors
      ansible.builtin.include_tasks: steps/run.yml
      vars:
        arguments: [quorum.kube.site, -e, "kube_ha_port=6443 kube_ha_address=192.0.2.1 kube_ha_mod=external kube_version=1.28.0"]

    - name: Verify that all are reported and no role ran
      ansible.builtin.assert:
        that:
          - ran.rc != 0
          - ran.stdout is search('kube_ha_port')
          - ran.stdout is search('192\.0\.2\.1')
          - ran.stdout is search('kube_ha_mod\\b')
          - ran.stdout is search('kube_version')
          - ran.stdout is not search('changed=[1-9]')
          - ran.stdout is not search('TASK .quorum.kube.hosts ')
