---
- name: Test a wrong checksum
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Verify that site stops at the archive
      ansible.builtin.include_tasks: ../default/steps/run.yml
      vars:
        arguments: [quorum.kube.site, -vvv, --limit=node-2, "--extra-vars={{ {'kubeadm_checksums': checksums} | to_json }}"]
        checksums: "{{ {hostvars['node-2'].kube_version: 'sha256:' ~ '0' * 64} }}"
        rejected: kubeadm_checksums:.*kubernetes-node-linux.* have the checksum sha256:[0-9a-f]+, not 0000

    - name: Verify that it has not shown the password of the proxy
      ansible.builtin.assert:
        that: hostvars['node-2'].kube_http_proxy | urlsplit('password') not in ran.stdout ~ ran.stderr
        quiet: true

- name: Verify that the hosts are still blank
  hosts: all
  gather_facts: false
  become: true
  tasks:
    - name: Check the host against its saved state
      ansible.builtin.script:
        cmd: ../default/steps/traces.sh compare
      changed_when: false
