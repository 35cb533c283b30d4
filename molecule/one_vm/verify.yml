---
- name: Use the cluster on one host
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Create a Deployment without tolerations, and its Service
      ansible.builtin.command: "{{ one_vm_kubectl }} {{ item }}"
      loop:
        - create deployment web --image=quorum.invalid/web:1
        - create service nodeport web --tcp=80:8080 --node-port=30080
        - rollout status deployment/web --timeout=180s
      changed_when: true

    - name: The pod responds
      ansible.builtin.uri:
        url: http://{{ hostvars['master-1'].ansible_host }}:30080/
        use_proxy: false
      retries: 10
      delay: 2

    - name: A second run changes nothing
      ansible.builtin.import_tasks: steps/site.yml
      vars:
        unchanged: true

    - name: The status says that the cluster is not highly available
      ansible.builtin.assert:
        that: "'not highly available: the API fails with vm-1' in ran.stdout"
        quiet: true
