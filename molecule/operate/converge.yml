---
- name: Create the cluster
  ansible.builtin.import_playbook: quorum.kube.site

- name: Deploy the workload
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Apply the Deployment, its Service and its budget
      kubernetes.core.k8s:
        kubeconfig: "{{ kube_admin_kubeconfig }}"
        src: "{{ playbook_dir }}/steps/web.yml"
        wait: true
        wait_sleep: 1
        wait_timeout: 300

    - name: Create a Secret
      kubernetes.core.k8s:
        kubeconfig: "{{ kube_admin_kubeconfig }}"
        definition: {apiVersion: v1, kind: Secret, metadata: {name: password, namespace: default}, stringData: {value: lab}}
