---
# Only here does the tunnel listen on IPv6, and carry IPv4 in it.
- name: Change the cluster with IPv6 first to vxlan
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Write the network into the inventory
      ansible.builtin.copy:
        content: "{{ dual_inventory | combine({'all': {'vars': {'kube_network': 'vxlan'}}}, recursive=true) | to_json }}"
        dest: "{{ operate_settings }}"
        mode: "0600"

    - name: Run site
      ansible.builtin.include_tasks: ../operate/steps/run.yml
      vars:
        arguments: [quorum.kube.site]

    # Running pods keep their MTU.
    - name: Replace the pods, and test both families
      ansible.builtin.command: "{{ item }}"
      changed_when: true
      loop:
        - "{{ operate_lab }} exec master-1 -- kubectl --kubeconfig=/etc/kubernetes/admin.conf delete pods --all --namespace=dual-stack"
        - "{{ dual_network }} reach tunnel"
