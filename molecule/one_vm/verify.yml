---
- name: Use the cluster on one host
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Create workloads without tolerations, and wait for them
      ansible.builtin.command: "{{ one_vm_kubectl }} {{ item }}"
      args:
        stdin: "{{ lookup('ansible.builtin.file', 'steps/web.yml') }}"
      loop: [apply --filename=-, rollout status daemonsets --namespace=dual-stack --timeout=180s]
      changed_when: true

    - name: A pod responds at its node port
      ansible.builtin.uri:
        url: http://{{ hostvars['master-1'].ansible_host }}:30081/
        use_proxy: false
      retries: 10
      delay: 2
