---
# Checks a release against a cluster snapshot or, with a kubeconfig, applies it.
#   ansible-playbook examples/gate/release.yml                                   # check only
#   ansible-playbook examples/gate/release.yml -e kubeconfig=~/.kube/config      # check, apply and wait
# The same check without a playbook of your own:
#   ansible-playbook quorum.kube.gate -e kube_gate_src=examples/gate/release -e kube_gate_snapshot=examples/gate/nodes.yml
- name: Release the shop
  hosts: localhost
  connection: local
  gather_facts: false
  vars:
    gate_reports: "{{ lookup('env', 'PWD') }}/build"
  tasks:
    - name: Check the release, and apply it if there are no errors
      quorum.kube.manifest:
        src: ["{{ playbook_dir }}/release"]
        policy: "{{ playbook_dir }}/../policy.yml"
        snapshot: "{{ omit if kubeconfig is defined else [playbook_dir ~ '/nodes.yml'] }}"
        kubeconfig: "{{ kubeconfig | default(omit) }}"
        state: "{{ 'present' if kubeconfig is defined else 'gated' }}"
        survive: 1
        report: ["{{ gate_reports }}/gate.html", "{{ gate_reports }}/gate.sarif"]
      register: release

    - name: Show the result
      ansible.builtin.debug:
        msg: "{{ release.msg }}; see {{ gate_reports }}/gate.html"
