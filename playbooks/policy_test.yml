---
# Runs the test cases of a policy: ansible-playbook quorum.kube.policy_test -e kube_gate_policy=policy.yml
# Needs no inventory and no cluster. See docs/policy.md.
- name: Test a policy
  hosts: localhost
  connection: local
  gather_facts: false
  tags: [always, gate]
  tasks:
    - name: Check the variables
      ansible.builtin.assert:
        that: kube_gate_policy is defined
        fail_msg: "kube_gate_policy: not set (expected a policy file: -e kube_gate_policy=policy.yml)"
        quiet: true

    - name: Run the test cases of the policy
      quorum.kube.manifest:
        definition: []
        policy: "{{ kube_gate_policy }}"
        policy_test: true
