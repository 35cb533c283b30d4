---
# Checks examples/manifests against the five example nodes, before any host or cluster exists:
#   ansible-playbook examples/gate/check.yml
- name: Check the manifests
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Run the gate
      quorum.kube.manifest:
        src: ["{{ playbook_dir | dirname }}/manifests"]
        snapshot: ["{{ playbook_dir }}/nodes.yml"]
      register: gate
      # The examples contain errors on purpose. Fail only if the gate cannot run.
      failed_when: gate.passed is not defined
