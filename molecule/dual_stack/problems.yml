---
- name: Test what status, preflight and the gate report
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Test a fault of only the second family
      block:
        # Self-repair leaves other tables alone, and no check reads this hook. So only a probe can find the fault.
        - name: Configure a filter for IPv6 from the tunnel
          ansible.builtin.command:
            cmd: "{{ operate_lab }} exec node-1 -- nft --file -"
            stdin: |
              table ip6 fault {
                  chain prerouting { type filter hook prerouting priority raw; iifname "quorum-vxlan" drop; }
              }
          changed_when: true

        - name: Verify that status names the family
          ansible.builtin.include_tasks: ../operate/steps/run.yml
          vars:
            arguments: [quorum.kube.status, --extra-vars=kube_status_fail_on=problem]
            rejected: 'problems \(\d+\):(\n  .*)*(IPv6|fd00:10:)'
      always:
        - name: Remove the filter
          ansible.builtin.command: "{{ operate_lab }} exec node-1 -- nft delete table ip6 fault"
          changed_when: true

    - name: Test NodePorts on an address that the host does not have
      block:
        - name: Configure another address in the set of kube-proxy
          ansible.builtin.command:
            cmd: "{{ operate_lab }} exec node-1 -- nft --file -"
            stdin: |
              flush set ip6 kube-proxy nodeport-ips
              add element ip6 kube-proxy nodeport-ips { 2001:db8::dead }
          changed_when: true

        - name: Verify that status names the address
          ansible.builtin.include_tasks: ../operate/steps/run.yml
          vars:
            arguments: [quorum.kube.status, --extra-vars=kube_status_fail_on=problem]
            rejected: kube-proxy on node-1 expects NodePort traffic on 2001:db8::dead
      always:
        - name: Remove the pod of kube-proxy
          ansible.builtin.command: >-
            {{ operate_lab }} exec master-1 -- kubectl --kubeconfig=/etc/kubernetes/admin.conf
            delete pod --namespace=kube-system --selector=k8s-app=kube-proxy --field-selector=spec.nodeName=node-1
          changed_when: true

        - name: Wait for the new pod to correct the set
          ansible.builtin.command: "{{ operate_lab }} exec node-1 -- nft list set ip6 kube-proxy nodeport-ips"
          register: node_port_set
          until: "'elements' in node_port_set.stdout and '2001:db8::dead' not in node_port_set.stdout"
          retries: 30
          delay: 2
          changed_when: false

    - name: Verify that preflight rejects other lists of subnets
      ansible.builtin.include_tasks: ../operate/steps/run.yml
      vars:
        arguments: [quorum.kube.preflight, "--extra-vars={{ item }}"]
        rejected: (?s)kube_pod_subnet.*create\s+a\s+new\s+cluster
      loop:
        - kube_pod_subnet=10.244.0.0/16 kube_service_subnet=10.96.0.0/16
        - kube_pod_subnet=10.244.0.0/16,fd00:10:245::/56

    - name: Run the gate with only a kubeconfig
      ansible.builtin.include_tasks: ../operate/steps/run.yml
      vars:
        sources: ["--extra-vars=kube_gate_kubeconfig={{ kube_admin_kubeconfig }}"]
        arguments: [quorum.kube.gate, -v, "--extra-vars=kube_gate_src={{ dual_steps }}/service.yml"]

    - name: Verify that the gate knew the families
      ansible.builtin.assert:
        that: "'not validated' not in ran.stdout"
        fail_msg: "{{ ran.stdout_lines }}"
        quiet: true
