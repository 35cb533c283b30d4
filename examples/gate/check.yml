---
# Judges the folder examples/manifests for the five hosts of the guides, before any host or cluster exists:
#   ansible-playbook examples/gate/check.yml
- name: Judge the manifests
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Say what Kubernetes would make of them
      quorum.kube.manifest:
        src: ["{{ playbook_dir | dirname }}/manifests"]
        snapshot: ["{{ playbook_dir }}/nodes.yml"]
      register: judged
      # Whatever it says of them; only what it cannot judge is a failure.
      failed_when: judged.passed is not defined
